// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"fmt"
	"time"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

func newCompleteCommand(f *factory) *cobra.Command {
	var note string
	var takeOver bool
	cmd := &cobra.Command{
		Use:        "complete NAME...",
		SuggestFor: []string{"done", "finish", "close", "resolve"},
		Short:      "Say that work items are done",
		Long: `Say that work items are done. Nobody is told any more that they are late. Providers with "onEnd: Tell", such as
PagerDuty, hear that they are done.

The item keeps who said so first, when, the note, and the due time that it was done for. A later due time is a new
task. "reopen" takes the answer back.`,
		Example: `  kubectl workitem complete renew-ingress-certificate --note "serial 4711"
  kubectl workitem complete $(kubectl workitem list -l sprint=41 -o name)`,
		Args:              someNames(v1alpha1.KindWorkItem),
		ValidArgsFunction: completeNames(f, v1alpha1.KindWorkItem, 0),
	}
	cmd.Flags().StringVar(&note, "note", "", "what there is to say about it, for those who look at this later")
	cmd.Flags().BoolVar(&takeOver, "take-over", false, "also replace what somebody else said when they completed it")
	output := addObjectOutput(cmd, nil)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		c, err := f.client()
		if err != nil {
			return err
		}
		// Who may complete an item may do so without being known by name.
		by, err := whoami(cmd.Context(), c)
		f.warn("your user name is not recorded", err)
		d := completion{factory: f, by: by, note: note, takeOver: takeOver, now: wholeSeconds(f.clock.Now())}
		return changeItems(f, cmd, args, output, d.complete)
	}
	return cmd
}

// completion is what somebody says about items that are done.
type completion struct {
	*factory

	by, note string
	takeOver bool
	now      *metav1.Time
}

// complete completes an item. If it is done already, what was said first stands, unless its author corrects
// the note.
func (d *completion) complete(item *v1alpha1.WorkItem) (deed, error) {
	first, done := item.Spec.Completion, !lifecycle.IsActive(item) && item.Spec.State == v1alpha1.StateCompleted
	said := done && first != nil
	switch {
	case done && d.note == "" && (first == nil || first.By == d.by), said && first.By == d.by && first.Note == d.note:
		return deed{}, nil
	case said && first.By == d.by:
		corrected := *first
		corrected.Note = d.note
		item.Spec.Completion = &corrected
		return deed{what: "completed"}, nil
	case said && !d.takeOver && d.note == "":
		return deed{skipped: describeCompletion(first, d.clock.Now())}, nil
	case said && !d.takeOver:
		return deed{}, fmt.Errorf("%s; --take-over replaces that", describeCompletion(first, d.clock.Now()))
	}
	item.Spec.State = v1alpha1.StateCompleted
	item.Spec.Completion = &v1alpha1.Completion{By: d.by, Time: d.now, Note: d.note, DueTime: item.Spec.DueTime}
	return deed{what: "completed"}, nil
}

// describeCompletion says who completed an item, and when.
func describeCompletion(by *v1alpha1.Completion, now time.Time) string {
	return "was completed by " + orSomebody(by.By) + formatTimeAndNote(by.Time, by.Note, now)
}
