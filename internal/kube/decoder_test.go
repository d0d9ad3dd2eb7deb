// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"slices"
	"strings"
	"testing"
	"testing/iotest"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// itemJSON has an unknown field, and one that differs from a known field only in case.
const itemJSON = `{"kind":"WorkItem","metadata":{"name":"a"},"spec":{"title":"Renew","Title":"other","future":[{}]}}`

func newDecodedItem() runtime.Object {
	return &v1alpha1.WorkItem{ObjectMeta: metav1.ObjectMeta{Name: "a"}, Spec: v1alpha1.WorkItemSpec{Title: "Renew"}}
}

func newItemDecoder(body io.Reader) streamDecoder {
	return newStreamDecoder(io.NopCloser(body), func() runtime.Object { return &v1alpha1.WorkItem{} })
}

func TestDecodeList(t *testing.T) {
	t.Parallel()
	for items, want := range map[string][]runtime.Object{
		"null":                                nil,
		"[]":                                  nil,
		"[" + itemJSON + "," + itemJSON + "]": {newDecodedItem(), newDecodedItem()},
	} {
		text := `{"items":` + items + `,"kind":"WorkItemList","metadata":{"continue":"next","resourceVersion":"7"}}`
		list, err := newItemDecoder(strings.NewReader(text)).decodeList(nil)
		if err != nil || list.Continue != "next" || list.ResourceVersion != "7" || !cmp.Equal(list.Items, want) {
			t.Errorf("decoded %s as %+v (%v)", text, list, err)
		}
		// An informer would treat the items that are missing from a truncated list as deleted.
		for n := range len(text) {
			if _, err := newItemDecoder(strings.NewReader(text[:n])).decodeList(nil); err == nil {
				t.Errorf("accepted the truncated list %s", text[:n])
			}
		}
	}
}

func TestDecodeListRejectsOtherResponses(t *testing.T) {
	t.Parallel()
	for _, text := range []string{"null", "{}", "[]", "<html>", `{"items":{}}`, `{"items":[{"spec":1}]}`} {
		if _, err := newItemDecoder(strings.NewReader(text)).decodeList(nil); err == nil {
			t.Errorf("accepted %s", text)
		}
	}
}

func TestDecodeWatchEvent(t *testing.T) {
	t.Parallel()
	const expired = `{"kind":"Status","status":"Failure","code":410}`
	status := &metav1.Status{Status: metav1.StatusFailure, Code: 410}
	for text, want := range map[string]watch.Event{
		`{"type":"ADDED","object":` + itemJSON + `}`:                {Type: watch.Added, Object: newDecodedItem()},
		`{"type":"MODIFIED","future":{},"object":` + itemJSON + `}`: {Type: watch.Modified, Object: newDecodedItem()},
		`{"object":` + itemJSON + `,"type":"DELETED"}`:              {Type: watch.Deleted, Object: newDecodedItem()},
		`{"type":"BOOKMARK","object":{}}`:                           {Type: watch.Bookmark, Object: &v1alpha1.WorkItem{}},
		`{"type":"ERROR","object":` + expired + `}`:                 {Type: watch.Error, Object: status},
		`{"object":` + expired + `,"type":"ERROR"}`:                 {Type: watch.Error, Object: status},
	} {
		d := newItemDecoder(iotest.OneByteReader(strings.NewReader(text + "\n" + text + "\n")))
		for range 2 {
			eventType, obj, err := d.Decode()
			if err != nil || !cmp.Equal(watch.Event{Type: eventType, Object: obj}, want) {
				t.Errorf("decoded %s as %s %+v (%v)", text, eventType, obj, err)
			}
		}
		// After any other error, the informer would list all objects again.
		for n := range len(text) {
			_, _, err := newItemDecoder(strings.NewReader(text[:n])).Decode()
			if !errors.Is(err, io.EOF) && !errors.Is(err, io.ErrUnexpectedEOF) {
				t.Errorf("got %v for the truncated event %s, want the end of the stream", err, text[:n])
			}
		}
	}
}

func TestDecodeWatchEventDoesNotWaitForTheNext(t *testing.T) {
	t.Parallel()
	event, next := strings.NewReader(`{"type":"ADDED","object":`+itemJSON+`}`), strings.NewReader("\n")
	if _, _, err := newItemDecoder(io.MultiReader(event, next)).Decode(); err != nil || next.Len() == 0 {
		t.Errorf("the decoder failed or read past the event: %v", err)
	}
}

func TestDecodeRejectsInvalidWatchEvents(t *testing.T) {
	t.Parallel()
	for _, text := range []string{"null", "{}", `{"type":"ADDED"}`, `{"type":"OTHER","object":{}}`, `{"type":"ADDED","object":{"spec":1}}`} {
		if _, _, err := newItemDecoder(strings.NewReader(text)).Decode(); err == nil {
			t.Errorf("accepted %s", text)
		}
	}
}

// FuzzDecodeList compares the decoder with encoding/json. It compares the text of each item, because decoding
// that is left to a library.
func FuzzDecodeList(f *testing.F) {
	for _, items := range []string{"null", "[]", "[" + itemJSON + "," + itemJSON + "]", `[null,{"a":"\ud83d\u0000"}]`, `[{}],"items":[]`} {
		f.Add(`{"items":` + items + `,"kind":"WorkItemList","metadata":{"continue":"next","resourceVersion":"7"}}`)
	}
	f.Fuzz(func(t *testing.T, text string) {
		got, err := newStreamDecoder(io.NopCloser(strings.NewReader(text)), func() runtime.Object { return &rawObject{} }).decodeList(nil)
		var (
			fields   map[string]json.RawMessage
			items    []json.RawMessage
			metadata map[string]any
		)
		wantErr := json.NewDecoder(strings.NewReader(text)).Decode(&fields)
		if wantErr == nil && fields["items"] != nil {
			wantErr = json.Unmarshal(fields["items"], &items)
		}
		if wantErr != nil || err != nil {
			if err == nil {
				t.Fatalf("accepted a list that encoding/json rejects: %v", wantErr)
			}
			isPlain := json.Unmarshal(fields["metadata"], &metadata) == nil && cmp.Equal(metadata, map[string]any{"continue": "next", "resourceVersion": "7"})
			if canonical, _ := json.Marshal(fields); wantErr == nil && isPlain && string(canonical) == text {
				t.Fatalf("rejected a valid list: %v", err)
			}
			return
		}
		if !slices.EqualFunc(got.Items, items, func(obj runtime.Object, want json.RawMessage) bool {
			return bytes.Equal(obj.(*rawObject).RawMessage, want)
		}) {
			t.Fatalf("decoded %d items that differ from %s", len(got.Items), items)
		}
	})
}

// rawObject keeps the JSON that it was decoded from.
type rawObject struct {
	metav1.Status
	json.RawMessage
}
