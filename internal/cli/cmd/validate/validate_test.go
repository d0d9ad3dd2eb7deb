// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package validate_test

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/test/util/clitest"
)

const (
	due      = `title: A, dueTime: "2027-01-04T09:00:00Z", `
	notify   = "notify: [{providerName: mail}]"
	template = "template: {spec: {title: A, " + notify + "}}"
	webhook  = `type: Webhook, webhook: {url: "https://hooks.example.com/a"}`
)

// formatObject returns a document on one line, followed by a separator. name may be followed by more metadata.
func formatObject(kind, name, spec string) string {
	return fmt.Sprintf("{apiVersion: workitem.dev/v1alpha1, kind: %s, metadata: {name: %s}, spec: {%s}}\n---\n", kind, name, spec)
}

func formatItem(spec string) string     { return formatObject("WorkItem", "a", spec) }
func formatSchedule(spec string) string { return formatObject("WorkItemSchedule", "a", spec) }
func formatProvider(name, spec string) string {
	return formatObject("NotificationProvider", name, spec)
}

// validate returns the output for a manifest on standard input.
func validate(t *testing.T, input, flags string) (output string, code int) {
	t.Helper()
	s := clitest.NewShell(t, interceptor.Funcs{})
	s.Input, s.Client = input, nil
	out, errOut, code := s.Run("validate -f - --namespace= " + flags)
	return out + errOut, code
}

type testCase struct {
	input, flags string
	code         int
	want         string
}

func runCases(t *testing.T, cases map[string]testCase) {
	t.Helper()
	for name, c := range cases {
		if got, code := validate(t, c.input, c.flags); code != c.code || !strings.Contains(got, c.want) {
			t.Errorf("%s: got exit code %d and\n%swant %d and %q", name, code, got, c.code, c.want)
		}
	}
}

func TestValidate_AcceptsSamplesAndPresets(t *testing.T) {
	t.Parallel()
	class := filepath.Join(t.TempDir(), "class.yaml") // The presets for annotations and Prometheus leave their providers to it.
	const manifest = "apiVersion: workitem.dev/v1alpha1\nkind: WorkItemClass\nmetadata: {name: default}\nspec: {notify: [{providerName: platform/pager}]}"
	if err := os.WriteFile(class, []byte(manifest), 0o600); err != nil {
		t.Fatal(err)
	}
	const flags = "validate -R --strict --known-provider platform/team-chat,platform/pager -f ../../../../config/"
	for _, dir := range []string{"samples", "sources -f " + class} {
		if out, errOut, code := clitest.NewShell(t, interceptor.Funcs{}).Run(flags + dir); code != 0 {
			t.Errorf("%s: exit code %d:\n%s%s", dir, code, out, errOut)
		}
	}
}

func TestValidate_SelectsTheOperatorsObjects(t *testing.T) {
	t.Parallel()
	item := formatItem("title: A")
	replace := func(old, with string) string {
		return item + strings.Replace(formatObject("WorkItem", "b", "title: B"), old, with, 1)
	}
	const secret = "{apiVersion: v1, kind: Secret}\n---\n"
	runCases(t, map[string]testCase{
		"other group":       {secret + item, "--strict", 0, "Checked 1 object and skipped 1 other document: 0 errors, 0 warnings"},
		"only other groups": {secret, "", 1, "found no workitem.dev objects"},
		"empty":             {"", "", 1, "found no workitem.dev objects"},
		"missing file":      {item, "-f absent.yaml", 1, "absent.yaml: error: cannot read the file"},
		"empty path":        {item, "--filename=", 2, "--filename is empty"},
		"kind": {
			replace("WorkItem", "Workitem"), "", 1,
			"<stdin>:3: error: Workitem b: kind: unknown kind; did you mean WorkItem?",
		},
		"unknown kind":       {replace("WorkItem", "Provider"), "", 1, "kind: must be one of"},
		"group":              {replace("workitem.dev", "workitems.io"), "", 1, "apiVersion: must be workitem.dev/v1alpha1"},
		"transposed group":   {replace("workitem.dev", "wokritem.dev"), "", 1, "apiVersion: must be"},
		"version":            {replace("v1alpha1", "v1"), "", 1, "apiVersion: must be"},
		"no group":           {replace("workitem.dev/v1alpha1", "v1"), "", 1, "apiVersion: must be"},
		"no apiVersion":      {replace("apiVersion", "apiversion"), "", 1, "apiVersion: must be"},
		"same kind":          {replace("workitem.dev", "boards.example.com"), "", 0, "warning: WorkItem b: apiVersion: skipped"},
		"not an object":      {item + "replicas: 2\n", "", 0, "<stdin>:3: warning: skipped because apiVersion or kind is missing"},
		"List without items": {item + "{apiVersion: v1, kind: List, itmes: []}", "", 0, "warning: List: skipped because items is missing"},
		"missing separator": {
			item + "apiVersion: workitem.dev/v1alpha1\nkind: WorkItem\napiVersion: v1\nkind: Secret\n", "", 1, "kind: already set on line 4",
		},
		"duplicate object":  {item + item, "", 1, "<stdin>:3: error: WorkItem a: metadata.name: also defined at <stdin>:1"},
		"other namespace":   {item + formatObject("WorkItem", "a, namespace: b", "title: A"), "--strict", 0, "Checked 2 objects"},
		"default namespace": {item + formatObject("WorkItem", "a, namespace: b", "title: A"), "-n b", 1, "also defined"},
	})
}

func TestValidate_ShowsTheFormOfAnObjectOnce(t *testing.T) {
	t.Parallel()
	for input, want := range map[string]string{
		formatItem(due + "notify: [mail]"):  "use the form {providerName: ...}",
		formatItem(due + "notify: mail"):    "use the form [{providerName: ...}]",
		formatItem(due + "reminders: [7d]"): "use the form {before: ...}",
		formatSchedule(`schedule: "0 9 1 * *", timeZone: UTC, template: {spec: {title: A, notify: [mail]}}`): "{providerName: ...}",
	} {
		if got, _ := validate(t, input, ""); !strings.Contains(got, want) || !strings.Contains(got, ": 1 error,") {
			t.Errorf("%s: want one error with %q, got\n%s", input, want, got)
		}
	}
}

func TestValidate_ReportsSettingsThatTheAPIServerAccepts(t *testing.T) {
	t.Parallel()
	const source = "resource: {version: v1, resource: namespaces}, " + template
	const quiet = webhook + ", quiet: {timeZone: "
	const berlin = `unknown time zone "Berlin"; use Europe/Berlin`
	runCases(t, map[string]testCase{
		"schedule zone":  {formatSchedule("schedule: '@daily', timeZone: Berlin, " + template), "", 1, "spec.timeZone: " + berlin},
		"zone and cron":  {formatSchedule("schedule: 0 25 * * *, timeZone: Berlin, " + template), "", 1, "2 errors"},
		"suspended cron": {formatSchedule("schedule: 0 25 * * *, suspend: true, " + template), "", 1, "a: spec.schedule: "},
		"day and weekday": {
			formatSchedule("schedule: 0 9 1-7 * 1, " + template), "--strict", 1,
			"warning: WorkItemSchedule a: spec.schedule: is due on",
		},
		"step":         {formatSchedule("schedule: 0 9 */90 * *, " + template), "", 0, "spec.schedule: has */90"},
		"short months": {formatSchedule("recurrence: {cron: 0 9 31 * *}, " + template), "", 0, "spec.recurrence.cron: has day 31"},
		"keepFinished": {formatSchedule("schedule: '@daily', keepFinished: 12m, " + template), "", 0, "spec.keepFinished: 12m is in minutes"},
		"template":     {formatSchedule("schedule: '@daily', template: {spec: {title: A}}"), "", 0, "spec.template.spec.notify: no provider"},
		"source zone": {
			formatObject("WorkItemSource", "a", source+", dueTimeExpression: object.a, timeZone: Berlin"), "", 1, "spec.timeZone: " + berlin,
		},
		"source expression": {formatObject("WorkItemSource", "a", source+", dueTimeExpression: objet.a"), "", 1, "a: spec.dueTimeExpression: "},
		"days in a duration": {
			formatObject("WorkItemSource", "a", source+`, dueTimeExpression: "timestamp(object.a) + duration('365d')"`), "", 1, "duration('8760h')",
		},
		"days in one branch": {
			formatObject("WorkItemSource", "a", source+`, dueTimeExpression: "has(object.b) ? object.b : timestamp(object.a) + duration('-2w')"`),
			"", 0, "duration('-336h')",
		},
		"days in a title": {
			formatObject("WorkItemSource", "a", source+`, dueTimeExpression: object.a, titleExpression: "string(duration('1y'))"`),
			"", 0, "warning: WorkItemSource a: spec.titleExpression: ",
		},
		"keepWithdrawn": {
			formatObject("WorkItemSource", "a", source+", dueTimeExpression: object.a, keepWithdrawn: 12m"), "", 0, "m means minutes",
		},
		"provider zone": {formatProvider("a", webhook+", timeZone: Berlin"), "", 1, "spec.timeZone: " + berlin},
		"quiet zone":    {formatProvider("a", quiet+"Berlin, dates: ['2027-01-01']}"), "", 1, "spec.quiet.timeZone: " + berlin},
		"always quiet":  {formatProvider("a", quiet+"UTC, weekly: [{from: '00:00', to: '24:00'}]}"), "", 1, "spec.quiet: covers all times"},
		"provider expression": {
			formatProvider("a", "type: Slack, text: 'item.', slack: {webhookURLFrom: {secretKeyRef: {name: a, key: a}}}"), "", 1,
			"spec.text: is invalid",
		},
		"address": {
			formatProvider("a", "type: Email, email: {host: a.example, from: 'Ops <a@a.example', to: [b@a.example], "+
				"auth: {username: a, passwordFrom: {secretKeyRef: {name: a, key: a}}}}"), "", 1, "spec.email.from: ",
		},
		"host with a port": {
			formatProvider("a", "type: Email, email: {host: '192.0.2.1:25', from: a@a.example, to: [b@a.example]}"), "", 1,
			`set host to "192.0.2.1" and port to 25`,
		},
		"reminder":    {formatItem(due + "reminders: [{before: 1d}]"), "", 0, "spec.reminders[0]: the reminder has no provider"},
		"no provider": {formatItem(due), "", 0, "warning: WorkItem a: spec.notify: no provider is notified"},
		"strict":      {formatItem(due), "--strict", 1, "--strict does not allow warnings"},
		"completed":   {formatItem(due + "state: Completed"), "--strict", 0, "0 warnings"},
		"no due time": {formatItem("title: A, " + notify), "", 0, "spec.dueTime: the item has no due time"},
		"due time":    {formatItem("title: A, dueTime: next friday"), "", 1, `spec.dueTime: Invalid value: "next friday": dueTime must be`},
	})
}

func TestValidate_ResolvesProviderReferences(t *testing.T) {
	t.Parallel()
	refer := func(metadata, provider string) string {
		return formatObject("WorkItem", metadata, due+"escalations: [{after: 1h, notify: [{providerName: "+provider+"}]}]")
	}
	mail, platform := formatProvider("mail", webhook), formatProvider("mail, namespace: platform", webhook)
	shared := formatProvider("mail, namespace: platform", webhook+", sharedWith: {namespaceSelector: {matchLabels: {team: a}}}")
	const inShop, namespace = "a, namespace: shop", "{apiVersion: v1, kind: Namespace, metadata: {name: shop, labels: {team: %s}}}"
	runCases(t, map[string]testCase{
		"defined later": {refer("a", "mail") + mail, "--strict", 0, "0 warnings"},
		"misspelled": {
			mail + refer("a", "mial"), "", 0,
			"<stdin>:3: warning: WorkItem a: spec.escalations[0].notify[0].providerName: provider mial is not in the manifests; did you mean mail?",
		},
		"only items": {
			refer("a", "mail") + refer("b", "mail") + refer("c", "mial"), "", 0,
			"mial is not in the manifests; did you mean mail?",
		},
		"reported once":                     {refer("a", "mail") + refer("b", "mail"), "", 0, "0 errors, 1 warning\n"},
		"known":                             {refer(inShop, "mail"), "--strict --known-provider mail", 0, "0 warnings"},
		"not known":                         {refer("a", "platform/mial"), "--known-provider platform/mail", 1, "did you mean platform/mail?"},
		"other namespace than a known name": {refer("a", "other/mail"), "--known-provider mail", 1, "provider other/mail is not in"},
		"not shared with a source": {
			platform + formatObject("WorkItemSource", "a", "resource: {resource: pods}, dueTimeExpression: object.a, "+
				"template: {spec: {title: A, notify: [{providerName: platform/mail}]}}"), "--strict", 1, "only items in namespace platform",
		},
		"generated name": {
			mail + strings.Replace(refer("a", "mail"), "name: a", "generateName: a-", 1), "--preview -o json", 0, `"item": "a-"`,
		},
		"invalid flag":     {mail, "--known-provider a/b/c", 2, "use NAME or NAMESPACE/NAME"},
		"invalid provider": {formatProvider("mail", "type: Fax") + refer("a", "mail"), "", 1, "0 warnings"},
		"no namespace":     {platform + refer("a", "mail"), "--strict", 0, "0 warnings"},
		"other namespace":  {platform + refer(inShop, "mail"), "", 0, "did you mean platform/mail?"},
		"not shared":       {platform + refer(inShop, "platform/mail"), "", 1, "not shared with namespace shop; set its spec.sharedWith"},
		"selected":         {shared + refer(inShop, "platform/mail") + fmt.Sprintf(namespace, "a"), "--strict", 0, "0 warnings"},
		"not selected":     {shared + refer(inShop, "platform/mail") + fmt.Sprintf(namespace, "b"), "", 0, "label the namespace"},
	})
}

func TestValidate_LimitsTheErrorsOfOneObject(t *testing.T) {
	t.Parallel()
	fields := []string{"title: A"}
	for i := range 150 {
		fields = append(fields, fmt.Sprintf("a%d: b", i))
	}
	got, _ := validate(t, formatItem(strings.Join(fields, ", ")), "")
	if !strings.Contains(got, "only 100 of the object's 150 errors are shown") || strings.Count(got, "unknown field") != 100 {
		t.Errorf("got\n%s", got)
	}
}

func TestValidate_PrintsNoCredentialsOrControlCharacters(t *testing.T) {
	t.Parallel()
	input := formatProvider("a", "type: Webhook, webhook: {url: 'hooks.example.com/hunter2'}") +
		formatProvider("b", "type: Slack, slack: {webhookURLFrom: {secretKeyRef: {name: 'https://a.example/hunter2', key: a}}}") +
		"apiVersion: v1\nkind: Secret\nstringData: {a: *hunter2}\n---\n" + formatItem(`title: A, "\e[31m": a`)
	for _, flags := range []string{"", "-o json"} {
		got, code := validate(t, input, flags)
		if code != 1 || !strings.Contains(got, "spec.webhook.url") || strings.Contains(got, "hunter2") || strings.Contains(got, "\x1b") {
			t.Errorf("%q: got exit code %d and\n%s", flags, code, got)
		}
	}
}

func TestValidate_ReportsEveryDocumentAsJSON(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	path := filepath.Join(dir, "items.yaml")
	const text = "a: b: c\n---\napiVersion: workitem.dev/v1alpha1\nkind: WorkItem\nmetadata: {name: a}\nspec:\n  title: A\n  asignee: ada\n"
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	out, _, code := clitest.NewShell(t, interceptor.Funcs{}).Run("validate -o json -f " + dir)
	var got map[string]any
	if err := json.Unmarshal([]byte(out), &got); err != nil || code != 1 {
		t.Fatalf("got exit code %d and %v:\n%s", code, err, out)
	}
	want := map[string]any{"valid": false, "objects": 1.0, "skipped": 0.0, "errors": 2.0, "warnings": 0.0, "findings": []any{
		map[string]any{
			"severity": "error", "check": "syntax", "file": path, "line": 1.0,
			"message": "invalid syntax at or after this line: mapping values are not allowed in this context",
		},
		map[string]any{
			"severity": "error", "check": "schema", "file": path, "line": 8.0, "kind": "WorkItem", "namespace": "ops", "name": "a",
			"field": "spec.asignee", "message": "unknown field; check its spelling and indentation. The fields here are " +
				"acknowledgement, allDay, assignee, className, completion, description, dueDate, dueTime, escalations, lastAction, links, notify, " +
				"priority, recentActions, reminders, renewal, repeatEvery, rescheduled, snoozedUntil, state, timeZone, title",
		},
	}}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}
