// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package simulation

import (
	"path"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/test/simulation/oracle"
)

// configureProvider changes a setting for the rest of the run.
func (w *world) configureProvider(s step) error {
	a, p := oracle.Action{Kind: s.kind, Subject: s.provider, Duration: s.duration}, w.providers[s.provider]
	switch s.kind { //nolint:exhaustive // The caller handles the other actions.
	case oracle.SetHold:
		p.Spec.OnAmbiguous = v1alpha1.AmbiguousHold
	case oracle.SetIgnoreEnd:
		p.Spec.OnEnd = v1alpha1.EndIgnore
	case oracle.SetEdit:
		p.Spec.Slack.FollowUps, p.Spec.OnAcknowledge = v1alpha1.SlackFollowUpsEdit, v1alpha1.AcknowledgeIgnore
	case oracle.SetRateLimit:
		p.Spec.RateLimit = &v1alpha1.RateLimit{Requests: 1, Period: v1alpha1.Duration{Duration: s.duration}}
	case oracle.SetGrouping:
		p.Spec.Grouping = &v1alpha1.Grouping{Wait: v1alpha1.Duration{Duration: s.duration}}
	case oracle.SetQuietHours:
		a.Time = time.Now().Add(s.offset).Truncate(time.Minute).UTC()
		period := v1alpha1.QuietTime{From: a.Time.Format("15:04"), To: a.Time.Add(s.duration).Format("15:04")}
		p.Spec.Quiet = &v1alpha1.QuietHours{TimeZone: "UTC", Weekly: []v1alpha1.QuietTime{period}}
	}
	w.record(a)
	return w.store.apply(p.DeepCopy())
}

// receiverFaults leave the provider unchanged.
var receiverFaults = []oracle.Kind{
	oracle.Disconnect, oracle.RejectResolves, oracle.FailRequests, oracle.FailComments, oracle.LoseResponses, oracle.LoseAccess,
}

// applyToProvider starts or repairs a fault. A provider has at most one at a time.
func (w *world) applyToProvider(s step) error {
	if w.providers[s.provider] == nil {
		return nil // The sequence has no tracker.
	}
	p, receiver := w.providers[s.provider].DeepCopy(), w.receivers[s.provider]
	isRepair, fault := s.kind == oracle.Repair, receiver.fault
	if isRepair == (fault == "") {
		return nil
	}
	w.record(oracle.Action{Kind: s.kind, Subject: s.provider})
	receiver.fault = ""
	if !isRepair {
		receiver.fault, fault = s.kind, s.kind
	}
	var affected client.Object = p
	if fault == oracle.RemoveSecret {
		affected = newSecret(p)
	}
	switch {
	case slices.Contains(receiverFaults, fault):
		return nil
	case isRepair:
	case fault == oracle.RenameRepository:
		w.renameRepository()
		return nil
	case fault == oracle.Unshare:
		p.Spec.SharedWith = nil
	case fault == oracle.Suspend:
		p.Spec.Suspend = true
	default: // No item refers to the new name of a renamed provider, so it is simply missing.
		w.store.remove(w.store.objects[kindOf(affected)][client.ObjectKeyFromObject(affected)])
		return nil
	}
	return w.store.apply(affected)
}

// replayAll acts as a user who replays all notifications in a phase, in the plugin's order.
func (w *world) replayAll(phase v1alpha1.OutboxPhase) {
	var selected []v1alpha1.NotificationOutbox
	for _, obj := range w.store.objects.list(v1alpha1.KindNotificationOutbox) {
		if ob, ok := obj.(*v1alpha1.NotificationOutbox); ok && ob.Status.Phase == phase {
			selected = append(selected, *ob)
		}
	}
	slices.SortStableFunc(selected, func(a, b v1alpha1.NotificationOutbox) int {
		return a.CreationTimestamp.Compare(b.CreationTimestamp.Time)
	})
	outbox.SortForReplay(selected)
	for i := range selected {
		spec := selected[i].Spec
		committed := apiutil.TimeOf(spec.TransitionTime) // A deletion resolve has none.
		w.record(oracle.Action{Kind: oracle.Replay, Subject: path.Base(spec.ProviderName), Time: committed})
		w.replay(&selected[i])
	}
}

// replayDeadLetters acts as a user who replays failed resolves once PagerDuty accepts them again.
func (w *world) replayDeadLetters() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.hasDeadLetters = false
	for _, obj := range w.store.objects.list(v1alpha1.KindNotificationOutbox) {
		if isDeadLetter(obj) {
			w.replay(obj)
		}
	}
}

func (w *world) replay(stored client.Object) {
	ob := copyObject(stored)
	ob.SetAnnotations(labels.Merge(ob.GetAnnotations(), map[string]string{
		v1alpha1.AnnotationDecision: string(v1alpha1.DecisionReplay), v1alpha1.AnnotationDecisionBy: "user",
		v1alpha1.AnnotationDecisionReason: "repaired",
	}))
	w.store.commit(stored, ob)
}

// isDeadLetter reports whether an object is a dead-lettered outbox that no user has replayed yet. A replay cannot
// close a ticket whose ID was lost.
func isDeadLetter(obj client.Object) bool {
	ob, ok := obj.(*v1alpha1.NotificationOutbox)
	return ok && ob.Spec.ProviderName != oracle.Tracker && ob.Status.Phase == v1alpha1.OutboxDeadLettered &&
		ob.Annotations[v1alpha1.AnnotationDecision] == ""
}
