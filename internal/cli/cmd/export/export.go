// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package export

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/resource"
	"github.com/workitem-operator/workitem-operator/internal/kube/lister"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/view/report"
)

// NewCommand returns the "export" command.
func NewCommand(f *cmdutil.Factory) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "export",
		Short: "Export deadlines and their history as a report or calendar",
		Long: `Export deadlines as CSV, an xlsx workbook, JSON, iCalendar or a self-contained HTML report.

The export has one record for each deadline that an item has had, with its outcome, the actions of users and the
recipients who were notified. A deadline belongs to the period of its due day, in its own time zone. Without a period,
all deadlines are exported. What was still overdue from earlier periods has its own section, except in CSV and iCalendar.

A calendar has one event per deadline, including those that schedules and renewals will set. Events keep their UID,
so importing a later export updates them. Thunderbird rejects events that it already has, so subscribe to the file
there.

` + report.Notice,
		Example: `  # Write last quarter's report for an auditor
  kubectl workitem export -A --period last-quarter --output-file report.html

  # Export one team's deadlines for a spreadsheet
  kubectl workitem export -l team=sre --period 2026 --output-file sre.xlsx

  # Export the last year and the next as a calendar
  kubectl workitem export --from -1y --output-file deadlines.ics`,
		Args:              cobra.NoArgs,
		ValidArgsFunction: cobra.NoFileCompletions,
	}
	o := &options{}
	o.addFlags(cmd.Flags())
	cmd.MarkFlagsMutuallyExclusive("period", "from")
	cmd.MarkFlagsMutuallyExclusive("period", "to")
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		return runExport(cmd.Context(), f, o)
	}
	return cmd
}

func runExport(ctx context.Context, f *cmdutil.Factory, o *options) error {
	write, err := o.resolveFormat()
	if err != nil {
		return err
	}
	if o.format == "xlsx" && o.file == "" && f.TerminalWidth(f.Out) > 0 {
		return cmdutil.UsageErrorf("a terminal cannot show a workbook; use --output-file report.xlsx")
	}
	selection, err := o.resolveSelection(f)
	if err != nil {
		return err
	}
	c, err := f.Client()
	if err != nil {
		return err
	}
	r := report.New(selection)
	schedules, schedulesErr := resource.ListSchedules(ctx, c, selection.Namespace)
	err = lister.ForEach(ctx, c, &v1alpha1.WorkItemList{}, r.AddItem,
		client.InNamespace(selection.Namespace), client.MatchingLabelsSelector{Selector: selection.Selector})
	if err != nil {
		return err
	}
	checkSources(ctx, f, c, r)
	applySchedules(f, r, o.format, schedules, schedulesErr)
	if err := ctx.Err(); err != nil { // An interrupt must not replace the file with a calendar that lacks the schedules.
		return err
	}
	if len(r.Items) == 0 && r.CountEvents() == 0 {
		f.Notef("no work items match this selection. %s", report.Notice)
	}
	if omitted := r.DescribeEarlierOverdue(); omitted != "" && (o.format == "csv" || o.format == "ics") {
		fmt.Fprintln(f.MessageWriter(), omitted)
	}
	var out bytes.Buffer
	if err := write(r, &out); err != nil {
		return fmt.Errorf("formatting the export: %w", err)
	}
	if o.file == "" {
		_, err := out.WriteTo(f.Out)
		return err
	}
	if err := replaceFile(o.file, out.Bytes()); err != nil {
		return fmt.Errorf("writing %s: %w", o.file, err)
	}
	fmt.Fprintf(f.MessageWriter(), "Exported %s to %s.\n", describeContent(r, o.format), o.file)
	return nil
}

// checkSources adds the warnings about items that sources have deleted.
func checkSources(ctx context.Context, f *cmdutil.Factory, c client.Client, r *report.Report) {
	err := lister.ForEach(ctx, c, &v1alpha1.WorkItemSourceList{}, r.CheckSourceRetention)
	if apierrors.IsForbidden(err) {
		return // Sources are cluster-scoped, so this is normal for a user with roles in namespaces.
	}
	f.Warn("cannot check whether sources have deleted items of this period", err)
}

// applySchedules warns about deleted items, and adds upcoming due times to a calendar. listErr is only a warning, because a user may
// be allowed to read only items.
func applySchedules(f *cmdutil.Factory, r *report.Report, format string, schedules []v1alpha1.WorkItemSchedule, listErr error) {
	for i := range schedules {
		r.CheckRetention(&schedules[i])
	}
	for _, warning := range r.Warnings {
		fmt.Fprintln(f.MessageWriter(), "Warning: "+warning)
	}
	if format != "ics" {
		f.Warn("cannot check whether schedules have deleted items of this period", listErr)
		return
	}
	warn := func(err error) {
		if err != nil {
			f.Warn("the calendar lacks upcoming due times", err)
			r.MarkUpcomingIncomplete()
		}
	}
	warn(listErr)
	for i := range schedules {
		warn(r.AddSchedule(&schedules[i]))
	}
}

func describeContent(r *report.Report, format string) string {
	if format == "ics" {
		return apiutil.Pluralize(r.CountEvents(), "event", "events")
	}
	return apiutil.Pluralize(r.Summary.Deadlines, "deadline", "deadlines")
}

// replaceFile writes a file atomically, so that a failure leaves the previous export intact and a web server never
// publishes half a calendar. It follows symbolic links, and keeps the permissions of an existing file.
func replaceFile(path string, content []byte) error {
	if target, err := filepath.EvalSymlinks(path); err == nil {
		path = target
	}
	existing, err := os.Stat(path)
	mode := fs.FileMode(0o666) // As for a shell redirection, the umask applies.
	isExisting := err == nil
	if isExisting {
		if !existing.Mode().IsRegular() {
			return errors.New("not a regular file; name a file, or omit --output-file to write to standard output")
		}
		mode = existing.Mode().Perm()
	}
	temporary := filepath.Join(filepath.Dir(path), ".export-"+rand.Text())
	file, err := os.OpenFile(temporary, os.O_WRONLY|os.O_CREATE|os.O_EXCL, mode) //nolint:gosec // The user chose the directory.
	if err != nil {
		return errors.Unwrap(err) // The name of the temporary file would confuse.
	}
	defer os.Remove(temporary) //nolint:errcheck // After the rename, it no longer exists.
	_, err = file.Write(content)
	if err == nil && isExisting {
		err = file.Chmod(mode) // The umask may have removed permissions that the existing file has.
	}
	syncErr := file.Sync()
	closeErr := file.Close()
	if err := errors.Join(err, syncErr, closeErr); err != nil {
		return err
	}
	return os.Rename(temporary, path)
}
