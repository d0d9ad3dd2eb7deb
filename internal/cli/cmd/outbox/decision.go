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

// answerEvery is how often the outboxes are looked at for the operator's answer.
const answerEvery = 200 * time.Millisecond

// decision is what a person decides about outboxes. The operator carries it out.
type decision struct {
	factory *cmdutil.Factory
	client  client.Client
	action  v1alpha1.DecisionAction
	reason  string
	// done says what happens to an outbox by it: "replayed".
	done string
	// by is the user's own name, which the admission policy asks for.
	by string
	// timeout is how long to wait for what becomes of it; 0 is not at all.
	timeout time.Duration
}

// question is a decision about one outbox that the operator has not answered yet.
type question struct {
	key    client.ObjectKey
	before *v1alpha1.NotificationOutbox
	asked  outbox.ManualDecision
	// now is the outbox as it was read last.
	now *v1alpha1.NotificationOutbox
}

func addTimeout(cmd *cobra.Command, d *decision) {
	cmd.Flags().DurationVar(&d.timeout, "timeout", 30*time.Second, "how long to wait for what becomes of it; 0 does not wait")
}

// run decides about all of the named outboxes, and prints each with what became of it.
func (d *decision) run(ctx context.Context, args []string, output *printers.ObjectOutput) error {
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
	var open []*question
	err = cmdutil.ForEachName(v1alpha1.KindNotificationOutbox, args, func(name string) error {
		q, err := d.put(ctx, client.ObjectKey{Namespace: namespace, Name: name})
		switch {
		case err != nil:
			return err
		case q.asked.Action == "":
			return show(q.before, "unchanged")
		case d.timeout <= 0:
			return show(q.before, "is to be "+d.done)
		}
		open = append(open, q)
		return nil
	})
	return utilerrors.NewAggregate([]error{err, d.await(ctx, open, show)})
}

// await waits for what becomes of decisions, and shows it.
func (d *decision) await(ctx context.Context, open []*question, show func(*v1alpha1.NotificationOutbox, string) error) error {
	if len(open) == 0 {
		return nil
	}
	defer cmdutil.ShowProgress(ctx, d.factory, fmt.Sprintf("waiting for what becomes of %d", len(open)))()
	var errs []error
	tell := func(q *question, end string, err error) {
		if err == nil {
			err = show(q.now, end)
		}
		errs = append(errs, err)
	}
	err := wait.PollUntilContextTimeout(ctx, answerEvery, d.timeout, true, func(ctx context.Context) (bool, error) {
		open = slices.DeleteFunc(open, func(q *question) bool {
			ob := &v1alpha1.NotificationOutbox{}
			if err := d.client.Get(ctx, q.key, ob); err != nil {
				if ctx.Err() == nil {
					errs = append(errs, err)
				}
				return ctx.Err() == nil
			}
			q.now = ob
			end, settled, err := d.became(q)
			if settled {
				tell(q, end, err)
			}
			return settled
		})
		return len(open) == 0, nil
	})
	if ctx.Err() != nil {
		return err
	}
	for _, q := range open {
		if q.now == nil || outbox.ReadDecision(q.now).Action != "" {
			errs = append(errs, fmt.Errorf("the operator has not answered within %s; it will carry the decision about %s out when a call that is "+
				"under way has ended, or when the operator runs again", d.timeout, q.key.Name))
			continue
		}
		end, _, err := d.became(q)
		tell(q, end, err)
	}
	return utilerrors.NewAggregate(errs)
}

// became says what became of a decision; settled is false while that is open.
func (d *decision) became(q *question) (end string, settled bool, err error) {
	st := &q.now.Status
	if outbox.ReadDecision(q.now).Action != "" {
		return "", false, nil
	}
	if made := st.Decision; made == nil || made.Action != q.asked.Action || made.Reason != q.asked.Reason {
		return "", true, refused(q.now, q.asked)
	}
	if d.action != v1alpha1.DecisionReplay {
		return d.done, true, nil
	}
	reason, words := delivered(q.now)
	switch phaseOf(q.now) {
	case v1alpha1.OutboxSent:
		return d.done + " and sent", true, nil
	case v1alpha1.OutboxPending:
		switch {
		case reason == "" || reason == v1alpha1.ReasonReplayed || reason == v1alpha1.ReasonAttemptRunning:
			return d.done + ", and on its way", false, nil
		case st.LastAttempt != nil && reason == st.LastAttempt.Reason:
			// It is tried again, perhaps soon enough.
			return d.done + ", and not accepted yet: " + words, false, nil
		}
		return d.done + ", and waits: " + words, true, nil
	case v1alpha1.OutboxDeadLettered, v1alpha1.OutboxHeld, v1alpha1.OutboxSuperseded:
	}
	return "", true, fmt.Errorf("notification %s was %s, and is %s again (%s): %s", q.key.Name, d.done, st.Phase, reason, words)
}

// delivered is what an outbox says of its delivery.
func delivered(ob *v1alpha1.NotificationOutbox) (reason, words string) {
	c := apiutil.DeliveredCondition(&ob.Status)
	return c.Reason, cmp.Or(c.Message, c.Reason, "it is on its way")
}

// put writes a decision on an outbox, on top of what it has read. What the operator would
// refuse is not even written. Nothing is asked if it was carried out before, and what the
// same person has asked already is not asked again.
func (d *decision) put(ctx context.Context, key client.ObjectKey) (*question, error) {
	var err error
	for range resource.MaxWriteAttempts {
		ob := &v1alpha1.NotificationOutbox{}
		if err := d.client.Get(ctx, key, ob); err != nil {
			return nil, err
		}
		q := &question{key: key, before: ob.DeepCopy()}
		if other := outbox.ReadDecision(ob); other.Action != "" {
			if other.Action == d.action && other.By == d.by {
				q.asked = other
				return q, nil
			}
			return nil, fmt.Errorf("%s has just decided about %s (%s), and the operator has not carried that out yet", other.By, key.Name, other.Action)
		}
		if ob.Annotations == nil {
			ob.Annotations = map[string]string{}
		}
		ob.Annotations[v1alpha1.AnnotationDecision] = string(d.action)
		ob.Annotations[v1alpha1.AnnotationDecisionReason] = d.reason
		ob.Annotations[v1alpha1.AnnotationDecisionBy] = d.by
		its := outbox.ReadDecision(ob)
		switch verdict, _ := outbox.ValidateDecision(ob, its); verdict {
		case outbox.DecisionInvalid:
			return nil, refused(ob, its)
		case outbox.DecisionApplied:
			return q, nil
		case outbox.DecisionValid:
		}
		err = d.client.Patch(ctx, ob, client.MergeFromWithOptions(q.before, client.MergeFromWithOptimisticLock{}))
		if err == nil {
			q.asked = its
			return q, nil
		}
		if !apierrors.IsConflict(err) {
			return nil, err
		}
	}
	return nil, err
}

// refused says why a decision does not apply, by the operator's own rule.
func refused(ob *v1alpha1.NotificationOutbox, asked outbox.ManualDecision) error {
	if _, why := outbox.ValidateDecision(ob, asked); why != "" {
		return fmt.Errorf("notification %s: %s", ob.Name, why)
	}
	return fmt.Errorf("the operator refused the decision about %s; it says why in an Event: kubectl events --for notificationoutbox.workitem.dev/%s -n %s", ob.Name, ob.Name, ob.Namespace)
}
