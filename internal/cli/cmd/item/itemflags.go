// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item

import (
	"cmp"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/api/validate/content"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
)

var priorities = []string{
	string(v1alpha1.PriorityLow),
	string(v1alpha1.PriorityNormal),
	string(v1alpha1.PriorityHigh),
	string(v1alpha1.PriorityCritical),
}

// itemFlags holds the flags that "create" and "import" share.
type itemFlags struct {
	assignee, priority, class, repeat, renew, renewFrom string
	notify, remind, escalate, links, labels             []string
	isSilent                                            bool
}

func (o *itemFlags) addFlags(f *cmdutil.Factory, cmd *cobra.Command) {
	flags := cmd.Flags()
	flags.StringVar(&o.assignee, "assignee", "", "user or team responsible for the item")
	flags.StringVar(&o.priority, "priority", "", "priority of the item: "+strings.Join(priorities, ", "))
	flags.StringArrayVar(&o.links, "link", nil, "related link, as `URL` or TITLE=URL (can be repeated)")
	flags.StringVar(&o.class, "class", "", "`name` of the WorkItemClass that supplies the providers, reminders and time zone that you omit")
	flags.StringSliceVar(&o.notify, "notify", nil,
		"comma-separated `providers` to notify when the item becomes overdue; without --class, no default class applies then")
	flags.BoolVar(&o.isSilent, "no-notify", false, "write notify: [], for an item that is only a record")
	cmd.MarkFlagsMutuallyExclusive("notify", "no-notify")
	flags.StringSliceVar(&o.remind, "remind", nil,
		"send reminders at these `periods` before the due time, such as 3mo,30d,1d; m means minutes")
	flags.StringSliceVar(&o.escalate, "escalate", nil,
		"escalation `steps` as DELAY=PROVIDER, counted from the due time, such as 1h=pager")
	flags.StringVar(&o.repeat, "repeat", "",
		"repeat the notification at this `interval` while the item is overdue, such as 4h or 1d")
	flags.StringVar(&o.renew, "renew", "",
		"`interval` that gives the next due time when a user completes the item, such as 1y, 3mo or 90d")
	flags.StringVar(&o.renewFrom, "renew-from", "", "`base` of the --renew interval: DueTime (the default) or Completion")
	cmdutil.CompleteChoices(cmd, "renew-from", string(v1alpha1.RenewFromDueTime), string(v1alpha1.RenewFromCompletion))
	flags.StringSliceVar(&o.labels, "label", nil, "comma-separated `labels` as KEY=VALUE, such as team=sre")
	cmdutil.CompleteChoices(cmd, "priority", priorities...)
	// This fails only if the flag does not exist.
	_ = cmd.RegisterFlagCompletionFunc("notify", cmdutil.CompleteNames(f, v1alpha1.KindNotificationProvider, 0))
}

// applyTo validates the flags and copies them into item.
func (o *itemFlags) applyTo(item *v1alpha1.WorkItem) (err error) {
	item.Labels, err = parseLabels(o.labels)
	if err != nil {
		return err
	}
	spec := &item.Spec
	spec.Assignee = o.assignee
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
			// There is no title. In https://example.com/?id=1, the "=" belongs to the URL.
			title = ""
			url = link
		}
		spec.Links = append(spec.Links, v1alpha1.Link{Title: strings.TrimSpace(title), URL: cmdutil.EncodeLink(strings.TrimSpace(url))})
	}
	if o.class != "" && len(content.IsDNS1123Subdomain(o.class)) > 0 {
		return cmdutil.UsageErrorf("invalid --class value %q: use lowercase letters, digits, '-' and '.'", o.class)
	}
	spec.ClassName = o.class
	if o.isSilent {
		spec.Notify = []v1alpha1.NotifyTarget{}
	}
	for _, name := range o.notify {
		if strings.TrimSpace(name) == "" {
			return cmdutil.UsageErrorf("--notify has an empty entry; check for an unset variable, or remove the extra comma")
		}
		spec.Notify = addTarget(spec.Notify, name)
	}
	if o.repeat != "" {
		if _, err := datetime.ParsePeriod(o.repeat); err != nil {
			return cmdutil.UsageErrorf("invalid --repeat value %q: %w", o.repeat, err)
		}
		spec.RepeatEvery = o.repeat
	}
	spec.Renewal, err = parseRenewal(o.renew, o.renewFrom)
	if err != nil {
		return err
	}
	spec.Reminders, err = parseReminders(o.remind)
	if err != nil {
		return err
	}
	spec.Escalations, err = parseEscalations(o.escalate)
	return err
}

// parseRenewal returns nil if both flags are empty.
func parseRenewal(every, from string) (*v1alpha1.Renewal, error) {
	if every == "" && from == "" {
		return nil, nil
	}
	if every == "" {
		return nil, cmdutil.UsageErrorf("--renew-from requires --renew")
	}
	if _, err := datetime.ParseInterval(every); err != nil {
		return nil, cmdutil.UsageErrorf("invalid --renew value %q: %w", every, err)
	}
	for _, base := range []v1alpha1.RenewalBase{"", v1alpha1.RenewFromDueTime, v1alpha1.RenewFromCompletion} {
		if strings.EqualFold(from, string(base)) {
			return &v1alpha1.Renewal{Every: every, From: base}, nil
		}
	}
	return nil, cmdutil.UsageErrorf("invalid --renew-from value %q: must be DueTime or Completion", from)
}

// parseLabels parses values such as team=sre.
func parseLabels(texts []string) (map[string]string, error) {
	labels := map[string]string{}
	for _, text := range texts {
		key, value, hasValue := strings.Cut(strings.TrimSpace(text), "=")
		if !hasValue {
			return nil, cmdutil.UsageErrorf("invalid --label value %q: use KEY=VALUE, such as team=sre", text)
		}
		problems := append(content.IsLabelKey(key), content.IsLabelValue(value)...)
		if len(problems) > 0 {
			return nil, cmdutil.UsageErrorf("invalid --label value %q: %s", text, problems[0])
		}
		if strings.HasPrefix(key, v1alpha1.GroupName+"/") {
			return nil, cmdutil.UsageErrorf("invalid --label value %q: the prefix %s/ is reserved; use another key",
				text, v1alpha1.GroupName)
		}
		if previous, isSet := labels[key]; isSet && previous != value {
			return nil, cmdutil.UsageErrorf("--label gives both %q and %q for %s; give one of them", previous, value, key)
		}
		labels[key] = value
	}
	return labels, nil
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
	indexByLength := map[datetime.LeadTime]int{}
	for _, text := range texts {
		before, provider, named := strings.Cut(strings.TrimSpace(text), "=")
		if named && provider == "" {
			return nil, cmdutil.UsageErrorf("invalid --remind value %q: use PERIOD or PERIOD=PROVIDER, such as 1d=pager", text)
		}
		length, err := datetime.ParseLeadTime(before)
		if err != nil {
			return nil, cmdutil.UsageErrorf("invalid --remind value %q: %w", text, err)
		}
		at, known := indexByLength[length]
		if !known {
			at = len(all)
			indexByLength[length] = at
			all = append(all, v1alpha1.Reminder{Before: before})
		}
		canMerge := named && len(all[at].Notify) > 0 // Both this entry and the earlier one name a provider.
		if known && !canMerge {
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
		span, provider, _ := strings.Cut(strings.TrimSpace(text), "=")
		if provider == "" {
			return nil, cmdutil.UsageErrorf("invalid --escalate value %q: use DELAY=PROVIDER, such as 1h=pager", text)
		}
		after, err := datetime.ParseDuration(span)
		if err != nil {
			return nil, cmdutil.UsageErrorf("invalid --escalate value %q: %w", text, err)
		}
		at := slices.IndexFunc(all, func(s v1alpha1.EscalationStep) bool { return s.After.Duration == after })
		if at < 0 {
			at = len(all)
			all = append(all, v1alpha1.EscalationStep{After: v1alpha1.Duration{Duration: after}})
		}
		all[at].Notify = addTarget(all[at].Notify, provider)
	}
	slices.SortFunc(all, func(a, b v1alpha1.EscalationStep) int { return cmp.Compare(a.After.Duration, b.After.Duration) })
	return all, nil
}
