// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package source

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-logr/logr"
	"github.com/go-logr/logr/funcr"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	discoveryfake "k8s.io/client-go/discovery/fake"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/metadata"
	"k8s.io/client-go/rest"
	clienttesting "k8s.io/client-go/testing"
	"k8s.io/utils/clock"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/pemtest"
)

// cannedServer has fixed responses to lists and watches.
type cannedServer struct {
	status      int
	list, watch string
}

func (s cannedServer) RoundTrip(req *http.Request) (*http.Response, error) {
	body, contentType := s.list, "application/json"
	if req.URL.Query().Has("watch") {
		body = s.watch
	}
	if req.URL.Query().Get("resourceVersion") == "2" {
		body = "" // The client has seen the object.
	}
	if s.status != http.StatusOK {
		contentType = "text/plain"
	}
	header := http.Header{"Content-Type": {contentType}}
	return &http.Response{StatusCode: s.status, Header: header, Body: io.NopCloser(strings.NewReader(body))}, nil
}

func formatList(items string) string {
	return `{"apiVersion":"v1","kind":"List","metadata":{"resourceVersion":"1"},"items":[` + items + `]}`
}

// observeFeed runs a feed with the real clients. It returns its cache as JSON, and all its failures and log lines.
func observeFeed(t *testing.T, key feedKey, server cannedServer) (cached, reported string) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		var mu sync.Mutex
		report := func(_, line string) {
			mu.Lock()
			defer mu.Unlock()
			reported += line + "\n"
		}
		config := &rest.Config{Host: "http://api.invalid", Transport: server, QPS: -1}
		served := []*metav1.APIResourceList{{GroupVersion: "v1", APIResources: []metav1.APIResource{{Name: "secrets", Kind: "Secret"}}}}
		feeds := &feedRegistry{
			dynamic: dynamic.NewForConfigOrDie(config), metadata: metadata.NewForConfigOrDie(config), clock: clock.RealClock{},
			discovery:      &discoveryfake.FakeDiscovery{Fake: &clienttesting.Fake{Resources: served}},
			onObjectChange: func(string, schema.GroupVersionResource, *unstructured.Unstructured) {},
		}
		fd := feeds.newFeed(key)
		fd.subscribers["source"] = func(*unstructured.Unstructured) bool { return true }
		feeds.onStateChange = func(string) { report("", fd.currentFailure().message) }
		go feeds.runFeed(logr.NewContext(t.Context(), funcr.New(report, funcr.Options{Verbosity: 127})), fd)
		synctest.Wait()
		contents := []*unstructured.Unstructured{}
		for _, object := range fd.listObjects(metav1.NamespaceAll) {
			contents = append(contents, object.content.Load())
		}
		cached = encodeJSON(t, contents)
	})
	return cached, reported
}

func encodeJSON(t *testing.T, value any) string {
	t.Helper()
	text, err := json.Marshal(value)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func newMetadataWithKey(key string) metav1.ObjectMeta {
	encoded := pemtest.EncodeBase64(key)
	return metav1.ObjectMeta{
		Namespace: "shop", Name: "web", UID: "1", ResourceVersion: "2", Labels: map[string]string{"app": "web"},
		Annotations: map[string]string{
			corev1.LastAppliedConfigAnnotation: encoded, "kapp.k14s.io/original": encoded, "workitem.dev/owner": "ada",
		},
	}
}

func TestCacheHasOnlyCertificates(t *testing.T) {
	t.Parallel()
	leaf, key := pemtest.NewCertificate(t, "shop", time.Unix(1, 0))
	const safeMetadata = `"metadata":{"annotations":{"workitem.dev/owner":"ada"},"labels":{"app":"web"},"name":"web","namespace":"shop",` +
		`"resourceVersion":"2","uid":"1"}`
	for kind, tc := range map[schema.GroupVersionResource]struct {
		object any
		want   string
	}{
		secrets: {&corev1.Secret{
			APIVersion: "v1", Kind: "Secret", ObjectMeta: newMetadataWithKey(key), Type: corev1.SecretTypeTLS,
			Data: map[string][]byte{"tls.crt": []byte(key + leaf), "ca.crt": []byte(key), "tls.key": []byte(key), "other": []byte(leaf)},
		}, fmt.Sprintf(`[{"apiVersion":"v1","data":{"ca.crt":"Pw==","tls.crt":%q},"kind":"Secret",%s,"type":"kubernetes.io/tls"}]`,
			pemtest.EncodeBase64(leaf), safeMetadata)},
		configMaps: {&corev1.ConfigMap{
			APIVersion: "v1", Kind: "ConfigMap", ObjectMeta: newMetadataWithKey(key),
			Data: map[string]string{"bundle": leaf + key, "key": key}, BinaryData: map[string][]byte{"binary": []byte(key + leaf)},
		}, fmt.Sprintf(`[{"apiVersion":"v1","binaryData":{"binary":%q},"data":{"bundle":%q,"key":"?"},"kind":"ConfigMap",%s}]`,
			pemtest.EncodeBase64(leaf), leaf, safeMetadata)},
	} {
		object := encodeJSON(t, tc.object)
		for path, server := range map[string]cannedServer{
			"list":  {http.StatusOK, formatList(object), ""},
			"watch": {http.StatusOK, formatList(""), `{"type":"ADDED","object":` + object + `}`},
		} {
			cached, reported := observeFeed(t, feedKey{kind: kind, readsCertificates: true, secretKeys: "tls.crt ca.crt"}, server)
			if cached != tc.want || pemtest.HasKey(reported, key) {
				t.Errorf("%s %s: cached\n%s\nwant\n%s\nreported:\n%s", path, kind.Resource, cached, tc.want, reported)
			}
		}
	}
}

func TestInvalidResponsesAreReportedWithoutTheKey(t *testing.T) {
	t.Parallel()
	_, key := pemtest.NewCertificate(t, "shop", time.Unix(1, 0))
	emptyList, invalid := formatList(""), "the response is incomplete or invalid"
	data := `"data":{"tls.key":"` + pemtest.EncodeBase64(key) + `"}`
	for name, tc := range map[string]struct {
		server cannedServer
		want   string
	}{
		"list without a kind":   {cannedServer{http.StatusOK, "{" + data + "}", ""}, invalid},
		"truncated list":        {cannedServer{http.StatusOK, "{" + data, ""}, invalid},
		"error page of a proxy": {cannedServer{http.StatusBadGateway, data, ""}, "responded with 502"},
		"event without a kind":  {cannedServer{http.StatusOK, emptyList, `{"type":"ADDED","object":{` + data + `}}`}, invalid},
		"error with an object": {
			cannedServer{http.StatusOK, emptyList, `{"type":"ERROR","object":{"apiVersion":"v1","kind":"Secret",` + data + `}}`}, invalid,
		},
		"expired watch": {cannedServer{
			http.StatusOK, emptyList, `{"type":"ERROR","object":{"apiVersion":"v1","kind":"Status","status":"Failure","code":410}}`,
		}, "responded with 410"},
	} {
		_, reported := observeFeed(t, feedKey{kind: secrets, readsCertificates: true}, tc.server)
		if !strings.Contains(reported, tc.want) || pemtest.HasKey(reported, key) {
			t.Errorf("%s: want %q and no key in:\n%s", name, tc.want, reported)
		}
	}
}

func TestMetadataOfSecretsIsNotLogged(t *testing.T) {
	t.Parallel()
	_, key := pemtest.NewCertificate(t, "shop", time.Unix(1, 0))
	list := encodeJSON(t, metav1.PartialObjectMetadataList{
		APIVersion: "meta.k8s.io/v1", Kind: "PartialObjectMetadataList",
		Items: []metav1.PartialObjectMetadata{{ObjectMeta: newMetadataWithKey(key)}},
	})
	spec := &v1alpha1.WorkItemSourceSpec{Resource: v1alpha1.SourceResource{Resource: "secrets"}}
	cached, reported := observeFeed(t, newFeedKey(spec, nil), cannedServer{http.StatusOK, list, ""})
	if !strings.Contains(cached, `"name":"web"`) || pemtest.HasKey(reported, key) {
		t.Errorf("cached %s, and reported:\n%s", cached, reported)
	}
}

func TestSecretDataIsReadOnlyWithTheFlag(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		resource           string
		hasFlag, wantsFeed bool
	}{{"secrets", false, false}, {"secrets", true, true}, {"configmaps", false, true}} {
		r := newFakeCluster(t).newReconciler()
		r.feeds.toStart = make(chan *feed, 2)
		r.CanReadTLSSecrets = tc.hasFlag
		state := r.newState(&v1alpha1.WorkItemSource{Spec: v1alpha1.WorkItemSourceSpec{
			Resource: v1alpha1.SourceResource{Resource: tc.resource}, Certificates: &v1alpha1.SourceCertificates{},
			DueTimeExpression: "certificateExpiry(object.data['tls.crt'])",
		}})
		ready := state.computeReadiness(&summary{}, watchFailure{})
		isStalled := ready.companion == v1alpha1.ConditionStalled && ready.reason == v1alpha1.ReasonSecretDataNotAllowed
		if hasFeed := len(r.feeds.byKey) > 0; hasFeed != tc.wantsFeed || isStalled == tc.wantsFeed {
			t.Errorf("%+v: got %d feeds and %+v", tc, len(r.feeds.byKey), ready)
		}
	}
}
