// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider

import (
	"reflect"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

// The rules read the table of traits, and the controllers call the types, so the two must agree.
func TestTypesConformToTheirTraits(t *testing.T) {
	t.Parallel()
	for name, implementation := range types {
		traits := apiutil.TraitsOf(name)
		if reflect.ValueOf(traits).IsZero() {
			t.Errorf("%s has no traits", name)
		}
		if _, ok := implementation.(IncidentOpener); ok != traits.OpensIncidents {
			t.Errorf("%s: OpensIncidents is %t, want %t", name, traits.OpensIncidents, ok)
		}
		if _, ok := implementation.(Grouper); ok != traits.CanGroup {
			t.Errorf("%s: CanGroup is %t, want %t", name, traits.CanGroup, ok)
		}
		p := &v1alpha1.NotificationProvider{}
		p.Spec.Idempotency.Mode, p.Spec.Idempotency.Window.Duration = v1alpha1.IdempotencyKeyed, 7*time.Minute
		if ok := implementation.IdempotencyWindow(p) == 7*time.Minute; ok != traits.IsGeneric {
			t.Errorf("%s: IsGeneric is %t, want %t", name, traits.IsGeneric, ok)
		}
	}
}
