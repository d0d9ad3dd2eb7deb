// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"flag"
	"slices"
	"strings"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/log/zap"

	"github.com/workitem-operator/workitem-operator/internal/options"
)

func newFlagSet() *flag.FlagSet {
	flags := flag.NewFlagSet("", flag.ContinueOnError)
	bindFlags(flags, &options.Options{}, &zap.Options{})
	return flags
}

func TestEntriesThatARepeatedFlagDropsAreLogged(t *testing.T) {
	t.Parallel()
	for line, ignored := range map[string]string{
		"--watch-namespaces=a --watch-namespaces=b":                   `["a"]`,
		"--watch-namespaces a,b --leader-elect -watch-namespaces b":   `["a"]`,
		"--controllers=workitem --controllers=dispatcher":             `["workitem"]`,
		"--watch-namespaces=a,b":                                      "",
		"--watch-namespaces= --watch-namespaces=a":                    "",
		"--watch-namespaces=a --watch-namespaces=a,b":                 "",
		"--watch-namespaces=a --digest-namespaces=b":                  "",
		"--allow-provider-cidr=::1/128 --allow-provider-cidr=::2/128": "",
	} {
		flags := newFlagSet()
		args := strings.Fields(line)
		if err := flags.Parse(args); err != nil {
			t.Fatal(err)
		}
		var log bytes.Buffer
		logOverriddenLists(newLogger(&zap.Options{DestWriter: &log}), flags, args)
		_, got, _ := strings.Cut(strings.TrimSuffix(log.String(), "}\n"), `"ignored":`)
		if got != ignored {
			t.Errorf("%s: got the log %q, want it to name %q as ignored", line, &log, ignored)
		}
	}
}

func TestEveryListFlagIsChecked(t *testing.T) {
	t.Parallel()
	newFlagSet().VisitAll(func(f *flag.Flag) {
		if isList := strings.HasPrefix(f.Usage, "Comma-separated"); isList != slices.Contains(listFlags, f.Name) {
			t.Errorf("--%s takes a list: %t, want listFlags to agree", f.Name, isList)
		}
	})
}
