// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dates

import (
	"net/http"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/pemtest"
)

func TestTLSPresetTracksTheLeafAndAnEarlierCA(t *testing.T) {
	env := framework.New(t)
	ca := pemtest.IssueWithOpenSSL(t, pemtest.Request{CommonName: "Short CA", IsCA: true, Expiry: day(-30)})
	leaf := pemtest.IssueWithOpenSSL(t, pemtest.Request{CommonName: "shop.example.test", Issuer: ca, Expiry: day(5)})
	createUntilTestEnds(env, &corev1.Secret{
		Namespace: env.Namespace, Name: "web", Type: corev1.SecretTypeTLS,
		StringData: map[string]string{"tls.crt": leaf.Certificate, "tls.key": leaf.Key, "ca.crt": ca.Certificate},
	})
	chat := env.Provider("chat", deliverytest.Always(deliverytest.Response{Status: http.StatusOK}))
	env.StartManager()
	startSources(env)
	applyPreset(env, "tls-secrets")
	before := awaitItems(env, "both certificates have an item", 2, nil)
	calls := env.AwaitCalls(chat, 2)
	for _, want := range []string{"The certificate shop.example.test in the Secret web", "The CA certificate Short CA in the Secret web"} {
		if !strings.Contains(string(calls[0].Body)+string(calls[1].Body), want) {
			t.Errorf("no message has %q", want)
		}
	}

	ca = pemtest.IssueWithOpenSSL(t, pemtest.Request{CommonName: "Long CA", IsCA: true, Expiry: day(3000)})
	leaf = pemtest.IssueWithOpenSSL(t, pemtest.Request{CommonName: "shop.example.test", Issuer: ca, Expiry: day(90)})
	framework.Change(env, &corev1.Secret{}, "web", func(s *corev1.Secret) {
		s.StringData = map[string]string{"tls.crt": leaf.Certificate, "ca.crt": ca.Certificate}
	})
	for _, item := range before {
		env.EventuallyItem(item.Name, "follows the renewal", framework.Soon, func(it *v1alpha1.WorkItem) bool {
			if isDueAt(day(-30))(&item) {
				return it.Spec.State == v1alpha1.StateCancelled
			}
			return it.Spec.State == v1alpha1.StateActive && isDueAt(day(90))(it)
		})
	}
}

func TestSourceReadsTheTypeAndKeysThatItNames(t *testing.T) {
	env := framework.New(t)
	leaf := pemtest.IssueWithOpenSSL(t, pemtest.Request{CommonName: "broker", Expiry: day(40)})
	applyTLSSecret(env, "other-type", leaf.Certificate, leaf.Key, nil)
	for name, data := range map[string]map[string]string{
		"broker":   {"server.pem": leaf.Key + leaf.Certificate, "password": "hunter2", "unlisted.pem": leaf.Certificate},
		"database": {"password": "hunter2"},
	} {
		env.Create(&corev1.Secret{Namespace: env.Namespace, Name: name, StringData: data})
	}
	startSources(env)
	src := createSource(env, "opaque", func(s *v1alpha1.WorkItemSourceSpec) {
		tlsSecretSpec(env.Namespace)(s)
		s.Certificates.SecretType, s.Certificates.Keys = "Opaque", []v1alpha1.SourceSecretKey{"server.pem"}
		s.DueTimeExpression, s.TitleExpression = "certificateExpiries(object.data['server.pem'])", ""
		s.DescriptionExpression = "'%s'.format([object.data])" // This shows what is in the cache.
	})
	awaitSource(env, src.Name, "has seen both opaque Secrets", func(s *v1alpha1.WorkItemSource) bool {
		return isReady(s) && s.Status.Objects == 2 && s.Status.Undated == 1
	})
	spec := awaitItems(env, "the certificate has an item", 1, isDueAt(day(40)))[0].Spec
	if spec.Title != "Secret broker: certificate broker" || spec.Description != "{server.pem: "+pemtest.EncodeBase64(leaf.Certificate)+"}" {
		t.Errorf("got %q with the data %s", spec.Title, spec.Description)
	}
	editSource(env, src.Name, func(s *v1alpha1.WorkItemSourceSpec) {
		s.DueTimeExpression = "certificateExpiry(object.data['server.pem'])"
	})
	awaitSource(env, src.Name, "reads the same key with certificateExpiry", func(s *v1alpha1.WorkItemSource) bool {
		return s.Status.ObservedGeneration == 2 && isReady(s) && s.Status.OpenItems == 1
	})
}
