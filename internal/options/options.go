// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package options defines and validates the manager's command-line flags.
package options

import (
	"errors"
	"flag"
	"fmt"
	"net/netip"
	"net/url"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/validation"
)

// The controllers that a manager can run.
const (
	// WorkItem is the controller that commits transitions and creates outboxes.
	WorkItem = "workitem"
	// Dispatcher is the controller that sends notifications and reports the state of providers.
	Dispatcher = "dispatcher"
	// Schedule is the controller that creates recurring items.
	Schedule = "schedule"
	// Source is the controller that creates items from dates in other objects.
	Source = "source"
	// Answers serves the action page, where users act on notifications.
	Answers = "answers"
)

var knownControllers = []string{WorkItem, Dispatcher, Schedule, Source, Answers}

// Options are the manager's flags.
type Options struct {
	// MetricsAddress, HealthAddress and TriggerAddress are bind addresses. "0" disables the listener.
	MetricsAddress, HealthAddress, TriggerAddress string
	// ProfileAddress is the pprof bind address. "0" disables it.
	ProfileAddress string
	// MetricsSecure serves metrics over HTTPS, and only to users authorized to get /metrics.
	MetricsSecure bool
	// MetricsCertDir holds tls.crt and tls.key for the metrics server. They are reloaded when they change. If it is
	// empty, a self-signed certificate is generated.
	MetricsCertDir string
	// TriggerCertDir is like MetricsCertDir, for the HTTP trigger.
	TriggerCertDir string
	// LeaderElect lets only the leader commit transitions. It is not needed for safety, but avoids conflicting writes.
	LeaderElect bool
	// LeaderElectionNamespace is the namespace of the leader election Lease. It defaults to the manager's own.
	LeaderElectionNamespace string
	// Controllers lists the enabled controllers.
	Controllers []string
	// WatchNamespaces restricts the manager to these namespaces. Empty means all.
	WatchNamespaces []string
	// AllowProviderCIDRs lists address ranges that providers may connect to although they are blocked by default.
	AllowProviderCIDRs []netip.Prefix
	// Proxy is the HTTP proxy for requests to providers.
	Proxy Proxy
	// AnswerURL is the external base URL of the action page. If it is empty, messages contain no answer links.
	AnswerURL string
	// AnswerKeyDir holds the keys that sign answer links. It is re-read on every use.
	AnswerKeyDir string
	// AnswerAddress is the bind address of the action page.
	AnswerAddress string
	// GracePeriod is how long in-flight delivery attempts may continue during shutdown.
	GracePeriod time.Duration
}

// Bind adds the flags to fs. The kubeconfig and logging flags are added by the libraries that own them.
func (o *Options) Bind(fs *flag.FlagSet) {
	o.Controllers = []string{WorkItem, Dispatcher}
	fs.StringVar(&o.MetricsAddress, "metrics-bind-address", ":8080", "The address to serve metrics on. 0 turns them off.")
	fs.BoolVar(&o.MetricsSecure, "metrics-secure", false, "Serve metrics over HTTPS, and only to callers with a bearer token who may get /metrics.")
	fs.StringVar(&o.MetricsCertDir, "metrics-cert-dir", "", "The directory with tls.crt and tls.key for --metrics-secure. The files are read again when they change. (default a self-signed certificate)")
	fs.StringVar(&o.HealthAddress, "health-probe-bind-address", ":8081", "The address to serve /healthz and /readyz on. 0 turns them off.")
	fs.StringVar(&o.ProfileAddress, "pprof-bind-address", "0", "The address to serve profiles for go tool pprof on. Everybody who can reach it can read them. 0 turns them off.")
	fs.StringVar(&o.TriggerAddress, "trigger-bind-address", "0", "The address to serve the HTTP trigger on. 0 turns it off.")
	fs.StringVar(&o.TriggerCertDir, "trigger-cert-dir", "", "The directory with tls.crt and tls.key for the HTTP trigger. The files are read again when they change. (default a self-signed certificate)")
	fs.BoolVar(&o.LeaderElect, "leader-elect", false, "Elect a leader, so that only one replica at a time makes items overdue. Every replica sends notifications in any case.")
	fs.StringVar(&o.LeaderElectionNamespace, "leader-election-namespace", "", "The namespace of the leader election's Lease. It must exist. (default the manager's own namespace; outside of a cluster the first one of --watch-namespaces, or \"default\")")
	fs.Func("controllers", "The controllers to run, separated by commas: workitem, dispatcher, schedule, source, answers. (default workitem,dispatcher)", o.setControllers)
	fs.Func("watch-namespaces", "The namespaces to watch, separated by commas. (default all)", o.setNamespaces)
	fs.Func("allow-provider-cidr", "An address range that providers may have although it is blocked by default, such as 127.0.0.0/8. The flag may be repeated.", o.addCIDR)
	o.Proxy.bind(fs)
	fs.StringVar(&o.AnswerURL, "answer-url", "", "The address under which people reach the page of the controller answers, such as https://workitems.example.com. Messages then have a link to it. (default no links)")
	fs.StringVar(&o.AnswerKeyDir, "answer-key-dir", "", "The directory with the keys that sign these links, as a mounted Secret has them. The files are read again when they change.")
	fs.StringVar(&o.AnswerAddress, "answer-bind-address", ":8082", "The address on which the controller answers serves the page.")
	fs.DurationVar(&o.GracePeriod, "grace-period", 10*time.Second, "How long running calls may go on when the manager stops. After that they are cancelled and recorded as Ambiguous. At most 10m.")
}

func (o *Options) setControllers(value string) error {
	o.Controllers = nil
	for _, name := range splitList(value) {
		if !slices.Contains(knownControllers, name) {
			return fmt.Errorf("unknown controller %q: write one or more of workitem, dispatcher, schedule, source and answers, separated by commas", name)
		}
		if !slices.Contains(o.Controllers, name) {
			o.Controllers = append(o.Controllers, name)
		}
	}
	if len(o.Controllers) == 0 {
		return errors.New("at least one controller must run: write one or more of workitem, dispatcher, schedule, source and answers, separated by commas")
	}
	return nil
}

func (o *Options) setNamespaces(value string) error {
	o.WatchNamespaces = nil
	for _, name := range splitList(value) {
		if problems := validation.IsDNS1123Label(name); len(problems) > 0 {
			return fmt.Errorf("%q is not the name of a namespace: %s", name, strings.Join(problems, ", "))
		}
		o.WatchNamespaces = append(o.WatchNamespaces, name)
	}
	return nil
}

func (o *Options) addCIDR(value string) error {
	prefix, err := netip.ParsePrefix(strings.TrimSpace(value))
	if err != nil {
		return fmt.Errorf("%q is not an address range: write one such as 10.0.0.0/8 or 127.0.0.1/32", value)
	}
	o.AllowProviderCIDRs = append(o.AllowProviderCIDRs, prefix)
	return nil
}

func splitList(value string) []string {
	var out []string
	for part := range strings.SplitSeq(value, ",") {
		if part = strings.TrimSpace(part); part != "" {
			out = append(out, part)
		}
	}
	return out
}

// Runs reports whether the named controller is enabled.
func (o *Options) Runs(controller string) bool {
	return slices.Contains(o.Controllers, controller)
}

// Triggers reports whether the HTTP trigger is enabled.
func (o *Options) Triggers() bool { return o.TriggerAddress != "0" && o.TriggerAddress != "" }

// Validate checks flags that depend on each other.
func (o *Options) Validate() error {
	if o.Triggers() && !o.Runs(WorkItem) {
		return errors.New("--trigger-bind-address needs the controller workitem: add it to --controllers, or leave the trigger at 0")
	}
	if o.TriggerCertDir != "" && !o.Triggers() {
		return errors.New("--trigger-cert-dir needs --trigger-bind-address")
	}
	if o.MetricsCertDir != "" && !o.MetricsSecure {
		return errors.New("--metrics-cert-dir needs --metrics-secure")
	}
	if o.GracePeriod < 0 || o.GracePeriod > 10*time.Minute {
		return errors.New("--grace-period must be between 0s and 10m")
	}
	if o.Runs(Source) && len(o.WatchNamespaces) > 0 {
		return errors.New("the controller source serves all namespaces: leave --watch-namespaces out, or source out of --controllers")
	}
	if err := o.validateAnswers(); err != nil {
		return err
	}
	return o.Proxy.validate()
}

func (o *Options) validateAnswers() error {
	if o.Runs(Answers) && o.AnswerKeyDir == "" {
		return errors.New("the controller answers needs --answer-key-dir")
	}
	if o.AnswerURL == "" {
		return nil
	}
	if o.Runs(Dispatcher) && o.AnswerKeyDir == "" {
		return errors.New("--answer-url needs --answer-key-dir, or nobody could use the links")
	}
	u, err := url.Parse(o.AnswerURL)
	if err != nil || (u.Scheme != "https" && u.Scheme != "http") || u.Hostname() == "" || u.User != nil || u.RawQuery != "" || u.Fragment != "" ||
		len(o.AnswerURL) > maxAnswerURLLength || strings.ContainsFunc(o.AnswerURL, needsEscaping) {
		return fmt.Errorf("--answer-url is %q: write an address such as https://workitems.example.com", o.AnswerURL)
	}
	return nil
}

const maxAnswerURLLength = 253

// needsEscaping reports whether c would have to be escaped in a URL embedded in HTML or JSON.
func needsEscaping(c rune) bool { return c <= ' ' || c > '~' || strings.ContainsRune(`"'<>&\`+"`", c) }
