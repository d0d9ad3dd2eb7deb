// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"os"
	"path"
	"path/filepath"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

// storedKind is a recorded kind with its fixture file and etcd key prefix.
type storedKind struct {
	kind schema.GroupVersionKind
	file string
	key  string
}

var kinds = []storedKind{
	{schema.GroupVersionKind{Group: "workitem.dev", Version: "v1alpha1", Kind: "NotificationProvider"}, "notificationproviders.yaml", "/registry/workitem.dev/notificationproviders/"},
	{schema.GroupVersionKind{Group: "workitem.dev", Version: "v1alpha1", Kind: "WorkItem"}, "workitems.yaml", "/registry/workitem.dev/workitems/"},
	{schema.GroupVersionKind{Group: "workitem.dev", Version: "v1alpha1", Kind: "NotificationOutbox"}, "notificationoutboxes.yaml", "/registry/workitem.dev/notificationoutboxes/"},
	{schema.GroupVersionKind{Group: "coordination.k8s.io", Version: "v1", Kind: "Lease"}, "leases.yaml", "/registry/leases/"},
	{v1alpha1.GroupVersion.WithKind(v1alpha1.KindWorkItemSchedule), "workitemschedules.yaml", "/registry/workitem.dev/workitemschedules/"},
	{v1alpha1.GroupVersion.WithKind(v1alpha1.KindWorkItemSource), "workitemsources.yaml", "/registry/workitem.dev/workitemsources/"},
	{corev1.SchemeGroupVersion.WithKind("ConfigMap"), "configmaps.yaml", "/registry/configmaps/"},
}

// recording describes the origin of a fixture.
type recording struct {
	// Commit is the full hash of the commit whose manager stored the objects.
	Commit string `json:"commit"`
	// Time is when that manager was killed.
	Time metav1.Time `json:"time"`
}

const recordingFile = "recording.yaml"

func fixtureDir(commit string) string { return filepath.Join("testdata", commit) }

func writeYAML(t *testing.T, path string, content any) {
	t.Helper()
	text, err := yaml.Marshal(content)
	if err != nil {
		t.Fatal("encoding a fixture:", err)
	}
	if err := os.WriteFile(path, text, 0o644); err != nil {
		t.Fatal("writing a fixture:", err)
	}
}

// readYAML decodes a file after it has applied the replacements, which are pairs of an old and a new text.
func readYAML(t *testing.T, path string, into any, replacements ...string) {
	t.Helper()
	content, err := os.ReadFile(path)
	if err != nil {
		t.Fatal("reading a fixture:", err)
	}
	text := strings.NewReplacer(replacements...).Replace(string(content))
	if err := yaml.UnmarshalStrict([]byte(text), into); err != nil {
		t.Fatalf("decoding the fixture %s: %v", path, err)
	}
}

// writeFixture writes all objects of the recorded kinds in the namespace to testdata.
func writeFixture(env *framework.Env, commit string, info recording) {
	env.T.Helper()
	dir := fixtureDir(commit)
	if err := os.MkdirAll(dir, 0o755); err != nil {
		env.T.Fatal("creating the fixture directory:", err)
	}
	writeYAML(env.T, filepath.Join(dir, recordingFile), info)
	for _, kind := range kinds {
		list := &unstructured.UnstructuredList{}
		list.SetGroupVersionKind(kind.kind.GroupVersion().WithKind(kind.kind.Kind + "List"))
		if err := env.Client.List(env.T.Context(), list, client.InNamespace(env.Namespace)); err != nil {
			env.T.Fatalf("listing %s: %v", kind.kind.Kind, err)
		}
		objects := []map[string]any{}
		for i := range list.Items {
			if kind.kind.Kind != v1alpha1.KindWorkItem { // On items they show which fields a user edited.
				list.Items[i].SetManagedFields(nil)
			}
			list.Items[i].SetResourceVersion("") // It is the key's revision in etcd, not part of the value.
			objects = append(objects, list.Items[i].Object)
		}
		writeYAML(env.T, filepath.Join(dir, kind.file), objects)
	}
}

// newFixtureEnv starts an API server for one fixture. Fixtures use the same names, and sources are cluster-scoped.
func newFixtureEnv(t *testing.T) *framework.Env {
	t.Helper()
	env := framework.NewPlane(t).New(t)
	env.Namespace = namespace
	env.Create(&corev1.Namespace{Name: namespace})
	return env
}

// restoreFixture stores the recorded objects of a commit, and returns a clock that starts at the time of the
// recording.
func restoreFixture(env *framework.Env, commit string, services *services) clock.WithTicker {
	env.T.Helper()
	return restoreSelected(env, commit, services, func(string) bool { return true })
}

// restoreSelected is like restoreFixture, but stores only the objects with selected names.
func restoreSelected(env *framework.Env, commit string, services *services, isSelected func(name string) bool) clock.WithTicker {
	env.T.Helper()
	// The claims of the killed manager must expire soon. New ones must not, or a busy machine would repeat a request.
	replacements := []string{
		"leaseDurationSeconds: 60\n", "leaseDurationSeconds: 5\n",
		"leaseDuration: 5s", "leaseDuration: 1m0s",
	}
	if isAtLeast(commit, withRenewals) {
		var state receiverState
		readYAML(env.T, filepath.Join(fixtureDir(commit), receiversFile), &state)
		services.restoreState(state)
		replacements = append(replacements, services.receiptReplacements(state)...)
	}
	for _, kind := range kinds {
		file := filepath.Join(fixtureDir(commit), kind.file)
		if _, err := os.Stat(file); errors.Is(err, fs.ErrNotExist) {
			continue
		}
		var objects []map[string]any
		readYAML(env.T, file, &objects, replacements...)
		for _, content := range objects {
			obj := &unstructured.Unstructured{Object: content}
			if !isSelected(obj.GetName()) {
				continue
			}
			services.redirect(env.T, obj)
			served := putInEtcd(env, path.Join(kind.key, obj.GetNamespace(), obj.GetName()), obj)
			checkFieldsKept(env.T, obj.GetKind()+" "+obj.GetName(), obj.Object, served.Object)
		}
	}
	var info recording
	readYAML(env.T, filepath.Join(fixtureDir(commit), recordingFile), &info)
	return framework.OffsetClock{Offset: time.Until(info.Time.Time)}
}

// checkFieldsKept fails the test unless every field of a decoded object has the same value in a later version of it.
// Fields may be added, and lists may be extended.
func checkFieldsKept(t *testing.T, field string, was, is any) {
	t.Helper()
	switch was := was.(type) {
	case map[string]any:
		fields, _ := is.(map[string]any)
		for name, value := range was {
			checkFieldsKept(t, field+"."+name, value, fields[name])
		}
	case []any:
		entries, _ := is.([]any)
		if len(entries) < len(was) {
			t.Errorf("%s is %v, it was %v", field, is, was)
			return
		}
		for i, value := range was {
			checkFieldsKept(t, fmt.Sprintf("%s[%d]", field, i), value, entries[i])
		}
	default:
		// YAML decodes a number as a float, and the client as an integer.
		if number, isInteger := is.(int64); is != was && (!isInteger || float64(number) != was) {
			t.Errorf("%s is %v, it was %v", field, is, was)
		}
	}
}

// putInEtcd writes an object to etcd, and returns it as the API server serves it.
func putInEtcd(env *framework.Env, key string, obj *unstructured.Unstructured) *unstructured.Unstructured {
	env.T.Helper()
	value, err := json.Marshal(obj)
	if err != nil {
		env.T.Fatal("encoding an object:", err)
	}
	request, err := json.Marshal(map[string][]byte{"key": []byte(key), "value": value})
	if err != nil {
		env.T.Fatal("encoding a request to etcd:", err)
	}
	resp, err := http.Post(env.EtcdURL()+"/v3/kv/put", "application/json", bytes.NewReader(request))
	if err != nil {
		env.T.Fatal("writing to etcd:", err)
	}
	defer func() { _ = resp.Body.Close() }()
	if body, err := io.ReadAll(resp.Body); err != nil || resp.StatusCode != http.StatusOK {
		env.T.Fatalf("writing to etcd: %s %s %v", resp.Status, body, err)
	}
	// Watches start from the API server's watch cache, so the object must be in it.
	cached := &client.GetOptions{Raw: &metav1.GetOptions{ResourceVersion: "0"}}
	served := &unstructured.Unstructured{}
	served.SetGroupVersionKind(obj.GroupVersionKind())
	env.Eventually("the API server serves "+obj.GetName(), framework.Soon, func() error {
		return env.Client.Get(env.T.Context(), client.ObjectKeyFromObject(obj), served, cached)
	})
	return served
}
