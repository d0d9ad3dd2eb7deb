// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"context"
	"fmt"
	"path"
	"slices"

	"k8s.io/apimachinery/pkg/api/equality"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
)

// describeStaleReplay returns why the item shows that a replay is out of date, or "". The operator checks again, and also
// knows the provider.
func (d *decisionOptions) describeStaleReplay(ctx context.Context, ob *v1alpha1.NotificationOutbox) string {
	if d.action != v1alpha1.DecisionReplay {
		return ""
	}
	item := &v1alpha1.WorkItem{}
	err := d.client.Get(ctx, client.ObjectKey{Namespace: ob.Namespace, Name: ob.Spec.WorkItemRef.Name}, item)
	if err != nil {
		return "" // A user who may not read the item can still replay its notifications.
	}
	return outbox.DescribeStaleReplay(outbox.Facts{Outbox: ob, Item: item, Now: d.factory.Clock.Now()})
}

// describeStaleResult returns why the operator has found a submitted replay to be out of date, or "".
func (d *decisionOptions) describeStaleResult(p *pendingDecision) string {
	st := &p.latest.Status
	if d.action != v1alpha1.DecisionReplay || outbox.ReadDecision(p.latest).Action != "" {
		return ""
	}
	if st.Phase == v1alpha1.OutboxSuperseded {
		reason, message := deliveryStatus(p.latest)
		return "superseded (" + reason + "): " + message
	}
	// A held or dead-lettered outbox can always be replayed unless it is out of date.
	wasRejected := apiutil.IsFinished(st) && equality.Semantic.DeepEqual(st, &p.before.Status)
	if wasRejected {
		return "out of date: to see why, run `" + eventsCommand(p.latest) + "`"
	}
	return ""
}

// reportStale fails for an outbox that the user has named, and reports any other as skipped.
func (d *decisionOptions) reportStale(ob *v1alpha1.NotificationOutbox, stale string) error {
	isNamed := slices.ContainsFunc(d.args, func(arg string) bool { return path.Base(arg) == ob.Name })
	if !isNamed {
		return d.output.Print(d.factory, "skipped, "+stale, ob)
	}
	advice := ""
	if ob.Status.Phase != v1alpha1.OutboxSuperseded {
		abandon := apiutil.PluginCommand(ob.Namespace, "outbox resolve "+ob.Name+" --mark abandoned --reason outdated")
		advice = "; to abandon it, run: " + abandon
	}
	return fmt.Errorf("notification %s was not sent, because it is %s%s", ob.Name, stale, advice)
}
