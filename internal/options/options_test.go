// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package options_test

import (
	"flag"
	"io"
	"net/netip"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/workitem-operator/workitem-operator/internal/options"
)

func parseFlags(args ...string) (options.Options, error) {
	var o options.Options
	fs := flag.NewFlagSet("manager", flag.ContinueOnError)
	fs.SetOutput(io.Discard)
	o.Bind(fs)
	if err := fs.Parse(args); err != nil {
		return o, err
	}
	o.Normalize()
	return o, o.Validate()
}

func TestValidFlags(t *testing.T) {
	t.Parallel()
	base := options.Options{
		MetricsAddress: ":8080", HealthAddress: ":8081", TriggerAddress: "0", ProfileAddress: "0", GracePeriod: 10 * time.Second,
		AnswerAddress: ":8082", AnswerAcknowledgeFor: 24 * time.Hour, Controllers: []string{options.WorkItem, options.Dispatcher},
	}
	with := func(change func(*options.Options)) options.Options {
		o := base
		change(&o)
		return o
	}
	prefix := netip.MustParsePrefix
	cases := map[string]struct {
		args []string
		want options.Options
	}{
		"none": {nil, base},
		"everything off": {
			[]string{"--metrics-bind-address=0", "--health-probe-bind-address=0", "--trigger-bind-address=0"},
			with(func(o *options.Options) { o.MetricsAddress, o.HealthAddress = "0", "0" }),
		},
		"one controller":                  {[]string{"--controllers=dispatcher"}, with(func(o *options.Options) { o.Controllers = []string{options.Dispatcher} })},
		"both, with spaces":               {[]string{"--controllers= workitem , dispatcher "}, base},
		"duplicate controller":            {[]string{"--controllers=workitem,workitem"}, with(func(o *options.Options) { o.Controllers = []string{options.WorkItem} })},
		"last --controllers wins":         {[]string{"--controllers=workitem", "--controllers=dispatcher"}, with(func(o *options.Options) { o.Controllers = []string{options.Dispatcher} })},
		"cluster name":                    {[]string{"--cluster-name= Zürich 2 "}, with(func(o *options.Options) { o.ClusterName = "Zürich 2" })},
		"namespaces":                      {[]string{"--watch-namespaces=ops, dev,"}, with(func(o *options.Options) { o.WatchNamespaces = []string{"ops", "dev"} })},
		"digest namespaces":               {[]string{"--digest-namespaces=ops,dev"}, with(func(o *options.Options) { o.DigestNamespaces = []string{"ops", "dev"} })},
		"empty list means all namespaces": {[]string{"--watch-namespaces="}, base},
		"repeated CIDR flag": {[]string{"--allow-provider-cidr=127.0.0.0/8", "--allow-provider-cidr= fd00::/8 "}, with(func(o *options.Options) {
			o.AllowProviderCIDRs = []netip.Prefix{prefix("127.0.0.0/8"), prefix("fd00::/8")}
		})},
		"election": {
			[]string{"--leader-elect", "--leader-election-namespace=ops", "--grace-period=0s"},
			with(func(o *options.Options) { o.LeaderElect, o.LeaderElectionNamespace, o.GracePeriod = true, "ops", 0 }),
		},
		"trigger": {
			[]string{"--trigger-bind-address=:9443", "--trigger-cert-dir=/certs"},
			with(func(o *options.Options) { o.TriggerAddress, o.TriggerCertDir = ":9443", "/certs" }),
		},
		"links": {
			[]string{"--answer-url=https://workitems.example.com/ops", "--answer-key-dir=/keys"},
			with(func(o *options.Options) { o.AnswerURL, o.AnswerKeyDir = "https://workitems.example.com/ops", "/keys" }),
		},
		"links without the dispatcher": {
			[]string{"--controllers=workitem", "--answer-url=https://workitems.example.com"},
			with(func(o *options.Options) {
				o.AnswerURL, o.Controllers = "https://workitems.example.com", []string{options.WorkItem}
			}),
		},
		"answer page": {
			[]string{"--controllers=answers", "--answer-key-dir=/keys", "--answer-bind-address=:80", "--answer-acknowledge-for=4h"},
			with(func(o *options.Options) {
				o.AnswerKeyDir, o.AnswerAddress, o.Controllers = "/keys", ":80", []string{options.Answers}
				o.AnswerAcknowledgeFor = 4 * time.Hour
			}),
		},
		"profiles": {
			[]string{"--pprof-bind-address=127.0.0.1:6060"},
			with(func(o *options.Options) { o.ProfileAddress = "127.0.0.1:6060" }),
		},
		"metrics": {
			[]string{"--metrics-secure", "--metrics-cert-dir=/certs"},
			with(func(o *options.Options) { o.MetricsSecure, o.MetricsCertDir = true, "/certs" }),
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			got, err := parseFlags(tc.args...)
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(tc.want, got, cmpopts.EquateComparable(netip.Prefix{}), cmpopts.EquateEmpty()); diff != "" {
				t.Errorf("options (-want +got):\n%s", diff)
			}
		})
	}
}

// The error for an invalid flag names the wrong value and the remedy.
func TestInvalidFlags(t *testing.T) {
	t.Parallel()
	cases := map[string]struct {
		args      []string
		wantParts []string
	}{
		"an unknown controller":              {[]string{"--controllers=workitem,sender"}, []string{`"sender"`, "workitem", "dispatcher"}},
		"no controller":                      {[]string{"--controllers="}, []string{"at least one"}},
		"a cluster name with a line break":   {[]string{"--cluster-name=prod\neu"}, []string{"one line"}},
		"a cluster name that is too long":    {[]string{"--cluster-name=" + strings.Repeat("x", 101)}, []string{"at most 100"}},
		"a password for Prometheus":          {[]string{"--prometheus-url=http://a:b@prometheus"}, []string{"invalid --prometheus-url: use", "-config-file"}},
		"Prometheus without a scheme":        {[]string{"--prometheus-url=prometheus:9090"}, []string{"http://"}},
		"credentials without a server":       {[]string{"--prometheus-config-file=a"}, []string{"requires --prometheus-url"}},
		"only commas":                        {[]string{"--controllers=,,"}, []string{"at least one"}},
		"invalid namespace":                  {[]string{"--watch-namespaces=ops,Not_One"}, []string{`"Not_One"`}},
		"address without a prefix length":    {[]string{"--allow-provider-cidr=10.0.0.1"}, []string{`"10.0.0.1"`, "10.0.0.0/8"}},
		"two ranges in one flag":             {[]string{"--allow-provider-cidr=10.0.0.0/8,127.0.0.0/8"}, []string{"10.0.0.0/8,127.0.0.0/8"}},
		"prefix too long":                    {[]string{"--allow-provider-cidr=10.0.0.0/33"}, []string{"10.0.0.0/33"}},
		"an empty range":                     {[]string{"--allow-provider-cidr="}, []string{`""`}},
		"trigger without workitem":           {[]string{"--trigger-bind-address=:9443", "--controllers=dispatcher"}, []string{"--trigger-bind-address", "workitem"}},
		"certificate without trigger":        {[]string{"--trigger-cert-dir=/certs"}, []string{"--trigger-cert-dir", "--trigger-bind-address"}},
		"certificate without secure metrics": {[]string{"--metrics-cert-dir=/certs"}, []string{"--metrics-cert-dir", "--metrics-secure"}},
		"negative grace period":              {[]string{"--grace-period=-1s"}, []string{"-grace-period", "cannot be negative"}},
		"grace period too long":              {[]string{"--grace-period=10m1s"}, []string{"--grace-period", "10m"}},
		"grace period without a unit":        {[]string{"--grace-period=10"}, []string{"grace-period"}},
		"invalid digest namespace":           {[]string{"--digest-namespaces=*"}, []string{`"*"`}},
		"source with watch namespaces":       {[]string{"--controllers=source", "--watch-namespaces=ops"}, []string{"source", "--watch-namespaces"}},
		"links without a key":                {[]string{"--answer-url=https://workitems.example.com"}, []string{"--answer-url", "--answer-key-dir"}},
		"answers without a key":              {[]string{"--controllers=answers"}, []string{"answers", "--answer-key-dir"}},
		"acknowledging for no time":          {[]string{"--controllers=answers", "--answer-key-dir=/k", "--answer-acknowledge-for=0"}, []string{"minutes"}},
		"link URL without a scheme":          {[]string{"--answer-url=workitems.example.com", "--answer-key-dir=/keys"}, []string{"https://workitems.example.com"}},
		"links with a query":                 {[]string{"--answer-url=https://example.com/?a=b", "--answer-key-dir=/keys"}, []string{"--answer-url"}},
		"unknown flag":                       {[]string{"--namespace=ops"}, []string{"-namespace"}},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			_, err := parseFlags(tc.args...)
			if err == nil {
				t.Fatal("accepted")
			}
			for _, wantParts := range tc.wantParts {
				if !strings.Contains(err.Error(), wantParts) {
					t.Errorf("%q does not contain %q", err, wantParts)
				}
			}
		})
	}
}

func TestRuns(t *testing.T) {
	t.Parallel()
	o, err := parseFlags("--controllers=dispatcher")
	if err != nil {
		t.Fatal(err)
	}
	if o.Runs(options.WorkItem) || !o.Runs(options.Dispatcher) {
		t.Errorf("runs %v", o.Controllers)
	}
}

func FuzzFlags(f *testing.F) {
	f.Add("workitem", "ops,dev", "10.0.0.0/8")
	f.Add(",", "", "::1/128")
	f.Fuzz(func(t *testing.T, controllers, namespaces, cidr string) {
		o, err := parseFlags("--controllers="+controllers, "--watch-namespaces="+namespaces, "--allow-provider-cidr="+cidr)
		if err != nil {
			return
		}
		if len(o.Controllers) == 0 || len(o.Controllers) > 4 || len(o.AllowProviderCIDRs) != 1 || !o.AllowProviderCIDRs[0].IsValid() {
			t.Errorf("accepted %+v", o)
		}
	})
}

func TestLinkURLsLoseAnEmptyQueryOrFragment(t *testing.T) {
	t.Parallel()
	const want = "https://example.com/ops/"
	for _, suffix := range []string{"?", "#", "?#"} {
		o, err := parseFlags("--answer-url="+want+suffix, "--board-url="+want+suffix, "--answer-key-dir=/keys")
		if err != nil || o.AnswerURL != want || o.BoardURL != want {
			t.Errorf("got %q, %q and the error %v, want %q", o.AnswerURL, o.BoardURL, err, want)
		}
	}
}
