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
// A stalled notification keeps the problem until it is delivered or ends. Further attempts then cause no write, and a replica
// that has not observed the wait does not remove the condition.
func listUndelivered(item *v1alpha1.WorkItem, f Facts) []Problem {
	c := meta.FindStatusCondition(item.Status.Conditions, v1alpha1.ConditionDegraded)
	isRaised := c != nil && c.Reason == v1alpha1.ReasonNotDelivered
	if !isRaised && len(f.StalledProviders) == 0 {
		return nil
	}
	awaited := ListAwaited(item, f.Outboxes)
	i := slices.IndexFunc(awaited, func(in *v1alpha1.Intent) bool { return in.Problem == v1alpha1.IntentStalled })
	if i < 0 {
		i = slices.IndexFunc(awaited, func(in *v1alpha1.Intent) bool { return slices.Contains(f.StalledProviders, in.ProviderName) })
	}
	if i >= 0 {
		return []Problem{describeUndelivered(item, awaited[i])}
	}
	if isRaised && len(awaited) > 0 && marksNoStall(&f.Item.Status) {
		return []Problem{{Reason: c.Reason, Message: c.Message}}
	}
	return nil
}

func describeUndelivered(item *v1alpha1.WorkItem, in *v1alpha1.Intent) Problem {
	provider := apiutil.ProviderKey(item.Namespace, in.ProviderName)
	describeProvider := "kubectl -n " + provider.Namespace + " describe notificationproviders.workitem.dev " + provider.Name
	describeOutbox := outboxCommand("describe", item, in)
	message := conditions.NotDelivered.With(in.ProviderName, string(in.Transition), describeOutbox, describeProvider)
	return Problem{Reason: v1alpha1.ReasonNotDelivered, Message: message, stalledOutbox: in.OutboxName}
}
