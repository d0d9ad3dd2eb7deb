// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/printers"
	"github.com/workitem-operator/workitem-operator/internal/rules/action"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// createOptions holds the flags of "create".
type createOptions struct {
	itemFlags

	title, description, due, timeZone string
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

An item inherits the providers, reminders and escalations that you omit from its class. That is --class or, without
--notify, the default class of the namespace.

A date without a time, such as --due monday, is a whole day: the item notifies at 09:00, and is on time until the
day ends. Its time zone is --time-zone, or else that of the namespace or the class, or else yours. The command
prints the resulting due time. With --due now or a time in the past, the item is overdue immediately.

Reminders go to the --notify providers unless you name a provider, as in --remind 1d=pager. Each --escalate step
must name a provider.`,
		Example: `  # Create an item that is due next Monday
  kubectl workitem create renew-certificate --due monday --notify team-chat

  # Add reminders, a daily repeat and an escalation after one hour
  kubectl workitem create renew-certificate --due 3mo \
    --remind 30d,7d,1d=pager --notify team-chat --repeat 1d --escalate 1h=pager

  # Print the manifest without creating the item
  kubectl workitem create renew-certificate --due 14d --dry-run=client -o yaml`,
	}
	flags := cmd.Flags()
	flags.StringVar(&o.due, "due", "", "due `time`, such as now, "+cmdutil.TimeExamples)
	flags.StringVar(&o.timeZone, "time-zone", "", "time `zone` of --due and of the item, such as Europe/Berlin")
	flags.StringVar(&o.title, "title", "", "one-line summary of the work")
	flags.StringVar(&o.description, "description", "", "detailed description of the work")
	o.addFlags(f, cmd)
	dry := cmdutil.AddDryRunFlag(cmd)
	output := printers.AddObjectOutput(cmd, nil)
	cmd.Args = func(_ *cobra.Command, args []string) error {
		args = cmdutil.RejoinTimeArg(&o.due, args)
		names := cmdutil.TrimKind(v1alpha1.KindWorkItem, args)
		if len(names) != 1 {
			return errors.New("specify exactly one work item name, such as renew-ingress-certificate")
		}
		return nil
	}
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		names := cmdutil.TrimKind(v1alpha1.KindWorkItem, args)
		name, err := cmdutil.ParseName(v1alpha1.KindWorkItem, names[0])
		if err != nil {
			return err
		}
		item := &v1alpha1.WorkItem{Name: name}
		now := f.Clock.Now()
		if err := o.fillItem(item, now); err != nil {
			return err
		}
		c, classes, err := connectForCreate(cmd.Context(), f, item, dry)
		if err != nil {
			return err
		}
		o.inheritZone(item, classes, now)
		preview := classes.Preview(item)
		o.checkDueTime(f, preview, now)
		for _, note := range classes.ListNotes(preview) {
			f.Notef("%s", note)
		}
		operation := dry.FormatOperation("created") + describeDue(preview, now)
		if dry.IsClient() {
			return output.Print(f, operation, item)
		}
		if err := createItem(cmd.Context(), dry.WrapClient(c), item); err != nil {
			return err
		}
		if err := output.Print(f, operation, item); err != nil {
			return err
		}
		noteUnsentNotifications(f, preview, classes)
		_, _, messages := checkProviders(cmd.Context(), f, c, item.Namespace, lifecycle.ProviderNames(preview))
		for _, message := range messages {
			f.Notef("%s", message)
		}
		return nil
	}
	return cmd
}

// connectForCreate sets the item's namespace, and reads what the item can inherit. A client dry run has no client.
func connectForCreate(
	ctx context.Context, f *cmdutil.Factory, item *v1alpha1.WorkItem, dry *cmdutil.DryRun,
) (c client.Client, classes cmdutil.Classes, err error) {
	if dry.IsClient() {
		item.Namespace = ptr.Deref(f.ConfigFlags.Namespace, "") // The manifest has a namespace only if -n was given.
		return nil, classes, nil
	}
	c, item.Namespace, err = f.ClientAndNamespace()
	if err != nil {
		return nil, classes, err
	}
	classes, err = cmdutil.ReadClasses(ctx, c, item.Namespace)
	return c, classes, err
}

// inheritZone leaves the time zone of a day to the class or the namespace, if the user names none and one of them does.
func (o *createOptions) inheritZone(item *v1alpha1.WorkItem, classes cmdutil.Classes, now time.Time) {
	if o.timeZone != "" || !cmdutil.IsDayWithoutZone(o.due) {
		return
	}
	zone, isInherited := classes.DayZone(item)
	if !isInherited {
		return
	}
	// The zone decides which day "tomorrow" is.
	due, _ := datetime.ParseFrom(o.due, now.In(cmp.Or(zone, now.Location())), cmdutil.DefaultTimeOfDay) // fillItem has accepted it.
	if !deadline.FitsDueDate(due) {
		return
	}
	item.Spec.DueDate = v1alpha1.DateOf(due)
	item.Spec.DueTime = nil
	item.Spec.AllDay = false
	cmdutil.OmitZones(&item.Spec)
}

// checkDueTime reports a due time that the user may not have meant.
func (o *createOptions) checkDueTime(f *cmdutil.Factory, item *v1alpha1.WorkItem, now time.Time) {
	f.WarnAboutTimeRange(o.due)
	f.WarnAboutMinutes(o.due, item)
	due := deadline.CurrentDueTime(item)
	if due == nil {
		f.Notef(`%s has no due time, so it sends no notifications; use "reschedule" to set one`, item.Name)
		return
	}
	if due.Before(apiutil.Timestamp(now)) {
		notePassedDueTime(f, item, now)
	}
	if action.IsFarAhead(due, now) {
		fmt.Fprintln(f.MessageWriter(), "Warning: "+item.Name+" "+describeFarAhead(formatDueTime(item, due, now)))
	}
	if warning := lifecycle.CheckItemReminders(item, now); warning != "" {
		fmt.Fprintln(f.MessageWriter(), "Warning: "+warning)
	}
}

func notePassedDueTime(f *cmdutil.Factory, item *v1alpha1.WorkItem, now time.Time) {
	due := deadline.CurrentDueTime(item)
	if deadline.CalendarOf(item).IsDueToday(due.Time, now) {
		f.Notef("%s is due today, so it notifies immediately", item.Name)
		return
	}
	f.Notef("%s is in the past, so %s is overdue immediately", formatDueTime(item, due, now), item.Name)
}

// describeDue returns the end of the line that reports a new item.
func describeDue(item *v1alpha1.WorkItem, now time.Time) string {
	due := deadline.CurrentDueTime(item)
	if due == nil {
		return ""
	}
	if isZoneUnknown := item.Spec.InheritsZone() && item.Settings().TimeZone == ""; isZoneUnknown {
		return ", due " + string(item.Spec.DueDate)
	}
	return ", due " + formatDueTime(item, due, now)
}

func createItem(ctx context.Context, c client.Client, item *v1alpha1.WorkItem) error {
	err := c.Create(ctx, item, client.FieldOwner(cmdutil.DefinitionManager))
	if apierrors.IsAlreadyExists(err) {
		return fmt.Errorf("work item %s already exists; choose another name, or inspect it with: %s", item.Name,
			apiutil.PluginCommand(item.Namespace, "explain "+item.Name))
	}
	return err
}

// fillItem validates the flags and copies them into item.
func (o *createOptions) fillItem(item *v1alpha1.WorkItem, now time.Time) (err error) {
	zone, err := cmdutil.ParseZoneFlag(o.timeZone, now.Location())
	if err != nil {
		return err
	}
	now = now.In(zone)
	spec := &item.Spec
	spec.TimeZone = cmp.Or(o.timeZone, cmdutil.RegionIn(o.due, now))
	spec.DueTime, err = cmdutil.ParseDueFlag("due", o.due, now)
	if err != nil {
		return err
	}
	needsDueTime := len(o.remind) > 0 || len(o.escalate) > 0 || o.repeat != "" || o.renew != ""
	if needsDueTime && spec.DueTime == nil {
		return cmdutil.UsageErrorf("--remind, --escalate, --repeat and --renew require a due time, such as --due tomorrow")
	}
	spec.Title = cmp.Or(o.title, titleFromName(item.Name))
	spec.Description = o.description
	if err := o.applyTo(item); err != nil {
		return err
	}
	if datetime.IsDay(o.due) {
		day, _ := datetime.ParseFrom(o.due, now, cmdutil.DefaultTimeOfDay) // ParseDueFlag has accepted it.
		spec.TimeZone = cmdutil.NameZone(day)
		spec.AllDay = spec.TimeZone != "" // The day in UTC may be another one.
		cmdutil.SpellAsDay(item)
	}
	if spec.Renewal != nil {
		spec.Renewal.TimeZone = cmp.Or(o.timeZone, o.nameDueZone(now))
	}
	return nil
}

// nameDueZone returns the IANA time zone that --due names, or else that of the user. It is empty if neither has a name.
func (o *createOptions) nameDueZone(now time.Time) string {
	due, err := datetime.ParseFrom(o.due, now, cmdutil.DefaultTimeOfDay)
	if err != nil {
		return cmdutil.NameZone(now) // The flag has a duration.
	}
	return cmp.Or(cmdutil.NameZone(due), cmdutil.NameZone(now))
}

// titleFromName derives a title from an object name, for example "Renew ingress certificate".
func titleFromName(name string) string {
	first, size := utf8.DecodeRuneInString(name)
	return string(unicode.ToUpper(first)) + strings.ReplaceAll(name[size:], "-", " ")
}

// noteUnsentNotifications takes the place of config/policy/warnings.yaml, which skips this command.
func noteUnsentNotifications(f *cmdutil.Factory, item *v1alpha1.WorkItem, classes cmdutil.Classes) {
	settings := item.Settings()
	if deadline.CurrentDueTime(item) == nil || len(settings.Notify) > 0 {
		return
	}
	if item.Spec.Notify == nil && classes.MayLackValues(item) {
		if item.Spec.ClassName == "" {
			f.Notef(`%s has no providers to notify when it is due, unless a class supplies them; check it with "explain"`, item.Name)
		}
		return
	}
	if lifecycle.NotifiesNoOne(item) {
		f.Notef("%s has no providers, so no notification is sent when it is due; use --notify to set them", item.Name)
		return
	}
	for _, reminder := range settings.Reminders {
		if len(reminder.Notify) == 0 {
			f.Notef("%s has no provider for the reminder %s; use --notify to set one", item.Name, reminder.Before)
		}
	}
	if settings.RepeatEvery != "" && len(settings.Escalations) == 0 {
		f.Notef("%s has no provider for its repeats; use --notify to set one", item.Name)
	}
}
