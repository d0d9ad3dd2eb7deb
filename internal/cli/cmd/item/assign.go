// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/printers"
	"github.com/workitem-operator/workitem-operator/internal/cli/resource"
	"github.com/workitem-operator/workitem-operator/internal/cli/snapshot"
	"github.com/workitem-operator/workitem-operator/internal/cli/term"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// NewAssignCommand returns the "assign" command.
func NewAssignCommand(f *cmdutil.Factory) *cobra.Command {
	o := &assignOptions{Factory: f}
	cmd := &cobra.Command{
		Use:        "assign (NAME... | -l SELECTOR) (--to ASSIGNEE | --unassign)",
		SuggestFor: []string{"reassign", "unassign", "handover"},
		Short:      "Change the assignee of work items",
		Long: `Change the assignee of work items. If an item is overdue, providers that route by assignee notify the new
recipient. An acknowledgement is removed unless the new assignee gave it.

If a manifest sets the assignee, change it there too, or applying the manifest reverts the change. This command
requires the workitem-editor role; workitem-responder is not sufficient.`,
		Example: `  # Assign an item to a user
  kubectl workitem assign renew-ingress-certificate --to bob

  # Assign all of a team's active items
  kubectl workitem assign -l team=sre --to sre-oncall

  # Remove the assignee
  kubectl workitem assign renew-ingress-certificate --unassign`,
		DisableFlagsInUseLine: true,
		ValidArgsFunction:     cmdutil.CompleteNames(f, v1alpha1.KindWorkItem, 0),
	}
	cmd.Flags().StringVar(&o.assignee, "to", "", "the new `assignee`, a user or team")
	cmd.Flags().BoolVar(&o.shouldUnassign, "unassign", false, "remove the assignee")
	cmd.Flags().StringVarP(&o.selector, "selector", "l", "", "assign the active items that match a label `selector`, such as team=sre")
	flags := resource.ChangeFlags{Output: printers.AddObjectOutput(cmd, nil), DryRun: cmdutil.AddDryRunFlag(cmd)}
	action := addNoteFlag(cmd, v1alpha1.ActionAssigned)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		err := o.validate(cmd, args)
		if err == nil && o.selector != "" {
			args, err = listActiveNames(cmd.Context(), f, o.selector, false)
		}
		if err != nil {
			return err
		}
		return action.changeItems(f, cmd, args, flags, o.assign)
	}
	return cmd
}

// assignOptions holds the parameters of one "assign" command.
type assignOptions struct {
	*cmdutil.Factory

	assignee, selector string
	shouldUnassign     bool
}

func (o *assignOptions) validate(cmd *cobra.Command, args []string) error {
	if err := cmdutil.CheckNotEmpty(cmd.Flags(), "to", "selector"); err != nil {
		return err
	}
	o.assignee = strings.TrimSpace(o.assignee)
	switch {
	case o.shouldUnassign == (o.assignee != ""):
		return cmdutil.UsageErrorf("specify either --to ASSIGNEE or --unassign")
	case (o.selector != "") == (len(args) > 0):
		return cmdutil.UsageErrorf("specify either item names or --selector")
	}
	return nil
}

func (o *assignOptions) assign(item *v1alpha1.WorkItem) (resource.ChangeResult, error) {
	if !lifecycle.IsActive(item) {
		return resource.ChangeResult{}, fmt.Errorf(`is %s, so it cannot be assigned; use "reopen" first`, item.Spec.State)
	}
	result := resource.ChangeResult{Operation: "assigned to " + term.Sanitize(o.assignee), Warning: describeAssigneeOwner(item)}
	if o.shouldUnassign {
		result.Operation = "unassigned"
	}
	ack, now := item.Spec.Acknowledgement, o.Clock.Now()
	if lifecycle.Evaluate(item, nil, now).IsAcknowledged && !apiutil.IsSameAssignee(item.Spec.Assignee, o.assignee) {
		if isFromNewAssignee := !o.shouldUnassign && apiutil.IsSameAssignee(ack.By, o.assignee); !isFromNewAssignee {
			item.Spec.Acknowledgement = nil
			result.Note = "was acknowledged by " + displayName(ack.By) + formatTimeAndNote(ack.Time, ack.Note, now) +
				"; reassigning removes the acknowledgement"
		}
	}
	item.Spec.Assignee = o.assignee
	return result, nil
}

// describeAssigneeOwner returns a warning if a manifest, source or schedule defines an item's assignee, and "" otherwise.
func describeAssigneeOwner(item *v1alpha1.WorkItem) string {
	source, schedule := item.Labels[v1alpha1.LabelSource], item.Labels[v1alpha1.LabelSchedule]
	switch write, _ := snapshot.LastWrite(item, "spec", "assignee"); {
	case snapshot.IsManifestManager(write.Manager):
		return "gets its assignee from a manifest (field manager " + write.Manager + "); update the manifest, or applying it " +
			"reverts this change"
	case source != "":
		return "keeps this assignee, but later items get theirs from the WorkItemSource " + source
	case schedule != "":
		return "keeps this assignee, but later items get theirs from the WorkItemSchedule " + schedule
	}
	return ""
}
