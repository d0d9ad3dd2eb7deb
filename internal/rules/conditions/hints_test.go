// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package conditions_test

import (
	"slices"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/conditions"
)

func TestSuggestedProviderDoesNotCountAsMissing(t *testing.T) {
	t.Parallel()
	hint := conditions.NamesakeHint([]string{"a/chat", "b/chat", "a/pager"})
	message := conditions.MissingProvider.With("chat, pager").Append(hint)
	item := &v1alpha1.WorkItem{}
	item.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionProviderMissing, Message: message.String()}}
	if conditions.NamesMissingProvider(item, "a/chat") {
		t.Errorf("a/chat counts as missing in %q, want only chat and pager", message)
	}
	if got := conditions.ReadNamesakes(item, "chat"); !slices.Equal(got, []string{"a/chat", "b/chat"}) {
		t.Errorf("got %v, want a/chat and b/chat", got)
	}
}

// An older replica removes the hint. Adding it again would make the two overwrite each other.
func TestMessageWithoutItsHintIsKept(t *testing.T) {
	t.Parallel()
	stored := &metav1.Condition{Message: "problem"}
	for _, hint := range []conditions.Message{
		conditions.NamesakeHint([]string{"platform/chat"}),
		conditions.ExemptionHint(conditions.Outboxes, "ValidatingAdmissionPolicy 'p' with binding 'p' denied request"),
	} {
		message := conditions.Message{stored.Message}.Append(hint)
		if message.String() == stored.Message {
			t.Errorf("got %q, want a hint", message)
		}
		if got := message.Choose(stored, "", 0); got != stored.Message {
			t.Errorf("got %q, want the stored message", got)
		}
	}
}
