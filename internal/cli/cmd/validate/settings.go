// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package validate

import (
	"errors"
	"fmt"
	"math"
	"regexp"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider"
	"github.com/workitem-operator/workitem-operator/internal/rules/datesource"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/digest"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/rules/quiethours"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
)

// checkSettings runs the controllers' checks on an object that the API server accepts.
func (v *validator) checkSettings(o object, stored *unstructured.Unstructured) {
	stored.SetCreationTimestamp(metav1.NewTime(v.now))
	var err error
	switch o.id.Kind {
	case v1alpha1.KindWorkItem:
		err = decodeAndCheck(o, stored, v.checkItem)
	case v1alpha1.KindWorkItemClass:
		err = decodeAndCheck(o, stored, v.checkClass)
	case v1alpha1.KindWorkItemSchedule:
		err = decodeAndCheck(o, stored, v.checkSchedule)
	case v1alpha1.KindWorkItemSource:
		err = decodeAndCheck(o, stored, v.checkSource)
	case v1alpha1.KindNotificationProvider:
		err = decodeAndCheck(o, stored, v.checkProvider)
	}
	if err != nil {
		v.addError(checkSettings, o.locate(""), "the operator cannot decode the object: "+err.Error())
	}
}

func decodeAndCheck[T any](o object, stored *unstructured.Unstructured, check func(object, *T)) error {
	typed := new(T)
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(stored.Object, typed); err != nil {
		return err
	}
	check(o, typed)
	return nil
}

func (v *validator) checkItem(o object, item *v1alpha1.WorkItem) {
	v.checkMidnight(o, item)
	v.checkRenewalDay(o, item)
	v.checkPauses(o, item)
	clearUnknownZone(&item.Spec.TimeZone)
	if renewal := item.Spec.Renewal; renewal != nil {
		clearUnknownZone(&renewal.TimeZone)
	}
	item.Name = o.id.Name // The stored copy can have a random, generated name.
	item.Status.Inherited = readInherited(o)
	if v.shouldKeepObjects {
		v.items = append(v.items, withClusterState(o, item))
	}
	if !deadline.Of(item).IsActive() {
		return
	}
	if deadline.IsAllDay(item) {
		v.checkAllDayReminders(o, "spec", item.Spec.Reminders)
	} else {
		own := v1alpha1.WorkItem{Spec: item.Spec} // Inherited reminders are checked in their class.
		v.checkReminderUnits(o, "spec", lifecycle.CheckItemReminders(&own, v.now))
	}
	v.collectReferences(o, "spec", &item.Spec)
	if deadline.CurrentDueTime(item) != nil {
		v.collectTargets(o, "spec", item)
		return
	}
	item.Status.Inherited = nil // A default class also applies to an item that has no date on purpose.
	isMeantToNotify := len(lifecycle.ProviderNames(item)) > 0 || len(item.Spec.Reminders) > 0 || item.Spec.ClassName != ""
	if isMeantToNotify {
		v.addWarning(checkSettings, o.locate("spec.dueTime"), "the item has no due time, so it sends no notifications; set dueDate or dueTime")
	}
}

func (v *validator) checkReminderUnits(o object, path string, warning string) {
	if warning != "" {
		v.addAdvisory(o.locate(path+".reminders"), warning)
	}
}

func (v *validator) checkTemplate(o object, from *v1alpha1.WorkItemTemplateSpec, isDigest bool) {
	const path = "spec.template.spec"
	clearUnknownZone(&from.TimeZone)
	item := &v1alpha1.WorkItem{
		Namespace: o.id.Namespace, Labels: map[string]string{}, Annotations: map[string]string{},
		Spec: v1alpha1.WorkItemSpec{ClassName: from.ClassName, Notify: from.Notify, Reminders: from.Reminders, Escalations: from.Escalations},
	}
	if from.AllDay {
		v.checkAllDayReminders(o, path, from.Reminders)
	}
	v.collectReferences(o, path, &item.Spec)
	if isDigest {
		recurrence.FillDigest(item, digest.Summary{}, v.now) // A digest has no class.
	}
	v.collectTargets(o, path, item)
}

func (v *validator) checkSchedule(o object, s *v1alpha1.WorkItemSchedule) {
	errorsBefore := v.Errors
	clearUnknownZone(&s.Spec.TimeZone)
	v.checkTemplate(o, &s.Spec.Template.Spec, s.Spec.Digest != nil)
	v.checkExclusions(o, s.Spec.Recurrence)
	for _, warning := range recurrence.ListWarnings(&s.Spec) {
		at, message := locateMessage(o, warning)
		v.addWarning(checkSettings, at, message)
	}
	for _, warning := range recurrence.ListAdvisories(&s.Spec, v.now) {
		isReported := s.Spec.Template.Spec.AllDay && strings.HasPrefix(warning, "spec.template.spec.reminders")
		if !isReported {
			v.addAdvisory(locateMessage(o, warning))
		}
	}
	next, err := recurrence.UpcomingDueTime(s, v.now)
	if err != nil {
		v.addRuleError(o, err)
		return
	}
	if next.IsZero() {
		v.addWarning(checkSettings, o.locate("spec"), "the schedule has no future due time, so it creates no items")
		return
	}
	v.checkTemplateZone(o, s.Spec.Template.Spec.TimeZone, &next)
	isRejected := o.findUnknownZone("spec.timeZone") != "" || o.findUnknownZone("spec.template.spec.timeZone") != ""
	createsItems := v.Errors == errorsBefore && !isRejected && !s.Spec.Suspend
	if createsItems && v.shouldKeepObjects {
		v.schedules = append(v.schedules, s)
	}
}

func (v *validator) checkSource(o object, src *v1alpha1.WorkItemSource) {
	clearUnknownZone(&src.Spec.TimeZone)
	v.checkTemplate(o, &src.Spec.Template.Spec, false)
	v.checkTemplateZone(o, src.Spec.Template.Spec.TimeZone, nil)
	if template := &src.Spec.Template.Spec; !template.AllDay {
		// The dates of a source can be any time ahead.
		v.checkReminderUnits(o, "spec.template.spec", lifecycle.CheckReminderUnits(template.Reminders, math.MaxInt64))
	}
	compiled, err := datesource.Compile(src)
	if err != nil {
		v.addRuleError(o, err)
		return
	}
	for _, warning := range compiled.ListWarnings() {
		at, message := locateMessage(o, warning)
		v.addWarning(checkSettings, at, message)
	}
}

func (v *validator) checkProvider(o object, p *v1alpha1.NotificationProvider) {
	provider.ApplyDefaults(p)
	v.providers.add(types.NamespacedName{Namespace: p.Namespace, Name: p.Name}, p)
	clearUnknownZone(&p.Spec.TimeZone)
	if err := provider.Validate(p); err != nil {
		v.addRuleError(o, err)
	}
	if err := checkSender(p); err != nil {
		v.addRuleError(o, err)
	}
	if provider.HasSilentUpdates(p) {
		v.addAdvisory(o.locate("spec.ticket"), provider.SilentUpdatesWarning)
	}
	if sharing := p.Spec.SharedWith; sharing != nil && sharing.NamespaceSelector != nil {
		if _, err := metav1.LabelSelectorAsSelector(sharing.NamespaceSelector.Unbounded()); err != nil {
			v.addError(checkSettings, o.locate("spec.sharedWith.namespaceSelector"),
				"matches no namespace because it is invalid: "+err.Error())
		}
	}
	if p.Spec.Quiet == nil {
		return
	}
	isZoneValid := clearUnknownZone(&p.Spec.Quiet.TimeZone)
	if !isZoneValid {
		return
	}
	hours, err := quiethours.Parse(p.Spec.Quiet)
	if err != nil {
		v.addRuleError(o, fmt.Errorf("spec.quiet.%w", err))
	}
	if until, isQuiet := hours.At(v.now); isQuiet && until.IsZero() {
		v.addError(checkSettings, o.locate("spec.quiet"),
			"covers all times, so no notifications are sent; leave a gap, or set spec.suspend instead")
	}
}

// checkSender builds the provider's sender with empty Secret values, which sends no request. It ignores the errors that
// those values may have caused.
func checkSender(p *v1alpha1.NotificationProvider) error {
	t, err := provider.TypeOf(p)
	if err != nil {
		return nil //nolint:nilerr // provider.Validate reports it.
	}
	readEmptySecret := func(v1alpha1.SecretKeyReference) (string, error) { return "", nil }
	sender, err := t.Open(p, readEmptySecret, delivery.Network{})
	if err == nil {
		sender.Close()
		return nil
	}
	if _, isInSpec := errors.AsType[*delivery.FieldError](err); isInSpec || len(t.Secrets(p)) == 0 {
		return err
	}
	return nil
}

// clearUnknownZone reports whether a time zone is known or unset. It clears an unknown one, because the rules stop at their
// first error.
func clearUnknownZone(name *string) bool {
	if _, isKnown := v1alpha1.LoadZone(*name); isKnown || *name == "" {
		return true
	}
	*name = ""
	return false
}

func (v *validator) addRuleError(o object, err error) {
	at, message := locateMessage(o, err.Error())
	v.addFieldError(o, checkSettings, at, message)
}

var leadingField = regexp.MustCompile(`^(?:spec\.)?([\w.\[\]]+):? `)

// locateMessage separates the field from a message of the operator's rules, which by convention start with it.
func locateMessage(o object, message string) (at location, rest string) {
	if match := leadingField.FindStringSubmatch(message); match != nil {
		if _, exists := o.FindLine("spec." + match[1]); exists {
			return o.locate("spec." + match[1]), strings.TrimPrefix(message, match[0])
		}
	}
	return o.locate("spec"), message
}
