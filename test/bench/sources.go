// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"
	"time"

	"golang.org/x/sync/errgroup"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
)

// certificateCRD defines a kind with a date field, similar in size to a cert-manager Certificate.
const certificateCRD = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: certificates.bench.example.com}
spec:
  group: bench.example.com
  names: {kind: Certificate, plural: certificates}
  scope: Namespaced
  versions:
  - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
`

// certificate is the template for an object named %[1]s that expires at %[2]s.
const certificate = `
apiVersion: bench.example.com/v1
kind: Certificate
metadata: {name: "%[1]s", labels: {app.kubernetes.io/name: shop, app.kubernetes.io/managed-by: Helm}}
spec:
  secretName: "%[1]s"
  dnsNames: ["%[1]s.example.com", "www.%[1]s.example.com"]
  issuerRef: {name: private-authority, kind: ClusterIssuer, group: cert-manager.io}
  privateKey: {algorithm: ECDSA, size: 256, rotationPolicy: Always}
  usages: [digital signature, key encipherment, server auth]
status:
  conditions:
  - {type: Ready, status: "True", reason: Ready, message: Certificate is up to date and has not expired, lastTransitionTime: "2026-01-01T00:00:00Z"}
  notAfter: "%[2]s"
  notBefore: "2026-01-01T00:00:00Z"
  renewalTime: "2026-02-01T00:00:00Z"
  revision: 7
`

// parseManifest formats a YAML template and parses the result.
func parseManifest(text string, args ...any) (*unstructured.Unstructured, error) {
	object := &unstructured.Unstructured{}
	if err := yaml.Unmarshal(fmt.Appendf(nil, text, args...), &object.Object); err != nil {
		return nil, fmt.Errorf("reading a manifest: %w", err)
	}
	return object, nil
}

// benchSources measures the cost of a source whose objects all have dates far in the future, both while their items are created
// and when idle.
func benchSources(ctx context.Context, l *lab, s sizes, r *report) error {
	f, err := l.newFixture(ctx)
	if err != nil {
		return err
	}
	reader, err := l.authorizePlanner(ctx)
	if err != nil {
		return err
	}
	planner := launch.Options{Kubeconfig: reader.kubeconfig, Flags: []string{"--controllers=source"}, Controllers: 1}
	empty, err := f.launch(ctx, planner)
	if err != nil {
		return err
	}
	base, err := empty.liveHeap(ctx)
	if err != nil {
		return err
	}
	if err := empty.Stop(); err != nil {
		return err
	}
	if err := f.createCertificates(ctx, s.sources); err != nil {
		return err
	}
	source := &v1alpha1.WorkItemSource{}
	source.Name = "certificates"
	source.Spec = v1alpha1.WorkItemSourceSpec{
		Resource:          v1alpha1.SourceResource{Group: "bench.example.com", Version: "v1", Resource: "certificates"},
		DueTimeExpression: "object.status.notAfter", DueAt: "09:00",
		TitleExpression:   "'Certificate ' + object.metadata.name + ' expires'",
		LimitPerNamespace: int32(s.sources),
	}
	if err := l.client.Create(ctx, source); err != nil {
		return fmt.Errorf("creating a source: %w", err)
	}
	m, err := f.launch(ctx, planner)
	if err != nil {
		return err
	}
	if err := f.awaitSourceItems(ctx, source, s.sources); err != nil {
		return err
	}
	r.add(figure{"sources", fmt.Sprintf("items created from %d objects", s.sources), float64(s.sources) / time.Since(m.started).Seconds(), "items/s", ""})
	if err := m.Stop(); err != nil {
		return err
	}

	// All items exist now, so the restarted planner has nothing to do.
	m, err = f.launch(ctx, planner)
	if err != nil {
		return err
	}
	since, err := awaitIdleSince(ctx, []*manager{m}, deliveryTimeout)
	if err != nil {
		return err
	}
	at, err := m.scrape(ctx)
	if err != nil {
		return err
	}
	r.add(
		figure{"sources", fmt.Sprintf("startup to idle, %d objects", s.sources), since.Sub(m.started).Seconds(), "s", ""},
		figure{"sources", fmt.Sprintf("requests at startup, %d objects", s.sources), at.sum("rest_client_requests_total"), "", ""},
	)
	return m.measureIdle(ctx, "sources", s.sources, base, r)
}

// authorizePlanner lets the planner read the certificates. No controller aggregates roles here, so the role gets its own binding.
func (l *lab) authorizePlanner(ctx context.Context) (account, error) {
	meta := metav1.ObjectMeta{Name: "bench-certificates"}
	role := &rbacv1.ClusterRole{ObjectMeta: meta, Rules: []rbacv1.PolicyRule{
		{APIGroups: []string{"bench.example.com"}, Resources: []string{"certificates"}, Verbs: []string{"get", "list", "watch"}},
	}}
	binding := &rbacv1.ClusterRoleBinding{
		ObjectMeta: meta,
		RoleRef:    rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: role.Name},
		Subjects:   []rbacv1.Subject{{Kind: rbacv1.ServiceAccountKind, Namespace: operatorNamespace, Name: plannerAccount}},
	}
	for _, object := range []client.Object{role, binding} {
		if err := l.client.Create(ctx, object); err != nil {
			return account{}, fmt.Errorf("authorizing the planner: %w", err)
		}
	}
	return l.newAccount(ctx, plannerAccount)
}

// createCertificates installs the CRD and creates n certificates.
func (f *fixture) createCertificates(ctx context.Context, n int) error {
	crd, err := parseManifest(certificateCRD)
	if err != nil {
		return err
	}
	if err := f.client.Create(ctx, crd); err != nil {
		return fmt.Errorf("creating the CRD: %w", err)
	}
	if err := f.awaitCRD(ctx); err != nil {
		return err
	}
	end := time.Now().AddDate(1, 0, 0)
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(createConcurrency)
	for i := range n {
		group.Go(func() error {
			object, err := parseManifest(certificate, fmt.Sprintf("shop-%05d", i), end.Add(time.Duration(i)*time.Minute).UTC().Format(time.RFC3339))
			if err != nil {
				return err
			}
			object.SetNamespace(f.namespace)
			return f.client.Create(ctx, object)
		})
	}
	return group.Wait()
}

// awaitCRD waits until the API server serves the new kind.
func (f *fixture) awaitCRD(ctx context.Context) error {
	list := &unstructured.UnstructuredList{}
	list.SetAPIVersion("bench.example.com/v1")
	list.SetKind("CertificateList")
	return await(ctx, "the CRD to be served", func() (bool, error) {
		return f.client.List(ctx, list, client.Limit(1)) == nil, nil
	})
}

// awaitSourceItems waits until the source has n open items.
func (f *fixture) awaitSourceItems(ctx context.Context, source *v1alpha1.WorkItemSource, n int) error {
	return await(ctx, "the items of a source", func() (bool, error) {
		err := f.client.Get(ctx, client.ObjectKeyFromObject(source), source)
		return int(source.Status.OpenItems) == n, err
	})
}

// await polls condition four times per second until it returns true or an error.
func await(ctx context.Context, what string, condition func() (bool, error)) error {
	ctx, cancel := context.WithTimeout(ctx, deliveryTimeout)
	defer cancel()
	tick := time.NewTicker(250 * time.Millisecond)
	defer tick.Stop()
	for {
		if done, err := condition(); done || err != nil {
			return err
		}
		select {
		case <-tick.C:
		case <-ctx.Done():
			return fmt.Errorf("waiting for %s: %w", what, context.Cause(ctx))
		}
	}
}
