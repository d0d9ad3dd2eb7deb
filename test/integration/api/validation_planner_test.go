// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package api

import (
	"strings"
	"testing"
)

const (
	fiveFields = "schedule must have five fields (minute, hour, day of month, month and day of week)"
	zoneName   = "timeZone must be an IANA time zone name, for example Europe/Berlin or UTC"
	keepPeriod = "keepFinished must be a period such as 104w or 730d, between 1m and 520w"
	timeOfDay  = "dueAt must be a time of day between 00:00 and 23:59"
	pluralName = "resource must be the lowercase plural name shown by kubectl api-resources, for example certificates"
	entryName  = "name must be a DNS label (lowercase letters, digits and '-', starting and ending with a letter or digit), for example billing"
	utf8       = "must not contain the Unicode replacement character (U+FFFD); save the file as UTF-8"
	needsTitle = "template.spec.title must be set"
	labelText  = "labels must have values that consist of letters, digits, '-', '_' and '.'"
)

var badSchedules = map[string]invalidCase{
	"no schedule":                     {`spec: {schedule: null}`, "spec", "exactly one of schedule and recurrence must be set"},
	"an empty schedule":               {`spec: {schedule: ""}`, "spec.schedule", "at least 1 char"},
	"a schedule of four fields":       {`spec: {schedule: "0 9 * *"}`, "spec.schedule", fiveFields},
	"a schedule with seconds":         {`spec: {schedule: "0 0 9 * * 1"}`, "spec.schedule", fiveFields},
	"a schedule in words":             {`spec: {schedule: monthly}`, "spec.schedule", fiveFields},
	"a schedule with a time zone":     {`spec: {schedule: "CRON_TZ=Europe/Berlin 0 9 * * 1"}`, "spec.schedule", "schedule must not contain a time zone; set timeZone instead"},
	"a schedule with an interval":     {`spec: {schedule: "@every 24h"}`, "spec.schedule", "schedule must not use @every"},
	"a schedule that is far too long": {`spec: {schedule: "` + strings.Repeat("1,", 60) + `1 9 * * 1"}`, "spec.schedule", "may not be more than 128"},
	"the Local time zone":             {`spec: {timeZone: Local}`, "spec.timeZone", zoneName},
	"a time zone by its offset":       {`spec: {timeZone: "+02:00"}`, "spec.timeZone", zoneName},
	"a time zone as a file path":      {`spec: {timeZone: "../etc/localtime"}`, "spec.timeZone", zoneName},
	"keepFinished of 11 years":        {`spec: {keepFinished: 11y}`, "spec.keepFinished", keepPeriod},
	"a digest within months":          {`spec: {digest: {within: 1M}}`, "spec.digest.within", "within must be a period"},
	"a digest within zero days":       {`spec: {digest: {within: 0d}}`, "spec.digest.within", "between 1m and 520w"},
	"a digest that repeats":           {`spec: {digest: {}, template: {spec: {repeatEvery: 1d}}}`, "spec", "a digest is sent once"},
	"a digest with reminders":         {`spec: {digest: {}, template: {spec: {reminders: [{before: 1d}]}}}`, "spec", "a digest is sent once"},
	"a digest that escalates": {
		`spec: {digest: {}, template: {spec: {escalations: [{after: 1h, notify: [{providerName: a}]}]}}}`, "spec", "a digest is sent once",
	},
	"keepFinished of zero":              {`spec: {keepFinished: 0m}`, "spec.keepFinished", keepPeriod},
	"keepFinished above the maximum":    {`spec: {keepFinished: 521w}`, "spec.keepFinished", keepPeriod},
	"an entry without a name":           {`spec: {each: [{assignee: ada}]}`, "spec.each[0].name", "Required value"},
	"an entry with a person's name":     {`spec: {each: [{name: Ada L.}]}`, "spec.each[0].name", entryName},
	"an entry with a long name":         {`spec: {each: [{name: ` + strings.Repeat("x", 41) + `}]}`, "spec.each[0].name", "may not be more than 40"},
	"a wildcard entry without a digest": {`spec: {each: [{name: "*"}]}`, "spec", "digest must be set if each has the entry *"},
	"a wildcard entry with an assignee": {`spec: {digest: {}, each: [{name: "*", assignee: ada}]}`, "spec.each[0]", "so it must not have one"},
	"an entry twice":                    {`spec: {each: [{name: a}, {name: a}]}`, "spec.each[1]", "Duplicate value"},
	"201 entries":                       {`spec: {each: ` + flowList(201, `{name: a%d}`) + `}`, "spec.each", "must have at most 200 items"},
	"an entry's assignee in two lines":  {`spec: {each: [{name: a, assignee: "ada\nbob"}]}`, "spec.each[0].assignee", "assignee " + noControls},
	"an entry's assignee with U+FFFD":   {`spec: {each: [{name: a, assignee: "J\ufffdrgen"}]}`, "spec.each[0].assignee", "assignee " + utf8},
	"no template":                       {`spec: {template: null}`, "spec", needsTitle},
	"a template without a spec":         {`spec: {template: {spec: null}}`, "spec", needsTitle},
	"a template without a title":        {`spec: {template: {spec: {title: null}}}`, "spec", needsTitle},
	"a template with an empty title":    {`spec: {template: {spec: {title: ""}}}`, "spec", needsTitle},
}

const secretResource = `resource: {group: null, resource: secrets}`

var badSources = map[string]invalidCase{
	"a name too long for a label":          {`metadata: {name: ` + strings.Repeat("x", 64) + `}`, "metadata.name", "metadata.name must have at most 63 characters"},
	"no resource":                          {`spec: {resource: null}`, "spec", "exactly one of resource and prometheus"},
	"a resource and a query":               {`spec: {prometheus: {query: a, identityLabels: [a]}, itemNamespace: a}`, "spec", "exactly one of resource and prometheus"},
	"a query without identity":             {withPrometheus(`identityLabels: null`, `itemNamespace: a`), "spec.prometheus.identityLabels", "Required value"},
	"a query without a namespace":          {withPrometheus(`identityLabels: [a]`, `itemNamespace: null`), "spec.itemNamespace", "itemNamespace must be set if prometheus is set"},
	"a query every 9 seconds":              {withPrometheus(`identityLabels: [a], interval: 9s`, `itemNamespace: a`), "spec.prometheus.interval", "between 10s and 1d"},
	"a tolerance of a month":               {withPrometheus(`identityLabels: [a], tolerance: 30d`, `itemNamespace: a`), "spec.prometheus.tolerance", "between 0s and 7d"},
	"a query with a selector":              {withPrometheus(`identityLabels: [a]`, `itemNamespace: a, selector: {}`), "spec", "select series in prometheus.query"},
	"a query for any namespace":            {withPrometheus(`identityLabels: [a]`, `itemNamespace: a, namespaceExpression: a`), "spec", "must be set together"},
	"a namespace for an object":            {`spec: {namespaceExpression: a}`, "spec", "namespaceExpression must not be set with resource"},
	"certificates in metadata":             {`spec: {` + secretResource + `, certificates: {}, read: Metadata}`, "spec", "certificates are not metadata"},
	"an empty version":                     {`spec: {resource: {version: ""}}`, "spec.resource.version", "at least 1"},
	"a kind in place of the plural":        {`spec: {resource: {resource: Certificate}}`, "spec.resource.resource", pluralName},
	"a plural with its group":              {`spec: {resource: {resource: certificates.cert-manager.io}}`, "spec.resource.resource", pluralName},
	"WorkItems as the resource":            {`spec: {resource: {group: workitem.dev, version: v1alpha1, resource: workitems}}`, "spec.resource", "group must not be workitem.dev"},
	"certificates of another resource":     {`spec: {certificates: {}}`, "spec", "resource must be secrets or configmaps if certificates is set"},
	"certificates in no namespace":         {`spec: {` + secretResource + `, certificates: {namespaces: []}}`, "spec.certificates.namespaces", "at least 1 item"},
	"certificates in a wildcard namespace": {`spec: {` + secretResource + `, certificates: {namespaces: ["*"]}}`, "spec.certificates.namespaces", "namespaces must be valid namespace names"},
	"a Secret type for ConfigMaps":         {`spec: {resource: {group: null, resource: configmaps}, certificates: {secretType: Opaque}}`, "spec", "resource must be secrets if certificates.secretType"},
	"a Secret type in lowercase":           {`spec: {` + secretResource + `, certificates: {secretType: opaque}}`, "spec.certificates.secretType", "must be written as Opaque"},
	"a path as a key":                      {`spec: {` + secretResource + `, certificates: {keys: [tls/server.pem]}}`, "spec.certificates.keys", "keys must be keys of a Secret's data"},
	"no date":                              {`spec: {dueTimeExpression: null}`, "spec.dueTimeExpression", "dueTimeExpression must be set unless prometheus is set"},
	"an empty expression":                  {`spec: {dueTimeExpression: ""}`, "spec.dueTimeExpression", "at least 1 char"},
	"an expression of 4097 chars":          {`spec: {titleExpression: ` + strings.Repeat("x", 4097) + `}`, "spec.titleExpression", "may not be more than 4096"},
	"a time of day without minutes":        {`spec: {dueAt: "9"}`, "spec.dueAt", "at least 5 char"},
	"a time of day of 24:00":               {`spec: {dueAt: "24:00"}`, "spec.dueAt", timeOfDay},
	"a time of day with pm":                {`spec: {dueAt: "09 pm"}`, "spec.dueAt", timeOfDay},
	"the Local time zone":                  {`spec: {timeZone: Local}`, "spec.timeZone", zoneName},
	"an invalid namespace name":            {`spec: {itemNamespace: Platform}`, "spec.itemNamespace", "itemNamespace must be a valid namespace name"},
	"keepWithdrawn of 11 years":            {`spec: {keepWithdrawn: 11y}`, "spec.keepWithdrawn", "keepWithdrawn must be a period such as 104w"},
	"a limit of 0":                         {`spec: {limitPerNamespace: 0}`, "spec.limitPerNamespace", "greater than or equal to 1"},
	"a limit above the maximum":            {`spec: {limitPerNamespace: 10001}`, "spec.limitPerNamespace", "less than or equal to 10000"},
	"labels without matchLabels":           {`spec: {selector: {app: web}}`, "spec.selector.app", "unknown field"},
	"a selector with an unknown operator":  {`spec: {selector: {matchExpressions: [{key: app, operator: "=="}]}}`, "spec.selector.matchExpressions[0].operator", `supported values: "In", "NotIn", "Exists", "DoesNotExist"`},
	"a selector with too many expressions": {`spec: {namespaceSelector: {matchExpressions: ` + flowList(33, `{key: a%d, operator: Exists}`) + `}}`, "spec.namespaceSelector.matchExpressions", "must have at most 32 items"},
	"a selector with too many values":      {`spec: {namespaceSelector: {matchExpressions: [{key: a, operator: NotIn, values: ` + flowList(257, `a%d`) + `}]}}`, "spec.namespaceSelector.matchExpressions[0].values", "must have at most 256 items"},
}

// withPrometheus returns a patch that replaces spec.resource with a query, and sets further fields of spec.prometheus and of spec.
func withPrometheus(fields, specFields string) string {
	return `spec: {resource: null, dueTimeExpression: null, prometheus: {query: expiry, ` + fields + `}, ` + specFields + `}`
}

// withRecurrence returns a patch that replaces spec.schedule with the given fields of spec.recurrence.
func withRecurrence(fields string) string {
	return `spec: {schedule: null, recurrence: {` + fields + `}}`
}

var badRecurrences = map[string]invalidCase{
	"schedule and recurrence":     {`spec: {recurrence: {cron: "@daily"}}`, "spec", "move it to recurrence.cron"},
	"only excluded dates":         {withRecurrence(`exclude: [12-25]`), "spec.recurrence", "exactly one of cron and every"},
	"cron and every":              {withRecurrence(`cron: "@daily", every: 1d, start: 2027-01-04T09:00`), "spec.recurrence", "exactly one of cron and every"},
	"an interval without a start": {withRecurrence(`every: 2w`), "spec.recurrence", "every and start must be set together"},
	"cron with a start":           {withRecurrence(`cron: "@daily", start: 2027-01-04T09:00`), "spec.recurrence", "every and start must be set together"},
	"cron with four fields":       {withRecurrence(`cron: "0 9 * *"`), "spec.recurrence.cron", "cron must have five fields"},
	"months written as m":         {withRecurrence(`every: 3m, start: 2027-01-04T09:00`), "spec.recurrence.every", "every must be whole days"},
	"an interval of zero":         {withRecurrence(`every: 0d, start: 2027-01-04T09:00`), "spec.recurrence.every", "every must be whole days"},
	"a start in UTC":              {withRecurrence(`every: 1d, start: "2027-01-04T09:00:00Z"`), "spec.recurrence.start", "without seconds or a time zone"},
	"the day before the month":    {withRecurrence(`cron: "@daily", exclude: [25-12]`), "spec.recurrence.exclude[0]", "yearly days such as 12-25"},
	"a move without weekends":     {withRecurrence(`cron: "@monthly", exclude: [01-01], onExcluded: NextWorkingDay`), "spec.recurrence", "exclude must contain a day of the week"},
	"a reversed range":            {withRecurrence(`cron: "@daily", exclude: [2027-02-01/2027-01-01]`), "spec.recurrence.exclude[0]", "exclude must contain"},
}

// badTemplates are rejected in both schedules and sources.
var badTemplates = map[string]invalidCase{
	"a label with a space":                 {`spec: {template: {metadata: {labels: {audit: all backups}}}}`, "spec.template.metadata.labels", labelText},
	"a label that ends with a dot":         {`spec: {template: {metadata: {labels: {audit: "backups."}}}}`, "spec.template.metadata.labels", labelText},
	"a label that is too long":             {`spec: {template: {metadata: {labels: {audit: ` + strings.Repeat("x", 64) + `}}}}`, "spec.template.metadata.labels", "may not be more than 63"},
	"an annotation that is too long":       {`spec: {template: {metadata: {annotations: {audit: ` + strings.Repeat("x", 4097) + `}}}}`, "spec.template.metadata.annotations", "may not be more than 4096"},
	"a due time":                           badTemplate(`dueTime: "2026-12-01T09:00:00Z"`, "dueTime", "unknown field"),
	"a title with an escape":               badTemplate(`title: "\u001b[31mred"`, "title", "title must not contain control characters other than tab"),
	"a title with U+FFFD":                  badTemplate(`title: "caf\ufffd"`, "title", "title "+utf8),
	"a description with BEL":               badTemplate(`description: "a\u0007b"`, "description", "description must not contain control characters other than tab"),
	"a description with U+FFFD":            badTemplate(`description: "caf\ufffd"`, "description", "description "+utf8),
	"an assignee in two lines":             badTemplate(`assignee: "ada\nbob"`, "assignee", "assignee "+noControls),
	"an assignee with U+FFFD":              badTemplate(`assignee: "J\ufffdrgen"`, "assignee", "assignee "+utf8),
	"a priority that does not exist":       badTemplate(`priority: Urgent`, "priority", `supported values: "Low", "Normal", "High", "Critical"`),
	"a link to a file":                     badTemplate(`links: [{url: "file:///runbook"}]`, "links[0].url", "url must be an http or https URL"),
	"a link's title in two lines":          badTemplate(`links: [{url: "https://wiki.example.com/", title: "a\nb"}]`, "links[0].title", "title must not contain control characters; remove them"),
	"a link's title with U+FFFD":           badTemplate(`links: [{url: "https://wiki.example.com/", title: "caf\ufffd"}]`, "links[0].title", "title "+utf8),
	"a provider with a dot":                badTemplate(`notify: [{providerName: ops.webhook}]`, "notify[0].providerName", "providerName "+dnsLabel),
	"a class with a space":                 badTemplate(`className: On call`, "className", className),
	"a provider twice":                     badTemplate(`notify: [{providerName: a}, {providerName: a}]`, "notify", "notify must not name a provider twice"),
	"a reminder in words":                  badTemplate(`reminders: [{before: 1year}]`, "reminders[0].before", "before must be a period such as 30d"),
	"two reminders at the same time":       badTemplate(`reminders: [{before: 1d}, {before: 24h}]`, "reminders", "each reminder must have a different before value"),
	"a repeatEvery of 1m":                  badTemplate(`repeatEvery: 1m`, "repeatEvery", "repeatEvery must be a period such as 1d, 4h or 30m, between 5m and 520w"),
	"an escalation with a junk duration":   badTemplate(`escalations: [{after: later, notify: [{providerName: a}]}]`, "escalations[0].after", "after must be a duration such as 2h"),
	"escalations that are not in order":    badTemplate(`escalations: [{after: 2h, notify: [{providerName: a}]}, {after: 1h, notify: [{providerName: a}]}]`, "escalations", "escalations must be in increasing order of after"),
	"an escalation to an invalid provider": badTemplate(`escalations: [{after: 2h, notify: [{providerName: the boss}]}]`, "escalations[0].notify[0].providerName", dnsLabel),
}

func badTemplate(fields, field, wantMessage string) invalidCase {
	return invalidCase{`spec: {template: {spec: {` + fields + `}}}`, "spec.template.spec." + field, wantMessage}
}

// fullTemplate is a template that sets every field.
const fullTemplate = `template: {metadata: {labels: {audit: backups, empty: ""}, annotations: {example.com/why: "all of it: a\nb"}}, spec: {
	title: Restore a backup, description: "a\nb", assignee: ada, priority: High, links: [{title: How, url: "https://wiki.example.com/"}],
	notify: [{providerName: ops}], reminders: [{before: 2w}, {before: 1d}], repeatEvery: 1d,
	escalations: [{after: 2h, notify: [{providerName: pager}]}]}}`

func TestSchedulesAndSourcesAreAccepted(t *testing.T) {
	for _, tt := range []struct {
		kind  kind
		patch string
	}{
		{workSchedule, `spec: {schedule: "@monthly"}`},
		{workSchedule, withRecurrence(`cron: "0 9 * * FRI#L", exclude: [12-25, 12-24/01-01, 2027-03-26, 2027-08-02/2027-08-20]`)},
		{workSchedule, withRecurrence(`every: 18mo, start: 2027-01-31T09:00, exclude: ` + flowList(100, `20%02d-05-01`))},
		{workSchedule, `spec: {schedule: " 30 16  28 JAN-MAR,12 MON "}`},
		{workSchedule, `spec: {schedule: "0 9 1 */3 *", timeZone: America/Argentina/Buenos_Aires, suspend: true, keepFinished: 520w, ` +
			`each: ` + flowList(200, `{name: a-%d, assignee: Jürgen}`) + `, ` + fullTemplate + `}`},
		{workSource, withPrometheus(`identityLabels: [a], interval: 10s, tolerance: 0s`, `itemNamespace: a, namespaceExpression: a, namespaceSelector: {}`)},
		{workSource, `spec: {` + secretResource + `, certificates: {namespaces: [shop, platform]}}`},
		{workSource, `spec: {resource: {group: null, resource: namespaces}, itemNamespace: platform, template: null}`},
		{workSource, `spec: {dueAt: "23:59", timeZone: Etc/GMT+5, titleExpression: "'a'", descriptionExpression: "'b'", assigneeExpression: "'c'", ` +
			`limitPerNamespace: 10000, keepWithdrawn: 520w, suspend: true, selector: {matchLabels: {app: web}}, ` +
			`namespaceSelector: {matchExpressions: [{key: tier, operator: NotIn, values: [test]}, {key: example.com/a, operator: Exists}]}, ` + fullTemplate + `}`},
	} {
		if _, err := tt.kind.create(t, encode(t, tt.kind.withPatch(t, tt.patch)), dryRun); err != nil {
			t.Errorf("%s: %s: %v", tt.kind.plural, tt.patch, err)
		}
	}
}

// The status of a schedule must be writable even if almost all of its items are rejected.
func TestLargestScheduleStatusIsAccepted(t *testing.T) {
	response, name := workSchedule.mustCreate(t, encode(t, workSchedule.withPatch(t, "")))
	missing := flowList(200, strings.Repeat("x", 37)+"%03d")
	status := strings.Repeat(`{dueTime: "2026-12-01T09:00:00Z", missing: `+missing+`}, `, 100)
	body := encode(t, mergePatch(decode(t, response), parse(t, "status: {startedDueTimes: ["+status+"]}")))
	if _, err := workSchedule.update(t, body, nil, name, "status"); err != nil {
		t.Errorf("%d bytes were rejected: %v", len(body), err)
	}
}
