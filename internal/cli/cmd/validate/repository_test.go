// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package validate_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestValidate_SkipsWhatMustBeRenderedFirst(t *testing.T) {
	t.Parallel()
	const head = "apiVersion: workitem.dev/v1alpha1\nkind: WorkItem\nmetadata:\n  name: b\nspec:\n"
	item, provider := formatItem(due+notify), formatProvider("mail", webhook)
	valid := item + provider
	runCases(t, map[string]testCase{
		"Helm action":    {valid + "{{- if .Values.enabled }}\n" + head + "  title: {{ .Values.title }}\n{{- end }}\n", "--strict", 0, "note: skipped because it is a template"},
		"quoted action":  {valid + head + "  title: B\n  dueTime: '{{ .Values.due }}'\n", "--strict", 0, "note: WorkItem b: spec.dueTime: skipped"},
		"variable":       {valid + head + "  title: B\n  dueTime: ${DUE:=2027-01-01T09:00:00Z}\n", "--strict", 0, "spec.dueTime: skipped"},
		"flow variable":  {valid + head + "  notify: [{providerName: ${PROVIDER}}]\n", "--strict", 0, "it is a template"},
		"variable zone":  {valid + formatSchedule(`schedule: "0 9 ${DAY} * *", `+template), "--strict", 0, "spec.schedule: skipped"},
		"another error":  {valid + head + "  title: Set ${HOME}\n  dueTime: soon\n", "", 1, "error: WorkItem b: spec.dueTime"},
		"misspelled":     {valid + head + "  title: B\n  duetime: ${DUE}\n", "", 1, "unknown field"},
		"syntax error":   {valid + head + "  title: Set ${HOME}\n dueTime: soon\n", "", 1, "invalid syntax"},
		"action in text": {valid + head + "  title: See {{ $labels.job }}\n dueTime: soon\n", "", 1, "invalid syntax"},
		"SOPS":           {item + strings.Replace(provider, "spec:", "sops: {mac: x}, spec:", 1), "--strict", 0, "SOPS has encrypted it"},
		"only templates": {head + "  title: {{ .Values.title }}\n", "", 1, "found no workitem.dev objects"},
	})
}

func TestValidate_ExcludesPaths(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	for name, content := range map[string]string{
		"apps/a.yaml": formatItem("title: A"), "vendor/x/bad.yaml": "a: [", "apps/b.enc.yaml": "a: [", ".sops.yaml": "creation_rules: []",
		"chart/Chart.yaml": "name: a", "chart/values-prod.yaml": "replicas: 2",
	} {
		path := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	flags := "--strict -R -f " + dir
	runCases(t, map[string]testCase{
		"nothing":  {"", flags, 1, "2 errors, 0 warnings"},
		"names":    {"", flags + " --exclude vendor/ --exclude *.enc.yaml", 0, "Checked 1 object:"},
		"paths":    {"", flags + " --exclude ./vendor/** --exclude **/apps/b*", 0, "Checked 1 object:"},
		"absolute": {"", flags + " --exclude " + dir + "/vendor", 1, "1 error,"},
		"invalid":  {"", flags + " --exclude [", 2, "invalid --exclude"},
	})
}

func TestValidate_ChecksTheTimeZoneOfARenewal(t *testing.T) {
	t.Parallel()
	const flags = "--known-provider mail"
	runCases(t, map[string]testCase{
		"known": {formatItem(due + "renewal: {every: 1y, timeZone: Europe/Berlin}, " + notify), flags, 0, "0 errors"},
		"unknown": {
			formatItem(due + "renewal: {every: 1y, timeZone: Berlin}, " + notify), flags, 1,
			`spec.renewal.timeZone: unknown time zone "Berlin"; use Europe/Berlin`,
		},
		"completed": {formatItem(due + "state: Completed, renewal: {every: 1y, timeZone: Berlin}"), flags, 1, "unknown time zone"},
	})
}

func TestValidate_StrictFailsExceptForAdvisories(t *testing.T) {
	t.Parallel()
	const flags, months = "--strict --known-provider mail", "reminders: [{before: 6m}], "
	runCases(t, map[string]testCase{
		"item":     {formatItem(due + months + notify), flags, 0, "warning: WorkItem a: spec.reminders: the reminder 6m is in minutes"},
		"months":   {formatItem(due + "reminders: [{before: 3mo}, {before: 3m}, {before: 1y}], " + notify), flags, 0, "0 errors"},
		"Quartz":   {formatSchedule("schedule: '0 9 ? * 6L', " + template), flags, 0, "spec.schedule: has 6L"},
		"holiday":  {formatSchedule("recurrence: {cron: '0 9 1 */3 *', exclude: [01-01]}, " + template), flags, 1, "needs onExcluded"},
		"skipped":  {formatSchedule("recurrence: {cron: '0 9 1 */3 *', exclude: [01-01], onExcluded: Skip}, " + template), flags, 0, "0 errors"},
		"all day":  {formatItem("title: A, dueDate: 2090-01-01, reminders: [{before: 3m}], " + notify), flags, 1, "write 3mo for months"},
		"template": {formatSchedule("schedule: '@monthly', template: {spec: {title: A, allDay: true, " + months + notify + "}}"), flags, 1, "0 errors, 1 warning"},
		"snoozed":  {formatItem(due + "snoozedUntil: '2999-01-01T00:00:00Z', " + notify), flags, 1, "check the year"},
		"and more": {formatSchedule("schedule: '0 9 ? * 6L', keepFinished: 12m, " + template), flags, 1, "2 warnings (1 advisory)"},
		"source": {
			formatObject("WorkItemSource", "a", "resource: {resource: namespaces}, dueTimeExpression: 'null', template: {spec: {"+months+notify+"}}"),
			flags, 0, "spec.template.spec.reminders: the reminder 6m",
		},
	})
}
