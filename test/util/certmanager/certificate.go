// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package certmanager replays the status writes of cert-manager 1.21 for one Certificate, one write at a time.
package certmanager

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
)

// DNSName is the DNS name of a new Certificate.
const DNSName = "shop.example.com"

// Certificate is a Certificate named web, its Secret, and the readiness, trigger and issuing controllers.
type Certificate struct {
	// Now is the time of cert-manager's clock.
	Now time.Time
	// Lifetime is the lifetime of the certificates that the issuer signs.
	Lifetime time.Duration
	// CAEnd, unless it is zero, is the time to which the issuer cuts a certificate that would last longer.
	CAEnd time.Time
	// IsReadinessFirst decides which controller reacts first to a change. In a cluster, they race.
	IsReadinessFirst bool
	// OnWrite is called after each write to the Certificate.
	OnWrite func()

	created      time.Time
	generation   int64
	spec, status map[string]any
	conditions   map[string]map[string]any
	dnsName      string
	renewBefore  time.Duration
	suggested    time.Time
	secret       *secret
}

type secret struct {
	notBefore, notAfter time.Time
	// dnsName is empty for a temporary certificate, which matches no request.
	dnsName string
}

// NewCertificate returns a Certificate that cert-manager has not seen yet.
func NewCertificate(now time.Time, lifetime time.Duration) *Certificate {
	return &Certificate{
		Now: now, Lifetime: lifetime, OnWrite: func() {}, created: now, generation: 1, dnsName: DNSName,
		spec:   map[string]any{"secretName": "web", "issuerRef": map[string]any{"name": "ca"}, "dnsNames": []any{DNSName}},
		status: map[string]any{}, conditions: map[string]map[string]any{},
	}
}

// Object returns a copy of the Certificate as it is stored.
func (c *Certificate) Object() *unstructured.Unstructured {
	object := map[string]any{"apiVersion": "cert-manager.io/v1", "kind": "Certificate", "spec": c.spec, "metadata": map[string]any{
		"name": "web", "namespace": "shop", "generation": c.generation, "creationTimestamp": format(c.created),
	}}
	if len(c.conditions) > 0 {
		var conditions []any
		for _, kind := range slices.Sorted(maps.Keys(c.conditions)) {
			conditions = append(conditions, c.conditions[kind])
		}
		c.status["conditions"], object["status"] = conditions, c.status
	}
	return &unstructured.Unstructured{Object: runtime.DeepCopyJSON(object)}
}

// Advance lets time pass without running a controller.
func (c *Certificate) Advance(d time.Duration) { c.Now = c.Now.Add(d) }

// RenewalTime returns when the certificate in the Secret is to be renewed.
func (c *Certificate) RenewalTime() time.Time {
	if !c.suggested.IsZero() {
		return c.suggested
	}
	return c.secret.notAfter.Add(-cmp.Or(c.renewBefore, c.secret.notAfter.Sub(c.secret.notBefore)/3)).Truncate(time.Second)
}

// Sync runs the readiness and trigger controllers. The caller waits for the backoff after a failure.
func (c *Certificate) Sync() { c.race(c.trigger) }

// Fail fails the current attempt.
func (c *Certificate) Fail() {
	if c.conditions["Issuing"]["status"] != "True" {
		return
	}
	attempts, _ := c.status["failedIssuanceAttempts"].(int64)
	c.status["failedIssuanceAttempts"], c.status["lastFailureTime"] = attempts+1, format(c.Now)
	c.setCondition("Issuing", "False", "Failed")
	c.OnWrite()
}

// Issue completes the current attempt. The issuing controller writes the Secret before the status.
func (c *Certificate) Issue() {
	expiry := c.Now.Add(c.Lifetime)
	if !c.CAEnd.IsZero() && c.CAEnd.Before(expiry) {
		expiry = c.CAEnd
	}
	c.secret, c.suggested = &secret{c.Now, expiry, c.dnsName}, time.Time{}
	c.race(func() {
		revision, _ := c.status["revision"].(int64)
		c.status["revision"] = revision + 1
		delete(c.status, "failedIssuanceAttempts")
		delete(c.status, "lastFailureTime")
		delete(c.conditions, "Issuing")
		c.OnWrite()
	})
}

// IssueTemporary stores the certificate that the annotation cert-manager.io/issue-temporary-certificate requests.
func (c *Certificate) IssueTemporary() {
	c.secret = &secret{notBefore: c.Now, notAfter: c.Now.AddDate(0, 0, 90)}
	c.Sync()
}

// DeleteSecret deletes the Secret.
func (c *Certificate) DeleteSecret() {
	c.secret = nil
	c.Sync()
}

// SetDNSName edits spec.dnsNames.
func (c *Certificate) SetDNSName(name string) {
	c.dnsName = name
	c.edit("dnsNames", []any{name})
}

// SetRenewBefore edits spec.renewBefore.
func (c *Certificate) SetRenewBefore(d time.Duration) {
	c.renewBefore = d
	c.edit("renewBefore", d.String())
}

// DisableRenewal sets spec.renewal.policy to Disabled.
func (c *Certificate) DisableRenewal() { c.edit("renewal", map[string]any{"policy": "Disabled"}) }

// SuggestRenewal records a poll of ACME Renewal Information. cert-manager picks a new time in the window on each poll.
func (c *Certificate) SuggestRenewal(windowStart, picked time.Time) {
	c.suggested = picked
	c.status["acme"] = map[string]any{"ari": map[string]any{"suggestedWindow": map[string]any{
		"start": format(windowStart), "end": format(picked.Add(time.Hour)),
	}}}
	c.Sync()
}

func (c *Certificate) edit(field string, value any) {
	c.spec[field] = value
	c.generation++
	c.OnWrite()
	c.Sync()
}

func (c *Certificate) race(other func()) {
	if c.IsReadinessFirst {
		c.updateReadiness()
	}
	other()
	c.updateReadiness()
}

// findDefect returns why the Secret does not match the spec; empty if it does.
func (c *Certificate) findDefect() string {
	switch {
	case c.secret == nil:
		return "DoesNotExist"
	case c.secret.dnsName != c.dnsName:
		return "RequestChanged"
	}
	return ""
}

func (c *Certificate) isRenewed() bool { return c.secret != nil && c.spec["renewal"] == nil }

func (c *Certificate) updateReadiness() {
	switch defect := c.findDefect(); {
	case defect != "":
		c.setCondition("Ready", "False", defect)
	case c.Now.After(c.secret.notAfter):
		c.setCondition("Ready", "False", "Expired")
	default:
		c.setCondition("Ready", "True", "Ready")
	}
	for _, field := range []string{"notBefore", "notAfter", "renewalTime"} {
		delete(c.status, field)
	}
	if c.secret != nil {
		c.status["notBefore"], c.status["notAfter"] = format(c.secret.notBefore), format(c.secret.notAfter)
	}
	if c.isRenewed() {
		c.status["renewalTime"] = format(c.RenewalTime())
	}
	c.OnWrite()
}

func (c *Certificate) trigger() {
	reason := c.findDefect()
	if reason == "" && c.isRenewed() && !c.Now.Before(c.RenewalTime()) {
		reason = "Renewing"
	}
	if reason != "" && c.conditions["Issuing"]["status"] != "True" {
		c.setCondition("Issuing", "True", reason)
		c.OnWrite()
	}
}

// setCondition changes lastTransitionTime only together with the status, so a new reason keeps it.
func (c *Certificate) setCondition(kind, status, reason string) {
	since := c.conditions[kind]["lastTransitionTime"]
	if c.conditions[kind]["status"] != status {
		since = format(c.Now)
	}
	c.conditions[kind] = map[string]any{
		"type": kind, "status": status, "reason": reason, "lastTransitionTime": since, "observedGeneration": c.generation,
	}
}

func format(t time.Time) string { return t.UTC().Format(time.RFC3339) }
