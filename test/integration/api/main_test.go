// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package api tests the CRDs against a real API server: validation and its messages, defaulting, and that the operator
// can decode every accepted object.
package api

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"testing"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/controlplane"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

const (
	crdDir     = "../../../config/crd/bases"
	samplesDir = "../../../config/samples"
	namespace  = "default"
)

// apiServer is a client for the API server that TestMain started.
var apiServer *rest.RESTClient

// plane is the control plane that TestMain started.
var plane *controlplane.Plane

func TestMain(m *testing.M) {
	code, err := runWithAPIServer(m)
	if err != nil {
		fmt.Fprintln(os.Stderr, "test/integration/api:", err)
		os.Exit(1) //nolint:forbidigo // TestMain is the main of the test binary.
	}
	os.Exit(code) //nolint:forbidigo // TestMain is the main of the test binary.
}

func runWithAPIServer(m *testing.M) (code int, err error) {
	if err := framework.LimitChildProcesses(); err != nil {
		return 0, err
	}
	ctx := context.Background()
	plane, err = controlplane.Start(ctx, controlplane.Options{
		CRDDirs: []string{crdDir},
		Logf:    func(format string, args ...any) { fmt.Fprintf(os.Stderr, format+"\n", args...) },
	})
	if err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, plane.Stop()) }()
	apiServer, err = newAPIServer(plane.Config())
	if err != nil {
		return 0, err
	}
	var crds apiextensionsv1.CustomResourceDefinitionList
	body, err := apiServer.Get().AbsPath("/apis/apiextensions.k8s.io/v1/customresourcedefinitions").DoRaw(ctx)
	err = errors.Join(err, json.Unmarshal(body, &crds))
	if err != nil {
		return 0, fmt.Errorf("listing the CRDs: %w", err)
	}
	if got, want := len(crds.Items), 6; got != want {
		return 0, fmt.Errorf("got %d CRDs from %s, want %d", got, crdDir, want)
	}
	return m.Run(), nil
}

// newAPIServer returns a client for raw bodies, so that no Go type or client-side conversion alters a manifest.
func newAPIServer(config *rest.Config) (*rest.RESTClient, error) {
	config.GroupVersion = &schema.GroupVersion{}
	config.NegotiatedSerializer = scheme.Codecs.WithoutConversion()
	if err := v1alpha1.AddToScheme(scheme.Scheme); err != nil {
		return nil, fmt.Errorf("register the types: %w", err)
	}
	client, err := rest.UnversionedRESTClientFor(config)
	if err != nil {
		return nil, fmt.Errorf("create a client: %w", err)
	}
	return client, nil
}
