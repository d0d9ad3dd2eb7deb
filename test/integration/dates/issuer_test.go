// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dates

import (
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	rules "github.com/workitem-operator/workitem-operator/internal/rules/datesource"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/pemtest"
)

const (
	certificateNameKey = "cert-manager.io/certificate-name"
	// absent stands for a Secret without ca.crt.
	absent  = "absent"
	ownText = "Renewal of the certificate in the Secret web, which expires at "
	caText  = "Renewal of the certificate in the Secret web, whose CA expires at "
	week    = 7 * oneDay
)

// evaluateManagedSecret returns the task for the Secret shop/web of the Certificate site.
func evaluateManagedSecret(t *testing.T, source *rules.Source, chain, cas string, now time.Time) *rules.Task {
	t.Helper()
	data := map[string]any{"tls.crt": pemtest.EncodeBase64(chain)}
	if cas != absent {
		data["ca.crt"] = pemtest.EncodeBase64(cas)
	}
	metadata := map[string]any{"name": "web", "namespace": "shop", "annotations": map[string]any{certificateNameKey: "site"}}
	object := &rules.Object{Name: "web", Content: map[string]any{"metadata": metadata, "data": data}}
	object.SetItems(nil, nil, now)
	task, err := source.Evaluate(object)
	if err != nil {
		t.Fatal(err)
	}
	return task
}

func TestPresetTracksOnlyTheCAsThatACertificateDependsOn(t *testing.T) {
	t.Parallel()
	now := time.Date(2027, 1, 1, 0, 0, 0, 0, time.UTC)
	after := func(days int) time.Time { return now.AddDate(0, 0, days) }
	newCA := func(name string, days int, issuer *pemtest.Issued, key string) *pemtest.Issued {
		return pemtest.IssueWithOpenSSL(t, pemtest.Request{CommonName: name, IsCA: true, Expiry: after(days), Issuer: issuer, Key: key})
	}
	newLeaf := func(days int, issuer *pemtest.Issued) string {
		return pemtest.IssueWithOpenSSL(t, pemtest.Request{CommonName: "web", Start: now, Expiry: after(days), Issuer: issuer}).Certificate
	}
	var (
		root          = newCA("root", 30, nil, "")
		extended      = newCA("root", 900, nil, root.Key)
		rotated       = newCA("root", 900, nil, "")
		unrelated     = newCA("other", 20, nil, "")
		expired       = newCA("expired", -10, nil, "")
		underRoot     = newCA("intermediate", 500, root, "")
		expiringFirst = newCA("intermediate", 40, rotated, "")
		crossSigned   = newCA("root", 1000, expired, rotated.Key)
		signedBack    = newCA("expired", 1000, rotated, expired.Key)
		namesake      = newCA("web", 30, nil, "")
		leaf          = newLeaf(90, root)
		healthy       = newLeaf(90, rotated)
		selfSigned    = newLeaf(90, nil)
		corrupt       = pemtest.EncodeBlock("CERTIFICATE", []byte("corrupt"))
	)
	withoutKeyID := pemtest.IssueWithOpenSSL(t, pemtest.Request{
		CommonName: "web", Start: now, Expiry: after(90), Issuer: root, Extensions: "authorityKeyIdentifier = none",
	})
	source := compilePreset(t, "cert-manager-secrets")["cert-manager-secrets"]
	for name, tc := range map[string]struct {
		chain, cas, title string
		days              int
		lead              time.Duration
	}{
		"root expires first":                {leaf, root.Certificate, caText, 30, week},
		"root has expired":                  {newLeaf(90, expired), expired.Certificate, caText, -10, week},
		"root in the chain":                 {leaf + root.Certificate, absent, caText, 30, week},
		"root behind an intermediate":       {newLeaf(90, underRoot) + underRoot.Certificate, root.Certificate, caText, 30, week},
		"intermediate in ca.crt":            {newLeaf(90, underRoot), root.Certificate + underRoot.Certificate, caText, 30, week},
		"intermediate expires first":        {newLeaf(90, expiringFirst) + expiringFirst.Certificate, rotated.Certificate, caText, 40, week},
		"new root has another key":          {leaf, rotated.Certificate + root.Certificate, caText, 30, week},
		"root after an expired one":         {leaf, expired.Certificate + root.Certificate, caText, 30, week},
		"root before a corrupt certificate": {leaf, root.Certificate + corrupt, caText, 30, week},
		"root with the leaf's subject":      {newLeaf(90, namesake), namesake.Certificate, caText, 30, week},
		"leaf without a key ID":             {withoutKeyID.Certificate, root.Certificate, caText, 30, week},

		"root outlasts the leaf":        {healthy, rotated.Certificate, ownText, 90, week},
		"new root has the same key":     {leaf, root.Certificate + extended.Certificate, ownText, 90, week},
		"leaf of the new root":          {healthy, root.Certificate + rotated.Certificate, ownText, 90, week},
		"unrelated roots":               {healthy, expired.Certificate + unrelated.Certificate + rotated.Certificate, ownText, 90, week},
		"only an unrelated root":        {healthy, expired.Certificate, ownText, 90, week},
		"expired root of a second path": {healthy + crossSigned.Certificate, expired.Certificate + rotated.Certificate, ownText, 90, week},
		"CAs that signed each other":    {healthy, crossSigned.Certificate + signedBack.Certificate, ownText, 90, week},
		"no ca.crt":                     {leaf, absent, ownText, 90, week},
		"empty ca.crt":                  {leaf, "", ownText, 90, week},
		"ca.crt is not PEM":             {leaf, "text", ownText, 90, week},
		"corrupt ca.crt":                {leaf, corrupt, ownText, 90, week},
		"self-signed":                   {selfSigned, selfSigned, ownText, 90, week},
		"self-signed CA":                {extended.Certificate, root.Certificate, ownText, 900, week},
		"short-lived":                   {newLeaf(1, root), root.Certificate, ownText, 1, oneDay / 10},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			task := evaluateManagedSecret(t, source, tc.chain, tc.cas, now)
			expiry := after(tc.days)
			if want := expiry.Add(-tc.lead); !task.Due.Equal(want) {
				t.Errorf("got the due time %s, want %s", task.Due, want)
			}
			if want := tc.title + expiry.Format(time.RFC3339); task.Title != want {
				t.Errorf("got the title %q, want %q", task.Title, want)
			}
			remedy := "Restore or fix the Certificate site"
			if tc.title == caText {
				remedy = "cmctl renew -n shop site"
			}
			if !strings.Contains(task.Description, remedy) {
				t.Errorf("got the description %q, want %q in it", task.Description, remedy)
			}
			if task.Hidden != "" || len(task.Replaced) > 0 {
				t.Errorf("got the hidden expiry %q and the replaced CAs %q, want none", task.Hidden, task.Replaced)
			}
		})
	}
}

func TestExpiringRootNotifiesUntilTheCertificateIsIssuedAgain(t *testing.T) {
	env := framework.New(t)
	issue := func(rootExpiry time.Time) map[string]string {
		root := pemtest.IssueWithOpenSSL(t, pemtest.Request{CommonName: "root", IsCA: true, Expiry: rootExpiry})
		leaf := pemtest.IssueWithOpenSSL(t, pemtest.Request{CommonName: "web", Start: day(-1), Expiry: day(89), Issuer: root})
		return map[string]string{"tls.crt": leaf.Certificate, "tls.key": leaf.Key, "ca.crt": root.Certificate}
	}
	rootExpiry := day(3)
	secret := &corev1.Secret{
		Namespace: env.Namespace, Name: "web", Annotations: map[string]string{certificateNameKey: "web"},
		Type: corev1.SecretTypeTLS, StringData: issue(rootExpiry),
	}
	createUntilTestEnds(env, secret)
	chat := env.Provider("chat", nil)
	env.StartManager()
	startSources(env)
	applyPreset(env, "cert-manager-secrets")
	awaitItems(env, "the items are due a week before the root and the certificate expire", 2, func(item *v1alpha1.WorkItem) bool {
		return isDueAt(rootExpiry.Add(-week))(item) || isDueAt(day(89).Add(-week))(item)
	})
	want := "whose CA expires at " + rootExpiry.UTC().Format(time.RFC3339)
	if body := string(env.AwaitCalls(chat, 1)[0].Body); !strings.Contains(body, want) {
		t.Errorf("got %s, want %q in it", body, want)
	}

	secret.StringData = issue(day(900))
	if err := env.Client.Update(t.Context(), secret); err != nil {
		t.Fatal(err)
	}
	awaitItems(env, "one item is open, and names the certificate's own expiry", 2, func(item *v1alpha1.WorkItem) bool {
		if item.Labels[v1alpha1.LabelSource] != "cert-manager-secrets" {
			return item.Status.Phase == v1alpha1.PhaseCancelled
		}
		return item.Status.Phase == v1alpha1.PhaseOpen && strings.Contains(item.Spec.Title, "which expires at")
	})
}

func TestCertificateThatOutlastsItsCAHasAnItemOfItsOwn(t *testing.T) {
	env := framework.New(t)
	root := pemtest.IssueWithOpenSSL(t, pemtest.Request{CommonName: "root", IsCA: true, Expiry: day(3)})
	leaf := pemtest.IssueWithOpenSSL(t, pemtest.Request{CommonName: "web", Start: day(-1), Expiry: day(89), Issuer: root})
	applyManagedSecret(env, "separate", leaf.Certificate, root.Certificate)
	applyManagedSecret(env, "chain", leaf.Certificate+root.Certificate, absent)
	applyManagedSecret(env, "reversed", root.Certificate+leaf.Certificate, absent)
	startSources(env)
	applyPreset(env, "cert-manager-secrets")
	isForCA := isDueAt(day(3).Add(-week))
	isForCertificate := func(item *v1alpha1.WorkItem) bool {
		return isDueAt(day(89).Add(-week))(item) && strings.HasSuffix(item.Spec.Title, "which expires at "+day(89).Format(time.RFC3339))
	}
	for _, item := range awaitItems(env, "each Secret has two items", 6, nil) {
		if isForCA(&item) {
			env.ChangeItem(item.Name, func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCompleted })
		}
	}
	awaitItems(env, "the items of the certificates stay open", 6, func(item *v1alpha1.WorkItem) bool {
		return isForCA(item) || (isForCertificate(item) && item.Spec.State == v1alpha1.StateActive)
	})
}
