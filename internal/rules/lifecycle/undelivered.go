// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/conditions"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// ListAwaited returns the pending notifications that an unattended item still wants, oldest first.
func ListAwaited(item *v1alpha1.WorkItem, outboxes map[string]*v1alpha1.NotificationOutbox) []*v1alpha1.Intent {
	return slices.DeleteFunc(listUnattended(item), func(in *v1alpha1.Intent) bool {
		ob := outboxes[in.OutboxName]
		isReplayed := ob != nil && ob.Status.Decision != nil // A webhook gets a replay even if it is outdated.
		isWanted := in.Reason == "" || isReplayed
		return !intent.IsPending(in.Phase) || !isWanted
	})
}

// listUndelivered returns the problem of one notification to a stalled provider, or none.
//
// A notification that the Degraded condition names keeps the problem until it is delivered or ends. Further attempts then cause
// no write, and a replica that has not observed the wait does not remove the condition.
func listUndelivered(item *v1alpha1.WorkItem, f Facts) []Problem {
	c := meta.FindStatusCondition(item.Status.Conditions, v1alpha1.ConditionDegraded)
	isRaised := c != nil && c.Reason == v1alpha1.ReasonNotDelivered
	if !isRaised && len(f.StalledProviders) == 0 {
		return nil
	}
	var problems []Problem
	for _, in := range ListAwaited(item, f.Outboxes) {
		problem := describeUndelivered(item, in)
		if isRaised && slices.Contains(problem.Message.Truncate(maxMessage), c.Message) {
			return []Problem{problem}
		}
		if problems == nil && slices.Contains(f.StalledProviders, in.ProviderName) {
			problems = []Problem{problem}
		}
	}
	return problems
}

func describeUndelivered(item *v1alpha1.WorkItem, in *v1alpha1.Intent) Problem {
	provider := apiutil.ProviderKey(item.Namespace, in.ProviderName)
	describeProvider := "kubectl -n " + provider.Namespace + " describe notificationproviders.workitem.dev " + provider.Name
	describeOutbox := outboxCommand("describe", item, in)
	message := conditions.NotDelivered.With(in.ProviderName, string(in.Transition), describeOutbox, describeProvider)
	return Problem{Reason: v1alpha1.ReasonNotDelivered, Message: message}
}
