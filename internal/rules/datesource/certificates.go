// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datesource

import (
	"encoding/base64"
	"errors"

	"cel.dev/cel-go/cel"
	celast "cel.dev/cel-go/common/ast"
	"cel.dev/cel-go/common/types"
	"cel.dev/cel-go/common/types/ref"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/certificate"
)

const (
	expiryFunction = "certificateExpiry"
	// maxBundleBytes is enough for the largest Secret or ConfigMap in base64, and within the cost limit of one evaluation.
	maxBundleBytes = 2 << 20
	// bytesPerCostUnit is what CEL charges for its own functions that read a string.
	bytesPerCostUnit = 10
)

func declareExpiryFunction() cel.EnvOption {
	return cel.Function(expiryFunction,
		cel.Overload("certificate_expiry_string", []*cel.Type{cel.StringType}, cel.TimestampType, cel.UnaryBinding(evaluateExpiry)),
		cel.Overload("certificate_expiry_optional", []*cel.Type{cel.OptionalType(cel.StringType)}, cel.TimestampType,
			cel.UnaryBinding(evaluateExpiry)))
}

// unwrapText returns the argument of certificateExpiry. ok is false for an empty optional.
func unwrapText(value ref.Val) (text string, ok bool) {
	if optional, isOptional := value.(*types.Optional); isOptional {
		value = optional.GetValue()
	}
	text, ok = value.Value().(string)
	return text, ok
}

// evaluateExpiry accepts PEM text and its base64 encoding. They cannot be confused, because base64 has no hyphens.
func evaluateExpiry(value ref.Val) ref.Val {
	text, ok := unwrapText(value)
	if !ok {
		return types.NewErr("the key is missing from the data; add it or fix its name, " +
			"which the ca-bundles preset takes from the value of the label workitem.dev/ca-bundle")
	}
	if len(text) > maxBundleBytes {
		return types.NewErr("the certificate data is larger than 2 MiB; split it")
	}
	data, err := base64.StdEncoding.DecodeString(text)
	if err != nil {
		data = []byte(text)
	}
	expiry, err := certificate.FindExpiry(data)
	if err != nil {
		return types.WrapErr(err)
	}
	return types.Timestamp{Time: expiry}
}

// expiryCost charges certificateExpiry by the size of its argument, so that a loop cannot parse a large bundle thousands of times.
type expiryCost struct{}

// CallCost implements cost.ActualCostEstimator.
func (expiryCost) CallCost(function, _ string, args []ref.Val, _ ref.Val) *uint64 {
	if function != expiryFunction || len(args) != 1 {
		return nil
	}
	text, _ := unwrapText(args[0])
	return new(1 + uint64(min(len(text), maxBundleBytes))/bytesPerCostUnit)
}

// checkCertificates rejects a source that would find no data in its Secrets and therefore withdraw its items. That happens if
// spec.certificates was forgotten or pruned by an older CRD, or if a planner that predates the field runs a source without the function.
func checkCertificates(spec *v1alpha1.WorkItemSourceSpec, date *expression) error {
	if date == nil || date.ast.NativeRep().Expr().Kind() == celast.LiteralKind {
		return nil // A constant needs no data, and null is how users withdraw all items.
	}
	callsFunction := len(celast.MatchDescendants(celast.NavigateAST(date.ast.NativeRep()), celast.FunctionMatcher(expiryFunction))) > 0
	switch {
	case spec.Certificates != nil && !callsFunction:
		return errors.New("spec.certificates: dueTimeExpression does not call certificateExpiry; call it or remove the field")
	case spec.Certificates == nil && hasSecrets(spec) && callsFunction:
		return errors.New("spec.dueTimeExpression: certificateExpiry cannot read the data of Secrets; add certificates: {} to the spec")
	}
	return nil
}

func hasSecrets(spec *v1alpha1.WorkItemSourceSpec) bool {
	return spec.Resource.Group == "" && spec.Resource.Resource == "secrets"
}
