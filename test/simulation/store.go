// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package simulation

import (
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// objects holds objects by kind and key. They are never modified in place.
type objects map[string]map[client.ObjectKey]client.Object

func kindOf(obj any) string { return strings.TrimSuffix(reflect.TypeOf(obj).Elem().Name(), "List") }

func (o objects) put(obj client.Object) {
	kind := kindOf(obj)
	if o[kind] == nil {
		o[kind] = map[client.ObjectKey]client.Object{}
	}
	o[kind][client.ObjectKeyFromObject(obj)] = obj
}

func (o objects) find(like client.Object, key client.ObjectKey) (client.Object, error) {
	if obj := o[kindOf(like)][key]; obj != nil {
		return obj, nil
	}
	return nil, apierrors.NewNotFound(schema.GroupResource{Resource: kindOf(like)}, key.Name)
}

// list returns the objects of a kind in a fixed order.
func (o objects) list(kind string) []client.Object {
	return slices.SortedFunc(maps.Values(o[kind]), func(a, b client.Object) int { return strings.Compare(a.GetName(), b.GetName()) })
}

func copyObject[T client.Object](obj T) T { return obj.DeepCopyObject().(T) } //nolint:forcetypeassert // A copy has the same type.

func fieldOf(obj any, name string) reflect.Value {
	return reflect.ValueOf(obj).Elem().FieldByName(name)
}

// change is a watch event. before is nil for a creation, and after for a deletion.
type change struct{ before, after client.Object }

// store is an API server with optimistic concurrency, generations, status subresources and garbage collection. The
// caller holds world.mu.
type store struct {
	objects objects
	version int
	uids    int
	watch   func(kind string, c change)
}

func (s *store) commit(before, after client.Object) {
	s.version++
	after.SetResourceVersion(strconv.Itoa(s.version))
	s.objects.put(after)
	s.watch(kindOf(after), change{before, after})
}

func (s *store) create(obj client.Object) error {
	if _, err := s.objects.find(obj, client.ObjectKeyFromObject(obj)); err == nil {
		return apierrors.NewAlreadyExists(schema.GroupResource{Resource: kindOf(obj)}, obj.GetName())
	}
	s.uids++
	obj.SetUID(types.UID(fmt.Sprintf("u%d", s.uids)))
	obj.SetGeneration(1)
	obj.SetCreationTimestamp(metav1.NewTime(time.Now().Truncate(time.Second)))
	if status := fieldOf(obj, "Status"); status.IsValid() {
		status.SetZero()
		status.FieldByName("ObservedGeneration").SetInt(-1)
	}
	s.commit(nil, copyObject(obj))
	obj.SetResourceVersion(strconv.Itoa(s.version))
	return nil
}

// update writes either the status of an object or everything else.
func (s *store) update(obj client.Object, isStatus bool) error {
	before, err := s.findVersion(obj, obj.GetUID(), obj.GetResourceVersion())
	if err != nil {
		return err
	}
	rest, status := obj, before
	if isStatus {
		rest, status = before, obj
	}
	after := copyObject(rest)
	if field := fieldOf(after, "Status"); field.IsValid() {
		field.Set(fieldOf(copyObject(status), "Status"))
	}
	if !isStatus && !reflect.DeepEqual(fieldOf(before, "Spec").Interface(), fieldOf(after, "Spec").Interface()) {
		after.SetGeneration(before.GetGeneration() + 1)
		after.SetManagedFields([]metav1.ManagedFieldsEntry{{ // The views read the time of the last edit from it.
			Manager: "user", Operation: metav1.ManagedFieldsOperationUpdate, APIVersion: v1alpha1.GroupVersion.String(),
			Time: new(metav1.Now()), FieldsType: "FieldsV1", FieldsV1: metav1.NewFieldsV1(`{"f:spec":{}}`),
		}})
	}
	s.commit(before, after)
	obj.SetResourceVersion(after.GetResourceVersion())
	return nil
}

// apply creates an object, or replaces its spec.
func (s *store) apply(obj client.Object) error {
	stored := s.objects[kindOf(obj)][client.ObjectKeyFromObject(obj)]
	if stored == nil {
		return s.create(obj)
	}
	fieldOf(obj, "ObjectMeta").Set(fieldOf(copyObject(stored), "ObjectMeta"))
	return s.update(obj, false)
}

// findVersion returns the stored object if it meets the preconditions that are not empty.
func (s *store) findVersion(obj client.Object, uid types.UID, version string) (client.Object, error) {
	stored, err := s.objects.find(obj, client.ObjectKeyFromObject(obj))
	if err != nil {
		return nil, err
	}
	if (uid != "" && uid != stored.GetUID()) || (version != "" && version != stored.GetResourceVersion()) {
		return nil, apierrors.NewConflict(schema.GroupResource{Resource: kindOf(obj)}, obj.GetName(), errors.New("the object has been modified"))
	}
	return stored, nil
}

func (s *store) remove(stored client.Object) {
	delete(s.objects[kindOf(stored)], client.ObjectKeyFromObject(stored))
	s.watch(kindOf(stored), change{before: stored})
}

const kindLease = "Lease"

// collectGarbage deletes the objects whose owner is gone.
func (s *store) collectGarbage() {
	for _, kind := range []string{v1alpha1.KindNotificationOutbox, kindLease} {
		for _, obj := range s.objects.list(kind) {
			for _, ref := range obj.GetOwnerReferences() {
				owner := s.objects[ref.Kind][client.ObjectKey{Namespace: obj.GetNamespace(), Name: ref.Name}]
				if owner == nil || owner.GetUID() != ref.UID {
					s.remove(obj)
				}
			}
		}
	}
}
