// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

func newScheduleCommand(f *factory) *cobra.Command {
	return newGroup("schedule", "See, stop and hurry work that comes back",
		newListSchedulesCommand(f), newRunNowCommand(f),
		newSuspendCommand(f, &cobra.Command{
			Use:   "suspend NAME...",
			Short: "Stop schedules from making work items",
			Long: `Stop schedules from making work items. Those that exist stay as they are, and what is due until "resume" is not made
up for.`,
			Example: "  kubectl workitem schedule suspend access-review",
		}, true),
		newSuspendCommand(f, &cobra.Command{
			Use:     "resume NAME...",
			Short:   "Let schedules make work items again",
			Long:    `Let schedules make work items again, from the next due time on.`,
			Example: "  kubectl workitem schedule resume access-review",
		}, false))
}

func newListSchedulesCommand(f *factory) *cobra.Command {
	cmd := &cobra.Command{
		Use:     "list",
		Aliases: []string{"ls", "get"},
		Short:   "List schedules, that whose work is due next first",
		Long: `List schedules: first the one whose work is due next, last those that are suspended or invalid.

STATE is Active, Suspended, or the reason why no items are made; -o wide has the message.`,
		Example: `  kubectl workitem schedule list -A -o wide`,
		Args:    cobra.NoArgs,
	}
	l := addListing(f, cmd, scheduleTable(f))
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		schedules := &v1alpha1.WorkItemScheduleList{}
		return l.print(cmd.Context(), schedules, func() { slices.SortFunc(schedules.Items, compareSchedules) })
	}
	return cmd
}

// scheduleTable is how schedules are listed.
func scheduleTable(f *factory) *table {
	return &table{
		columns: []metav1.TableColumnDefinition{
			{Name: "Name"},
			{Name: "Schedule"},
			{Name: "Time zone"},
			{Name: "Next due"},
			{Name: "Open"},
			{Name: "State"},
			{Name: "Title", Priority: 1},
			{Name: "Message", Priority: 1},
		},
		spare: []string{"Open", "Time zone"},
		cells: func(obj runtime.Object) []any {
			s, ok := obj.(*v1alpha1.WorkItemSchedule)
			if !ok {
				return nil
			}
			state, message := stateOf(s)
			return []any{
				s.Name, s.Spec.Schedule, cmp.Or(s.Spec.TimeZone, "UTC"), relativeTime(upcomingDueTime(s), f.clock.Now()), fmt.Sprint(s.Status.OpenItems), state,
				s.Spec.Template.Spec.Title, orNone(message),
			}
		},
	}
}

// stateOf says in a word whether a schedule makes items, and why not. Missed due times are worth a message.
func stateOf(s *v1alpha1.WorkItemSchedule) (state, message string) {
	ready := meta.FindStatusCondition(s.Status.Conditions, v1alpha1.ConditionReady)
	if missed := meta.FindStatusCondition(s.Status.Conditions, v1alpha1.ConditionMissedTimes); missed != nil {
		message = missed.Message
	}
	switch {
	case s.Spec.Suspend:
		return v1alpha1.ReasonSuspended, message
	case ready == nil:
		return none, "no operator has seen the schedule yet"
	case ready.Status != metav1.ConditionTrue:
		return ready.Reason, ready.Message
	}
	return "Active", message
}

// upcomingDueTime falls back to nextDueTime, which is all that an older operator writes.
func upcomingDueTime(s *v1alpha1.WorkItemSchedule) *metav1.Time {
	return cmp.Or(s.Status.UpcomingDueTime, s.Status.NextDueTime)
}

func compareSchedules(a, b v1alpha1.WorkItemSchedule) int {
	never := func(s v1alpha1.WorkItemSchedule) int {
		if upcomingDueTime(&s) == nil {
			return 1
		}
		return 0
	}
	if order := cmp.Compare(never(a), never(b)); order != 0 {
		return order
	}
	if never(a) == 0 {
		if order := upcomingDueTime(&a).Compare(upcomingDueTime(&b).Time); order != 0 {
			return order
		}
	}
	return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
}

// newSuspendCommand completes a command that sets or removes spec.suspend.
func newSuspendCommand(f *factory, cmd *cobra.Command, suspend bool) *cobra.Command {
	cmd.Args, cmd.ValidArgsFunction = someNames(v1alpha1.KindWorkItemSchedule), completeNames(f, v1alpha1.KindWorkItemSchedule, 0)
	output := addObjectOutput(cmd, nil)
	// A field that is absent is one that the next deployment of a manifest leaves alone.
	patch, done := `{"spec":{"suspend":null}}`, "resumed"
	if suspend {
		patch, done = `{"spec":{"suspend":true}}`, "suspended"
	}
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if _, err := output.printer(f, ""); err != nil {
			return err
		}
		c, namespace, err := f.here()
		if err != nil {
			return err
		}
		return output.each(f, v1alpha1.KindWorkItemSchedule, args, func(name string) (runtime.Object, string, error) {
			s := &v1alpha1.WorkItemSchedule{}
			if err := c.Get(cmd.Context(), client.ObjectKey{Namespace: namespace, Name: name}, s); err != nil {
				return nil, "", err
			}
			if s.Spec.Suspend == suspend {
				return s, "unchanged", nil
			}
			return s, done, c.Patch(cmd.Context(), s, client.RawPatch(types.MergePatchType, []byte(patch)))
		})
	}
	return cmd
}
