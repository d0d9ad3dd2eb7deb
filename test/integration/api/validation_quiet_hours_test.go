// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package api

func badQuiet(fields, field, wantMessage string) invalidCase {
	return invalidCase{`spec: {quiet: {timeZone: Europe/Berlin, ` + fields + `}}`, "spec.quiet" + field, wantMessage}
}

const (
	quietNight = `weekly: [{from: "20:00", to: "07:00"}]`
	quietDates = "dates must contain days such as 2026-12-25, or ranges such as 2026-12-24/2027-01-01"
	quietZone  = "timeZone must be an IANA time zone name, for example Europe/Berlin or UTC"
	quietFrom  = "from must be a time of day between 00:00 and 23:59"
	quietTo    = "to must be a time of day between 00:00 and 24:00"
)

var badQuietHours = map[string]invalidCase{
	"quiet hours without a time zone": {`spec: {quiet: {` + quietNight + `}}`, "spec.quiet.timeZone", "Required value"},
	"quiet hours in the Local zone":   {`spec: {quiet: {timeZone: Local, ` + quietNight + `}}`, "spec.quiet.timeZone", quietZone},
	"quiet hours by an offset":        {`spec: {quiet: {timeZone: "+02:00", ` + quietNight + `}}`, "spec.quiet.timeZone", quietZone},
	"quiet hours with a zone path":    {`spec: {quiet: {timeZone: "../../etc/passwd", ` + quietNight + `}}`, "spec.quiet.timeZone", quietZone},
	"quiet hours without any period":  badQuiet(``, "", "weekly or dates must be set to define the quiet hours"),
	"quiet times without an end":      badQuiet(`weekly: [{from: "20:00"}]`, ".weekly[0].to", "Required value"),
	"an empty quiet time":             badQuiet(`weekly: [{}]`, ".weekly[0].from", "Required value"),
	"a quiet time from 24:00":         badQuiet(`weekly: [{from: "24:00", to: "07:00"}]`, ".weekly[0].from", quietFrom),
	"a quiet time by the hour":        badQuiet(`weekly: [{from: "20", to: "07:00"}]`, ".weekly[0].from", "at least 5 char"),
	"a quiet time that is a number":   badQuiet(`weekly: [{from: 1200, to: "07:00"}]`, ".weekly[0].from", "must be of type string"),
	"a quiet time until 25:00":        badQuiet(`weekly: [{from: "20:00", to: "25:00"}]`, ".weekly[0].to", quietTo),
	"a quiet time until 7pm":          badQuiet(`weekly: [{from: "08:00", to: "07 pm"}]`, ".weekly[0].to", quietTo),
	"a quiet day by its short name":   badQuiet(`weekly: [{from: "08:00", to: "07:00", weekdays: [Sat]}]`, ".weekly[0].weekdays[0]", `"Saturday"`),
	"a quiet day twice":               badQuiet(`weekly: [{from: "08:00", to: "07:00", weekdays: [Sunday, Sunday]}]`, ".weekly[0].weekdays[1]", "Duplicate value"),
	"a date with the day first":       badQuiet(`dates: ["24-12-2026"]`, ".dates[0]", quietDates),
	"a date with the month last":      badQuiet(`dates: ["2026-24-12"]`, ".dates[0]", quietDates),
	"a date with a time":              badQuiet(`dates: ["2026-12-24T20:00Z"]`, ".dates[0]", quietDates),
	"a range of dates backwards":      badQuiet(`dates: ["2027-01-01/2026-12-24"]`, ".dates[0]", quietDates),
	"a range of dates without an end": badQuiet(`dates: ["2026-12-24/"]`, ".dates[0]", quietDates),
	"too many quiet times":            badQuiet(`weekly: `+flowList(17, `{from: "20:00", to: "07:%02d"}`), ".weekly", "must have at most 16 items"),
	"too many dates":                  badQuiet(`dates: `+flowList(101, `"2%03d-12-24"`), ".dates", "must have at most 100 items"),
}
