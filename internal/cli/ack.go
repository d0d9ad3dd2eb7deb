// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"fmt"
	"time"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

func newAckCommand(f *factory) *cobra.Command {
	var note string
	var takeOver bool
	cmd := &cobra.Command{
		Use:        "ack NAME... [--for DURATION | --until TIME]",
		Aliases:    []string{"acknowledge"},
		SuggestFor: []string{"take", "claim", "own", "assign"},
		Short:      "Say that you have work items",
		Long: `Say that you have work items that are not done yet. Others can see it, and are not told again meanwhile: no
reminder, no repetition and no further step of the escalations is sent.

This ends with --for or --until. Before the due time it also ends there, and people are told that the item is overdue.
"reopen" takes it back.`,
		Example: `  kubectl workitem ack renew-ingress-certificate --for 4h
  kubectl workitem ack renew-ingress-certificate --note "waiting for the CA"`,
		Args:                  someNames(v1alpha1.KindWorkItem),
		DisableFlagsInUseLine: true,
		ValidArgsFunction:     completeNames(f, v1alpha1.KindWorkItem, 0),
	}
	cmd.Flags().StringVar(&note, "note", "", "what there is to say about it")
	cmd.Flags().BoolVar(&takeOver, "take-over", false, "also take items that somebody else has")
	output := addObjectOutput(cmd, nil)
	moment := addMoment(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		args = moment.take(args, f.clock.Now())
		until, err := moment.time(f.clock.Now())
		if err != nil {
			return err
		}
		c, err := f.client()
		if err != nil {
			return err
		}
		// Who may answer may do so without being known by name.
		by, err := whoami(cmd.Context(), c)
		f.warn("your user name is not recorded", err)
		a := ack{factory: f, by: by, note: note, until: until, takeOver: takeOver, seen: map[types.UID]sight{}}
		return changeItems(f, cmd, args, output, a.acknowledge)
	}
	return cmd
}

// ack is what somebody says about items that they have.
type ack struct {
	*factory

	by, note string
	until    *metav1.Time
	takeOver bool
	// seen is what the items were when the command began.
	seen map[types.UID]sight
}

// sight is what an acknowledgement is about: an occurrence, or the time before it.
type sight struct {
	phase      v1alpha1.WorkItemPhase
	occurrence int32
}

// sightOf is what somebody sees who looks at an active item.
func sightOf(item *v1alpha1.WorkItem) sight {
	if item.Status.Phase == v1alpha1.PhaseOverdue {
		return sight{v1alpha1.PhaseOverdue, item.Status.Occurrence}
	}
	return sight{v1alpha1.PhaseOpen, item.Status.Occurrence + 1}
}

func (a *ack) acknowledge(item *v1alpha1.WorkItem) (deed, error) {
	if !lifecycle.IsActive(item) {
		return deed{}, a.ended(item)
	}
	saw := sightOf(item)
	if before, known := a.seen[item.UID]; known && before != saw {
		return deed{}, fmt.Errorf("is %s since this moment: if you have it all the same, repeat the command", saw.phase)
	}
	a.seen[item.UID] = saw
	if old := item.Spec.Acknowledgement; lifecycle.Evaluate(item, a.clock.Now()).IsAcknowledged {
		switch mine := old.By == a.by; {
		case mine && a.until == nil && a.note == "":
			return deed{skipped: "is yours already: you said so" + formatTimeAndNote(old.Time, old.Note, a.clock.Now())}, nil
		case !mine && !a.takeOver:
			return deed{}, fmt.Errorf("was acknowledged by %s%s; --take-over makes it yours", orSomebody(old.By), formatTimeAndNote(old.Time, old.Note, a.clock.Now()))
		}
	}
	item.Spec.Acknowledgement = &v1alpha1.Acknowledgement{
		By: a.by, Time: wholeSeconds(a.clock.Now()), Until: a.until, Note: a.note, UID: item.UID, Occurrence: saw.occurrence, Phase: saw.phase,
		DueTime: item.Spec.DueTime,
	}
	end, done := a.until, deed{what: "acknowledged"}
	switch due := item.Spec.DueAt(); {
	case saw.phase == v1alpha1.PhaseOverdue || due == nil:
	case !due.After(a.clock.Now()): // The operator decides when it is overdue, not the clock of this machine.
		done.note = "was due " + relativeTime(due, a.clock.Now()) + ", and becomes overdue when the operator looks: acknowledge it again then"
	case end == nil || end.After(due.Time):
		end, done.note = due, "is due "+localTime(due, a.clock.Now())+": if it is not completed by then, people are told all the same"
	}
	if end != nil {
		done.what += " until " + localTime(end, a.clock.Now())
	}
	return done, nil
}

// ended says who was faster.
func (a *ack) ended(item *v1alpha1.WorkItem) error {
	if done := item.Spec.Completion; done != nil && item.Spec.State == v1alpha1.StateCompleted {
		return fmt.Errorf("%s: nothing is left to do", describeCompletion(done, a.clock.Now()))
	}
	return fmt.Errorf("is %s: nothing is left to do", item.Spec.State)
}

// formatTimeAndNote says when somebody answered, and what they noted.
func formatTimeAndNote(at *metav1.Time, note string, now time.Time) string {
	text := ""
	if at != nil {
		text = " " + relativeTime(at, now)
	}
	if note != "" {
		text += " (" + oneLine(note) + ")"
	}
	return text
}

func orSomebody(name string) string {
	if name == "" {
		return "somebody"
	}
	return oneLine(name)
}
