// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package resource

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	utilerrors "k8s.io/apimachinery/pkg/util/errors"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/printers"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/view/display"
)

const (
	// waitInterval is how often an item is polled.
	waitInterval = 200 * time.Millisecond
	// checkTimeout limits the requests of one check. It is separate from --timeout, so that every item is checked once.
	checkTimeout = 30 * time.Second
)

// WaitFlags are the flags --wait and --timeout of the commands that complete or cancel items.
type WaitFlags struct {
	flags     *pflag.FlagSet
	isEnabled bool
	timeout   time.Duration
}

// AddWaitFlags adds --wait and --timeout.
func AddWaitFlags(cmd *cobra.Command) *WaitFlags {
	w := &WaitFlags{flags: cmd.Flags()}
	cmd.Flags().BoolVar(&w.isEnabled, "wait", false, "wait until providers are notified and incidents are resolved; "+
		"exit with code 1 if that fails")
	cmd.Flags().Var(datetime.NewDurationFlag(&w.timeout, 30*time.Second), "timeout",
		"how long to wait with --wait; 0 checks once; the default is extended by the providers' grouping.wait")
	cmdutil.AddFlagCheck(cmd, w.validate)
	return w
}

func (w *WaitFlags) validate() error {
	if w.flags.Changed("timeout") && !w.isEnabled {
		return cmdutil.UsageErrorf("--timeout requires --wait")
	}
	if w.timeout < 0 {
		return cmdutil.UsageErrorf("invalid --timeout value %q: must not be negative", w.timeout)
	}
	return nil
}

// waitForItems returns once the items can be deleted without losing a notification. They share the timeout.
func (w *WaitFlags) waitForItems(ctx context.Context, f *cmdutil.Factory, c client.Reader, items []*v1alpha1.WorkItem) error {
	stopProgress := cmdutil.ShowProgress(ctx, f, "waiting for the operator")
	defer stopProgress()
	timeout := w.timeout
	if !w.flags.Changed("timeout") {
		timeout += findLongestGroupingWait(ctx, c, items)
	}
	limited, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	var errs []error
	for _, item := range items {
		var pending string
		var failure error
		// The timeout ends the polling, but not a check that is in progress.
		err := wait.PollUntilContextCancel(limited, waitInterval, true, func(context.Context) (bool, error) {
			pending, failure = checkFinished(ctx, c, item)
			return pending == "", nil
		})
		if err != nil {
			failure = fmt.Errorf("timed out after %s: %s", timeout, pending)
		}
		if failure != nil {
			errs = append(errs, fmt.Errorf("waiting for work item %s: %w", item.Name, failure))
		}
	}
	return utilerrors.NewAggregate(errs)
}

// findLongestGroupingWait returns how long grouping can delay the items' follow-up notifications. It skips providers that
// the user cannot read.
func findLongestGroupingWait(ctx context.Context, c client.Reader, items []*v1alpha1.WorkItem) (longest time.Duration) {
	ctx, cancel := context.WithTimeout(ctx, checkTimeout)
	defer cancel()
	keys := map[client.ObjectKey]bool{}
	for _, item := range items {
		for i := range item.Status.Notifications {
			keys[apiutil.ProviderKey(item.Namespace, item.Status.Notifications[i].ProviderName)] = true
		}
	}
	for key := range keys {
		p := &v1alpha1.NotificationProvider{}
		if err := c.Get(ctx, key, p); err != nil {
			continue
		}
		if p.Spec.Grouping != nil {
			longest = max(longest, p.Spec.Grouping.Wait.Duration)
		}
	}
	return longest
}

// checkFinished reads an item and describes what is still pending, or returns "" if nothing is. It returns an error if
// waiting cannot succeed.
func checkFinished(ctx context.Context, c client.Reader, written *v1alpha1.WorkItem) (pending string, err error) {
	ctx, cancel := context.WithTimeout(ctx, checkTimeout)
	defer cancel()
	item := &v1alpha1.WorkItem{}
	if err := c.Get(ctx, client.ObjectKeyFromObject(written), item); err != nil {
		return "", err
	}
	if item.UID != written.UID {
		return "", errors.New("it was replaced by another item with the same name")
	}
	if d := deadline.Of(item); d.IsActive() && d.Origin != deadline.Renewed {
		return "", fmt.Errorf("it is still active, with the due time %s", printers.Timestamp(deadline.CurrentDueTime(item)))
	}
	if item.Status.ObservedGeneration < item.Generation {
		return "the operator has not observed the change; check that it is running and that the API server accepts its writes", nil
	}
	for i := range item.Status.Notifications {
		in := &item.Status.Notifications[i]
		if in.Cleared == nil {
			continue // Only follow-up notifications are awaited.
		}
		if hasFailed(in) {
			return "", errors.New(describeDelivery(ctx, c, item, in))
		}
		if intent.IsPending(in.Phase) && pending == "" {
			pending = describeDelivery(ctx, c, item, in)
		}
	}
	return pending, nil
}

// hasFailed reports whether a Cleared intent failed to resolve an incident, or to announce a completion or cancellation.
// The failed announcement of an earlier snooze or rescheduling no longer matters.
func hasFailed(in *v1alpha1.Intent) bool {
	isFinal := in.Cleared.Reason == v1alpha1.ClearCompleted || in.Cleared.Reason == v1alpha1.ClearCancelled
	isUndelivered := in.Phase == v1alpha1.NotificationDeadLettered || in.Phase == v1alpha1.NotificationHeld
	return intent.IsFailedResolve(in) || (isFinal && isUndelivered)
}

// describeDelivery describes why a notification is not delivered. It omits the cause if the outbox cannot be read.
func describeDelivery(ctx context.Context, c client.Reader, item *v1alpha1.WorkItem, in *v1alpha1.Intent) string {
	text := fmt.Sprintf("the notification to %s is %s", in.ProviderName, in.Phase)
	ob := &v1alpha1.NotificationOutbox{}
	if err := c.Get(ctx, client.ObjectKey{Namespace: item.Namespace, Name: in.OutboxName}, ob); err == nil {
		if cause := apiutil.DeliveredCondition(&ob.Status).Message; cause != "" {
			text += " (" + display.Sanitize(cause) + ")"
		} else if ob.Spec.Payload.Entry != nil {
			text += " (if the provider has spec.grouping, use a --timeout that is longer than its wait)"
		}
	}
	return text + "; for details, run: " + apiutil.PluginCommand(item.Namespace, "explain "+item.Name)
}
