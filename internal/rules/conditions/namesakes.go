// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package conditions

import (
	"regexp"
	"slices"
	"strings"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// NamesakeHint returns the suffix that suggests shared providers in a message about missing ones.
func NamesakeHint(references []string) Message {
	if len(references) == 0 {
		return Message{""}
	}
	// Without the quotes, NamesMissingProvider would take these providers for missing ones.
	return didYouMean.With(`"` + strings.Join(references, `" or "`) + `"`)
}

var quotedReference = regexp.MustCompile(`"([^"/ ]+)/([^"/ ]+)"`)

// ReadNamesakes returns the references that an item's conditions suggest for a missing provider. A tenant cannot list the
// providers of other namespaces, so these hints are the only way to learn of them.
func ReadNamesakes(item *v1alpha1.WorkItem, provider string) (references []string) {
	for _, c := range item.Status.Conditions {
		if !isAboutMissingProviders(c) {
			continue
		}
		for _, match := range quotedReference.FindAllStringSubmatch(c.Message, -1) {
			if namespace, name := match[1], match[2]; name == provider {
				references = append(references, namespace+"/"+name)
			}
		}
	}
	slices.Sort(references)
	return slices.Compact(references)
}
