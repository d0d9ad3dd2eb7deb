// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package explain

import (
	"slices"
	"strings"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// describeInherited names each value that the item inherits, and where it is set.
func (e explainer) describeInherited() string {
	inherited := e.Item.Status.Inherited
	if inherited == nil {
		return ""
	}
	var text string
	if inherited.ClassName != "" {
		text = " From the class " + inherited.ClassName + ", it inherits " + describeClassValues(inherited) + "."
		if e.Item.Spec.ClassName == "" {
			text += " If you add spec.notify, also set spec.className to " + inherited.ClassName + " to keep the rest."
		}
	}
	if inherited.TimeZoneFrom == v1alpha1.ZoneFromNamespace {
		text += " From its namespace, it inherits the time zone " + inherited.TimeZone + "."
	}
	return text
}

func describeClassValues(inherited *v1alpha1.Inherited) string {
	var values []string
	if len(inherited.Notify) > 0 {
		values = append(values, "notify ("+joinTargets(inherited.Notify)+")")
	}
	var reminders []string
	for _, reminder := range inherited.Reminders {
		text := reminder.Before + " before"
		if len(reminder.Notify) > 0 {
			text += " to " + joinTargets(reminder.Notify)
		}
		reminders = append(reminders, text)
	}
	if len(reminders) > 0 {
		values = append(values, "reminders ("+strings.Join(reminders, "; ")+")")
	}
	var steps []string
	for _, step := range inherited.Escalations {
		steps = append(steps, "after "+datetime.FormatPeriod(step.After.Duration)+" to "+joinTargets(step.Notify))
	}
	if len(steps) > 0 {
		values = append(values, "escalations ("+strings.Join(steps, "; ")+")")
	}
	if inherited.RepeatEvery != "" {
		values = append(values, "repeatEvery ("+inherited.RepeatEvery+")")
	}
	if inherited.TimeZoneFrom == v1alpha1.ZoneFromClass {
		values = append(values, "timeZone ("+inherited.TimeZone+")")
	}
	if len(values) == 0 {
		return "nothing"
	}
	return strings.Join(values, ", ")
}

// findClassThatNames returns the item's class if a provider is named only there, and otherwise "".
func (e explainer) findClassThatNames(provider string) string {
	inherited := e.Item.Status.Inherited
	own := &v1alpha1.WorkItem{Spec: e.Item.Spec}
	if inherited == nil || slices.Contains(intent.NamedProviders(own), provider) || !slices.Contains(intent.NamedProviders(e.Item), provider) {
		return ""
	}
	return inherited.ClassName
}

// addClassProblem makes it the first thing to do if the item's class is missing, or if nothing gives the item a provider.
func (e explainer) addClassProblem(finding Finding) Finding {
	for _, problem := range lifecycle.ListProblems(e.Item, e.Now) {
		if problem.Reason == v1alpha1.ReasonClassNotFound || problem.Reason == v1alpha1.ReasonNobodyToNotify {
			finding.Why += " " + apiutil.Capitalize(problem.Message) + "."
			finding.Do = "Give the item a provider or a class that exists. This command lists the classes."
			finding.Command = e.kubectlCommand("get workitemclasses.workitem.dev")
		}
	}
	return finding
}

func joinTargets(targets []v1alpha1.NotifyTarget) string {
	var names []string
	for _, target := range targets {
		names = append(names, target.ProviderName)
	}
	return strings.Join(names, ", ")
}
