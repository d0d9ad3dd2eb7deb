// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/prometheus/common/model"
	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/printers"
	"github.com/workitem-operator/workitem-operator/internal/cli/snapshot"
	"github.com/workitem-operator/workitem-operator/internal/rules/period"
)

// createOptions holds the flags of "create".
type createOptions struct {
	title, description, assignee, priority, due, repeat string
	notify, remind, escalate, links                     []string
}

// NewCreateCommand returns the "create" command.
func NewCreateCommand(f *cmdutil.Factory) *cobra.Command {
	o := &createOptions{}
	cmd := &cobra.Command{
		Use:        "create NAME",
		Aliases:    []string{"add", "new"},
		SuggestFor: []string{"apply"},
		Short:      "Create a work item",
		Long: `Create a work item. Without --title, the title is derived from NAME.

A date without a time, such as --due monday, means 09:00 local time. The command prints the resulting due time.

Reminders go to the --notify providers unless you name a provider, as in --remind 1d=pager. Each --escalate step
must name a provider.`,
		Example: `  # Create an item that is due next Monday at 09:00
  kubectl workitem create renew-certificate --due monday --notify team-chat

  # Add reminders, a daily repeat and an escalation after one hour
  kubectl workitem create renew-certificate --due "2027-03-01 09:00" \
    --remind 30d,7d,1d=pager --notify team-chat --repeat 1d --escalate 1h=pager

  # Print the manifest without creating the item
  kubectl workitem create renew-certificate --due 14d --dry-run=client -o yaml`,
	}
	flags := cmd.Flags()
	flags.StringVar(&o.due, "due", "", "due `time`, such as "+cmdutil.TimeExamples)
	flags.StringVar(&o.title, "title", "", "one-line summary of the work")
	flags.StringVar(&o.description, "description", "", "detailed description of the work")
	flags.StringVar(&o.assignee, "assignee", "", "user or team responsible for the item")
	flags.StringVar(&o.priority, "priority", "", "priority of the item: "+strings.Join(priorities, ", "))
	flags.StringArrayVar(&o.links, "link", nil, "related link, as `URL` or TITLE=URL (can be repeated)")
	flags.StringSliceVar(&o.notify, "notify", nil, "comma-separated `providers` to notify when the item becomes overdue")
	flags.StringSliceVar(&o.remind, "remind", nil, "send reminders at these `periods` before the due time, such as 30d,7d,1d")
	flags.StringSliceVar(&o.escalate, "escalate", nil, "escalation `steps` as DELAY=PROVIDER, counted from the due time, such as 1h=pager")
	flags.StringVar(&o.repeat, "repeat", "", "repeat the notification at this `interval` while the item is overdue, such as 4h or 1d")
	dry := cmdutil.AddDryRunFlag(cmd)
	// These fail only if the flag does not exist.
	_ = cmd.RegisterFlagCompletionFunc("priority", cobra.FixedCompletions(priorities, cobra.ShellCompDirectiveNoFileComp))
	_ = cmd.RegisterFlagCompletionFunc("notify", cmdutil.CompleteNames(f, v1alpha1.KindNotificationProvider, 0))
	output := printers.AddObjectOutput(cmd, nil)
	cmd.Args = func(_ *cobra.Command, args []string) error {
		if len(cmdutil.TrimKind(v1alpha1.KindWorkItem, cmdutil.RejoinTimeArg(&o.due, args))) != 1 {
			return errors.New("specify exactly one work item name, such as renew-ingress-certificate")
		}
		return nil
	}
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		name, err := cmdutil.ParseName(v1alpha1.KindWorkItem, cmdutil.TrimKind(v1alpha1.KindWorkItem, args)[0])
		if err != nil {
			return err
		}
		if err := cmdutil.CheckNotEmpty(flags, "due"); err != nil {
			return err
		}
		item := &v1alpha1.WorkItem{ObjectMeta: metav1.ObjectMeta{Name: name}}
		if err := o.fillSpec(&item.Spec, name, f.Clock.Now()); err != nil {
			return err
		}
		return createItem(cmd.Context(), f, item, dry, output)
	}
	return cmd
}

var priorities = []string{
	string(v1alpha1.PriorityLow), string(v1alpha1.PriorityNormal), string(v1alpha1.PriorityHigh), string(v1alpha1.PriorityCritical),
}

// createItem creates an item, or prints it in a dry run.
func createItem(ctx context.Context, f *cmdutil.Factory, item *v1alpha1.WorkItem, dry *cmdutil.DryRun, output *printers.ObjectOutput) error {
	if err := dry.Validate(); err != nil {
		return err
	}
	operation := dry.FormatOperation("created")
	if item.Spec.DueTime != nil {
		operation += ", due " + printers.LocalTime(item.Spec.DueTime, f.Clock.Now())
	}
	if dry.IsClient() {
		// The manifest has a namespace only if -n was given.
		if f.ConfigFlags.Namespace != nil {
			item.Namespace = *f.ConfigFlags.Namespace
		}
		return output.Print(f, operation, item)
	}
	// Validate the output format before creating anything.
	if _, err := output.Printer(f, ""); err != nil {
		return err
	}
	c, namespace, err := f.ClientAndNamespace()
	if err != nil {
		return err
	}
	item.Namespace = namespace
	if err := dry.WrapClient(c).Create(ctx, item); apierrors.IsAlreadyExists(err) {
		return fmt.Errorf("work item %s already exists; choose another name, or inspect it with: kubectl workitem explain %s", item.Name,
			item.Name)
	} else if err != nil {
		return err
	}
	if err := output.Print(f, operation, item); err != nil {
		return err
	}
	warnAboutProviders(ctx, f, c, item)
	return nil
}

// fillSpec validates the flags and copies them into spec.
func (o *createOptions) fillSpec(spec *v1alpha1.WorkItemSpec, name string, now time.Time) error {
	var err error
	if spec.DueTime, err = cmdutil.ParseTimeFlag("due", o.due, now); err != nil {
		return err
	}
	if spec.DueTime == nil && (len(o.remind) > 0 || len(o.escalate) > 0 || o.repeat != "") {
		return cmdutil.UsageErrorf("--remind, --escalate and --repeat require a due time, such as --due tomorrow")
	}
	spec.Title, spec.Description, spec.Assignee = o.title, o.description, o.assignee
	if spec.Title == "" {
		spec.Title = titleFromName(name)
	}
	if o.priority != "" {
		at := slices.IndexFunc(priorities, func(p string) bool { return strings.EqualFold(p, o.priority) })
		if at < 0 {
			return cmdutil.UsageErrorf("invalid priority %q: must be one of %s", o.priority, strings.Join(priorities, ", "))
		}
		spec.Priority = v1alpha1.WorkItemPriority(priorities[at])
	}
	for _, link := range o.links {
		title, url, titled := strings.Cut(link, "=")
		if !titled || strings.Contains(title, "://") {
			title, url = "", link
		}
		spec.Links = append(spec.Links, v1alpha1.Link{Title: strings.TrimSpace(title), URL: strings.TrimSpace(url)})
	}
	for _, name := range o.notify {
		spec.Notify = addTarget(spec.Notify, name)
	}
	if o.repeat != "" {
		if _, err := period.Parse(o.repeat); err != nil {
			return cmdutil.UsageErrorf("invalid --repeat value %q: %w", o.repeat, err)
		}
		spec.RepeatEvery = o.repeat
	}
	if spec.Reminders, err = parseReminders(o.remind); err != nil {
		return err
	}
	spec.Escalations, err = parseEscalations(o.escalate)
	return err
}

// titleFromName derives a title from an object name, for example "Renew ingress certificate".
func titleFromName(name string) string {
	first, size := utf8.DecodeRuneInString(name)
	return string(unicode.ToUpper(first)) + strings.ReplaceAll(name[size:], "-", " ")
}

// addTarget appends a provider to targets unless it is already present.
func addTarget(targets []v1alpha1.NotifyTarget, provider string) []v1alpha1.NotifyTarget {
	target := v1alpha1.NotifyTarget{ProviderName: strings.TrimSpace(provider)}
	if slices.Contains(targets, target) {
		return targets
	}
	return append(targets, target)
}

// parseReminders parses values such as 30d,7d,1d=pager. Entries with the same period that each name a provider are
// merged into one reminder.
func parseReminders(texts []string) ([]v1alpha1.Reminder, error) {
	var all []v1alpha1.Reminder
	lengths := map[time.Duration]int{}
	for _, text := range texts {
		before, provider, named := strings.Cut(strings.TrimSpace(text), "=")
		length, err := period.Parse(before)
		if err != nil {
			return nil, cmdutil.UsageErrorf("invalid --remind value %q: %w", text, err)
		}
		at, known := lengths[length]
		if !known {
			at = len(all)
			lengths[length] = at
			all = append(all, v1alpha1.Reminder{Before: before})
		}
		if known && (!named || len(all[at].Notify) == 0) {
			return nil, cmdutil.UsageErrorf("--remind lists %s twice: remove one entry, or name a provider in each, such as %s=pager",
				before, before)
		}
		if named {
			all[at].Notify = addTarget(all[at].Notify, provider)
		}
	}
	return all, nil
}

// parseEscalations parses values such as 1h=pager,1d=manager. Entries with the same delay are merged into one step.
func parseEscalations(texts []string) ([]v1alpha1.EscalationStep, error) {
	var all []v1alpha1.EscalationStep
	for _, text := range texts {
		span, provider, named := strings.Cut(strings.TrimSpace(text), "=")
		after, err := model.ParseDuration(span)
		if err != nil || !named {
			return nil, cmdutil.UsageErrorf("invalid --escalate value %q: use DELAY=PROVIDER, such as 1h=pager", text)
		}
		at := slices.IndexFunc(all, func(s v1alpha1.EscalationStep) bool { return s.After.Duration == time.Duration(after) })
		if at < 0 {
			at = len(all)
			all = append(all, v1alpha1.EscalationStep{After: metav1.Duration{Duration: time.Duration(after)}})
		}
		all[at].Notify = addTarget(all[at].Notify, provider)
	}
	slices.SortFunc(all, func(a, b v1alpha1.EscalationStep) int { return cmp.Compare(a.After.Duration, b.After.Duration) })
	return all, nil
}

// warnAboutProviders prints a note if the item has no providers or refers to one that does not exist. Otherwise the
// missing notifications could go unnoticed.
func warnAboutProviders(ctx context.Context, f *cmdutil.Factory, c client.Client, item *v1alpha1.WorkItem) {
	targets := slices.Clone(item.Spec.Notify)
	for _, r := range item.Spec.Reminders {
		targets = append(targets, r.Notify...)
	}
	for _, e := range item.Spec.Escalations {
		targets = append(targets, e.Notify...)
	}
	if len(targets) == 0 {
		if item.Spec.DueTime != nil {
			f.Notef("%s has no providers, so no notification is sent when it is due; use --notify to set them", item.Name)
		}
		return
	}
	providers := &v1alpha1.NotificationProviderList{}
	if err := c.List(ctx, providers, client.InNamespace(item.Namespace)); err != nil {
		f.Warn("could not check the provider names", err)
		return
	}
	var names []string
	for i := range providers.Items {
		names = append(names, providers.Items[i].Name)
	}
	reported := map[string]bool{}
	for _, target := range targets {
		name := target.ProviderName
		if slices.Contains(names, name) || reported[name] || strings.Contains(name, "/") {
			continue
		}
		reported[name] = true
		hint := `create it with "kubectl workitem provider create"`
		if similar := snapshot.FindSimilar(name, names); similar != "" {
			hint = "did you mean " + similar + "?"
		}
		f.Notef("notification provider %s does not exist; %s", name, hint)
	}
}
