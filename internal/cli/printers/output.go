// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package printers

import (
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/cli-runtime/pkg/genericclioptions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
)

// ObjectOutput is the flag -o of commands that print objects of the API.
type ObjectOutput struct {
	flags   *genericclioptions.PrintFlags
	formats []string
	// table is how objects are printed without -o, and with -o wide; nil is a line with the
	// name of each and what happened to it.
	table *Table
}

// AddObjectOutput adds the flags of kubectl's printers: -o, --template and the like. A command
// that prints no table gives nil.
func AddObjectOutput(cmd *cobra.Command, t *Table) *ObjectOutput {
	o := &ObjectOutput{flags: genericclioptions.NewPrintFlags("").WithTypeSetter(cmdutil.NewScheme()), table: t}
	o.flags.AddFlags(cmd)
	formats, usage := o.flags.AllowedFormats(), "output `format`: json, yaml, name, or a template as kubectl get takes it"
	if t != nil {
		formats, usage = append(formats, "wide"), usage+"; wide is a table with more columns"
		cmd.Flags().BoolVar(&t.Options.NoHeaders, "no-headers", false, "print the table without its first line")
	}
	cmd.Flags().Lookup("output").Usage = usage
	for _, rare := range []string{"allow-missing-template-keys", "show-managed-fields", "template"} {
		cmd.Flags().Lookup(rare).Hidden = true
	}
	o.formats = formats
	registerFormatCompletion(cmd, formats)
	return o
}

// Printer prints objects and lists, one after the other. The operation is what happened to
// them, such as "completed", for the line that is printed without -o.
func (o *ObjectOutput) Printer(f *cmdutil.Factory, operation string) (func(runtime.Object) error, error) {
	format := o.Format()
	if o.table != nil && (format == "" || format == "wide") {
		return o.table.newPrinter(f, format == "wide"), nil
	}
	o.flags.NamePrintFlags.Operation = operation
	p, err := o.flags.ToPrinter()
	if genericclioptions.IsNoCompatiblePrinterError(err) {
		return nil, cmdutil.UsageErrorf("there is no output format %q: write one of %s", format, strings.Join(o.formats, ", "))
	}
	if err != nil {
		return nil, cmdutil.UsageErrorf("the output format cannot be used: %w", err)
	}
	out := f.Out
	if format == "" {
		out = f.ResultWriter()
	}
	show := func(obj runtime.Object) error { return p.PrintObj(obj, out) }
	if format != "name" {
		return show, nil
	}
	return func(obj runtime.Object) error {
		if meta.IsListType(obj) {
			return meta.EachListItem(obj, show)
		}
		return show(obj)
	}, nil
}

// Print prints objects with the operation that was performed on them.
func (o *ObjectOutput) Print(f *cmdutil.Factory, operation string, objects ...client.Object) error {
	show, err := o.Printer(f, operation)
	if err != nil {
		return err
	}
	for _, obj := range objects {
		if err := show(obj); err != nil {
			return err
		}
	}
	return nil
}

// Format returns the value of -o.
func (o *ObjectOutput) Format() string { return *o.flags.OutputFormat }

// ForEach does something to each of the named objects, and prints it with what was done.
func (o *ObjectOutput) ForEach(f *cmdutil.Factory, kind string, args []string, do func(name string) (obj runtime.Object, operation string, err error)) error {
	return cmdutil.ForEachName(kind, args, func(name string) error {
		obj, operation, err := do(name)
		if err != nil {
			return err
		}
		show, err := o.Printer(f, operation)
		if err != nil {
			return err
		}
		return show(obj)
	})
}

// ValueOutput is the flag -o of commands whose result is no object of the API.
type ValueOutput struct{ format string }

// AddValueOutput adds the flag -o with the formats json and yaml.
func AddValueOutput(cmd *cobra.Command) *ValueOutput {
	o, formats := &ValueOutput{}, []string{"json", "yaml"}
	cmd.Flags().StringVarP(&o.format, "output", "o", "", "output `format`: one of "+strings.Join(formats, ", "))
	registerFormatCompletion(cmd, formats)
	return o
}

// Validate refuses a format that is not known. Call it before anything is done.
func (o *ValueOutput) Validate() error {
	if !slices.Contains([]string{"", "json", "yaml"}, o.format) {
		return cmdutil.UsageErrorf("there is no output format %q: write json or yaml", o.format)
	}
	return nil
}

// Print prints a value by its JSON names, or by text if no format was asked for.
func (o *ValueOutput) Print(w io.Writer, value any, text func(io.Writer) error) error {
	var raw []byte
	var err error
	switch o.format {
	case "json":
		raw, err = json.MarshalIndent(value, "", "    ")
		raw = append(raw, '\n')
	case "yaml":
		raw, err = yaml.Marshal(value)
	default:
		return text(w)
	}
	if err != nil {
		return fmt.Errorf("printing the result: %w", err)
	}
	_, err = w.Write(raw)
	return err
}

func registerFormatCompletion(cmd *cobra.Command, formats []string) {
	// It fails only for a flag that does not exist.
	_ = cmd.RegisterFlagCompletionFunc("output", cobra.FixedCompletions(formats, cobra.ShellCompDirectiveNoFileComp))
}
