// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package kube_test

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/internal/kube"
)

func TestMessageGuard(t *testing.T) {
	t.Parallel()
	ready := func(reason, message string) []metav1.Condition {
		return []metav1.Condition{{Type: "Ready", Reason: reason, Message: message}}
	}
	var guard kube.MessageGuard
	for _, step := range []struct {
		name, storedReason, stored, desired, want string
	}{
		{"the first difference is written", "Invalid", "old wording", "new wording", "new wording"},
		{"a rewording is kept", "Invalid", "old wording", "new wording", "old wording"},
		{"it is kept indefinitely", "Invalid", "old wording", "new wording", "old wording"},
		{"another reason is overwritten", "NotFound", "old wording", "new wording", "new wording"},
		{"another replica wrote a new error first", "Invalid", "second error", "second error", "second error"},
		{"the first error returns", "Invalid", "second error", "new wording", "new wording"},
	} {
		stored, desired := ready(step.storedReason, step.stored), ready("Invalid", step.desired)
		guard.KeepRewordings("uid", stored, desired)
		if desired[0].Message != step.want {
			t.Fatalf("%s: got %q, want %q", step.name, desired[0].Message, step.want)
		}
		if desired[0] != stored[0] {
			guard.Wrote("uid", desired)
		}
	}
}
