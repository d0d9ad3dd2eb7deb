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
	// Each step is a reconcile that finds one message and computes another.
	type step struct{ stored, desired, want string }
	for name, steps := range map[string][]step{
		"another version restores its wording": {{"old", "new", "new"}, {"new", "new", "new"}, {"old", "new", "old"}, {"old", "new", "old"}},
		"this version wrote first":             {{"", "new", "new"}, {"old", "new", "new"}, {"old", "new", "old"}},
		"state alternates":                     {{"ok", "failed", "failed"}, {"failed", "ok", "ok"}, {"ok", "failed", "failed"}},
		"a peer recorded a change first":       {{"ok", "failed", "failed"}, {"ok", "ok", "ok"}, {"ok", "failed", "failed"}},
		"another leader wrote in the meantime": {{"listing", "ok", "ok"}, {"2 failed", "ok", "ok"}},
	} {
		var guard kube.MessageGuard
		for i, s := range steps {
			stored := []metav1.Condition{{Type: "Ready", Reason: "Reconciled", Message: s.stored}}
			desired := []metav1.Condition{{Type: "Ready", Reason: "Reconciled", Message: s.desired}}
			guard.KeepRewordings("uid", stored, desired)
			if desired[0].Message != s.want {
				t.Errorf("%s, step %d: got %q, want %q", name, i, desired[0].Message, s.want)
			}
			guard.RecordWrite("uid", stored, desired) // Other fields may have changed.
		}
	}
}
