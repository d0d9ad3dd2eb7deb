// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"crypto/rand"
	"fmt"
	"net/http/httptest"
	"os"
	"path/filepath"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/server/signedlink"
)

const (
	stormNamespaces = 200
	stormReplicas   = 3
	stormWait       = 5 * time.Second
	// raisedRate is a rate limit, in requests per second, that the API server cannot keep up with.
	raisedRate = 50
	// linearGrowth is the target for the memory per item relative to a smaller storm. It allows for noise.
	linearGrowth = "<= 1.25"

	figureWrongLinks  = "entries without their own answer link"
	figureStormTime   = "time to last outcome"
	figurePeakMemory  = "peak memory, largest replica"
	figureStormMemory = "increase in memory, largest replica"
)

// benchGrouping sends a storm to a Slack provider that has the default rate limit, which the mock enforces.
func benchGrouping(ctx context.Context, l *lab, s sizes, r *report) error {
	const name, interval = "grouping", time.Second
	result, err := l.measureStorm(ctx, storm{name: name, items: s.grouping, minInterval: interval}, r)
	if err != nil {
		return err
	}
	r.add(figure{name, "speedup over one message per item", result.rate() * interval.Seconds(), "", ""})
	return nil
}

// stormCases returns a case for each size, with a rate limit that does not bound the time. Later cases are compared with the first.
func stormCases(counts []int) []benchCase {
	nameOf := func(n int) string { return fmt.Sprintf("storm, %d items", n) }
	limit := &v1alpha1.RateLimit{Requests: raisedRate, Period: v1alpha1.Duration{Duration: time.Second}}
	var out []benchCase
	for i, n := range counts {
		out = append(out, benchCase{nameOf(n), func(ctx context.Context, l *lab, _ sizes, r *report) error {
			if _, err := l.measureStorm(ctx, storm{name: nameOf(n), items: n, rateLimit: limit}, r); err != nil || i == 0 {
				return err
			}
			addGrowth := func(cost, figureName, target string) {
				base := r.findValue(nameOf(counts[0]), figureName) / float64(counts[0])
				if base > 0 {
					growth := r.findValue(nameOf(n), figureName) / float64(n) / base
					r.add(figure{nameOf(n), fmt.Sprintf("%s per item, relative to %d items", cost, counts[0]), growth, "", target})
				}
			}
			addGrowth("time", figureStormTime, "")
			addGrowth("memory", figureStormMemory, linearGrowth)
			return nil
		}})
	}
	return out
}

// storm describes items in many namespaces that are due together and share one Slack provider with grouping.
type storm struct {
	name  string
	items int
	// rateLimit is the provider's limit, or nil for the default. minInterval is the limit that the mock enforces.
	rateLimit   *v1alpha1.RateLimit
	minInterval time.Duration
}

// measureStorm delivers a storm and adds its figures to the report.
func (l *lab) measureStorm(ctx context.Context, s storm, r *report) (*measurement, error) {
	b := batch{name: "storm", n: s.items, provider: "platform/team-chat"}
	for range stormNamespaces {
		tenant, err := l.newFixture(ctx)
		if err != nil {
			return nil, err
		}
		b.namespaces = append(b.namespaces, tenant.namespace)
	}
	key := []byte(rand.Text() + rand.Text())
	channel := &slackChannel{receiver: l.receiver, minInterval: s.minInterval, linkKeys: signedlink.Keys{{Secret: key}}}
	server := httptest.NewServer(channel)
	defer server.Close()
	f := &fixture{lab: l, binary: l.binary, namespace: metav1.NamespaceAll}
	if err := f.createSharedSlack(ctx, server.URL, s.rateLimit); err != nil {
		return nil, err
	}
	managers, err := f.startWithAnswerLinks(ctx, key)
	if err != nil {
		return nil, err
	}
	baseMemory := readPeakMemory(managers)
	items, due, err := f.seedBurst(ctx, managers, b)
	if err != nil {
		return nil, err
	}
	channel.expectItems(items)
	before, err := f.readMeter(ctx, managers)
	if err != nil {
		return nil, err
	}
	result, err := f.measureDelivery(ctx, before, items, due)
	if err != nil {
		return nil, err
	}
	peak := readPeakMemory(managers)
	r.add(channel.figures(s.name)...)
	r.add(
		figure{s.name, figureStormTime, result.took.Seconds(), "s", ""},
		// The allowance is for leader election, whose Lease writes are counted with those of claims.
		figure{s.name, "writes", result.writes(matchAll) / float64(s.items), "per delivery", "<= 5.25"},
		figure{s.name, "write conflicts", 100 * result.conflicts / result.writes(matchAll), "%", ""},
		figure{s.name, figurePeakMemory, peak, "MiB", ""},
		figure{s.name, figureStormMemory, peak - baseMemory, "MiB", ""},
	)
	r.add(errorFigures(s.name, result.duplicates, result.losses)...)
	return result, nil
}

// createSharedSlack creates the provider platform/team-chat, which groups notifications and is shared with all namespaces.
func (f *fixture) createSharedSlack(ctx context.Context, url string, limit *v1alpha1.RateLimit) error {
	meta := metav1.ObjectMeta{Namespace: "platform", Name: "team-chat"}
	provider := &v1alpha1.NotificationProvider{ObjectMeta: meta, Spec: v1alpha1.NotificationProviderSpec{
		Type: v1alpha1.ProviderSlack,
		Slack: &v1alpha1.SlackProvider{
			WebhookURLFrom: &v1alpha1.SecretSource{SecretKeyRef: v1alpha1.SecretKeyReference{Name: meta.Name, Key: "url"}},
		},
		Grouping:  &v1alpha1.Grouping{Wait: v1alpha1.Duration{Duration: stormWait}},
		RateLimit: limit,
		SharedWith: &v1alpha1.Sharing{NamespaceSelector: &v1alpha1.Selector{
			MatchExpressions: []v1alpha1.SelectorRequirement{{Key: corev1.LabelMetadataName, Operator: "Exists"}},
		}},
	}}
	for _, object := range []client.Object{
		&corev1.Namespace{Name: meta.Namespace},
		&corev1.Secret{ObjectMeta: meta, StringData: map[string]string{"url": url + "/services/T0/B0/secret"}},
		provider,
	} {
		if err := f.client.Create(ctx, object); err != nil {
			return fmt.Errorf("creating the shared provider: %w", err)
		}
	}
	return nil
}

// startWithAnswerLinks starts the replicas of a storm, which sign answer links with key.
func (f *fixture) startWithAnswerLinks(ctx context.Context, key []byte) ([]*manager, error) {
	dir, err := os.MkdirTemp(f.dir, "keys-")
	if err != nil {
		return nil, fmt.Errorf("creating a directory: %w", err)
	}
	if err := os.WriteFile(filepath.Join(dir, "key"), key, 0o600); err != nil {
		return nil, fmt.Errorf("writing the link signing key: %w", err)
	}
	flags := []string{"--leader-elect", "--answer-url=" + answerURL, "--answer-key-dir=" + dir}
	managers := make([]*manager, stormReplicas)
	for i := range managers {
		managers[i], err = f.start(ctx, flags...)
		if err != nil {
			return nil, err
		}
	}
	return managers, nil
}

// readPeakMemory returns the highest resident memory that any of the managers has had, in MiB. It is 0 on systems without /proc.
func readPeakMemory(managers []*manager) float64 {
	peak := 0.0
	for _, m := range managers {
		peak = max(peak, readPeakMiB(m.Pid()))
	}
	return peak
}

// readPeakMiB returns the peak resident memory of a running process, or 0 on a system without /proc.
func readPeakMiB(pid int) float64 {
	var kib float64
	_, _ = fmt.Sscan(readProcField(fmt.Sprintf("/proc/%d/status", pid), "VmHWM"), &kib)
	return kib / 1024
}
