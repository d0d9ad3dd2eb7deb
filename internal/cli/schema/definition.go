// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package schema

import (
	"fmt"
	"sync"

	"k8s.io/apiextensions-apiserver/pkg/apis/apiextensions"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	structuralschema "k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/validation"
	"sigs.k8s.io/yaml"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/config/crd"
)

// definition is the compiled CRD of one kind.
type definition struct {
	isNamespaced bool
	structural   *structuralschema.Structural
	openAPI      validation.SchemaValidator
	rules        *rules
}

// definitions compiles each CRD on first use, so that a command pays only for the kinds that it validates.
var definitions = map[string]func() (*definition, error){
	v1alpha1.KindWorkItem:             compileOnce("workitems"),
	v1alpha1.KindWorkItemClass:        compileOnce("workitemclasses"),
	v1alpha1.KindNotificationProvider: compileOnce("notificationproviders"),
	v1alpha1.KindNotificationOutbox:   compileOnce("notificationoutboxes"),
	v1alpha1.KindWorkItemSchedule:     compileOnce("workitemschedules"),
	v1alpha1.KindWorkItemSource:       compileOnce("workitemsources"),
}

func compileOnce(plural string) func() (*definition, error) {
	return sync.OnceValues(func() (*definition, error) {
		d, err := compileFile("bases/" + v1alpha1.GroupVersion.Group + "_" + plural + ".yaml")
		if err != nil {
			return nil, fmt.Errorf("compiling the embedded CRD of %s: %w", plural, err)
		}
		return d, nil
	})
}

func compileFile(name string) (*definition, error) {
	raw, err := crd.Files.ReadFile(name)
	if err != nil {
		return nil, err
	}
	var resource apiextensionsv1.CustomResourceDefinition
	if err := yaml.Unmarshal(raw, &resource); err != nil {
		return nil, err
	}
	var props apiextensions.JSONSchemaProps
	external := resource.Spec.Versions[0].Schema.OpenAPIV3Schema
	if err := apiextensionsv1.Convert_v1_JSONSchemaProps_To_apiextensions_JSONSchemaProps(external, &props, nil); err != nil {
		return nil, err
	}
	d := &definition{isNamespaced: resource.Spec.Scope == apiextensionsv1.NamespaceScoped}
	d.structural, err = structuralschema.NewStructural(&props)
	if err != nil {
		return nil, err
	}
	d.openAPI, _, err = validation.NewSchemaValidator(&props)
	if err != nil {
		return nil, err
	}
	d.rules = newRules(d.structural)
	return d, nil
}
