// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package explain

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/conditions"
	"github.com/workitem-operator/workitem-operator/internal/view/snapshot"
)

// explainDenial returns the finding for a message that quotes the API server's error for a write to a resource.
func (e explainer) explainDenial(state State, resource, message string) Finding {
	finding := Finding{
		State: state,
		Why:   formatSentence(conditions.CutExemptionHint(message, resource)),
		Next:  "The operator retries at least once a minute.",
	}
	inNamespace := resource + " in namespace " + e.Item.Namespace
	switch {
	case conditions.IsWebhookFailure(message):
		finding.Do = "Ask a cluster administrator to repair the admission webhook that the message names, or to exempt " +
			inNamespace + " from it."
	case conditions.IsPolicyDenial(message):
		finding.Do = "Ask a cluster administrator to exempt " + inNamespace + " from the admission policy that the message names. " +
			`See "Kyverno and Gatekeeper" in the installation guide.`
	case strings.Contains(message, " quota"):
		finding.Do = "Raise the ResourceQuota for " + inNamespace + "."
		finding.Command = e.kubectlCommand("describe resourcequota")
	case strings.Contains(message, "is being terminated"):
		finding.Next = "The notification is deleted with its namespace."
		finding.reassurance = "Nothing. The namespace is being deleted."
	case strings.Contains(message, "is forbidden: User "):
		finding.Do = "Ask a cluster administrator to restore the operator's RBAC permissions for " + inNamespace + "."
	default:
		finding.Do = "Ask a cluster administrator to fix the cause that the message names, so that the operator can write " +
			inNamespace + "."
	}
	return finding
}

// explainDeniedClaim returns the finding for a notification whose Lease the API server denies.
func (e explainer) explainDeniedClaim(ob *v1alpha1.NotificationOutbox, message string) Finding {
	finding := e.explainDenial(v1alpha1.ReasonClaimRefused, conditions.Leases, message)
	if strings.Contains(message, "must not take over a Lease") {
		finding.Do = "An unrelated Lease has the outbox's name. Find out what uses that Lease, and delete it if nothing does."
		finding.Command = e.kubectlCommand("get lease " + ob.Name + " -o yaml")
	}
	return finding
}

// preferRejectedWrite replaces a finding that only waits for the operator, if the operator has reported that it cannot write
// the status of obj.
func (e explainer) preferRejectedWrite(finding Finding, obj metav1.Object, resource string) Finding {
	if !slices.Contains([]State{Expected, NotWatched, Claimed, ClaimLeft, Deciding, Unknown}, finding.State) {
		return finding
	}
	ev := e.findRejectedWrite(obj)
	if ev == nil {
		return finding
	}
	at := e.formatTime(snapshot.EventTime(ev).Time)
	return e.explainDenial(finding.State, resource, "the API server rejected the operator's status update at "+at+": "+ev.Message)
}

// findRejectedWrite returns the latest Event about a rejected write to the current version of an object, or nil.
func (e explainer) findRejectedWrite(obj metav1.Object) (latest *corev1.Event) {
	for i := range e.Events {
		ev := &e.Events[i]
		if ev.Reason != conditions.EventWriteRejected || ev.InvolvedObject.UID != obj.GetUID() {
			continue
		}
		if ev.InvolvedObject.ResourceVersion != obj.GetResourceVersion() {
			continue // A write has succeeded since.
		}
		if latest == nil || snapshot.EventTime(ev).After(snapshot.EventTime(latest).Time) {
			latest = ev
		}
	}
	return latest
}
