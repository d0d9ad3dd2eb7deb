// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"flag"
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	gocmp "github.com/google/go-cmp/cmp"
	"sigs.k8s.io/controller-runtime/pkg/client/config"
	"sigs.k8s.io/controller-runtime/pkg/log/zap"

	"github.com/workitem-operator/workitem-operator/internal/options"
)

var write = flag.Bool("write", false, "regenerate the table in docs/reference/manager-flags.md instead of comparing it")

const (
	flagsPage  = "../../docs/reference/manager-flags.md"
	tableStart = "<!-- BEGIN GENERATED: go test ./cmd/manager -run TestFlagReference -write -->\n"
	tableEnd   = "<!-- END GENERATED -->\n"
)

var (
	// defaultInUsage matches the default of a flag.Func, which only its help text can state.
	defaultInUsage = regexp.MustCompile(` \(default (.+)\)$`)
	// codeInUsage matches flags, URLs and paths, without the punctuation that follows them.
	codeInUsage = regexp.MustCompile(`(^| )((?:--|https?://|/)\S*\w)`)
)

func TestFlagReferenceIsUpToDate(t *testing.T) {
	t.Parallel()
	page, err := os.ReadFile(flagsPage)
	if err != nil {
		t.Fatal(err)
	}
	head, rest, hasStart := strings.Cut(string(page), tableStart)
	table, tail, hasEnd := strings.Cut(rest, tableEnd)
	if !hasStart || !hasEnd {
		t.Fatalf("%s must contain the lines %q and %q", flagsPage, tableStart, tableEnd)
	}
	want := renderFlagTable()
	if *write {
		if err := os.WriteFile(flagsPage, []byte(head+tableStart+want+tableEnd+tail), 0o600); err != nil {
			t.Fatal(err)
		}
		return
	}
	if diff := gocmp.Diff(table, want); diff != "" {
		t.Errorf("docs/reference/manager-flags.md is outdated; regenerate it with -write (- page, + flags)\n%s", diff)
	}
}

func renderFlagTable() string {
	fs := flag.NewFlagSet("manager", flag.ContinueOnError)
	config.RegisterFlags(fs)
	bindFlags(fs, &options.Options{}, &zap.Options{})
	var table strings.Builder
	table.WriteString("\n| Flag | Default | Description |\n|---|---|---|\n")
	fs.VisitAll(func(f *flag.Flag) {
		usage, value := f.Usage, ""
		if f.DefValue != "" {
			value = "`" + f.DefValue + "`"
		}
		if match := defaultInUsage.FindStringSubmatch(usage); match != nil {
			usage, value = strings.TrimSuffix(usage, match[0]), cmp.Or(value, match[1])
		}
		usage = strings.ReplaceAll(codeInUsage.ReplaceAllString(usage, "$1`$2`"), "|", `\|`)
		fmt.Fprintf(&table, "| `--%s` | %s | %s |\n", f.Name, value, usage)
	})
	return table.String() + "\n"
}
