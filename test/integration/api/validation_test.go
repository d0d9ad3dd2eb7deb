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

// refusal is a manifest that must be refused, with words that help.
type invalidCase struct {
	// patch departs from the good manifest of the kind.
	patch string
	// field must be in the message.
	field string
	// says must be in the message too: what to write instead.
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
	{workSchedule, badTemplates},
	{workSource, badSources},
	{workSource, badTemplates},
}

func TestInvalidManifestsAreRejected(t *testing.T) {
	total := 0
	for _, group := range badManifests {
		total += len(group.cases)
		t.Run(group.kind.plural, func(t *testing.T) {
			if _, err := group.kind.create(t, encode(t, group.kind.withPatch(t, "")), dryRun); err != nil {
				t.Fatalf("the manifest from which the bad ones depart was refused: %v", err)
			}
			for name, tt := range group.cases {
				t.Run(name, func(t *testing.T) {
					checkRejected(t, group.kind, tt)
				})
			}
		})
	}
	t.Logf("%d bad manifests", total)
}

func TestChannelsAreAccepted(t *testing.T) {
	for name, patch := range validChannels {
		if _, err := provider.create(t, encode(t, provider.withPatch(t, patch)), dryRun); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// TestEveryValidationRuleHasAnInvalidManifest wants a bad manifest for each rule, so that a rule
// that goes missing is missed.
func TestEveryValidationRuleHasAnInvalidManifest(t *testing.T) {
	for plural, crd := range readCRDs(t) {
		walkSchema(plural, crd.Spec.Versions[0].Schema.OpenAPIV3Schema, func(path string, schema *apiextensionsv1.JSONSchemaProps) {
			for _, rule := range schema.XValidations {
				// A create cannot break a rule about a change.
				isTransitionRule := strings.Contains(rule.Rule, "oldSelf") && rule.OptionalOldSelf == nil
				if !strings.HasPrefix(path, plural+".status") && !isTransitionRule && !hasInvalidCase(plural, rule.Message) {
					t.Errorf("%s: no bad manifest breaks the rule that says %q", path, rule.Message)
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
		t.Fatalf("accepted, want it refused: %s", response)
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

// list renders n items of a YAML flow list; each is a format for its index.
func flowList(n int, item string) string {
	items := make([]string, n)
	for i := range items {
		items[i] = fmt.Sprintf(item, i)
	}
	return "[" + strings.Join(items, ", ") + "]"
}
