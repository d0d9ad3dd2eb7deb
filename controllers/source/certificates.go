// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package source

import (
	"bytes"
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/dynamic"

	"github.com/workitem-operator/workitem-operator/internal/rules/certificate"
	"github.com/workitem-operator/workitem-operator/internal/rules/datesource"
)

// certificateClient reads Secrets or ConfigMaps. Nothing that it returns, errors included, can contain a private key.
type certificateClient struct {
	feedKey
	resource dynamic.ResourceInterface
}

func (c certificateClient) restrictOptions(o metav1.ListOptions) metav1.ListOptions {
	if c.isSecrets() {
		byType := fields.OneTermEqualSelector("type", c.secretType).String()
		o.FieldSelector = strings.TrimPrefix(o.FieldSelector+","+byType, ",")
	}
	return o
}

// listObjects filters one page. The informer's transform would run only after the last page, and keep the keys until then.
func (c certificateClient) listObjects(ctx context.Context, o metav1.ListOptions) (runtime.Object, error) {
	page, err := c.resource.List(ctx, c.restrictOptions(o))
	if err != nil {
		return nil, redactError(err)
	}
	for i := range page.Items {
		page.Items[i] = *c.filterObject(&page.Items[i])
	}
	return page, nil
}

func (c certificateClient) watchObjects(ctx context.Context, o metav1.ListOptions) (watch.Interface, error) {
	upstream, err := c.resource.Watch(ctx, c.restrictOptions(o))
	if err != nil {
		return nil, redactError(err)
	}
	// watch.Filter would leak its goroutine if the watch is stopped while an event is pending.
	events := make(chan watch.Event)
	proxy := watch.NewProxyWatcher(events)
	go func() {
		defer close(events)
		defer upstream.Stop()
		for event := range upstream.ResultChan() { // The caller cancels ctx when it stops the watch.
			select {
			case events <- c.filterEvent(event):
			case <-proxy.StopChan():
				return
			}
		}
	}()
	return proxy, nil
}

func (c certificateClient) filterEvent(event watch.Event) watch.Event {
	if object, ok := event.Object.(*unstructured.Unstructured); ok && event.Type != watch.Error {
		return watch.Event{Type: event.Type, Object: c.filterObject(object)}
	}
	return watch.Event{Type: watch.Error, Object: redactStatus(apierrors.FromObject(event.Object))}
}

// filterObject builds a new object from the certificates and the safe metadata of one.
func (c certificateClient) filterObject(object *unstructured.Unstructured) *unstructured.Unstructured {
	out := &unstructured.Unstructured{Object: map[string]any{}}
	for _, path := range datesource.ListKeptMetadata() {
		if value, isSet, _ := unstructured.NestedFieldNoCopy(object.Object, path...); isSet {
			_ = unstructured.SetNestedField(out.Object, value, path...) // The parents are maps.
		}
	}
	for _, field := range []string{"data", "binaryData"} {
		values, _ := object.Object[field].(map[string]any)
		isBase64 := c.isSecrets() || field == "binaryData"
		filtered := map[string]any{}
		for key, value := range values {
			if c.isSecrets() && !slices.Contains(strings.Fields(c.secretKeys), key) {
				continue
			}
			filtered[key] = filterValue(value, isBase64)
		}
		if len(filtered) > 0 {
			out.Object[field] = filtered
		}
	}
	return out
}

// filterValue returns the certificates in a value, in the encoding that the value has.
func filterValue(value any, isBase64 bool) string {
	text, _ := value.(string)
	if !isBase64 {
		return string(filterData([]byte(text)))
	}
	data, _ := base64.StdEncoding.DecodeString(text) // The API server encoded it.
	return base64.StdEncoding.EncodeToString(filterData(data))
}

// filterData replaces data without certificates by a marker, because an unreadable ca.crt is an error and an empty one is not.
func filterData(data []byte) []byte {
	filtered := certificate.Filter(data)
	if len(filtered) == 0 && len(bytes.TrimSpace(data)) > 0 {
		return []byte("?")
	}
	return filtered
}

// redactError removes the response from an error. client-go quotes a response that it cannot decode, or that has an unexpected status.
func redactError(err error) error {
	if _, isNetworkError := errors.AsType[*url.Error](err); isNetworkError {
		return err
	}
	for _, cause := range []error{context.Canceled, context.DeadlineExceeded} {
		if errors.Is(err, cause) {
			return cause
		}
	}
	return &apierrors.StatusError{ErrStatus: *redactStatus(err)}
}

// redactStatus keeps the codes by which the informer and the listWatcher choose how to retry.
func redactStatus(err error) *metav1.Status {
	const omitted = "; details are omitted because they could contain a private key"
	out := &metav1.Status{Status: metav1.StatusFailure, Message: "the response is incomplete or invalid" + omitted}
	status, ok := errors.AsType[*apierrors.StatusError](err)
	if !ok || apierrors.HasStatusCause(err, "ClientWatchDecoding") {
		return out
	}
	out.Code = status.ErrStatus.Code
	out.Reason = status.ErrStatus.Reason
	out.Message = fmt.Sprintf("the API server responded with %d%s", out.Code, omitted)
	if apierrors.HasStatusCause(err, metav1.CauseTypeResourceVersionTooLarge) {
		out.Details = &metav1.StatusDetails{Causes: []metav1.StatusCause{{Type: metav1.CauseTypeResourceVersionTooLarge}}}
	}
	return out
}
