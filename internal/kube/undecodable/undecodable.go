// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package undecodable names the stored objects that do not fit their Go types, such as those admitted by a laxer CRD.
//
// One such object fails a whole list, with an error that does not name it. controller-runtime has no option to replace the decoder,
// so this package repeats the failed request without types. The object is never skipped, because it would look deleted.
package undecodable

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"reflect"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/json"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/klog/v2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// maxNamed keeps a message short if a template has produced many undecodable objects.
const maxNamed = 5

// ErrObject is wrapped by each error that names objects.
var ErrObject = errors.New("cannot decode")

// scheme has only the operator's kinds. The API server decodes the built-in ones itself.
var scheme = runtime.NewScheme()

func init() { utilruntime.Must(v1alpha1.AddToScheme(scheme)) }

// Reader is a client.Reader whose errors name undecodable objects.
type Reader struct{ client.Reader }

// Get implements client.Reader.
func (r Reader) Get(ctx context.Context, key client.ObjectKey, obj client.Object, options ...client.GetOption) error {
	err := r.Reader.Get(ctx, key, obj, options...)
	kind, ok := suspectedKind(err, obj)
	if !ok {
		return err
	}
	stored := unstructured.Unstructured{}
	stored.SetGroupVersionKind(v1alpha1.GroupVersion.WithKind(kind))
	if r.Reader.Get(ctx, key, &stored, options...) != nil {
		return err
	}
	return nameObjects(err, []unstructured.Unstructured{stored})
}

// List implements client.Reader.
func (r Reader) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	err := r.Reader.List(ctx, list, options...)
	return Explain(ctx, r.Reader, err, list, options...)
}

// Explain returns an error that names the undecodable objects of a list that has failed with err. If it finds none, it returns err.
// example is the list, or an object of its kind.
func Explain(ctx context.Context, reader client.Reader, err error, example runtime.Object, options ...client.ListOption) error {
	kind, ok := suspectedKind(err, example)
	if !ok {
		return err
	}
	var stored unstructured.UnstructuredList
	stored.SetGroupVersionKind(v1alpha1.GroupVersion.WithKind(kind + "List"))
	if reader.List(ctx, &stored, options...) != nil {
		return err
	}
	return nameObjects(err, stored.Items)
}

// IsEvent reports whether a watch has ended at an undecodable object. client-go gives a lost connection the same status, so only
// the message shows it.
func IsEvent(event watch.Event) bool {
	return event.Type == watch.Error && strings.Contains(apierrors.FromObject(event.Object).Error(), "unable to decode watch event")
}

// suspectedKind returns the kind of an object or list of the operator's, if err may come from its decoder. Those errors have no
// common type.
func suspectedKind(err error, obj runtime.Object) (kind string, ok bool) {
	if err == nil {
		return "", false
	}
	if _, isResponse := errors.AsType[*apierrors.StatusError](err); isResponse {
		return "", false
	}
	if _, isNetworkError := errors.AsType[*url.Error](err); isNetworkError {
		return "", false
	}
	name := reflect.TypeOf(obj).Elem().Name()
	if scheme.KnownTypes(v1alpha1.GroupVersion)[name] == nil {
		return "", false
	}
	return strings.TrimSuffix(name, "List"), true
}

// nameObjects returns an error for the objects that cannot be decoded, or fallback if all can.
func nameObjects(fallback error, stored []unstructured.Unstructured) error {
	var failures []string
	for i := range stored {
		obj := &stored[i]
		if err := decode(obj); err != nil {
			failures = append(failures, fmt.Sprintf("%s %s: %v", obj.GetKind(), klog.KObj(obj), err))
		}
	}
	if len(failures) == 0 {
		return fallback
	}
	if len(failures) > maxNamed {
		failures = append(failures[:maxNamed], fmt.Sprintf("and %d more", len(failures)-maxNamed))
	}
	return fmt.Errorf("%w %s; correct the value with kubectl edit", ErrObject, strings.Join(failures, "; "))
}

func decode(stored *unstructured.Unstructured) error {
	typed, err := scheme.New(stored.GroupVersionKind())
	if err != nil {
		return err
	}
	data, err := stored.MarshalJSON()
	if err != nil {
		return err
	}
	return json.Unmarshal(data, typed)
}
