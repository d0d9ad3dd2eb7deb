// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package validate_test

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
	"github.com/workitem-operator/workitem-operator/test/util/stage"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

const day = "title: A, dueDate: 2027-01-04"

func formatClass(name, spec string) string { return formatObject("WorkItemClass", name, spec) }

func formatNamespace(annotations string) string {
	return "{apiVersion: v1, kind: Namespace, metadata: {name: ops, annotations: {" + annotations + "}}}\n---\n"
}

func TestValidate_ChecksClasses(t *testing.T) {
	t.Parallel()
	const flags = "--strict --known-provider mail"
	class := formatClass("default", notify)
	shared := formatClass("default", "notify: [{providerName: platform/mail}]")
	runCases(t, map[string]testCase{
		"valid":            {class, flags, 0, "Checked 1 object: 0 errors, 0 warnings"},
		"empty":            {formatClass("default", ""), flags, 0, "0 warnings"},
		"no namespace":     {formatClass("a", "notfy: []"), "-n ops", 1, "WorkItemClass a: spec.notfy: unknown field"},
		"kind":             {strings.Replace(class, "WorkItemClass", "workitemclasses", 1), "", 1, "did you mean WorkItemClass?"},
		"zone":             {formatClass("a", "timeZone: Berlin"), "", 1, "use Europe/Berlin"},
		"minutes":          {formatClass("a", "reminders: [{before: 3m}]"), flags, 1, "write 3mo for months"},
		"provider":         {formatClass("a", "notify: [{providerName: mial}]"), flags, 1, "did you mean mail?"},
		"not shared":       {shared + formatProvider("mail, namespace: platform", webhook), "", 0, "only items in namespace platform"},
		"not for the item": {class + formatProvider("mail, namespace: b", webhook) + formatItem(day), "-n ops", 0, "provider ops/mail is not in"},
		"reported once":    {class + formatItem(day) + formatObject("WorkItem", "b", day), "-n ops", 0, "1 warning\n"},
		"namespace's zone": {class + formatNamespace("workitem.dev/time-zone: Berlin"), flags, 1, "use Europe/Berlin"},
		"misspelled class": {class + formatItem(day+", className: defaultt"), flags, 0, "did you mean default?"},
	})
}

func TestValidate_ReportsOnlyItemsThatNoClassMaySupply(t *testing.T) {
	t.Parallel()
	const flags, none, missing = "--strict --known-provider mail -n ops", "0 warnings", "no provider is notified"
	item := formatItem(day + ", reminders: [{before: 1d}]")
	schedule := formatSchedule("schedule: '@daily', template: {spec: {title: A}}")
	source := formatObject("WorkItemSource", "a", "resource: {resource: pods}, dueTimeExpression: object.a, template: {spec: {title: A}}")
	legal := formatClass("legal", notify)
	runCases(t, map[string]testCase{
		"default class":        {item + schedule + source + formatClass("default", notify), flags, 0, none},
		"class in the cluster": {formatItem(day + ", className: legal"), flags, 0, none},
		"template's class":     {strings.Replace(schedule, "title: A", "title: A, className: legal", 1), flags, 0, none},
		"namespace's class":    {item + formatNamespace("workitem.dev/class: legal"), flags, 0, none},
		"unknown namespace":    {item + source + legal, flags, 0, none},
		"invalid class":        {item + formatClass("default", "notify: mail"), flags, 1, none},
		"intended silence":     {formatItem(day + ", notify: []"), flags, 0, none},
		"no class":             {item, flags, 1, missing},
		"unused class":         {item + legal + formatNamespace(""), flags, 1, missing},
		"class without any":    {schedule + formatClass("default", "timeZone: UTC"), flags, 1, missing},
		"digest":               {formatSchedule("schedule: '@daily', digest: {}, template: {spec: {title: A}}") + legal, flags, 1, missing},
		"named, without any":   {formatItem(day+", className: a") + formatClass("a", "") + legal, flags, 1, missing},
		"silent reminder":      {formatItem(day+", notify: [], reminders: [{before: 1d}]") + legal, flags, 1, "the reminder has no provider"},
		"no date":              {formatItem("title: A, className: legal"), flags, 1, "the item has no due time"},
	})
}

// formatStored returns an item as kubectl prints it, after the operator has sent what its class asked for.
func formatStored(t *testing.T, name string, due v1alpha1.Date, acknowledgement *v1alpha1.Acknowledgement) string {
	t.Helper()
	item := wrappers.MakeWorkItem(name, "ops").UID("5d0c").Obj()
	item.Spec.DueDate = due
	item.Spec.Acknowledgement = acknowledgement
	item.Status.Inherited = &v1alpha1.Inherited{
		ClassName: "legal", TimeZoneFrom: v1alpha1.ZoneFromNamespace, TimeZone: "Asia/Tokyo",
		Notify: []v1alpha1.NotifyTarget{{ProviderName: "mail"}},
	}
	item = stage.New(clitest.Now.Add(-time.Hour), item, wrappers.MakeProvider("mail", "ops").Obj()).Reconcile().Item
	item.SetGroupVersionKind(v1alpha1.GroupVersion.WithKind(v1alpha1.KindWorkItem))
	text, err := json.Marshal(item)
	if err != nil {
		t.Fatal(err)
	}
	return string(text) + "\n---\n"
}

// The clock shows 2026-12-01T09:00:00Z.
func TestPreview_AppliesClassesAndNamespaces(t *testing.T) {
	t.Parallel()
	class := formatClass("default", notify+", timeZone: Europe/Berlin, reminders: [{before: 1w}], repeatEvery: 1d")
	stored := formatStored(t, "late", "2026-11-30", nil) + formatStored(t, "soon", "2026-12-05", nil)
	const step = ", escalations: [{after: 1h, notify: [{providerName: pager}]}]"
	for name, c := range map[string]struct{ input, want string }{
		"default class": {formatItem(day) + class, `
2026-12-28T08:00:00Z ops/a Reminder mail
2027-01-04T08:00:00Z ops/a Overdue mail
2027-01-05T08:00:00Z ops/a Repeated (every 1d) mail`},
		"annotations": {
			formatItem("title: A, dueDate: 2026-12-01") + class + formatClass("legal", notify) +
				formatNamespace("workitem.dev/class: legal, workitem.dev/time-zone: America/Lima"), `
2026-12-01T14:00:00Z ops/a Overdue mail
2026-12-02T05:00:00Z ops/a Repeated mail`,
		},
		"schedule": {formatSchedule("schedule: 0 9 1 1 *, template: {spec: {title: A, className: default, repeatEvery: 2d}}") + class, `
2026-12-25T09:00:00Z ops/a-20270101t0900 Reminder mail
2027-01-01T09:00:00Z ops/a-20270101t0900 Overdue mail
2027-01-03T09:00:00Z ops/a-20270101t0900 Repeated (every 2d) mail`},
		"stored items without their class": {stored, `
2026-12-05T00:00:00Z ops/soon Overdue mail
2026-12-05T15:00:00Z ops/soon Repeated mail`},
		"edit of their class": {
			stored + formatClass("legal", "notify: [{providerName: mail}, {providerName: chat}], reminders: [{before: 1w}]"), `
2026-12-01T09:00:00Z ops/late Overdue chat (when applied)
2026-12-01T09:00:00Z ops/soon Reminder mail (when applied)
2026-12-01T09:00:00Z ops/soon Reminder chat (when applied)
2026-12-05T00:00:00Z ops/soon Overdue mail
2026-12-05T00:00:00Z ops/soon Overdue chat
2026-12-05T15:00:00Z ops/soon Repeated mail
2026-12-05T15:00:00Z ops/soon Repeated chat`,
		},
		"new step": {formatStored(t, "late", "2026-11-30", nil) + formatClass("legal", notify+step), `
2026-12-01T09:00:00Z ops/late Escalated (step 1) pager (when applied)`},
	} {
		out, code := validate(t, c.input, "-n ops --strict --known-provider mail,chat,pager --preview-due-times 1")
		_, got, _ := strings.Cut(columnGap.ReplaceAllString(out, " "), "TIME ITEM NOTIFICATION PROVIDER")
		if diff := cmp.Diff(c.want+"\n", got); diff != "" || code != 0 {
			t.Errorf("%s: exit code %d:\n%s\n%s", name, code, diff, out)
		}
	}
	acknowledged := formatStored(t, "late", "2026-11-30", &v1alpha1.Acknowledgement{
		UID: "5d0c", Phase: v1alpha1.PhaseOverdue, Occurrence: 1, Until: clitest.MetaTime(clitest.Now.Add(time.Hour)),
	})
	out, _ := validate(t, acknowledged+formatClass("legal", notify+step), "--preview")
	if strings.Contains(out, "when applied") || !strings.Contains(out, "2026-12-01T10:00:00Z") {
		t.Errorf("want the step only after the acknowledgement, got\n%s", out)
	}
}
