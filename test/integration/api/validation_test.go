// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package api

import (
	"fmt"
	"strings"
	"testing"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
)

// invalidCase is a manifest that must be rejected with an actionable message.
type invalidCase struct {
	// patch is applied to the valid manifest of the kind.
	patch string
	// field must appear in the error.
	field string
	// wantMessage must also appear in the error. It describes the fix.
	wantMessage string
}

var badManifests = []struct {
	kind  kind
	cases map[string]invalidCase
}{
	{workItem, badWorkItems},
	{workItem, badDueTimes},
	{workItem, badTargets},
	{workItem, badLinks},
	{workItem, badReminders},
	{workItem, badAcknowledgements},
	{provider, badProviders},
	{provider, badSharing},
	{provider, badDurations},
	{provider, badWebhooks},
	{provider, badHeaders},
	{provider, badChannels},
	{provider, badQuietHours},
	{outbox, badOutboxes},
	{workSchedule, badSchedules},
	{workSchedule, badRecurrences},
	{workSchedule, badTemplates},
	{workSource, badSources},
	{workSource, badTemplates},
	{workClass, badClasses},
}

func TestInvalidManifestsAreRejected(t *testing.T) {
	total := 0
	for _, group := range badManifests {
		total += len(group.cases)
		t.Run(group.kind.plural, func(t *testing.T) {
			if _, err := group.kind.create(t, encode(t, group.kind.withPatch(t, "")), dryRun); err != nil {
				t.Fatalf("the valid base manifest was rejected: %v", err)
			}
			for name, tt := range group.cases {
				t.Run(name, func(t *testing.T) {
					checkRejected(t, group.kind, tt)
				})
			}
		})
	}
	t.Logf("%d invalid manifests", total)
}

func TestChannelsAreAccepted(t *testing.T) {
	for name, patch := range validChannels {
		if _, err := provider.create(t, encode(t, provider.withPatch(t, patch)), dryRun); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// TestEveryValidationRuleHasAnInvalidManifest requires an invalid manifest for each rule, so that removing a rule
// fails a test.
func TestEveryValidationRuleHasAnInvalidManifest(t *testing.T) {
	for plural, crd := range readCRDs(t) {
		walkSchema(plural, crd.Spec.Versions[0].Schema.OpenAPIV3Schema, func(path string, schema *apiextensionsv1.JSONSchemaProps) {
			for _, rule := range schema.XValidations {
				// A create request cannot violate a transition rule.
				isTransitionRule := strings.Contains(rule.Rule, "oldSelf") && rule.OptionalOldSelf == nil
				if !strings.HasPrefix(path, plural+".status") && !isTransitionRule && !hasInvalidCase(plural, rule.Message) {
					t.Errorf("%s: no invalid manifest violates the rule with message %q", path, rule.Message)
				}
			}
		})
	}
}

func hasInvalidCase(plural, message string) bool {
	for _, group := range badManifests {
		for _, tt := range group.cases {
			if group.kind.plural == plural && strings.Contains(message, tt.wantMessage) {
				return true
			}
		}
	}
	return false
}

func checkRejected(t *testing.T, k kind, want invalidCase) {
	t.Helper()
	response, err := k.create(t, encode(t, k.withPatch(t, want.patch)), dryRun)
	if err == nil {
		t.Fatalf("accepted, want it rejected: %s", response)
	}
	if !apierrors.IsInvalid(err) && !apierrors.IsBadRequest(err) {
		t.Errorf("got reason %q, want Invalid or BadRequest: %v", apierrors.ReasonForError(err), err)
	}
	// Older API servers word the length limit differently.
	message := strings.ReplaceAll(err.Error(), "may not be longer than", "may not be more than")
	for _, part := range []string{want.field, want.wantMessage} {
		if part == "" || !strings.Contains(message, part) {
			t.Errorf("got message\n%s\nwant it to contain %q", err, part)
		}
	}
}

// flowList renders a YAML flow sequence of n entries. item is a format string that receives the index.
func flowList(n int, item string) string {
	items := make([]string, n)
	for i := range items {
		items[i] = fmt.Sprintf(item, i)
	}
	return "[" + strings.Join(items, ", ") + "]"
}
