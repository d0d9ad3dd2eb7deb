// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package schedule

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/manifest"
	"github.com/workitem-operator/workitem-operator/internal/cli/resource"
	"github.com/workitem-operator/workitem-operator/internal/rules/digest"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
	"github.com/workitem-operator/workitem-operator/internal/view/display"
)

const (
	defaultPreviewCount = 5
	maxPreviewCount     = 1000
)

func newPreviewCommand(f *cmdutil.Factory) *cobra.Command {
	var filename string
	var count int
	cmd := &cobra.Command{
		Use:   "preview (NAME | -f FILE)",
		Short: "Show a schedule's next due times and its digest",
		Long: `Show a schedule's next due times and the days that its exclusions skip or move, and warn about misleading settings.
Nothing is created or sent.

For a schedule with spec.digest, the command first shows the title and the list that the digest would have now,
once for each entry of spec.each. It uses your own permissions. You need to list work items, schedules and, if the
digest has a namespaceSelector, namespaces. A warning names the selected namespaces whose items you cannot list.`,
		Example: `  # Show the next 12 due times
  kubectl workitem schedule preview access-review --count 12

  # Preview a digest
  kubectl workitem schedule preview weekly-deadlines

  # Preview a schedule before you apply it
  kubectl workitem schedule preview -f weekly-deadlines.yaml`,
		Args: func(cmd *cobra.Command, args []string) error {
			if count < 1 || count > maxPreviewCount {
				return fmt.Errorf("--count must be between 1 and %d", maxPreviewCount)
			}
			if filename == "" {
				return cmdutil.RequireOneName(v1alpha1.KindWorkItemSchedule)(cmd, args)
			}
			if len(args) > 0 {
				return errors.New("specify either a schedule name or --filename")
			}
			return nil
		},
		ValidArgsFunction: cmdutil.CompleteNames(f, v1alpha1.KindWorkItemSchedule, 1),
	}
	cmd.Flags().StringVarP(&filename, "filename", "f", "", "read the schedule from a manifest `file`, or from standard input with -")
	cmd.Flags().IntVar(&count, "count", defaultPreviewCount, "the `number` of due times to show")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		s := &v1alpha1.WorkItemSchedule{}
		var err error
		if filename == "" {
			_, err = resource.Get(cmd.Context(), f, v1alpha1.KindWorkItemSchedule, args, s)
		} else {
			s, err = readManifest(f, filename)
		}
		if err != nil {
			return err
		}
		return printPreview(cmd.Context(), f, s, count)
	}
	return cmd
}

// printPreview prints a schedule's digest, if it has one, and its due times. Only the digest needs a cluster.
func printPreview(ctx context.Context, f *cmdutil.Factory, s *v1alpha1.WorkItemSchedule, count int) error {
	printSpecWarnings(f, s)
	if s.Spec.Digest == nil {
		warnIfInactive(f, s, "its items may not be created", "no items are created")
	} else {
		c, err := f.Client()
		if err != nil {
			return err
		}
		if err := printDigest(ctx, f, c, s); err != nil {
			return err
		}
		fmt.Fprintln(f.Out)
	}
	rule, err := recurrence.ParseSpec(&s.Spec)
	if err != nil {
		return fmt.Errorf("schedule %s is invalid: %s", display.Sanitize(s.Name), display.Sanitize(err.Error()))
	}
	printDueTimes(f, s, rule, count)
	return nil
}

// printDigest prints the digest of each of a schedule's entries.
func printDigest(ctx context.Context, f *cmdutil.Factory, c client.Client, s *v1alpha1.WorkItemSchedule) error {
	query, err := digest.NewQuery(s)
	if err != nil {
		return fmt.Errorf("schedule %s cannot create digests: %s", display.Sanitize(s.Name), display.Sanitize(err.Error()))
	}
	warnIfInactive(f, s, "this digest may not be sent", "no digest is sent")
	if s.Spec.Digest.NamespaceSelector != nil && len(s.Status.Conditions) == 0 {
		f.Notef("digest.namespaceSelector works only if the manager flag --digest-namespaces names the schedule's namespace")
	}
	now := f.Clock.Now()
	work, err := listDigestWork(ctx, f, c, s.Namespace, query)
	if err != nil {
		return err
	}
	if warning := query.CheckCoverage(work, now); warning != "" {
		fmt.Fprintln(f.MessageWriter(), "Warning: "+display.Sanitize(warning))
	}
	entries := recurrence.Entries(s)
	wildcard := slices.IndexFunc(entries, func(e v1alpha1.ScheduledFor) bool { return e.Name == v1alpha1.EntryWildcard })
	if wildcard >= 0 {
		others := query.ListOtherAssignees(work, now)
		entries = slices.Concat(entries[:wildcard], others, entries[wildcard+1:])
	}
	if len(entries) == 0 {
		f.Notef("no assignee has items that are overdue or due soon, so no digest would be sent now")
	}
	for i, entry := range entries {
		summary := query.Summarize(entry, work, now)
		text := summary.Title + "\n\n" + summary.Description
		if entry.Name != "" {
			text = "--- Entry " + entry.Name + " ---\n" + text
		}
		if i > 0 {
			text = "\n" + text
		}
		for line := range strings.SplitSeq(text, "\n") {
			fmt.Fprintln(f.Out, display.Sanitize(line))
		}
	}
	return nil
}

// warnIfInactive reports why the operator does not, or may not, do what the preview shows, and with which consequence.
func warnIfInactive(f *cmdutil.Factory, s *v1alpha1.WorkItemSchedule, ifStalled, ifSuspended string) {
	switch stalled := meta.FindStatusCondition(s.Status.Conditions, v1alpha1.ConditionStalled); {
	case stalled != nil && stalled.Status == metav1.ConditionTrue:
		f.Warn("the schedule is Stalled, so "+ifStalled, errors.New(stalled.Message))
	case s.Spec.Suspend:
		f.Notef("the schedule is suspended, so %s until you resume it", ifSuspended)
	}
}

const (
	dueTimeLayout = "Mon 2006-01-02 15:04"
	// maxSkippedRows limits the rows for consecutive skipped days, because an excluded range can span years.
	maxSkippedRows = 14
)

// printDueTimes prints a schedule's next due times and the excluded days among them.
func printDueTimes(f *cmdutil.Factory, s *v1alpha1.WorkItemSchedule, rule recurrence.Rule, count int) {
	fmt.Fprintf(f.Out, "Next due times (%s):\n", display.Sanitize(cmp.Or(s.Spec.TimeZone, "UTC")))
	skipped := 0
	for _, entry := range rule.ListUpcoming(f.Clock.Now(), count) {
		if entry.ExcludedBy != "" {
			skipped++
			if skipped <= maxSkippedRows {
				fmt.Fprintf(f.Out, "  %s  skipped (excluded by %s)\n", entry.Time.Format(dueTimeLayout), entry.ExcludedBy)
			}
			continue
		}
		if skipped > maxSkippedRows {
			fmt.Fprintf(f.Out, "  ... and %d more skipped\n", skipped-maxSkippedRows)
		}
		skipped = 0
		moved := ""
		if !entry.MovedFrom.IsZero() {
			moved = "  moved from " + entry.MovedFrom.Format("Mon 2006-01-02")
		}
		fmt.Fprintf(f.Out, "  %s%s\n", entry.Time.Format(dueTimeLayout), moved)
	}
}

// printSpecWarnings reports the settings of a schedule that probably do not mean what their author intended.
func printSpecWarnings(f *cmdutil.Factory, s *v1alpha1.WorkItemSchedule) {
	for _, warning := range recurrence.ListAllWarnings(&s.Spec, f.Clock.Now()) {
		fmt.Fprintln(f.MessageWriter(), "Warning: "+display.Sanitize(warning))
	}
}

// readManifest returns the only schedule in a file, or in standard input if filename is "-". It skips other kinds. The
// schedule may be a draft that the API server would reject, such as one without a name.
func readManifest(f *cmdutil.Factory, filename string) (*v1alpha1.WorkItemSchedule, error) {
	s := &v1alpha1.WorkItemSchedule{}
	count := 0
	for d := range manifest.Read([]string{filename}, manifest.Options{Stdin: f.In}) {
		err := d.Err
		if d.Object.GetKind() == v1alpha1.KindWorkItemSchedule {
			count++
			err = decodeSchedule(d, s)
		}
		if err != nil {
			position := manifest.FormatPosition(d.File, d.Line)
			return nil, cmdutil.UsageErrorf("%s", display.Sanitize(position+": "+err.Error()))
		}
	}
	if count != 1 {
		return nil, cmdutil.UsageErrorf("the manifest must contain one WorkItemSchedule, but contains %d", count)
	}
	var err error
	if s.Namespace == "" {
		s.Namespace, err = f.Namespace()
	}
	return s, err
}

func decodeSchedule(d *manifest.Document, s *v1alpha1.WorkItemSchedule) error {
	if duplicates := d.ListDuplicates(); len(duplicates) > 0 {
		return fmt.Errorf("%s is set more than once; remove one of the values", duplicates[0].Field)
	}
	raw, err := json.Marshal(d.Object.Object)
	if err == nil {
		err = yaml.UnmarshalStrict(raw, s) // Unlike a JSON decoder, it accepts a number for a string.
	}
	if err != nil {
		return fmt.Errorf("parsing the WorkItemSchedule: %w", err)
	}
	return nil
}
