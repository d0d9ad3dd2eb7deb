// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package api

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestValidManifestsGetDefaults(t *testing.T) {
	for name, tt := range map[string]struct {
		kind kind
		spec string
		want string
		// wantPatch is a merge patch that is applied to want.
		wantPatch string
	}{
		"a work item needs only a title": {
			kind: workItem,
			spec: `{title: x}`,
			want: `{title: x, priority: Normal, state: Active}`,
		},
		"explicit work item fields are preserved": {
			kind: workItem,
			spec: `{title: x, priority: Low, state: Cancelled, dueTime: "2026-12-01T10:00:00.000+01:00"}`,
			want: `{title: x, priority: Low, state: Cancelled, dueTime: "2026-12-01T10:00:00.000+01:00"}`,
		},
		"a provider needs only a url": {
			kind: provider,
			spec: `{type: Webhook, webhook: {url: "https://hooks.example.com/ops"}}`,
			want: providerDefaults,
		},
		"empty policies are defaulted": {
			kind: provider,
			spec: `{type: Webhook, webhook: {url: "https://hooks.example.com/ops"}, idempotency: {}, retry: {}}`,
			want: providerDefaults,
		},
		"null means the default": {
			kind: provider,
			spec: `{type: Webhook, webhook: {url: "https://hooks.example.com/ops"}, retry: null, timeout: null, maxInFlight: null}`,
			want: providerDefaults,
		},
		"a mode alone keeps the other defaults": {
			kind:      provider,
			spec:      `{type: Webhook, webhook: {url: "https://hooks.example.com/ops"}, idempotency: {mode: Keyed}}`,
			want:      providerDefaults,
			wantPatch: `{idempotency: {mode: Keyed}}`,
		},
		"a deadline may equal the default maxBackoff": {
			kind:      provider,
			spec:      `{type: Webhook, webhook: {url: "https://hooks.example.com/ops"}, retry: {deadline: 10m}}`,
			want:      providerDefaults,
			wantPatch: `{retry: {deadline: 10m}}`,
		},
		"a short deadline with a short maxBackoff": {
			kind:      provider,
			spec:      `{type: Webhook, webhook: {url: "https://hooks.example.com/ops"}, retry: {deadline: 5m, maxBackoff: 1m}}`,
			want:      providerDefaults,
			wantPatch: `{retry: {deadline: 5m, maxBackoff: 1m}}`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			manifest := parse(t, tt.kind.valid)
			manifest["spec"] = parse(t, tt.spec)
			response, err := tt.kind.create(t, encode(t, manifest), dryRun)
			if err != nil {
				t.Fatalf("rejected: %v", err)
			}
			got := decode(t, response)
			if diff := cmp.Diff(any(mergePatch(parse(t, tt.want), parse(t, tt.wantPatch))), got["spec"]); diff != "" {
				t.Errorf("spec (-want +got):\n%s", diff)
			}
			if diff := cmp.Diff(any(parse(t, `{observedGeneration: -1}`)), got["status"]); diff != "" {
				t.Errorf("status of a new object (-want +got):\n%s", diff)
			}
		})
	}
}

// providerDefaults is the spec of the valid provider after defaulting.
const providerDefaults = `
type: Webhook
webhook: {url: "https://hooks.example.com/ops"}
idempotency: {mode: None, dialect: IETF, window: 24h}
onAmbiguous: Retry
timeout: 10s
leaseDuration: 60s
retry: {deadline: 8760h, initialBackoff: 1s, maxBackoff: 10m}
maxInFlight: 16
ttlAfterFinished: 168h
`

func TestBoundaryValuesAreAccepted(t *testing.T) {
	fire, long := strings.Repeat("🔥", 256), strings.Repeat("x", 63)
	shared := long + "/" + long
	for name, tt := range map[string]struct {
		kind  kind
		patch string
	}{
		"a work item with maximum values": {workItem, `
spec:
  title: ` + fire + `
  description: "` + strings.Repeat("é", 4093) + `\t\n."
  dueTime: "1970-01-01T00:00:00Z"
  assignee: ` + strings.Repeat("x", 253) + `
  priority: Critical
  state: Completed
  notify: ` + flowList(16, `{providerName: p%d}`) + `
  escalations: [` + strings.Join([]string{
			escalation("0s"), escalation("1ms"), escalation("1.5s"), escalation("1m"), escalation("61s"),
			escalation("1h1m1s1ms"), escalation("87599h"), escalation("87600h"),
		}, ", ") + `]
`},
		"a work item due in the last year":    {workItem, `spec: {dueTime: "9999-12-31T23:59:59Z"}`},
		"provider names at the length limits": {workItem, `spec: {notify: [{providerName: ` + long + `}, {providerName: "0"}, {providerName: a--b}, {providerName: 0/0}, {providerName: ` + shared + `}]}`},
		"a provider shared by labels":         {provider, `spec: {sharedWith: {namespaceSelector: {matchLabels: {tier: product}}}}`},
		"a provider shared cluster-wide":      {provider, `spec: {sharedWith: {namespaceSelector: {matchExpressions: [{key: kubernetes.io/metadata.name, operator: Exists}]}}}`},
		"a work item with dots in its name":   {workItem, `metadata: {name: ` + strings.Repeat("x.", 126) + `x}`},
		"a provider name of 63 characters":    {provider, `metadata: {name: ` + long + `}`},
		"a provider with maximum values": {provider, `
spec:
  webhook:
    url: "HTTPS://hooks.example.com:65535/a%20b/?team=sre&x=%23@"
    signingSecretRef: {name: ops.webhook, key: whsec_1.a-B}
    format: JSON
    proxy: None
    tls: {caSecretRef: {name: ca, key: ca.crt}, clientCertSecretRef: {name: client, key: tls.crt}}
    headers: ` + flowList(32, `{name: "X-Team-!#$%%&'*+.^_|~%d", value: "a: b\t~"}`) + `
  idempotency: {mode: Keyed, dialect: Raw, window: 87600h}
  onAmbiguous: Hold
  timeout: 1h
  leaseDuration: 1h
  retry: {deadline: 87600h, initialBackoff: 87600h, maxBackoff: 87600h}
  maxInFlight: 1000
  suspend: true
  ttlAfterFinished: 87600h
`},
		"a provider with the longest headers": {provider, `
spec:
  webhook:
    headers: ` + flowList(32, `{name: `+strings.Repeat("X", 126)+`%02d, value: "`+strings.Repeat("~", 4096)+`"}`) + `
`},
		"a provider with minimum values": {provider, `
spec:
  webhook: {url: "http://a"}
  idempotency: {window: 1s}
  timeout: 100ms
  leaseDuration: 5s
  retry: {deadline: 1s, initialBackoff: 100ms, maxBackoff: 100ms}
  maxInFlight: 1
  ttlAfterFinished: 10m
`},
		"a provider's url from a Secret": {provider, `
spec:
  webhook:
    url: null
    urlFrom: {secretKeyRef: {name: ops-webhook, key: url}}
    headers: [{name: Authorization, valueFrom: {secretKeyRef: {name: ops-webhook, key: token}}}]
`},
		"a provider with a client certificate and custom headers": {provider, `
spec:
  webhook:
    tls: {clientCertSecretRef: {name: client, key: tls.crt}}
    headers: [{name: WebHook-Request-Origin, value: events.example.com}, {name: User-Agent, value: Acme/1.0}]
`},
		"an address in the cluster": {provider, `spec: {webhook: {url: "http://hooks.ops.svc.cluster.local:8080"}}`},
		"an IPv6 address":           {provider, `spec: {webhook: {url: "https://[2001:db8::1]:8443/x"}}`},
		"an outbox with the longest key": {outbox, fmt.Sprintf(`
spec:
  workItemRef: {name: %s, uid: %s}
  transition: Escalated
  escalationLevel: 8
  occurrence: 2147483647
  providerName: %s
  idempotencyKey: "work-item:%[2]s:status:Escalated-8:2147483647:%[3]s"
  payload: {body: %[4]s}
`, strings.Repeat("x", 253), strings.Repeat("u", 64), shared, strings.Repeat("🔥", 5120))},
	} {
		t.Run(name, func(t *testing.T) {
			if _, err := tt.kind.create(t, encode(t, tt.kind.withPatch(t, tt.patch)), dryRun); err != nil {
				t.Errorf("rejected: %v", err)
			}
		})
	}
}

func escalation(after string) string {
	return fmt.Sprintf(`{after: %s, notify: %s}`, after, flowList(16, `{providerName: p%d}`))
}

// TestLargestWorkItemStatusIsAccepted protects the operator's status writes: validating 2,048 intents and a full
// history must stay within the CEL cost budget of one request.
func TestLargestWorkItemStatusIsAccepted(t *testing.T) {
	response, name := workItem.mustCreate(t, encode(t, workItem.withPatch(t, "")))
	const text = `
status:
  phase: Overdue
  notifications: `
	intent := fmt.Sprintf(`{outboxName: %s%%04d, idempotencyKey: %s, transition: Escalated, escalationLevel: 8, occurrence: 2147483647, `+
		`providerName: %s, transitionTime: "2026-12-01T09:00:00Z", phase: Superseded, reason: %s}`,
		strings.Repeat("x", 249), strings.Repeat("k", 168), strings.Repeat("p", 63), strings.Repeat("R", 40))
	const at = `"2026-12-01T09:00:00Z"`
	action := fmt.Sprintf(`{type: Acknowledged, by: %s, note: %s%%04d, time: %s, recordedTime: %[3]s, dueTime: %[3]s, until: %[3]s}`,
		strings.Repeat("u", 253), strings.Repeat("n", 1020), at)
	delivery := fmt.Sprintf(`{transition: Repeated, providerName: %s, recipient: %s%%04d, result: Sent, time: %s, dueTime: %[3]s}`,
		strings.Repeat("p", 63), strings.Repeat("r", 316), at)
	history := fmt.Sprintf("\n  history: {startTime: %s, actions: %s, deliveries: %s}", at, flowList(32, action), flowList(64, delivery))
	body := encode(t, mergePatch(decode(t, response), parse(t, text+flowList(2048, intent)+history)))
	if _, err := workItem.update(t, body, nil, name, "status"); err != nil {
		t.Errorf("%d bytes were rejected: %v", len(body), err)
	}
}
