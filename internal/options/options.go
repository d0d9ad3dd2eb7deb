// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package options configures a server process: the manager's command-line flags, and the memory limit of the manager
// and the team board.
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
	"unicode"
	"unicode/utf8"

	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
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
	// Answers serves the answer page, where users act on notifications.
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
	// TriggerCertDir is like MetricsCertDir, for the trigger API.
	TriggerCertDir string
	// LeaderElect lets only the leader commit transitions. It is not needed for safety, but avoids conflicting writes.
	LeaderElect bool
	// LeaderElectionNamespace is the namespace of the leader election Lease. It defaults to the manager's own.
	LeaderElectionNamespace string
	// Controllers lists the enabled controllers.
	Controllers []string
	// WatchNamespaces restricts the manager to these namespaces. Empty means all.
	WatchNamespaces []string
	// DigestNamespaces lists the namespaces whose digests may select other namespaces.
	DigestNamespaces []string
	// ReadTLSSecrets allows sources to read the certificates in TLS Secrets.
	ReadTLSSecrets bool
	// PrometheusURL is the server that sources query. If it is empty, they cannot.
	PrometheusURL string
	// PrometheusConfigFile has the credentials, headers and TLS settings for that server. It is re-read on every use.
	PrometheusConfigFile string
	// AllowProviderCIDRs lists address ranges that providers may connect to although they are blocked by default.
	AllowProviderCIDRs []netip.Prefix
	// Proxy is the HTTP proxy for requests to providers.
	Proxy Proxy
	// ClusterName identifies the cluster in notifications and on the answer page. It may be empty.
	ClusterName string
	// AuditLog writes the audit log to standard output.
	AuditLog bool
	// AnswerURL is the external base URL of the answer page. If it is empty, messages contain no answer links.
	AnswerURL string
	// BoardURL is the external URL of the team board. If it is empty, nothing links to it.
	BoardURL string
	// AnswerKeyDir holds the keys that sign answer links. It is re-read on every use.
	AnswerKeyDir string
	// AnswerAddress is the bind address of the answer page.
	AnswerAddress string
	// AnswerAcknowledgeFor is how long an acknowledgement on the answer page lasts.
	AnswerAcknowledgeFor time.Duration
	// GracePeriod is how long in-flight delivery attempts may continue during shutdown.
	GracePeriod time.Duration
}

// Bind adds the flags to fs. The kubeconfig and logging flags are added by the libraries that own them.
func (o *Options) Bind(fs *flag.FlagSet) {
	o.Controllers = []string{WorkItem, Dispatcher}
	fs.StringVar(&o.MetricsAddress, "metrics-bind-address", ":8080",
		"The address the metrics endpoint binds to. Set to 0 to disable it.")
	fs.BoolVar(&o.MetricsSecure, "metrics-secure", false,
		"Serve metrics over HTTPS and require a bearer token that is authorized to get /metrics.")
	fs.StringVar(&o.MetricsCertDir, "metrics-cert-dir", "",
		"The directory that contains tls.crt and tls.key for --metrics-secure. The files are reloaded when they change. If unset, "+
			"a self-signed certificate is used.")
	fs.StringVar(&o.HealthAddress, "health-probe-bind-address", ":8081",
		"The address the /healthz and /readyz endpoints bind to. Set to 0 to disable them.")
	fs.StringVar(&o.ProfileAddress, "pprof-bind-address", "0",
		"The address the pprof endpoint binds to. The endpoint has no authentication. Set to 0 to disable it.")
	fs.StringVar(&o.TriggerAddress, "trigger-bind-address", "0",
		"The address the trigger API binds to. Requires the workitem controller. Set to 0 to disable it.")
	fs.StringVar(&o.TriggerCertDir, "trigger-cert-dir", "",
		"The directory that contains tls.crt and tls.key for the trigger API. The files are reloaded when they change. If unset, "+
			"a self-signed certificate is used.")
	fs.BoolVar(&o.LeaderElect, "leader-elect", false,
		"Enable leader election, so that only one replica commits WorkItem transitions. All replicas still deliver notifications.")
	fs.StringVar(&o.LeaderElectionNamespace, "leader-election-namespace", "",
		"The namespace of the leader election Lease, which must exist. If unset, the manager's own namespace is used or, "+
			"outside a cluster, the first of --watch-namespaces or \"default\".")
	fs.Func("controllers",
		"Comma-separated list of controllers to run: workitem, dispatcher, schedule, source, answers. "+
			"(default workitem,dispatcher)", o.setControllers)
	fs.Func("watch-namespaces",
		"Comma-separated list of namespaces to watch. Cannot be used with the source controller. (default all)",
		setNamespaces(&o.WatchNamespaces))
	fs.Func("digest-namespaces",
		"Comma-separated list of namespaces whose WorkItemSchedules may set spec.digest.namespaceSelector. Users who can write schedules "+
			"there can read the titles of all WorkItems, including those outside --watch-namespaces.", setNamespaces(&o.DigestNamespaces))
	fs.BoolVar(&o.ReadTLSSecrets, "read-tls-secrets", false,
		"Allow WorkItemSources with spec.certificates to read Secrets of type kubernetes.io/tls, or of their secretType. The process then "+
			"receives their private keys and other data, and discards all but the certificates.")
	fs.StringVar(&o.PrometheusURL, "prometheus-url", "",
		"The server that WorkItemSources with spec.prometheus query, such as http://prometheus-operated.monitoring:9090.")
	fs.StringVar(&o.PrometheusConfigFile, "prometheus-config-file", "",
		"A file with the credentials, headers and TLS settings for --prometheus-url, in the format of Prometheus's http_config. "+
			"It is read again for each query.")
	fs.Func("allow-provider-cidr",
		"Allow provider requests to a CIDR range that is blocked by default, such as 127.0.0.0/8. Can be repeated.", o.addCIDR)
	o.Proxy.bind(fs)
	fs.Func("cluster-name",
		"The cluster name that notifications and the answer page show, such as prod-eu. At most 100 characters.",
		o.setClusterName)
	fs.BoolVar(&o.AuditLog, "audit-log", false,
		"Write user actions, missed deadlines, deliveries and deletions to standard output as JSON lines. "+
			"The workitem and dispatcher controllers write them.")
	fs.StringVar(&o.AnswerURL, "answer-url", "",
		"The external URL of the answer page, such as https://workitems.example.com. If set, notifications include an answer link.")
	fs.Func("board-url",
		"The external URL of the team board. If set, messages and the answer page link to their items on it.", o.setBoardURL)
	fs.StringVar(&o.AnswerKeyDir, "answer-key-dir", "",
		"The directory that contains the signing keys for answer links, usually a mounted Secret. The files are reloaded when they change.")
	fs.StringVar(&o.AnswerAddress, "answer-bind-address", ":8082", "The address the answer page binds to.")
	fs.Var(datetime.NewDurationFlag(&o.AnswerAcknowledgeFor, 24*time.Hour), "answer-acknowledge-for",
		"The `duration` of an acknowledgement on the answer page, in whole minutes, such as 30m or 3d.")
	fs.Var(datetime.NewDurationFlag(&o.GracePeriod, 10*time.Second), "grace-period",
		"The `duration` for which in-flight delivery attempts may continue during graceful shutdown before they are cancelled and "+
			"recorded as Ambiguous. The maximum is 10m.")
}

func (o *Options) setControllers(value string) error {
	o.Controllers = nil
	for _, name := range apiutil.SplitList[string](value) {
		if !slices.Contains(knownControllers, name) {
			return fmt.Errorf("unknown controller %q: "+
				"specify a comma-separated list of workitem, dispatcher, schedule, source or answers", name)
		}
		if !slices.Contains(o.Controllers, name) {
			o.Controllers = append(o.Controllers, name)
		}
	}
	if len(o.Controllers) == 0 {
		return errors.New("at least one controller is required: " +
			"specify a comma-separated list of workitem, dispatcher, schedule, source or answers")
	}
	return nil
}

// setNamespaces returns a flag function that stores a list of namespace names in target.
func setNamespaces(target *[]string) func(string) error {
	return func(value string) error {
		*target = nil
		for _, name := range apiutil.SplitList[string](value) {
			if problems := validation.IsDNS1123Label(name); len(problems) > 0 {
				return fmt.Errorf("%q is not a valid namespace name: %s", name, strings.Join(problems, ", "))
			}
			*target = append(*target, name)
		}
		return nil
	}
}

func (o *Options) setClusterName(value string) error {
	const maxLength = 100
	value = strings.TrimSpace(value)
	if !utf8.ValidString(value) || utf8.RuneCountInString(value) > maxLength || strings.ContainsFunc(value, isUnprintable) {
		return fmt.Errorf("must be one line of at most %d printable characters", maxLength)
	}
	o.ClusterName = value
	return nil
}

func isUnprintable(c rune) bool { return !unicode.IsPrint(c) }

func (o *Options) setBoardURL(value string) error {
	o.BoardURL = value
	if value != "" && !isLinkURL(value) {
		return errors.New("use a URL such as https://board.example.com")
	}
	return nil
}

func (o *Options) addCIDR(value string) error {
	prefix, err := netip.ParsePrefix(strings.TrimSpace(value))
	if err != nil {
		return fmt.Errorf("%q is not a valid CIDR range: use a value such as 10.0.0.0/8 or 127.0.0.1/32", value)
	}
	o.AllowProviderCIDRs = append(o.AllowProviderCIDRs, prefix)
	return nil
}

// Runs reports whether the named controller is enabled.
func (o *Options) Runs(controller string) bool {
	return slices.Contains(o.Controllers, controller)
}

// HasTriggerAPI reports whether the trigger API is enabled.
func (o *Options) HasTriggerAPI() bool { return o.TriggerAddress != "0" && o.TriggerAddress != "" }

// Normalize removes an empty query or fragment from the URLs of links, because it would swallow the path that a link appends.
func (o *Options) Normalize() {
	o.AnswerURL = strings.TrimRight(o.AnswerURL, "?#")
	o.BoardURL = strings.TrimRight(o.BoardURL, "?#")
}

// Validate checks flags that depend on each other.
func (o *Options) Validate() error {
	if o.HasTriggerAPI() && !o.Runs(WorkItem) {
		return errors.New("--trigger-bind-address requires the workitem controller: add it to --controllers, or set the address to 0")
	}
	if o.TriggerCertDir != "" && !o.HasTriggerAPI() {
		return errors.New("--trigger-cert-dir requires --trigger-bind-address")
	}
	if o.MetricsCertDir != "" && !o.MetricsSecure {
		return errors.New("--metrics-cert-dir requires --metrics-secure")
	}
	if o.GracePeriod < 0 || o.GracePeriod > 10*time.Minute {
		return errors.New("--grace-period must be between 0s and 10m")
	}
	if o.Runs(Source) && len(o.WatchNamespaces) > 0 {
		return errors.New("the source controller watches all namespaces: remove --watch-namespaces, or remove source from --controllers")
	}
	if o.PrometheusConfigFile != "" && o.PrometheusURL == "" {
		return errors.New("--prometheus-config-file requires --prometheus-url")
	}
	if o.PrometheusURL != "" && !isLinkURL(o.PrometheusURL) {
		// The value may have a password, so the message omits it.
		return errors.New("invalid --prometheus-url: use a URL such as http://prometheus-operated.monitoring:9090, " +
			"and put credentials into --prometheus-config-file")
	}
	if err := o.validateAnswers(); err != nil {
		return err
	}
	return o.Proxy.validate()
}

func (o *Options) validateAnswers() error {
	if o.Runs(Answers) && o.AnswerKeyDir == "" {
		return errors.New("the answers controller requires --answer-key-dir")
	}
	d := o.AnswerAcknowledgeFor
	isWholeMinutes := d > 0 && d%time.Minute == 0
	if o.Runs(Answers) && !isWholeMinutes {
		return fmt.Errorf("invalid --answer-acknowledge-for %s: use a positive number of whole minutes, such as 30m or 72h", d)
	}
	if o.AnswerURL == "" {
		return nil
	}
	if o.Runs(Dispatcher) && o.AnswerKeyDir == "" {
		return errors.New("--answer-url requires --answer-key-dir to sign the links")
	}
	if !isLinkURL(o.AnswerURL) {
		return fmt.Errorf("invalid --answer-url %q: use a URL such as https://workitems.example.com", o.AnswerURL)
	}
	return nil
}

// isLinkURL reports whether text can start a link in a message.
func isLinkURL(text string) bool {
	const maxLength = 253
	if len(text) > maxLength || strings.ContainsFunc(text, needsEscaping) {
		return false
	}
	u, err := url.Parse(text)
	if err != nil {
		return false
	}
	if u.Scheme != "https" && u.Scheme != "http" {
		return false
	}
	if u.Hostname() == "" || u.User != nil {
		return false
	}
	return u.RawQuery == "" && u.Fragment == "" // A link appends a path.
}

// needsEscaping reports whether c would have to be escaped in a URL embedded in HTML or JSON.
func needsEscaping(c rune) bool { return c <= ' ' || c > '~' || strings.ContainsRune(`"'<>&\`+"`", c) }
