// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package simulation

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"maps"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"testing/synctest"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/watch"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// In a world with classes, each item has a class of its own name, which gets the edits of its settings. The oracle knows nothing of
// classes, so it expects what the same edits of the spec would send, and nothing from a deletion.

// maxClassEvents exceeds the changes of one sequence, because a process that has not started its watch reads none.
const maxClassEvents = 1024

// classes has the classes of a world, by name.
type classes struct {
	// stored are those in the API server. deleted are those that come back with the next edit or restore.
	stored, deleted map[string]v1alpha1.WorkItemClassSpec
	backup          map[string]v1alpha1.WorkItemClassSpec
	version         int
	// edits and deletions count the changes that a manager could see.
	edits, deletions int
}

func newClasses() *classes {
	return &classes{stored: map[string]v1alpha1.WorkItemClassSpec{}, deleted: map[string]v1alpha1.WorkItemClassSpec{}}
}

// moveToClass moves the settings of an item to its class, if the world has classes.
func (w *world) moveToClass(item *v1alpha1.WorkItem) *v1alpha1.WorkItem {
	spec := &item.Spec
	if w.classes == nil || spec.Notify == nil {
		return item
	}
	w.applyClass(item.Name, v1alpha1.WorkItemClassSpec{
		Notify: spec.Notify, Reminders: spec.Reminders, RepeatEvery: spec.RepeatEvery, Escalations: spec.Escalations,
	})
	spec.ClassName = item.Name
	spec.Notify, spec.Reminders, spec.Escalations = nil, nil, nil
	spec.RepeatEvery = ""
	return item
}

// copyFromClass is the reverse of moveToClass.
func (w *world) copyFromClass(spec *v1alpha1.WorkItemSpec) {
	if spec.ClassName == "" {
		return
	}
	w.recreateClasses()
	w.classes.edits++
	class := w.classes.stored[spec.ClassName]
	spec.Notify, spec.Reminders, spec.Escalations = class.Notify, class.Reminders, class.Escalations
	spec.RepeatEvery = class.RepeatEvery
}

func (w *world) applyClass(name string, spec v1alpha1.WorkItemClassSpec) {
	eventType := watch.Added
	if _, exists := w.classes.stored[name]; exists {
		eventType = watch.Modified
	}
	delete(w.classes.deleted, name)
	w.classes.stored[name] = spec
	w.announceClass(eventType, name, spec)
}

// deleteObservedClass deletes the class of an item that has its values. An edit that no manager has seen would be lost with it.
func (w *world) deleteObservedClass(item *v1alpha1.WorkItem) {
	if w.classes == nil {
		return
	}
	spec, exists := w.classes.stored[item.Name]
	inherited := item.Status.Inherited
	if !exists || inherited == nil || !equality.Semantic.DeepEqual(inherited.Settings, v1alpha1.Settings(spec)) {
		return
	}
	delete(w.classes.stored, item.Name)
	w.classes.deleted[item.Name] = spec
	w.classes.deletions++
	w.announceClass(watch.Deleted, item.Name, spec)
}

func (w *world) recreateClasses() {
	for _, name := range slices.Sorted(maps.Keys(w.classes.deleted)) {
		w.applyClass(name, w.classes.deleted[name])
	}
}

func (w *world) backUpClasses() {
	if w.classes != nil {
		w.recreateClasses()
		w.classes.backup = maps.Clone(w.classes.stored)
	}
}

// restoreClasses needs no events, because no manager runs during a restore.
func (w *world) restoreClasses() {
	if w.classes != nil {
		w.classes.stored = maps.Clone(w.classes.backup)
		clear(w.classes.deleted)
	}
}

func (c *classes) newObject(name string, spec v1alpha1.WorkItemClassSpec) v1alpha1.WorkItemClass {
	return v1alpha1.WorkItemClass{
		APIVersion: v1alpha1.GroupVersion.String(), Kind: v1alpha1.KindWorkItemClass,
		Name: name, ResourceVersion: strconv.Itoa(c.version), Spec: spec,
	}
}

// announceClass lets each replica handle a watch event in turn.
func (w *world) announceClass(eventType watch.EventType, name string, spec v1alpha1.WorkItemClassSpec) {
	w.classes.version++
	event, _ := json.Marshal(map[string]any{"type": eventType, "object": w.classes.newObject(name, spec)}) //nolint:errchkjson // API types encode.
	for _, p := range w.processes {
		p.classEvents <- event
		synctest.Wait()
	}
}

// clusterServer serves the classes, and the items' namespace, which never changes.
type clusterServer struct{ *process }

// RoundTrip implements http.RoundTripper.
func (s clusterServer) RoundTrip(req *http.Request) (*http.Response, error) {
	isForClasses := strings.HasSuffix(req.URL.Path, "/workitemclasses")
	isWatch := req.URL.Query().Has("watch")
	switch {
	case isForClasses && isWatch:
		response := newResponse(http.StatusOK, "")
		// The API server ends a watch at its timeout. Otherwise the informer would list again, after a backoff that no seed controls.
		timeout, _ := strconv.Atoi(req.URL.Query().Get("timeoutSeconds")) // An informer always sets it.
		ctx, stop := context.WithTimeout(req.Context(), time.Duration(timeout)*time.Second)
		response.Body = &classWatch{events: s.classEvents, done: ctx.Done(), stop: stop}
		return response, nil
	case isForClasses:
		return s.listClasses()
	case isWatch:
		<-req.Context().Done()
		return nil, req.Context().Err()
	}
	return newResponse(http.StatusOK, `{"kind":"PartialObjectMetadataList","apiVersion":"meta.k8s.io/v1","metadata":{"resourceVersion":"1"},`+
		`"items":[{"metadata":{"name":"`+itemNamespace+`","labels":{"paged":"true"}}}]}`), nil
}

func (s clusterServer) listClasses() (*http.Response, error) {
	for len(s.classEvents) > 0 {
		<-s.classEvents // The list includes these changes.
	}
	list := v1alpha1.WorkItemClassList{APIVersion: v1alpha1.GroupVersion.String(), Kind: "WorkItemClassList", ResourceVersion: "1"}
	if c := s.world.classes; c != nil {
		for _, name := range slices.Sorted(maps.Keys(c.stored)) {
			list.Items = append(list.Items, c.newObject(name, c.stored[name]))
		}
	}
	encoded, err := json.Marshal(list)
	return newResponse(http.StatusOK, string(encoded)), err
}

// classWatch is the body of a watch. Once it is closed, it leaves the events to the next one.
type classWatch struct {
	events <-chan []byte
	done   <-chan struct{}
	stop   context.CancelFunc
	unread bytes.Buffer
}

// Read implements io.Reader.
func (w *classWatch) Read(into []byte) (int, error) {
	if w.unread.Len() == 0 {
		select {
		case event := <-w.events:
			w.unread.Write(event)
		case <-w.done:
			return 0, io.EOF
		}
	}
	return w.unread.Read(into)
}

// Close implements io.Closer.
func (w *classWatch) Close() error {
	w.stop()
	return nil
}
