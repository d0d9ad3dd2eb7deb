// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"github.com/spf13/cobra"
	utilerrors "k8s.io/apimachinery/pkg/util/errors"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/importer"
	"github.com/workitem-operator/workitem-operator/internal/cli/printers"
	"github.com/workitem-operator/workitem-operator/internal/cli/resource"
	"github.com/workitem-operator/workitem-operator/internal/cli/spreadsheet"
)

// importOptions holds the parameters of one "import" command.
type importOptions struct {
	*cmdutil.Factory
	itemFlags

	name, sheet, encoding, dateFormat, timeZone         string
	columns, renames, resolutions                       []string
	shouldAdopt, shouldSkipUndated, shouldCancelMissing bool
	isStrict                                            bool
	yes                                                 *bool
	dry                                                 *cmdutil.DryRun
	output                                              *printers.ObjectOutput
	// client is nil in a client dry run.
	client    client.Client
	namespace string
}

// NewImportCommand returns the "import" command.
func NewImportCommand(f *cmdutil.Factory) *cobra.Command {
	o := &importOptions{Factory: f}
	cmd := &cobra.Command{
		Use:   "import FILE",
		Short: "Create and update work items from a spreadsheet",
		Long: `Create and update work items from a CSV, TSV or xlsx file. Use - to read standard input.

The file needs a header row with a title or name, and a due or expiry date. Columns for the owner, priority,
notes, link and status are optional. Use --column for headers that are not recognized. Flags such as --notify
apply to every row, and --assignee, --priority and --link to rows that have no value of their own. Items inherit
what you omit from --class or, without --notify, from the default class of the namespace.

The command validates all rows, shows a preview and asks for confirmation. Run it again after the file changes:
it applies the cells and flags that changed, keeps what users did in the cluster, and deletes nothing. An item
is identified by the id or name column. Without one, or if it has row numbers, the title, date and owner identify
it. If that leaves an item unclear, the command writes nothing and prints the --rename flags that settle it.

A date without a time means 09:00. --dry-run=client does not contact the cluster and shows every row as new,
without its class; use --dry-run=server to preview an update.`,
		Example: `  # Import a spreadsheet, with reminders before each date
  kubectl workitem import expiries.xlsx --notify team-chat --remind 30d,7d

  # Name the columns, the order of dates and their time zone
  kubectl workitem import fristen.csv --column title=Was --column due=Ablauf \
    --date-format DMY --time-zone Europe/Berlin --notify team-chat

  # Follow a list that is regenerated, in which two columns identify a key
  kubectl workitem import keys.csv --column id=App+KeyId --cancel-missing

  # Write manifests without a cluster
  kubectl workitem import expiries.csv --dry-run=client -o yaml > items.yaml`,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) != 1 {
				return errors.New("specify exactly one file, or - for standard input")
			}
			return nil
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			return o.run(cmd.Context(), args[0])
		},
	}
	flags := cmd.Flags()
	flags.StringArrayVar(&o.columns, "column", nil, "column for a field, as `FIELD=HEADER`, or FIELD= to ignore it; FIELD is id, name, "+
		"title, due, time, assignee, priority, description, link, status, completed-at or remind; id and due can join headers with +; "+
		"time, status, completed-at, remind and an empty id or name are remembered (can be repeated)")
	flags.StringArrayVar(&o.resolutions, "resolution", nil, "meaning of a value in the column Resolution, as `VALUE=STATE`; STATE is "+
		"done or cancelled, and the VALUE * stands for all unknown ones (can be repeated)")
	flags.StringVar(&o.sheet, "sheet", "", "`name` of the sheet to read, if a workbook has several")
	flags.StringVar(&o.encoding, "encoding", "",
		"`encoding` of a text file without a byte order mark, such as windows-1252; UTF-8 by default")
	flags.StringVar(&o.dateFormat, "date-format", "", "`order` of day, month and year in dates such as 01/02/27: DMY, MDY or YMD; "+
		"defaults to the one in the header or of an earlier run")
	flags.StringVar(&o.timeZone, "time-zone", "", "time `zone` of the dates, such as Europe/Berlin, unless the header names one; "+
		"defaults to the one given in an earlier run, the inherited one for whole days, or the local one")
	flags.StringVar(&o.name, "import-name", "", "`name` that identifies the items of this list; defaults to the name of the file")
	flags.BoolVar(&o.shouldAdopt, "adopt", false, "update existing items of the same name that this import did not create")
	flags.StringArrayVar(&o.renames, "rename", nil, "keep an item for a row whose title or ID has changed, as `ITEM=NEW`; "+
		"NEW is TITLE@ROW if the title repeats, or empty if the item has no row (can be repeated)")
	flags.BoolVar(&o.shouldSkipUndated, "skip-undated", false, "skip the rows whose due cell is empty or has a placeholder such as TBD")
	flags.BoolVar(&o.shouldCancelMissing, "cancel-missing", false, "cancel the active items of this import that no longer have a row")
	flags.BoolVar(&o.isStrict, "strict", false, "apply the file, and then fail if it is in doubt which deadline of a row is done, "+
		"or if a manifest contradicts a row")
	o.addFlags(f, cmd)
	o.yes = cmdutil.AddYesFlag(cmd)
	o.dry = cmdutil.AddDryRunFlag(cmd)
	o.output = printers.AddObjectOutput(cmd, nil)
	return cmd
}

func (o *importOptions) run(ctx context.Context, path string) error {
	options, err := o.parseFlags(path)
	if err != nil {
		return err
	}
	table, err := o.readTable(path, options.Mapping)
	if err != nil {
		return err
	}
	existing, err := o.listItems(ctx)
	if err != nil {
		return err
	}
	if !o.dry.IsClient() {
		options.Classes, err = cmdutil.ReadClasses(ctx, o.client, o.namespace)
		if err != nil {
			return err
		}
	}
	options.Defaults.Namespace = o.namespace
	options.Existing = existing
	if zone, ok := v1alpha1.LoadZone(options.FindTimeZone()); ok && !options.IsZoneChosen {
		options.Zone = zone
	}
	im, errs := importer.Parse(table, options)
	if len(errs) > 0 {
		return newInputError(errs)
	}
	plan, errs := im.NewPlan()
	if len(errs) > 0 {
		return utilerrors.NewAggregate(errs)
	}
	o.printPreview(ctx, table, im, plan)
	if count := plan.CountWrites(); count > 0 && !o.dry.IsEnabled() {
		if err := cmdutil.Confirm(ctx, o.Factory, fmt.Sprintf("Write %d work item(s)?", count), *o.yes); err != nil {
			return err
		}
	}
	if err := o.applyPlan(ctx, im, plan); err != nil {
		return err
	}
	if rows := plan.FindRows((*importer.Change).IsInDoubt); o.isStrict && len(rows) > 0 {
		return fmt.Errorf("all rows were processed, but the state of %s is in doubt; the warnings say how to settle it",
			spreadsheet.FormatRows(rows))
	}
	if o.isStrict && len(im.DifferingRows) > 0 {
		return fmt.Errorf("all other rows were processed, but a manifest contradicts %s", spreadsheet.FormatRows(im.DifferingRows))
	}
	return nil
}

// parseFlags validates the flags before the file is read.
func (o *importOptions) parseFlags(path string) (importer.Options, error) {
	if o.dry.IsClient() && (o.shouldCancelMissing || len(o.renames) > 0) {
		return importer.Options{}, cmdutil.UsageErrorf("--cancel-missing and --rename need the existing items; use --dry-run=server")
	}
	if path == "-" {
		// With a shared default name, one list could update the items of another.
		if o.name == "" && !o.dry.IsClient() {
			return importer.Options{}, cmdutil.UsageErrorf("reading standard input requires --import-name, such as --import-name expiries")
		}
		path = "stdin"
	}
	options := importer.Options{
		Name:                cmp.Or(o.name, importer.DeriveImportName(path, o.sheet)),
		Defaults:            &v1alpha1.WorkItem{},
		TimeOfDay:           cmdutil.DefaultTimeOfDay,
		IsZoneChosen:        o.timeZone != "",
		ShouldAdopt:         o.shouldAdopt,
		ShouldSkipUndated:   o.shouldSkipUndated,
		ShouldCancelMissing: o.shouldCancelMissing,
		IsOffline:           o.dry.IsClient(),
		Command:             formatCommand(o.Args),
		Now:                 o.Clock.Now(),
	}
	if err := o.applyTo(options.Defaults); err != nil {
		return options, err
	}
	if len(validation.IsDNS1123Label(options.Name)) > 0 {
		return options, cmdutil.UsageErrorf("invalid --import-name value %q: use up to 63 lowercase letters, digits and '-'", o.name)
	}
	var err error
	options.Zone, err = cmdutil.ParseZoneFlag(o.timeZone, time.Local)
	if err != nil {
		return options, err
	}
	options.Mapping, err = importer.ParseMapping(o.columns)
	if err != nil {
		return options, cmdutil.UsageErrorf("%w", err)
	}
	options.DateOrder, err = importer.ParseDateOrder(o.dateFormat)
	if err != nil {
		return options, cmdutil.UsageErrorf("%w", err)
	}
	options.Resolutions, err = importer.ParseResolutions(o.resolutions)
	if err != nil {
		return options, cmdutil.UsageErrorf("%w", err)
	}
	options.Renames, err = importer.ParseRenames(o.renames)
	if err != nil {
		return options, cmdutil.UsageErrorf("%w", err)
	}
	return options, nil
}

func (o *importOptions) readTable(path string, mapping importer.Mapping) (*spreadsheet.Table, error) {
	in := o.In
	if path != "-" {
		file, err := os.Open(path) //nolint:gosec // The user names the file.
		if err != nil {
			return nil, cmdutil.UsageErrorf("%w", err)
		}
		defer func() { _ = file.Close() }()
		in = file
	}
	table, err := spreadsheet.Read(in, spreadsheet.Options{Name: path, Sheet: o.sheet, Encoding: o.encoding, ScoreHeader: mapping.ScoreHeader})
	if errors.Is(err, spreadsheet.ErrNoHeader) {
		err = fmt.Errorf(`%w; if the file is CSV, TSV or xlsx, add a row such as "title,due", or use --column title=HEADER `+
			`--column due=HEADER`, err)
	}
	if err != nil {
		return nil, cmdutil.UsageErrorf("%w", err)
	}
	return table, nil
}

// listItems connects to the cluster and returns all items of the namespace, because any of them can have the name of a row. A
// client dry run sees none.
func (o *importOptions) listItems(ctx context.Context) (items []v1alpha1.WorkItem, err error) {
	if o.dry.IsClient() {
		o.namespace = ptr.Deref(o.ConfigFlags.Namespace, "") // The manifests have a namespace only if -n was given.
		return nil, nil
	}
	o.IsBulk = true
	o.client, o.namespace, err = o.ClientAndNamespace()
	if err != nil {
		return nil, err
	}
	return resource.ListItems(ctx, o.client, client.InNamespace(o.namespace))
}

// newInputError reports the errors in a file, one per line.
func newInputError(errs []error) error {
	for i, err := range errs {
		errs[i] = cmdutil.UsageErrorf("%w", err)
	}
	return utilerrors.NewAggregate(errs)
}
