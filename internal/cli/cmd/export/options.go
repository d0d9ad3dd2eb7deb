// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package export

import (
	"cmp"
	"io"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/pflag"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/view/report"
	"github.com/workitem-operator/workitem-operator/internal/view/workbook"
)

// options are the flags of the command.
type options struct {
	allNamespaces              bool
	selector                   string
	period, from, to, timeZone string
	format, file, separator    string
}

// writer writes a report in one format.
type writer func(*report.Report, io.Writer) error

func (o *options) addFlags(flags *pflag.FlagSet) {
	flags.BoolVarP(&o.allNamespaces, "all-namespaces", "A", false, "export items in all namespaces")
	flags.StringVarP(&o.selector, "selector", "l", "", "filter by label `selector`, such as team=sre")
	flags.StringVar(&o.period, "period", "", "calendar `period`, such as "+report.PeriodExamples)
	flags.StringVar(&o.from, "from", "", "first `date` of the period, such as 2026-10-01, today or -3mo, or the time at which it starts")
	flags.StringVar(&o.to, "to", "", "last `date` of the period, which is included, or the time at which it ends")
	flags.StringVar(&o.timeZone, "time-zone", "", "time `zone` of the period and the report, such as Europe/Berlin; local by default")
	flags.StringVarP(&o.format, "output", "o", "",
		"`format`: csv, xlsx, json, ics or html; defaults to the extension of --output-file, or csv")
	flags.StringVar(&o.file, "output-file", "", "write to this `file` instead of standard output, replacing it atomically")
	flags.StringVar(&o.separator, "separator", ",",
		"CSV field `separator`: a comma, or a semicolon for Excel in locales with a decimal comma")
}

// resolveFormat sets o.format if -o is omitted, and returns the writer for it.
func (o *options) resolveFormat() (writer, error) {
	if o.separator != "," && o.separator != ";" {
		return nil, cmdutil.UsageErrorf("invalid --separator value %q: use ',' or ';'", o.separator)
	}
	writers := map[string]writer{
		"csv":  func(r *report.Report, w io.Writer) error { return r.WriteCSV(w, rune(o.separator[0])) },
		"xlsx": workbook.Write,
		"json": (*report.Report).WriteJSON,
		"ics":  (*report.Report).WriteCalendar,
		"html": (*report.Report).WriteHTML,
	}
	if o.format == "" && o.file != "" {
		extension := strings.TrimPrefix(filepath.Ext(o.file), ".")
		o.format = strings.ToLower(extension)
		if writers[o.format] == nil {
			return nil, cmdutil.UsageErrorf(
				"cannot infer the format of %q: use the extension .csv, .xlsx, .json, .ics or .html, or specify -o", o.file)
		}
	}
	o.format = cmp.Or(o.format, "csv")
	if writers[o.format] == nil {
		return nil, cmdutil.UsageErrorf(
			"invalid output format %q: use csv, xlsx, json, ics or html; to name a file, use --output-file", o.format)
	}
	return writers[o.format], nil
}

// resolveSelection returns what the report covers.
func (o *options) resolveSelection(f *cmdutil.Factory) (selection report.Options, err error) {
	now := f.Clock.Now()
	zone, err := cmdutil.ParseZoneFlag(o.timeZone, now.Location())
	if err != nil {
		return selection, err
	}
	now = now.In(zone)
	period, err := o.resolvePeriod(now)
	if err != nil {
		return selection, err
	}
	selection = report.Options{
		Query: period.Query(now), TimeZone: report.FindZoneName(now), IsCalendar: o.format == "ics", UserPrefix: apiutil.DefaultSignInPrefix,
	}
	selection.Query.HasForecast = selection.IsCalendar
	selection.Selector, err = labels.Parse(o.selector)
	if err != nil {
		return selection, cmdutil.UsageErrorf("invalid label selector: %w", err)
	}
	if !o.allNamespaces {
		selection.Namespace, err = f.Namespace()
	}
	return selection, err
}

func (o *options) resolvePeriod(now time.Time) (period report.Period, err error) {
	if o.period != "" {
		period, err = report.ParsePeriod(o.period, now)
		if err != nil {
			return period, cmdutil.UsageErrorf("invalid --period value %q: %w", o.period, err)
		}
	}
	if o.from != "" {
		first, err := report.ParseBound(o.from, now)
		if err != nil {
			return period, cmdutil.UsageErrorf("invalid --from value %q: %w", o.from, err)
		}
		period.From = first.From
		period.Exact.From = first.Exact.From
	}
	if o.to != "" {
		last, err := report.ParseBound(o.to, now)
		if err != nil {
			return period, cmdutil.UsageErrorf("invalid --to value %q: %w", o.to, err)
		}
		period.To = last.To
		period.Exact.To = last.Exact.To
		if !period.To.After(period.From) {
			return period, cmdutil.UsageErrorf("the period is empty: --to %s must be later than --from %s", o.to, o.from)
		}
	}
	return period, nil
}
