// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package crdcheck

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/go-logr/logr/funcr"
	"k8s.io/client-go/rest/fake"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

func TestCheckerLogsEachChangeOnce(t *testing.T) {
	t.Parallel()
	definitions, err := readDefinitions()
	if err != nil {
		t.Fatal(err)
	}
	installed := map[string]*schema{}
	for _, d := range definitions {
		installed[schemaPrefix+d.Names.Kind] = d.Versions[0].Schema.Root
	}
	var logged string
	server := &fake.RESTClient{}
	checker, err := New(server, funcr.New(func(_, line string) { logged += line }, funcr.Options{}))
	if err != nil {
		t.Fatal(err)
	}
	check := func() string {
		document, err := json.Marshal(map[string]any{"components": map[string]any{"schemas": installed}})
		if err != nil {
			t.Fatal(err)
		}
		server.Resp = &http.Response{StatusCode: http.StatusOK, Body: io.NopCloser(bytes.NewReader(document))}
		logged = ""
		checker.check(t.Context())
		return logged
	}

	target := installed[schemaPrefix+v1alpha1.KindWorkItem].Properties["spec"].Properties["notify"].Items
	target.Properties["ofANewerVersion"] = &schema{}
	if got := check(); got != "" {
		t.Errorf("a newer CRD logged %s, want nothing", got)
	}
	delete(target.Properties, "providerName")
	if got := check(); !strings.Contains(got, "does not define spec.notify.providerName;") {
		t.Errorf("an older CRD logged %q, want the missing field", got)
	}
	server.Err = errors.New("unavailable")
	if got := check(); !strings.Contains(got, "unavailable") {
		t.Errorf("an outage logged %q, want its cause", got)
	}
	server.Err = nil
	if got := check(); got != "" {
		t.Errorf("an unchanged CRD logged %s, want nothing", got)
	}
	target.Properties["providerName"] = &schema{}
	if got := check(); !strings.Contains(got, "up to date") {
		t.Errorf("an upgraded CRD logged %q, want that it is up to date", got)
	}
}
