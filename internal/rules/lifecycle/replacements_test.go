// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle_test

import (
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestRenamedProviderWaitsForTheEndOfAnAcknowledgement(t *testing.T) {
	t.Parallel()
	for steps, want := range map[string]string{
		"ack b":          "",
		"ack b c":        "",
		"ack b unack":    "b:Repeated",
		"ack b complete": "a:Cleared b:Cleared",
		"ack a,b":        "b:Overdue",
		"ack b,c":        "b:Overdue c:Overdue",
		"ack b b,c":      "c:Overdue",
		"b":              "b:Overdue",
	} {
		item := wrappers.MakeWorkItem("renew", "ops").UID("uid-1").Due(noon.Add(-time.Hour)).Notify("a").Obj()
		w := newWorld(item, "a", "b", "c")
		alerts := intent.Capabilities{SendsResolved: true}
		w.capabilities = lifecycle.Providers{"a": alerts, "b": alerts, "c": alerts}
		w.runUntilIdle(t)
		var got []string
		for step := range strings.FieldsSeq(steps) {
			w.now = w.now.Add(time.Minute)
			w.item = w.item.DeepCopy()
			w.item.Generation++
			switch step {
			case "ack":
				w.item.Spec.Acknowledgement = &v1alpha1.Acknowledgement{Occurrence: 1, Phase: v1alpha1.PhaseOverdue}
			case "unack":
				w.item.Spec.Acknowledgement = nil
			case "complete":
				w.item.Spec.State = v1alpha1.StateCompleted
			default:
				w.item.Spec.Notify = targets(strings.Split(step, ",")...)
			}
			delivered, _ := w.runUntilIdle(t)
			for _, m := range delivered {
				transition := strings.FieldsFunc(m.what, func(r rune) bool { return r == '-' || r == ':' })[0]
				got = append(got, m.provider+":"+transition)
			}
		}
		if strings.Join(got, " ") != want {
			t.Errorf("%s: got %v, want %s", steps, got, want)
		}
	}
}
