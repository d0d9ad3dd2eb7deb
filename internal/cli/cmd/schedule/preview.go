// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package schedule

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/resource"
	"github.com/workitem-operator/workitem-operator/internal/cli/term"
	"github.com/workitem-operator/workitem-operator/internal/rules/digest"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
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
		Long: `Show a schedule's next due times and the days that its exclusions skip, and warn about misleading settings.
Nothing is created or sent.

For a schedule with spec.digest, the command first shows the title and the list that the digest would have now,
once for each entry of spec.each. It uses your own permissions. You need to list work items and, if the digest
has a namespaceSelector, namespaces. A warning names the selected namespaces whose items you cannot list.`,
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
		return fmt.Errorf("schedule %s is invalid: %s", term.Sanitize(s.Name), term.Sanitize(err.Error()))
	}
	printDueTimes(f, s, rule, count)
	return nil
}

// printDigest prints the digest of each of a schedule's entries.
func printDigest(ctx context.Context, f *cmdutil.Factory, c client.Client, s *v1alpha1.WorkItemSchedule) error {
	query, err := digest.NewQuery(s)
	if err != nil {
		return fmt.Errorf("schedule %s cannot create digests: %s", term.Sanitize(s.Name), term.Sanitize(err.Error()))
	}
	warnIfInactive(f, s, "this digest may not be sent", "no digest is sent")
	if s.Spec.Digest.NamespaceSelector != nil && len(s.Status.Conditions) == 0 {
		f.Notef("digest.namespaceSelector works only if the manager flag --digest-namespaces names the schedule's namespace")
	}
	now := f.Clock.Now()
	items, err := listDigestItems(ctx, f, c, s.Namespace, query)
	if err != nil {
		return err
	}
	for i, entry := range recurrence.Entries(s) {
		summary := query.Summarize(entry, items, now)
		text := summary.Title + "\n\n" + summary.Description
		if entry.Name != "" {
			text = "--- Entry " + entry.Name + " ---\n" + text
		}
		if i > 0 {
			text = "\n" + text
		}
		for line := range strings.SplitSeq(text, "\n") {
			fmt.Fprintln(f.Out, term.Sanitize(line))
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
