// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	utilerrors "k8s.io/apimachinery/pkg/util/errors"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/printers"
	"github.com/workitem-operator/workitem-operator/internal/cli/resource"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
)

// pollInterval is how often outboxes are polled for the result of a decision.
const pollInterval = 200 * time.Millisecond

// decisionOptions describes a manual decision about outboxes. The command records it in annotations, and the operator
// applies it.
type decisionOptions struct {
	factory *cmdutil.Factory
	client  client.Client
	output  *printers.ObjectOutput
	action  v1alpha1.DecisionAction
	reason  string
	// operation is the past participle for the output, such as "replayed".
	operation string
	// by is the current user's name, which the admission policy requires.
	by string
	// timeout is how long to wait for the result; 0 means do not wait.
	timeout time.Duration
	// args are the command's arguments. An outbox that they do not name was selected by a filter or by its item.
	args []string
}

// pendingDecision is a decision about one outbox whose result is not yet known.
type pendingDecision struct {
	key       client.ObjectKey
	before    *v1alpha1.NotificationOutbox
	requested v1alpha1.Decision
	// isAlreadyApplied is true if the operator had applied the same decision before, so that nothing was requested.
	isAlreadyApplied bool
	// stale is why a replay was not requested because it is out of date, or "".
	stale string
	// latest is the most recently read version of the outbox.
	latest *v1alpha1.NotificationOutbox
}

func addTimeoutFlag(cmd *cobra.Command, d *decisionOptions) {
	cmd.Flags().Var(datetime.NewDurationFlag(&d.timeout, 30*time.Second), "timeout", "how long to wait for the result; 0 returns immediately")
}

// run submits the decision for each outbox and prints the results.
func (d *decisionOptions) run(ctx context.Context, names selection) error {
	c, err := d.factory.Client()
	if err != nil {
		return err
	}
	d.client = c
	d.by, err = cmdutil.CurrentUser(ctx, c)
	if err != nil {
		return err
	}
	var pending []*pendingDecision
	decide := func(key client.ObjectKey) error {
		p, err := d.submit(ctx, key)
		if err != nil {
			return err
		}
		if p.stale != "" {
			return d.reportStale(p.before, p.stale)
		}
		if p.isAlreadyApplied {
			return d.output.Print(d.factory, "unchanged", p.before)
		}
		if d.timeout <= 0 {
			return d.output.Print(d.factory, "will be "+d.operation, p.before)
		}
		pending = append(pending, p)
		return nil
	}
	var errs []error
	for _, namespace := range slices.Sorted(maps.Keys(names)) {
		errs = append(errs, cmdutil.ForEachName(v1alpha1.KindNotificationOutbox, names[namespace], func(name string) error {
			return decide(client.ObjectKey{Namespace: namespace, Name: name})
		}))
	}
	// Wait for the submitted decisions even if others failed.
	return utilerrors.NewAggregate(append(errs, d.waitForResults(ctx, pending)))
}

// waitForResults polls until each decision has a final result or the timeout expires, and prints the results.
func (d *decisionOptions) waitForResults(ctx context.Context, pending []*pendingDecision) error {
	if len(pending) == 0 {
		return nil
	}
	stopProgress := cmdutil.ShowProgress(ctx, d.factory, fmt.Sprintf("waiting for %d notification(s)", len(pending)))
	defer stopProgress()
	var errs []error
	report := func(p *pendingDecision, result string, err error) {
		if err == nil {
			err = d.output.Print(d.factory, result, p.latest)
		}
		errs = append(errs, err)
	}
	err := wait.PollUntilContextTimeout(ctx, pollInterval, d.timeout, true, func(poll context.Context) (bool, error) {
		// The timeout cancels the requests. As a deadline, it would make the client's rate limiter fail them early.
		ctx, cancel := context.WithCancel(ctx)
		defer cancel()
		stopCancelOnTimeout := context.AfterFunc(poll, cancel)
		defer stopCancelOnTimeout()
		var unfinished []*pendingDecision
		for _, p := range pending {
			ob := &v1alpha1.NotificationOutbox{}
			err := d.client.Get(ctx, p.key, ob)
			if apierrors.IsNotFound(err) && d.action == v1alpha1.DecisionAbandon {
				p.latest = p.before // The operator deletes the abandoned closing of a replaced ticket at once.
				report(p, d.operation, nil)
				continue
			}
			if err != nil {
				if ctx.Err() != nil {
					unfinished = append(unfinished, p) // The request was cancelled, so the previous read stays the latest.
				} else {
					errs = append(errs, err)
				}
				continue
			}
			p.latest = ob
			if stale := d.describeStaleResult(p); stale != "" {
				errs = append(errs, d.reportStale(ob, stale))
				continue
			}
			result, final, err := d.describeResult(p)
			if final {
				report(p, result, err)
			} else {
				unfinished = append(unfinished, p)
			}
		}
		pending = unfinished
		return len(pending) == 0, nil
	})
	if ctx.Err() != nil {
		return err // The command was interrupted.
	}
	// These decisions have no final result at the timeout.
	for _, p := range pending {
		if p.latest == nil || outbox.ReadDecision(p.latest).Action != "" {
			errs = append(errs, fmt.Errorf("timed out after %s waiting for the operator; it will apply the decision for %s when "+
				"the current delivery attempt ends, or when it is running and the API server accepts its writes", d.timeout, p.key.Name))
			continue
		}
		result, _, err := d.describeResult(p)
		report(p, result, err)
	}
	return utilerrors.NewAggregate(errs)
}

// describeResult describes the result of a decision. final is false while the result may still change.
func (d *decisionOptions) describeResult(p *pendingDecision) (result string, final bool, err error) {
	st := &p.latest.Status
	if outbox.ReadDecision(p.latest).Action != "" {
		return "", false, nil // The operator has not processed the annotations yet.
	}
	recorded := st.Decision
	wasApplied := recorded != nil && recorded.Action == p.requested.Action && recorded.Reason == p.requested.Reason
	if !wasApplied {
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
		if outbox.RecordedCause(p.latest).IsBlocking() {
			return d.operation + ", waiting: " + message, true, nil
		}
		if state := outbox.StateOf(p.latest); state == outbox.StateReplayed || state == outbox.StateInFlight {
			return d.operation + ", delivery in progress", false, nil
		}
		return d.operation + ", not accepted yet: " + message, false, nil // It may be retried before the timeout.
	case v1alpha1.OutboxDeadLettered, v1alpha1.OutboxHeld, v1alpha1.OutboxSuperseded:
	}
	return "", true, fmt.Errorf("notification %s was %s but is %s again (%s): %s", p.key.Name, d.operation, st.Phase, reason, message)
}

// deliveryStatus returns the reason and message of the Delivered condition.
func deliveryStatus(ob *v1alpha1.NotificationOutbox) (reason, message string) {
	c := apiutil.DeliveredCondition(&ob.Status)
	return c.Reason, cmp.Or(c.Message, c.Reason, "delivery is in progress")
}

// submit writes the decision annotations with optimistic locking. It writes nothing if the operator would reject the
// decision, if the decision was already applied, or if the same user has already requested it.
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
			return nil, fmt.Errorf("%s already submitted a decision for %s (%s) that the operator has not applied yet",
				other.By, key.Name, other.Action)
		}
		metav1.SetMetaDataAnnotation(&ob.ObjectMeta, v1alpha1.AnnotationDecision, string(d.action))
		metav1.SetMetaDataAnnotation(&ob.ObjectMeta, v1alpha1.AnnotationDecisionReason, d.reason)
		metav1.SetMetaDataAnnotation(&ob.ObjectMeta, v1alpha1.AnnotationDecisionBy, d.by)
		requested := outbox.ReadDecision(ob)
		switch validity, _ := outbox.ValidateDecision(ob, requested); validity {
		case outbox.DecisionInvalid:
			return nil, rejectionError(ob, requested)
		case outbox.DecisionApplied:
			p.isAlreadyApplied = true
			return p, nil
		case outbox.DecisionValid:
		}
		p.stale = d.describeStaleReplay(ctx, ob)
		if p.stale != "" {
			return p, nil
		}
		err = d.client.Patch(ctx, ob, client.MergeFromWithOptions(p.before, client.MergeFromWithOptimisticLock{}))
		if err == nil {
			p.requested = requested
			d.warnAboutTicket(p.before)
			return p, nil
		}
		if !apierrors.IsConflict(err) {
			return nil, err
		}
	}
	return nil, err
}

// warnAboutTicket warns about a held creation, because no decision tells the operator the ticket's ID.
func (d *decisionOptions) warnAboutTicket(ob *v1alpha1.NotificationOutbox) {
	if outbox.MayHaveCreatedTicket(ob) {
		fmt.Fprintf(d.factory.MessageWriter(), "Warning: %s may have created a ticket whose ID is unknown. If it exists, close it "+
			"by hand. A replay or the item's next notification creates another one.\n", ob.Name)
	}
}

// rejectionError explains why a decision is rejected, using the operator's own validation.
func rejectionError(ob *v1alpha1.NotificationOutbox, requested v1alpha1.Decision) error {
	if _, why := outbox.ValidateDecision(ob, requested); why != "" {
		return fmt.Errorf("notification %s: %s", ob.Name, why)
	}
	return fmt.Errorf("the operator rejected the decision for %s; to see why, run: %s", ob.Name, eventsCommand(ob))
}

func eventsCommand(ob *v1alpha1.NotificationOutbox) string {
	return "kubectl events --for notificationoutbox.workitem.dev/" + ob.Name + " -n " + ob.Namespace
}
