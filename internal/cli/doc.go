// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package cli is the root command of the kubectl plugin `kubectl workitem`.
//
// The plugin uses the user's own credentials and does nothing that the user could not do with kubectl. It has no
// rules of its own: what it reports about a WorkItem comes from internal/rules and internal/view.
//
// # Packages
//
//   - cmd/item, cmd/outbox, cmd/provider, cmd/schedule, cmd/source, cmd/export, cmd/process, cmd/board and cmd/version
//     contain the commands. They do not import each other, except that provider imports outbox. The servers that cmd/board
//     runs are in internal/server/board.
//   - manifest reads YAML and JSON files, and schema checks objects against the embedded CRDs. cmd/validate uses both.
//   - resource reads, lists, watches and updates objects. What the board also needs is in internal/kube/lister,
//     internal/kube/apierror, internal/notify/inspect and internal/view/display.
//   - parallel spreads the work of a command over the CPUs.
//   - printers implements -o and tables.
//   - cmdutil has the Factory, errors and exit codes, object names, prompts, and common flags.
//   - term wraps and colors text.
//   - spreadsheet reads CSV and xlsx files. importer turns their rows into changes to items.
//   - clitest runs commands in unit tests.
//
// # Adding a command
//
// A command is one file in a package under cmd, with a constructor that takes a *cmdutil.Factory and returns a
// *cobra.Command. Register a top-level command in newRoot. Pass a subcommand, such as `outbox list`, to
// cmdutil.NewGroup.
//
//   - Flags are variables of the constructor. Keep RunE short and call a function that does the work. Report invalid
//     input through cobra's Args or an error from RunE.
//   - The Factory provides the client, the namespace, the clock and the streams. Take the time from f.Clock. Use
//     f.Notef and f.Warn for messages that are not part of the result.
//   - Print API objects with printers.ObjectOutput (-o json, yaml, name, wide and templates; by default a table or
//     a line such as "workitem.workitem.dev/x completed"). Print other results with printers.ValueOutput (-o json
//     and yaml; by default text).
//   - Return errors, wrapped with %w. Run prints one line per error, explains missing permissions and selects the
//     exit code. Use cmdutil.UsageErrorf for mistakes that can be detected without contacting the cluster, and
//     cmdutil.ForEachName to continue after one name fails.
//   - A destructive or final action calls cmdutil.Confirm and has a --yes flag.
//   - Complete object names with cmdutil.CompleteNames. Parse them with cmdutil.ParseName, which also accepts the
//     output of `-o name`.
//   - Send the resourceVersion that was read with each write.
//
// # Testing and documenting a command
//
// In unit tests, clitest.NewShell runs a command line against a fake client. The output that users see is tested in
// test/integration/cli. A test there opens a terminal, creates objects or starts a manager in its namespace, and
// runs commands through a real kubectl:
//
//	term := openTerminal(t)
//	term.Item("renew-ingress-certificate")
//	term.record("kubectl workitem complete renew-ingress-certificate")
//	term.checkGolden("complete")
//
// The last line compares the transcript with the golden file testdata/complete.txt, ignoring timestamps, UIDs and
// column widths (terminal_test.go has the full list). Every command needs a golden file named after it, with - for a
// space (outbox-list); docs/reference/cli.md shows it below the command's help. Golden files for other output formats belong
// in testdata/formats. `make cli-docs` writes new and changed golden files and regenerates the page.
package cli
