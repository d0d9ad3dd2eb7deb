// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/event"

	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// An escalation step may create no new notification and still requeue a superseded one.
func TestEscalationEnqueuesTheOutboxes(t *testing.T) {
	t.Parallel()
	before := wrappers.MakeWorkItem("renew", "ops").Occurrence(1).Level(1).Obj()
	if affectsOutboxes.Update(event.UpdateEvent{ObjectOld: before, ObjectNew: before.DeepCopy()}) {
		t.Error("an update without changes enqueues the outboxes")
	}
	after := before.DeepCopy()
	after.Status.EscalationLevel = 2
	if !affectsOutboxes.Update(event.UpdateEvent{ObjectOld: before, ObjectNew: after}) {
		t.Error("an escalation does not enqueue the outboxes")
	}
}
