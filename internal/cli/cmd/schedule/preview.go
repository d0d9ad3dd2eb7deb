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

func newPreviewCommand(f *cmdutil.Factory) *cobra.Command {
	var filename string
	cmd := &cobra.Command{
		Use:   "preview (NAME | -f FILE)",
		Short: "Show what a schedule's digest would list now",
		Long: `Show the title and the list that a schedule's digest would have now, once for each entry of spec.each. Nothing is
created or sent.

The preview uses your own permissions. You need to list work items and, if the digest has a namespaceSelector,
namespaces. A warning names the selected namespaces whose items you cannot list.`,
		Example: `  # Preview a digest
  kubectl workitem schedule preview weekly-deadlines

  # Preview a schedule before you apply it
  kubectl workitem schedule preview -f weekly-deadlines.yaml`,
		Args: func(cmd *cobra.Command, args []string) error {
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
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		s := &v1alpha1.WorkItemSchedule{}
		var c client.Client
		var err error
		if filename == "" {
			c, err = resource.Get(cmd.Context(), f, v1alpha1.KindWorkItemSchedule, args, s)
		} else if s, err = readManifest(f, filename); err == nil {
			c, err = f.Client()
		}
		if err != nil {
			return err
		}
		return printPreview(cmd.Context(), f, c, s)
	}
	return cmd
}

// printPreview prints the digest of each of a schedule's entries.
func printPreview(ctx context.Context, f *cmdutil.Factory, c client.Client, s *v1alpha1.WorkItemSchedule) error {
	name := term.Sanitize(s.Name)
	if s.Spec.Digest == nil {
		return fmt.Errorf("schedule %s creates tasks, so it has no digest to preview; set spec.digest to send a summary instead", name)
	}
	query, err := digest.NewQuery(s)
	if err != nil {
		return fmt.Errorf("schedule %s cannot create digests: %s", name, term.Sanitize(err.Error()))
	}
	warnIfNotSent(f, s)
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

// warnIfNotSent reports why the operator does not, or may not, send what the preview shows.
func warnIfNotSent(f *cmdutil.Factory, s *v1alpha1.WorkItemSchedule) {
	switch stalled := meta.FindStatusCondition(s.Status.Conditions, v1alpha1.ConditionStalled); {
	case stalled != nil && stalled.Status == metav1.ConditionTrue:
		f.Warn("the schedule is Stalled, so this digest may not be sent", errors.New(stalled.Message))
	case s.Spec.Suspend:
		f.Notef("the schedule is suspended, so no digest is sent until you resume it")
	case s.Spec.Digest.NamespaceSelector != nil && len(s.Status.Conditions) == 0:
		f.Notef("digest.namespaceSelector works only if the manager flag --digest-namespaces names the schedule's namespace")
	}
}
