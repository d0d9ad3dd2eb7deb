// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cmdutil_test

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/cli-runtime/pkg/genericiooptions"

	"github.com/workitem-operator/workitem-operator/internal/cli"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/kube/apierror"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
)

func TestClassifyError_NamesMissingPermission(t *testing.T) {
	t.Parallel()
	for message, want := range map[string]string{
		`User "ann" cannot patch resource "workitems" in API group "workitem.dev" in the namespace "ops"`: "you (ann) lack permission to patch workitems.workitem.dev in namespace ops; " +
			"to check, run: kubectl auth can-i patch workitems.workitem.dev -n ops",
		`User "system:serviceaccount:ops:x" cannot list resource "workitems" in API group "workitem.dev" at the cluster scope: RBAC: more`: "you (system:serviceaccount:ops:x) " +
			"lack permission to list workitems.workitem.dev in all namespaces; to check, run: kubectl auth can-i list workitems.workitem.dev -A",
		`User "ann" cannot create resource "pods/portforward" in API group "" in the namespace "workitem-system"`: "you (ann) lack permission to create pods/portforward " +
			"in namespace workitem-system; to check, run: kubectl auth can-i create pods --subresource=portforward -n workitem-system",
	} {
		err := fmt.Errorf("doing something: %w", apierrors.NewForbidden(clitest.WorkItemResource, "x", errors.New(message)))
		if got, code := cmdutil.ClassifyError(err, apierror.Server{}); got != want || code != cmdutil.ExitDenied {
			t.Errorf("got %d\n%s\nwant %d\n%s", code, got, cmdutil.ExitDenied, want)
		}
	}
}

func TestClassifyError_KeepsAdmissionDenialMessage(t *testing.T) {
	t.Parallel()
	err := apierrors.NewForbidden(clitest.WorkItemResource, "x", errors.New("ValidatingAdmissionPolicy 'p' denied request: a reason is required"))
	if got, code := cmdutil.ClassifyError(err, apierror.Server{}); code != cmdutil.ExitFailed || !strings.Contains(got, "a reason is required") {
		t.Errorf("got %d %s", code, got)
	}
}

func TestClassifyError_NamesFailingCluster(t *testing.T) {
	t.Parallel()
	server := httptest.NewServer(http.NotFoundHandler())
	server.Close() // The port now refuses connections.
	config := filepath.Join(t.TempDir(), "config")
	text := strings.ReplaceAll(`{"current-context":"staging","contexts":[{"name":"staging","context":{"cluster":"a"}},{"name":"prod","context":{"cluster":"a"}}],
"clusters":[{"name":"a","cluster":{"server":"URL"}}]}`, "URL", server.URL)
	if err := os.WriteFile(config, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	for flags, context := range map[string]string{"": "staging", " --context prod": "prod"} {
		var stderr bytes.Buffer
		f := cmdutil.NewFactory(genericiooptions.IOStreams{In: strings.NewReader(""), Out: io.Discard, ErrOut: &stderr})
		code := cli.RunWithFactory(t.Context(), f, strings.Fields("list --kubeconfig "+config+flags))
		if want := "error: the API server " + server.URL + " (context " + context + ") is unreachable: dial tcp "; code != cmdutil.ExitFailed || !strings.HasPrefix(stderr.String(), want) {
			t.Errorf("got %d %q, want %q", code, stderr.String(), want)
		}
	}
	missing := &meta.NoKindMatchError{GroupKind: schema.GroupKind{Group: "workitem.dev", Kind: "WorkItem"}, SearchedVersions: []string{"v1alpha1"}}
	got, code := cmdutil.ClassifyError(missing, apierror.Server{Host: "https://10.0.0.1", Context: "prod"})
	if want := "the API server https://10.0.0.1 (context prod) does not have the required CRD; install the operator"; code != cmdutil.ExitFailed || !strings.HasPrefix(got, want) {
		t.Errorf("got %d %q, want %q", code, got, want)
	}
}
