// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package faults

import (
	"errors"
	"net/http"

	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/faults/points"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// In these scenarios, an earlier manager opens a PagerDuty incident, and the user acts while no manager runs.

const (
	repeated1        = "job-repeated-1-1"
	deletionResolve1 = "job-cleared-deletion-1"

	callRepeated1        = "call.Repeated-1-1-ops"
	callDeletionResolve1 = "call.Cleared-deletion-1-ops"

	stayDormant = "update.notificationoutboxes-status." + deletionResolve1 + ".-AwaitingDeletion-0"
	// dormant is the phase of a deletion resolve while its item exists.
	dormant v1alpha1.OutboxPhase = ""
)

var pagerDutyDialects = []deliverytest.Dialect{deliverytest.SilentReplay}

// createPagerDuty creates the provider "ops" with the type PagerDuty.
func (w *world) createPagerDuty(options ...wrappers.ProviderChange) {
	key := w.secret("pager", "0123456789abcdef0123456789abcdef")
	w.Create(w.provider("ops", deliverytest.AlwaysStatus(http.StatusAccepted), append(options, func(p *v1alpha1.NotificationProvider) {
		p.Spec.Type = v1alpha1.ProviderPagerDuty
		p.Spec.PagerDuty = &v1alpha1.PagerDutyProvider{RoutingKeyFrom: key}
	})...))
}

// await waits until each condition has held, in order.
func (w *world) await(conditions ...func(points.State) error) {
	w.t.Helper()
	for _, condition := range conditions {
		_, err := w.worlds.ObjectCache.Wait(w.Within(worldTimeout), w.Namespace, condition)
		w.Await("the state before the manager under test starts", err)
	}
}

// openIncident starts a manager, and returns it once it has opened the incident of an overdue item.
func (w *world) openIncident(changes ...wrappers.ItemChange) *points.Manager {
	w.t.Helper()
	w.Item(itemName, append(changes, wrappers.Notify("ops"))...)
	m := w.StartTracedManager(nil)
	w.await(checkProviderReady, reported(reportedSent), func(s points.State) error {
		if ob := outbox(s, deletionResolve1); ob == nil || ob.Status.Receipt == "" {
			return errors.New("no deletion resolve has the receipt of the trigger")
		}
		return nil
	})
	return m
}

// deleteItem deletes the item and, as the garbage collector would, the objects that it owns.
func (w *world) deleteItem() {
	w.t.Helper()
	item := w.GetItem(itemName)
	w.Await("deleting the item", w.Client.Delete(w.t.Context(), item))
	for _, ob := range w.Outboxes() {
		if metav1.IsControlledBy(&ob, item) {
			w.deleteOutbox(&ob)
		}
	}
}

func (w *world) deleteOutbox(ob *v1alpha1.NotificationOutbox) {
	w.t.Helper()
	lease := &coordinationv1.Lease{Namespace: ob.Namespace, Name: ob.Name}
	w.Await("deleting an outbox", w.Client.Delete(w.t.Context(), ob))
	w.Await("deleting its Lease", client.IgnoreNotFound(w.Client.Delete(w.t.Context(), lease)))
}

// unacknowledged is an acknowledgement that is removed (I13). A repeat opens a new incident, and the acknowledged one is
// then resolved (I14).
func unacknowledged() *scenario {
	calls := map[string]int{callOverdue1: 1, callAcknowledged1: 1, callRepeated1: 1, callCleared1: 1}
	return &scenario{
		name: "unacknowledged",
		setup: func(w *world) {
			w.createPagerDuty()
			m := w.openIncident()
			w.Await("acknowledging the item", w.changeItem(`{"acknowledgement":{"by":"ada","occurrence":1,"phase":"Overdue"}}`))
			w.await(reportedOf(acknowledged1, reportedSent))
			m.Stop()
			w.Await("removing the acknowledgement", w.changeItem(`{"acknowledgement":null}`))
		},
		finalState: finalState{
			phase: v1alpha1.PhaseOverdue, occurrence: 1,
			intents: map[string]v1alpha1.NotificationPhase{
				overdue1: reportedSent, acknowledged1: reportedSent, repeated1: reportedSent, cleared1: reportedSent,
			},
			outboxes: map[string]v1alpha1.OutboxPhase{
				overdue1: sent, acknowledged1: sent, repeated1: sent, cleared1: sent, deletionResolve1: dormant,
			},
		},
		calls: calls, effects: calls, dialects: pagerDutyDialects,
		events:   []string{"create.events.AcknowledgementEnded", "create.events.Repeated", "create.events.Sent.2"},
		optional: []string{"get.workitems.2", "get.workitems.3", stayDormant + ".2"},
	}
}

// deleted is an item that is deleted while its incident is open (I14).
func deleted() *scenario {
	const reportBacklog = "update.notificationproviders-status.ops-Reconciled"
	calls := map[string]int{callOverdue1: 1, callDeletionResolve1: 1}
	return &scenario{
		name: "deleted",
		setup: func(w *world) {
			w.createPagerDuty(wrappers.Timeout(leaseDuration)) // The resolve waits for both.
			w.openIncident().Stop()
			w.deleteItem()
		},
		finalState: finalState{isDeleted: true, outboxes: map[string]v1alpha1.OutboxPhase{deletionResolve1: sent}},
		calls:      calls, effects: calls, dialects: pagerDutyDialects,
		events: []string{"create.events.Sent"},
		// The provider reports the resolve as backlog if it is counted while it waits.
		optional: []string{"get.workitems.3", reportBacklog, reportBacklog + ".2"},
	}
}

// restored is an item that is restored without its outboxes, and then completed (I15). The backup has an open incident
// and a pending escalation.
func restored() *scenario {
	calls := map[string]int{callOverdue1: 1, callEscalated: 1, callCleared1: 1}
	return &scenario{
		name: "restored",
		setup: func(w *world) {
			w.Create(w.provider("boss", nil, wrappers.Suspended))
			w.createPagerDuty()
			m := w.openIncident(wrappers.Escalate(0, "boss"))
			w.await(hasReason(escalated, v1alpha1.ReasonProviderSuspended), reportedOf(escalated, v1alpha1.NotificationPending))
			m.Stop()
			backup := w.GetItem(itemName)
			w.deleteItem()
			w.deleteOutbox(&w.Outboxes()[0]) // Only the deletion resolve is left.
			w.Item(itemName, func(item *v1alpha1.WorkItem) { item.Spec = backup.Spec })
			framework.ChangeStatus(w.Env, &v1alpha1.WorkItem{}, itemName, func(item *v1alpha1.WorkItem) { item.Status = backup.Status })
			w.ChangeProvider("boss", func(p *v1alpha1.NotificationProvider) { p.Spec.Suspend = false })
		},
		actions: []action{{
			description: "complete the item",
			when:        reportedOf(escalated, reportedSent),
			do:          func(w *world) error { return w.changeItem(`{"state":"Completed"}`) },
		}},
		finalState: finalState{
			phase: v1alpha1.PhaseCompleted, occurrence: 1, level: 1,
			intents:  map[string]v1alpha1.NotificationPhase{overdue1: reportedSent, escalated: reportedSent, cleared1: reportedSent},
			outboxes: map[string]v1alpha1.OutboxPhase{escalated: sent, cleared1: sent},
		},
		calls: calls, effects: calls, dialects: pagerDutyDialects,
		events:   []string{"create.events.Restored", "create.events.Completed", "create.events.Sent.2"},
		optional: []string{"get.workitems.2", "get.workitems.3", stayDormant, stayDormant + ".2"},
	}
}
