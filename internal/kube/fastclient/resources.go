// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package fastclient makes the manager's frequent requests for WorkItems and NotificationOutboxes with a faster JSON decoder.
//
// client-go scans a response four times and a watch event ten times, partly to find a kind that the caller already knows.
// controller-runtime has no option to replace the decoder, so this package has its own REST clients. They send the same requests
// and return the same results as controller-runtime's.
//
// A manager that watches several namespaces uses this package only for writes; see NewListWatches.
package fastclient

import (
	"fmt"
	"net/http"
	"reflect"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

type resource struct {
	client     rest.Interface
	name       string
	emptyList  runtime.Object
	parameters runtime.ParameterCodec
}

// newResources returns the resources by the type of their objects.
func newResources(cfg *rest.Config, httpClient *http.Client) (map[reflect.Type]*resource, error) {
	scheme := runtime.NewScheme()
	err := v1alpha1.AddToScheme(scheme)
	if err != nil {
		return nil, fmt.Errorf("creating a scheme: %w", err)
	}
	cfg = rest.CopyConfig(cfg)
	cfg.APIPath = "/apis"
	cfg.GroupVersion = &v1alpha1.GroupVersion
	if cfg.WarningHandler == nil && cfg.WarningHandlerWithContext == nil {
		cfg.WarningHandlerWithContext = log.NewKubeAPIWarningLogger(log.KubeAPIWarningLoggerOptions{})
	}
	if httpClient == nil {
		httpClient, err = rest.HTTPClientFor(cfg)
		if err != nil {
			return nil, fmt.Errorf("creating an HTTP client: %w", err)
		}
	}
	resources := map[reflect.Type]*resource{
		reflect.TypeFor[*v1alpha1.WorkItem]():           {name: "workitems", emptyList: &v1alpha1.WorkItemList{}},
		reflect.TypeFor[*v1alpha1.NotificationOutbox](): {name: "notificationoutboxes", emptyList: &v1alpha1.NotificationOutboxList{}},
	}
	for objectType, r := range resources {
		kind := v1alpha1.GroupVersion.WithKind(objectType.Elem().Name())
		cfg.NegotiatedSerializer = newCodecs(scheme, kind)
		r.parameters = runtime.NewParameterCodec(scheme)
		r.client, err = rest.RESTClientForConfigAndClient(cfg, httpClient)
		if err != nil {
			return nil, fmt.Errorf("creating the client for %s: %w", r.name, err)
		}
	}
	return resources, nil
}

func (r *resource) newRequest(method, namespace string, options runtime.Object) *rest.Request {
	return r.client.Verb(method).Namespace(namespace).Resource(r.name).VersionedParams(options, r.parameters)
}
