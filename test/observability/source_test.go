// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package observability

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"math"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/past"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
	"github.com/workitem-operator/workitem-operator/test/util/pemtest"
)

// probeLab has a real Prometheus, the operator, and a default class that notifies a webhook.
type probeLab struct {
	*framework.Env

	dir, address, metrics string
	killPrometheus        func()
	operator              *framework.Process
}

// newProbeLab applies a preset of config/sources/prometheus, with the test's namespace and the shortest interval.
func newProbeLab(env *framework.Env, preset string, scrapeConfig map[string]any) *probeLab {
	env.T.Helper()
	l := &probeLab{Env: env, dir: env.T.TempDir(), address: env.FreeAddress()}
	writeYAML(env.T, l.dir, "prometheus.yaml", map[string]any{
		"global": map[string]any{"scrape_interval": "1s"}, "scrape_configs": []any{scrapeConfig},
	})
	text, err := os.ReadFile(filepath.Join(moduleRoot(env.T), "config", "sources", "prometheus", preset+".yaml"))
	if err != nil {
		env.T.Fatal(err)
	}
	manifests := strings.NewReplacer("itemNamespace: platform", "itemNamespace: "+env.Namespace,
		"  prometheus:\n", "  prometheus:\n    interval: 10s\n").Replace(string(text)) + `---
apiVersion: workitem.dev/v1alpha1
kind: WorkItemClass
metadata: {name: default}
spec: {timeZone: Pacific/Pago_Pago, notify: [{providerName: ops}], reminders: [{before: 30d}]}`
	if out, err := env.Kubectl(manifests, "apply", "-f", "-"); err != nil {
		env.T.Fatalf("applying the preset: %v\n%s", err, out)
	}
	l.startPrometheus()
	l.startOperator()
	return l
}

// startPrometheus starts without data, as a pod without a volume does.
func (l *probeLab) startPrometheus() {
	l.killPrometheus = startServer(l.T, requireBinary(l.T, "prometheus"), "--config.file="+filepath.Join(l.dir, "prometheus.yaml"),
		"--storage.tsdb.path="+l.T.TempDir(), "--web.listen-address="+l.address, "--log.level=warn")
}

func (l *probeLab) startOperator() {
	l.metrics = l.FreeAddress()
	l.operator = l.StartProcessWith(launch.Options{Flags: []string{
		"--controllers=workitem,dispatcher,source", "--watch-namespaces=", "--prometheus-url=http://" + l.address, "--metrics-bind-address=" + l.metrics,
	}})
}

// awaitOnlyItem waits until there is exactly one item, and isDone accepts it.
func (l *probeLab) awaitOnlyItem(what string, isDone func(*v1alpha1.WorkItem) bool) *v1alpha1.WorkItem {
	l.T.Helper()
	var items []v1alpha1.WorkItem
	l.Eventually(what, framework.Later, func() error {
		items = l.Items()
		if len(items) != 1 || !isDone(&items[0]) {
			return fmt.Errorf("got %+v", items)
		}
		return nil
	})
	return &items[0]
}

func (l *probeLab) awaitMetric(want string) {
	l.T.Helper()
	l.Eventually("the planner exports "+want, framework.Later, func() error {
		lines, err := scrape(l.Env, l.metrics)
		if err == nil && !slices.Contains(lines, want) {
			return fmt.Errorf("%s is missing", want)
		}
		return err
	})
}

// tlsEndpoint is a server whose certificate a test can replace.
type tlsEndpoint struct {
	*httptest.Server

	ca      *x509.Certificate
	key     *ecdsa.PrivateKey
	current atomic.Pointer[tls.Certificate]
}

func startTLSEndpoint(t *testing.T) *tlsEndpoint {
	t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	e := &tlsEndpoint{key: key, Server: httptest.NewUnstartedServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))}
	e.ca = &x509.Certificate{IsCA: true, BasicConstraintsValid: true, NotAfter: time.Now().AddDate(10, 0, 0), KeyUsage: x509.KeyUsageCertSign}
	e.ca.Subject.CommonName = "authority"
	e.ca, err = x509.ParseCertificate(e.sign(t, e.ca))
	if err != nil {
		t.Fatal(err)
	}
	e.TLS = &tls.Config{GetConfigForClient: func(*tls.ClientHelloInfo) (*tls.Config, error) {
		return &tls.Config{Certificates: []tls.Certificate{*e.current.Load()}, MinVersion: tls.VersionTLS13}, nil
	}, MinVersion: tls.VersionTLS13}
	e.StartTLS()
	t.Cleanup(e.Close)
	return e
}

func (e *tlsEndpoint) sign(t *testing.T, template *x509.Certificate) []byte {
	t.Helper()
	template.NotBefore = time.Now().Add(-time.Hour)
	der, err := x509.CreateCertificate(rand.Reader, template, e.ca, e.key.Public(), e.key)
	if err != nil {
		t.Fatal(err)
	}
	return der
}

// issue serves a new certificate, and returns a check for an item that is due at its expiry.
func (e *tlsEndpoint) issue(t *testing.T, lifetime time.Duration) func(*v1alpha1.WorkItem) bool {
	t.Helper()
	expiry := time.Now().Add(lifetime).Truncate(time.Second)
	der := e.sign(t, &x509.Certificate{IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1)}, NotAfter: expiry})
	e.current.Store(&tls.Certificate{Certificate: [][]byte{der}, PrivateKey: e.key})
	return func(item *v1alpha1.WorkItem) bool {
		return item.Spec.DueTime.Time.Equal(expiry) && item.Status.ObservedGeneration == item.Generation
	}
}

// startBlackboxExporter returns the scrape configuration that the exporter's README recommends.
func startBlackboxExporter(env *framework.Env, endpoint *tlsEndpoint) map[string]any {
	env.T.Helper()
	address := env.FreeAddress()
	module := map[string]any{"prober": "http", "http": map[string]any{
		"preferred_ip_protocol": "ip4", "tls_config": map[string]any{"ca": pemtest.EncodeBlock("CERTIFICATE", endpoint.ca.Raw)},
	}}
	config := writeYAML(env.T, env.T.TempDir(), "blackbox.yaml", map[string]any{"modules": map[string]any{"http_2xx": module}})
	startServer(env.T, requireBinary(env.T, "blackbox_exporter"), "--config.file="+config, "--web.listen-address="+address, "--log.level=warn")
	return map[string]any{
		"job_name": "blackbox", "metrics_path": "/probe",
		"static_configs": []any{map[string]any{"targets": []string{endpoint.URL}}},
		"relabel_configs": []any{
			map[string]any{"source_labels": []string{"__address__"}, "target_label": "__param_target"},
			map[string]any{"source_labels": []string{"__param_target"}, "target_label": "instance"},
			map[string]any{"target_label": "__address__", "replacement": address},
		},
	}
}

func TestProbedCertificateNotifiesThroughRenewalRestartsAndExpiry(t *testing.T) {
	t.Parallel()
	requireBinary(t, "blackbox_exporter")
	env := framework.NewPlane(t).New(t)
	receiver := env.Provider("ops", nil)
	endpoint := startTLSEndpoint(t)
	const day = 24 * time.Hour
	isCurrent := endpoint.issue(t, 20*day)
	l := newProbeLab(env, "certificates", startBlackboxExporter(env, endpoint))
	item := l.awaitOnlyItem("the certificate has an item", isCurrent)
	env.AwaitReported(item.Name, v1alpha1.NotificationSent, 1)
	if body, want := string(receiver.Calls()[0].Body), "The certificate of "+endpoint.URL+" expires"; !strings.Contains(body, want) {
		t.Errorf("got the reminder %s, want %q in it", body, want)
	}

	t.Log("The certificate is renewed.")
	item = l.awaitOnlyItem("the item has moved", endpoint.issue(t, 90*day))
	if records := past.List(item.Status.History.Deadlines); len(records) != 1 || records[0].Outcome != v1alpha1.DeadlineExtended {
		t.Errorf("got the records %+v, want one that is Extended", records)
	}

	t.Log("Prometheus and the operator restart.")
	l.killPrometheus()
	l.awaitMetric(`workitem_source_degraded{reason="QueryFailed",source="probed-certificates"} 1`)
	l.operator.Kill()
	l.startOperator()
	l.startPrometheus()
	env.Eventually("the source has recovered", framework.Later, func() error {
		src := &v1alpha1.WorkItemSource{}
		if err := env.Client.Get(t.Context(), client.ObjectKey{Name: "probed-certificates"}, src); err != nil {
			return err
		}
		if len(src.Status.Conditions) != 1 || src.Status.Objects != 1 {
			return fmt.Errorf("got %+v", src.Status)
		}
		return nil
	})
	if after := env.GetItem(item.Name); after.Generation != item.Generation || len(receiver.Calls()) != 1 {
		t.Errorf("got %+v and %d messages, want the same item and one message", after.Spec, len(receiver.Calls()))
	}

	t.Log("A certificate expires, and its probe fails.")
	l.awaitOnlyItem("the item has the short certificate", endpoint.issue(t, 40*time.Second))
	l.awaitMetric(`workitem_source_missing_series{source="probed-certificates"} 1`)
	env.EventuallyEvent(v1alpha1.KindWorkItem, item.Name, v1alpha1.ConditionSeriesMissing)
	env.AwaitIntent(item.Name, "ops", v1alpha1.TransitionOverdue, v1alpha1.NotificationSent)
	l.awaitOnlyItem("the item is overdue", func(item *v1alpha1.WorkItem) bool { return item.Status.Phase == v1alpha1.PhaseOverdue })
	if calls := receiver.Calls(); len(calls) != receiver.Effects() {
		t.Errorf("got %d messages, of which only %d differ", len(calls), receiver.Effects())
	}
}

func TestDomainPresetIgnoresFailedLookups(t *testing.T) {
	t.Parallel()
	requireBinary(t, "prometheus")
	env := framework.NewPlane(t).New(t)
	env.Provider("ops", nil)
	expiry := time.Now().AddDate(0, 0, 100).Add(time.Hour)
	// These are the metrics of caarlos0/domain_exporter, which also reports days after a failure.
	exporter := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "text/plain; version=0.0.4")
		for domain, date := range map[string]time.Time{"example.com": expiry, "failed.example": time.Now()} {
			success := map[bool]int{true: 1}[date.Equal(expiry)]
			_, _ = fmt.Fprintf(w, "domain_expiry_days{domain=%[1]q} %g\ndomain_probe_success{domain=%[1]q} %[3]d\n",
				domain, math.Floor(time.Until(date).Hours()/24), success)
		}
	}))
	t.Cleanup(exporter.Close)
	l := newProbeLab(env, "domains", map[string]any{
		"job_name": "domains", "static_configs": []any{map[string]any{"targets": []string{exporter.Listener.Addr().String()}}},
	})
	item := l.awaitOnlyItem("the domain has an item", func(item *v1alpha1.WorkItem) bool { return item.Status.Inherited != nil })
	zone, _ := v1alpha1.LoadZone(item.Settings().TimeZone)
	if lead := expiry.Sub(item.Spec.DueDate.In(zone)); item.Spec.Title != "Renew the domain example.com" || lead <= 0 || lead > 72*time.Hour {
		t.Errorf("got %+v, which is due %s before the expiry, want example.com within three days", item.Spec, lead)
	}
}
