// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package crdcheck

import (
	"context"
	"encoding/json"
	"fmt"
	"io/fs"
	"maps"
	"slices"

	"k8s.io/client-go/rest"
	"sigs.k8s.io/yaml"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/config/crd"
)

// schema is the part of an OpenAPI schema that decides which fields the API server stores.
type schema struct {
	Properties           map[string]*schema `json:"properties"`
	Items                *schema            `json:"items"`
	AdditionalProperties *schema            `json:"additionalProperties"`
}

// definition is the part of a CRD's spec that the check needs.
type definition struct {
	Names struct {
		Kind   string `json:"kind"`
		Plural string `json:"plural"`
	} `json:"names"`
	Versions []struct {
		Schema struct {
			Root *schema `json:"openAPIV3Schema"`
		} `json:"schema"`
	} `json:"versions"`
}

// readDefinitions returns the CRDs that were generated for this binary.
func readDefinitions() ([]definition, error) {
	names, err := fs.Glob(crd.Files, "bases/*.yaml")
	if err != nil {
		return nil, fmt.Errorf("listing the embedded CRDs: %w", err)
	}
	var definitions []definition
	for _, name := range names {
		raw, err := crd.Files.ReadFile(name)
		if err != nil {
			return nil, fmt.Errorf("reading an embedded CRD: %w", err)
		}
		var manifest struct {
			Spec definition `json:"spec"`
		}
		if err := yaml.Unmarshal(raw, &manifest); err != nil {
			return nil, fmt.Errorf("decoding the embedded CRD %s: %w", name, err)
		}
		definitions = append(definitions, manifest.Spec)
	}
	return definitions, nil
}

// schemaPrefix precedes a kind in the names of the schemas that the API server publishes.
const schemaPrefix = "dev.workitem.v1alpha1."

// fetchSchemas returns the installed schemas by name. Unlike the CRDs, the OpenAPI document is readable by every
// authenticated client.
func fetchSchemas(ctx context.Context, client rest.Interface) (map[string]*schema, error) {
	request := client.Get().AbsPath("/openapi/v3/apis", v1alpha1.GroupVersion.String())
	raw, err := request.SetHeader("Accept", "application/json").DoRaw(ctx)
	if err != nil {
		return nil, fmt.Errorf("reading the OpenAPI document: %w", err)
	}
	var document struct {
		Components struct {
			Schemas map[string]*schema `json:"schemas"`
		} `json:"components"`
	}
	if err := json.Unmarshal(raw, &document); err != nil {
		return nil, fmt.Errorf("decoding the OpenAPI document: %w", err)
	}
	return document.Components.Schemas, nil
}

// listMissingFields returns the paths that only the wanted schema has. It lists a missing object without its fields.
func listMissingFields(wanted, installed *schema, prefix string) []string {
	if wanted == nil || installed == nil {
		return nil
	}
	var missing []string
	for _, name := range slices.Sorted(maps.Keys(wanted.Properties)) {
		path := prefix + name
		if path == "metadata" {
			continue // The API server defines it, and publishes only a reference.
		}
		field, ok := installed.Properties[name]
		if !ok {
			missing = append(missing, path)
			continue
		}
		missing = append(missing, listMissingFields(wanted.Properties[name], field, path+".")...)
	}
	inListItems := listMissingFields(wanted.Items, installed.Items, prefix)
	inMapValues := listMissingFields(wanted.AdditionalProperties, installed.AdditionalProperties, prefix)
	return slices.Concat(missing, inListItems, inMapValues)
}
