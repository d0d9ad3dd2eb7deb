// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"

	metainternalversion "k8s.io/apimachinery/pkg/apis/meta/internalversion"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/tools/cache"
	kjson "sigs.k8s.io/json"
)

// streamDecoder decodes a JSON list or watch response whose objects have a known type. It uses the same JSON library as
// client-go: field names are case-sensitive, and unknown fields are ignored.
type streamDecoder struct {
	body      io.Closer
	json      kjson.Decoder
	newObject func() runtime.Object
}

var _ watch.Decoder = streamDecoder{}

func newStreamDecoder(body io.ReadCloser, newObject func() runtime.Object) streamDecoder {
	return streamDecoder{body: body, json: kjson.NewDecoderCaseSensitivePreserveInts(body), newObject: newObject}
}

// decodeList decodes and transforms one item at a time, while the API server is still sending the next ones.
func (d streamDecoder) decodeList(transform cache.TransformFunc) (*metainternalversion.List, error) {
	list := &metainternalversion.List{}
	decodeItem := func() error {
		obj := d.newObject()
		if err := decodeWithoutKind(obj, d.json.Decode); err != nil {
			return err
		}
		obj, err := applyTransform(transform, obj)
		list.Items = append(list.Items, obj)
		return err
	}
	err := d.decodeFields(func(name string) error {
		switch name {
		case "metadata":
			return d.json.Decode(&list.ListMeta)
		case "items":
			list.Items = nil // The last of several fields wins, as in encoding/json.
			return d.decodeElements('[', decodeItem)
		}
		return d.json.Decode(&json.RawMessage{}) // Skip any other field.
	})
	if err == nil && list.ResourceVersion == "" {
		// Any other JSON object would pass for an empty list, and the informer would drop all its objects.
		err = errors.New("the response has no resourceVersion")
	}
	return list, err
}

// Decode implements watch.Decoder. It does not wrap errors, because the caller compares them with io.EOF.
func (d streamDecoder) Decode() (watch.EventType, runtime.Object, error) {
	var (
		eventType watch.EventType
		obj       runtime.Object
		// early is an object that precedes the event type, which determines its Go type.
		early json.RawMessage
	)
	err := d.decodeFields(func(name string) (err error) {
		switch name {
		case "type":
			return d.json.Decode(&eventType)
		case "object":
			if eventType == "" {
				return d.json.Decode(&early)
			}
			obj, err = d.decodeEventObject(eventType, d.json.Decode)
			return err
		}
		return d.json.Decode(&json.RawMessage{}) // Skip any other field.
	})
	if err == nil && obj == nil {
		decodeEarly := func(into any) error { return kjson.UnmarshalCaseSensitivePreserveInts(early, into) }
		obj, err = d.decodeEventObject(eventType, decodeEarly)
	}
	return eventType, obj, err
}

// Close implements watch.Decoder.
func (d streamDecoder) Close() { _ = d.body.Close() }

func (d streamDecoder) decodeEventObject(eventType watch.EventType, decode func(into any) error) (runtime.Object, error) {
	switch eventType {
	case watch.Added, watch.Modified, watch.Deleted, watch.Bookmark:
		obj := d.newObject()
		return obj, decodeWithoutKind(obj, decode)
	case watch.Error:
		status := &metav1.Status{}
		return status, decodeWithoutKind(status, decode)
	}
	return nil, fmt.Errorf("invalid watch event type %q", eventType)
}

// decodeWithoutKind decodes obj and clears its kind, as client-go does.
func decodeWithoutKind(obj runtime.Object, decode func(into any) error) error {
	err := decode(obj)
	obj.GetObjectKind().SetGroupVersionKind(schema.GroupVersionKind{})
	return err
}

// decodeFields reads a JSON object. decodeValue must consume the value of the named field.
func (d streamDecoder) decodeFields(decodeValue func(name string) error) error {
	return d.decodeElements('{', func() error {
		token, err := d.json.Token()
		if err != nil {
			return err
		}
		name, _ := token.(string) // Token fails if a field name is not a string.
		return decodeValue(name)
	})
}

// decodeElements reads a JSON array or object, or null, and calls decodeElement for each element.
func (d streamDecoder) decodeElements(opening json.Delim, decodeElement func() error) error {
	token, err := d.json.Token()
	if err != nil {
		return err
	}
	if token == nil {
		return nil // The value is null.
	}
	if token != opening {
		return fmt.Errorf("found %q instead of %q", token, opening)
	}
	for d.json.More() {
		if err := decodeElement(); err != nil {
			return err
		}
	}
	// This is the closing delimiter, or the error that ended the loop.
	_, err = d.json.Token()
	return err
}
