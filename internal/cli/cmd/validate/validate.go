// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package validate implements `kubectl workitem validate`, which checks manifests without a cluster.
package validate

import (
	"errors"
	"fmt"
	"io"
	"path"
	"runtime/debug"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/manifest"
	"github.com/workitem-operator/workitem-operator/internal/cli/printers"
)

const (
	maxPreviewDueTimes = 50
	gcPercent          = 300
)

type options struct {
	paths, exclude, knownProviders       []string
	isRecursive, isStrict, shouldPreview bool
	previewLimit, previewDueTimes        int
	output                               *printers.ValueOutput
}

// NewCommand returns the validate command.
func NewCommand(f *cmdutil.Factory) *cobra.Command {
	var o options
	cmd := &cobra.Command{
		Use:   "validate -f PATH...",
		Short: "Check manifests without a cluster",
		Long: fmt.Sprintf(`Check YAML and JSON manifests without a cluster or a kubeconfig.

The command applies the schema and validation rules of this version's CRDs. It also checks what the API server
accepts but the operator cannot use, such as invalid cron expressions and CEL expressions, and
references to missing providers. Objects of other API groups are skipped. A file can have up to %d MiB.

Items and templates inherit from the WorkItemClasses and the annotations of the Namespaces in the input. --preview
continues from the status of an item that has one, so it shows what an edit of a class would send.

Helm templates, documents that SOPS has encrypted and values with a variable such as ${DUE} are skipped with a note.
To check them, validate the rendered output.

The exit code is 1 if there is an error or nothing to validate. Warnings fail only with --strict, except
for advisory ones about settings that may be intended.`, manifest.MaxFileMiB),
		Example: `  # Check a directory and its subdirectories
  kubectl workitem validate -R -f deadlines/

  # Check rendered manifests in CI; the provider exists only in the cluster
  kustomize build . | kubectl workitem validate -f - --strict \
    --known-provider platform/pager

  # Show when each provider will be notified
  kubectl workitem validate -f deadlines/ --preview

  # Show what an edited class would send for the items in the cluster
  kubectl get namespaces,workitems -A -o yaml |
    kubectl workitem validate -f - -f class.yaml --preview`,
	}
	flags := cmd.Flags()
	flags.StringArrayVarP(&o.paths, "filename", "f", nil, "`path` of a file or directory, or - for standard input; can be repeated")
	flags.BoolVarP(&o.isRecursive, "recursive", "R", false, "also read subdirectories, except hidden ones")
	flags.StringSliceVar(&o.exclude, "exclude", nil,
		"skip the files and directories whose path ends with this `pattern`, such as charts or '*.enc.yaml'; can be repeated")
	flags.BoolVar(&o.isStrict, "strict", false, "fail if there are warnings other than advisory ones")
	flags.StringSliceVar(&o.knownProviders, "known-provider", nil,
		"`names` of the providers that exist outside the manifests, as NAME or NAMESPACE/NAME; any other missing provider is then an error")
	flags.BoolVar(&o.shouldPreview, "preview", false, "list the notifications that items and schedules will send if no user responds")
	flags.IntVar(&o.previewLimit, "preview-limit", 100, "maximum `number` of notifications in the preview")
	flags.IntVar(&o.previewDueTimes, "preview-due-times", 3,
		fmt.Sprintf("`number` of due times to preview for each schedule, at most %d", maxPreviewDueTimes))
	o.output = printers.AddValueOutput(cmd)
	cmd.RunE = func(_ *cobra.Command, args []string) error {
		o.paths = append(o.paths, args...) // The shell expands -f *.yaml to one flag and several arguments.
		if flags.Changed("preview-limit") || flags.Changed("preview-due-times") {
			o.shouldPreview = true
		}
		if err := o.checkFlags(); err != nil {
			return err
		}
		return o.run(f)
	}
	return cmd
}

func (o *options) checkFlags() error {
	if len(o.paths) == 0 || slices.Contains(o.paths, "") {
		return cmdutil.UsageErrorf("specify the manifests with -f FILE, -f DIRECTORY or -f - for standard input")
	}
	if o.previewLimit < 1 {
		return cmdutil.UsageErrorf("--preview-limit must be at least 1")
	}
	if o.previewDueTimes < 1 || o.previewDueTimes > maxPreviewDueTimes {
		return cmdutil.UsageErrorf("--preview-due-times must be between 1 and %d", maxPreviewDueTimes)
	}
	for i, pattern := range o.exclude {
		o.exclude[i] = strings.TrimSpace(pattern) // The second pattern of "charts, vendor" would silently match nothing.
		if _, err := path.Match(pattern, ""); err != nil {
			return cmdutil.UsageErrorf("invalid --exclude %q: use a name or a pattern such as '*.enc.yaml'", pattern)
		}
	}
	for _, name := range o.knownProviders {
		// With a dot for its slash, NAMESPACE/NAME can be checked like a single name.
		joined := strings.Replace(name, "/", ".", 1)
		if len(validation.IsDNS1123Subdomain(joined)) > 0 {
			return cmdutil.UsageErrorf("invalid --known-provider %q: use NAME or NAMESPACE/NAME", name)
		}
	}
	return nil
}

func (o *options) run(f *cmdutil.Factory) error {
	// Little of a document is kept, so at the default of 100 the collector would run after every few documents.
	defer debug.SetGCPercent(debug.SetGCPercent(gcPercent))
	// The kubeconfig's namespace is not used, so that the result is the same on a workstation and in CI.
	v := newValidator(*f.ConfigFlags.Namespace, o.knownProviders, f.Clock.Now())
	v.shouldKeepObjects = o.shouldPreview
	documents := manifest.Read(o.paths, manifest.Options{IsRecursive: o.isRecursive, Exclude: o.exclude, Stdin: f.In})
	for d := range dryRunAll(documents) {
		v.checkDocument(d)
	}
	v.checkTargets()
	v.checkReferences()
	r := &v.report
	r.sortFindings()
	if o.shouldPreview {
		r.Preview = v.buildPreview(o.previewLimit, o.previewDueTimes)
	}
	var failure error
	switch {
	case r.Errors > 0:
		failure = errors.New("validation failed")
	case r.Objects == 0:
		failure = errors.New("found no workitem.dev objects to validate; check the path, or add -R to read subdirectories")
	case r.Warnings > r.advisories && o.isStrict:
		failure = errors.New("validation failed because --strict does not allow warnings")
	}
	if failure != nil && o.isRecursive && r.Objects > 0 {
		failure = fmt.Errorf("%w; to skip files that are not complete manifests, such as patches, use --exclude", failure)
	}
	r.IsValid = failure == nil
	if err := o.output.Print(f.Out, r, func(io.Writer) error { return r.printText(f) }); err != nil {
		return err
	}
	return failure
}
