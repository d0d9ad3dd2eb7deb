// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	utilerrors "k8s.io/apimachinery/pkg/util/errors"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/printers"
	"github.com/workitem-operator/workitem-operator/internal/cli/resource"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
)

// pollInterval is how often the outboxes are looked at for the operator's answer.
const pollInterval = 200 * time.Millisecond

// decisionOptions is what a person decides about outboxes. The operator carries it out.
type decisionOptions struct {
	factory *cmdutil.Factory
	client  client.Client
	action  v1alpha1.DecisionAction
	reason  string
	// operation says what happens to an outbox by it: "replayed".
	operation string
	// by is the user's own name, which the admission policy asks for.
	by string
	// timeout is how long to wait for what becomes of it; 0 is not at all.
	timeout time.Duration
}

// pendingDecision is a decision about one outbox that the operator has not answered yet.
type pendingDecision struct {
	key       client.ObjectKey
	before    *v1alpha1.NotificationOutbox
	requested outbox.ManualDecision
	// latest is the outbox as it was read last.
	latest *v1alpha1.NotificationOutbox
}

func addTimeoutFlag(cmd *cobra.Command, d *decisionOptions) {
	cmd.Flags().DurationVar(&d.timeout, "timeout", 30*time.Second, "how long to wait for what becomes of it; 0 does not wait")
}

// run decides about all of the named outboxes, and prints each with what became of it.
func (d *decisionOptions) run(ctx context.Context, args []string, output *printers.ObjectOutput) error {
	// A format that does not exist is found before anything is decided.
	if _, err := output.Printer(d.factory, ""); err != nil {
		return err
	}
	c, namespace, err := d.factory.ClientAndNamespace()
	if err != nil {
		return err
	}
	d.client = c
	if d.by, err = cmdutil.CurrentUser(ctx, c); err != nil {
		return err
	}
	show := func(ob *v1alpha1.NotificationOutbox, operation string) error {
		line, err := output.Printer(d.factory, operation)
		if err != nil {
			return err
		}
		return line(ob)
	}
	var pending []*pendingDecision
	err = cmdutil.ForEachName(v1alpha1.KindNotificationOutbox, args, func(name string) error {
		p, err := d.submit(ctx, client.ObjectKey{Namespace: namespace, Name: name})
		switch {
		case err != nil:
			return err
		case p.requested.Action == "":
			return show(p.before, "unchanged")
		case d.timeout <= 0:
			return show(p.before, "is to be "+d.operation)
		}
		pending = append(pending, p)
		return nil
	})
	return utilerrors.NewAggregate([]error{err, d.waitForResults(ctx, pending, show)})
}

// waitForResults waits for what becomes of decisions, and shows it.
func (d *decisionOptions) waitForResults(ctx context.Context, pending []*pendingDecision, show func(*v1alpha1.NotificationOutbox, string) error) error {
	if len(pending) == 0 {
		return nil
	}
	defer cmdutil.ShowProgress(ctx, d.factory, fmt.Sprintf("waiting for what becomes of %d", len(pending)))()
	var errs []error
	report := func(p *pendingDecision, result string, err error) {
		if err == nil {
			err = show(p.latest, result)
		}
		errs = append(errs, err)
	}
	err := wait.PollUntilContextTimeout(ctx, pollInterval, d.timeout, true, func(ctx context.Context) (bool, error) {
		pending = slices.DeleteFunc(pending, func(p *pendingDecision) bool {
			ob := &v1alpha1.NotificationOutbox{}
			if err := d.client.Get(ctx, p.key, ob); err != nil {
				if ctx.Err() == nil {
					errs = append(errs, err)
				}
				return ctx.Err() == nil
			}
			p.latest = ob
			result, final, err := d.describeResult(p)
			if final {
				report(p, result, err)
			}
			return final
		})
		return len(pending) == 0, nil
	})
	if ctx.Err() != nil {
		return err
	}
	for _, p := range pending {
		if p.latest == nil || outbox.ReadDecision(p.latest).Action != "" {
			errs = append(errs, fmt.Errorf("the operator has not answered within %s; it will carry the decision about %s out when a call that is "+
				"under way has ended, or when the operator runs again", d.timeout, p.key.Name))
			continue
		}
		result, _, err := d.describeResult(p)
		report(p, result, err)
	}
	return utilerrors.NewAggregate(errs)
}

// describeResult says what became of a decision; settled is false while that is open.
func (d *decisionOptions) describeResult(p *pendingDecision) (result string, final bool, err error) {
	st := &p.latest.Status
	if outbox.ReadDecision(p.latest).Action != "" {
		return "", false, nil
	}
	if recorded := st.Decision; recorded == nil || recorded.Action != p.requested.Action || recorded.Reason != p.requested.Reason {
		return "", true, rejectionError(p.latest, p.requested)
	}
	if d.action != v1alpha1.DecisionReplay {
		return d.operation, true, nil
	}
	reason, message := deliveryStatus(p.latest)
	switch phaseOf(p.latest) {
	case v1alpha1.OutboxSent:
		return d.operation + " and sent", true, nil
	case v1alpha1.OutboxPending:
		switch {
		case reason == "" || reason == v1alpha1.ReasonReplayed || reason == v1alpha1.ReasonAttemptRunning:
			return d.operation + ", and on its way", false, nil
		case st.LastAttempt != nil && reason == st.LastAttempt.Reason:
			// It is tried again, perhaps soon enough.
			return d.operation + ", and not accepted yet: " + message, false, nil
		}
		return d.operation + ", and waits: " + message, true, nil
	case v1alpha1.OutboxDeadLettered, v1alpha1.OutboxHeld, v1alpha1.OutboxSuperseded:
	}
	return "", true, fmt.Errorf("notification %s was %s, and is %s again (%s): %s", p.key.Name, d.operation, st.Phase, reason, message)
}

// deliveryStatus is what an outbox says of its delivery.
func deliveryStatus(ob *v1alpha1.NotificationOutbox) (reason, message string) {
	c := apiutil.DeliveredCondition(&ob.Status)
	return c.Reason, cmp.Or(c.Message, c.Reason, "it is on its way")
}

// submit writes a decision on an outbox, on top of what it has read. What the operator would
// refuse is not even written. Nothing is asked if it was carried out before, and what the
// same person has asked already is not asked again.
func (d *decisionOptions) submit(ctx context.Context, key client.ObjectKey) (*pendingDecision, error) {
	var err error
	for range resource.MaxWriteAttempts {
		ob := &v1alpha1.NotificationOutbox{}
		if err := d.client.Get(ctx, key, ob); err != nil {
			return nil, err
		}
		p := &pendingDecision{key: key, before: ob.DeepCopy()}
		if other := outbox.ReadDecision(ob); other.Action != "" {
			if other.Action == d.action && other.By == d.by {
				p.requested = other
				return p, nil
			}
			return nil, fmt.Errorf("%s has just decided about %s (%s), and the operator has not carried that out yet", other.By, key.Name, other.Action)
		}
		if ob.Annotations == nil {
			ob.Annotations = map[string]string{}
		}
		ob.Annotations[v1alpha1.AnnotationDecision] = string(d.action)
		ob.Annotations[v1alpha1.AnnotationDecisionReason] = d.reason
		ob.Annotations[v1alpha1.AnnotationDecisionBy] = d.by
		requested := outbox.ReadDecision(ob)
		switch validity, _ := outbox.ValidateDecision(ob, requested); validity {
		case outbox.DecisionInvalid:
			return nil, rejectionError(ob, requested)
		case outbox.DecisionApplied:
			return p, nil
		case outbox.DecisionValid:
		}
		err = d.client.Patch(ctx, ob, client.MergeFromWithOptions(p.before, client.MergeFromWithOptimisticLock{}))
		if err == nil {
			p.requested = requested
			return p, nil
		}
		if !apierrors.IsConflict(err) {
			return nil, err
		}
	}
	return nil, err
}

// rejectionError says why a decision does not apply, by the operator's own rule.
func rejectionError(ob *v1alpha1.NotificationOutbox, requested outbox.ManualDecision) error {
	if _, why := outbox.ValidateDecision(ob, requested); why != "" {
		return fmt.Errorf("notification %s: %s", ob.Name, why)
	}
	return fmt.Errorf("the operator refused the decision about %s; it says why in an Event: kubectl events --for notificationoutbox.workitem.dev/%s -n %s", ob.Name, ob.Name, ob.Namespace)
}
