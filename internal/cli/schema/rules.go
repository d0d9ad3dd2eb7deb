// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package schema

import (
	"context"
	"encoding/json"
	"sync"

	structuralschema "k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/cel"
	"k8s.io/apimachinery/pkg/util/validation/field"
	celconfig "k8s.io/apiserver/pkg/apis/cel"
)

// rules evaluates the CEL rules of a kind. Those of a list such as spec.reminders are the slowest, and many objects have the same
// list, so each valid one is evaluated only once.
type rules struct {
	// others has all rules that are not in lists.
	others *cel.Validator
	lists  []*listRules
}

// listRules has the rules of one list in the spec.
type listRules struct {
	name      string
	validator cel.Validator
	// costs has the cost of each valid list, by its JSON.
	costs sync.Map
}

func newRules(structural *structuralschema.Structural) *rules {
	const isResourceRoot = true
	r := &rules{others: cel.NewValidator(structural, isResourceRoot, celconfig.PerCallLimit)}
	spec := r.others.Properties["spec"].Properties
	for name, validator := range spec {
		if validator.Schema.Type == "array" {
			r.lists = append(r.lists, &listRules{name: name, validator: validator})
			delete(spec, name)
		}
	}
	return r
}

// validate needs no context, because the cost budget bounds the evaluation.
func (r *rules) validate(obj map[string]any) field.ErrorList {
	errs, budget := r.others.Validate(context.Background(), nil, nil, obj, nil, celconfig.RuntimeCELCostBudget)
	spec, _ := obj["spec"].(map[string]any)
	for _, list := range r.lists {
		if value := spec[list.name]; value != nil && budget >= 0 {
			var listErrs field.ErrorList
			listErrs, budget = list.validate(value, budget)
			errs = append(errs, listErrs...)
		}
	}
	return errs
}

func (l *listRules) validate(value any, budget int64) (errs field.ErrorList, remaining int64) {
	encoded, _ := json.Marshal(value) // The value was decoded from JSON.
	key := string(encoded)
	if cost, isValid := l.costs.Load(key); isValid && cost.(int64) <= budget {
		return nil, budget - cost.(int64)
	}
	errs, remaining = l.validator.Validate(context.Background(), field.NewPath("spec", l.name), nil, value, nil, budget)
	if len(errs) == 0 {
		l.costs.Store(key, budget-remaining)
	}
	return errs, remaining
}
