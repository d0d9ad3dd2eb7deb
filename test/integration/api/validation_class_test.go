// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package api

const className = "className must be the name of a WorkItemClass"

var badClasses = map[string]invalidCase{
	"a due date":            {`spec: {dueDate: "2035-03-01"}`, "spec.dueDate", "unknown field"},
	"a city as the zone":    {`spec: {timeZone: Berlin}`, "spec.timeZone", zoneName},
	"a provider with a dot": {`spec: {notify: [{providerName: ops.webhook}]}`, "spec.notify[0].providerName", "providerName " + dnsLabel},
	"a reminder in words":   {`spec: {reminders: [{before: 1year}]}`, "spec.reminders[0].before", "before must be a period such as 30d"},
	"a repeatEvery of 1m":   {`spec: {repeatEvery: 1m}`, "spec.repeatEvery", "repeatEvery must be a period such as 1d"},
	"two reminders at the same time": {
		`spec: {reminders: [{before: 1d}, {before: 24h}]}`, "spec.reminders", "each reminder must have a different before value",
	},
	"an escalation with a junk duration": {
		`spec: {escalations: [{after: later, notify: [{providerName: a}]}]}`, "spec.escalations[0].after", "after must be a duration such as 2h",
	},
	"escalations that are not in order": {
		`spec: {escalations: [{after: 2h, notify: [{providerName: a}]}, {after: 1h, notify: [{providerName: a}]}]}`,
		"spec.escalations", "escalations must be in increasing order of after",
	},
}
