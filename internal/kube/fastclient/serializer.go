// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package fastclient

import (
	"errors"
	"io"
	"reflect"

	"github.com/go-json-experiment/json"
	"github.com/go-json-experiment/json/jsontext"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/runtime/serializer"
)

// jsonOptions accept what client-go accepts. Field names are case-sensitive in both.
var jsonOptions = json.JoinOptions(jsontext.AllowDuplicateNames(true), jsontext.AllowInvalidUTF8(true))

// codecs are the standard codecs with another JSON serializer.
type codecs struct {
	runtime.NegotiatedSerializer

	info runtime.SerializerInfo
}

func newCodecs(scheme *runtime.Scheme, kind schema.GroupVersionKind) codecs {
	standard := serializer.NewCodecFactory(scheme).WithoutConversion()
	info, _ := runtime.SerializerInfoForMediaType(standard.SupportedMediaTypes(), runtime.ContentTypeJSON)
	info.Serializer = objectSerializer{Serializer: info.Serializer, scheme: scheme, kind: kind}
	stream := info.StreamSerializer
	stream.Serializer = eventSerializer{stream.Serializer}
	stream.Framer = framer{stream.Framer}
	return codecs{NegotiatedSerializer: standard, info: info}
}

// SupportedMediaTypes implements runtime.NegotiatedSerializer.
func (c codecs) SupportedMediaTypes() []runtime.SerializerInfo {
	return []runtime.SerializerInfo{c.info}
}

// objectSerializer decodes the kind that it expects, and lists of it, in one pass. It leaves everything else, such as a Status or
// an invalid value, to the standard serializer, so that callers get the same errors.
type objectSerializer struct {
	runtime.Serializer

	scheme *runtime.Scheme
	kind   schema.GroupVersionKind
}

// Decode implements runtime.Decoder.
func (s objectSerializer) Decode(
	data []byte, defaults *schema.GroupVersionKind, into runtime.Object,
) (runtime.Object, *schema.GroupVersionKind, error) {
	obj := into
	if obj == nil {
		var err error
		obj, err = s.scheme.New(s.kind)
		if err != nil {
			return nil, nil, err
		}
	}
	// The response to a write is decoded into the object that was sent, which may have fields that the API server has dropped.
	value := reflect.ValueOf(obj).Elem()
	value.SetZero()
	err := json.Unmarshal(data, obj, jsonOptions)
	kind := obj.GetObjectKind().GroupVersionKind()
	expected := s.kind.GroupVersion().WithKind(value.Type().Name())
	if err == nil && kind == expected {
		return obj, &kind, nil
	}
	value.SetZero()
	return s.Serializer.Decode(data, defaults, into)
}

// eventSerializer decodes the envelope of a watch event, which has no kind to search for.
type eventSerializer struct{ runtime.Serializer }

// Decode implements runtime.Decoder.
func (s eventSerializer) Decode(
	data []byte, defaults *schema.GroupVersionKind, into runtime.Object,
) (runtime.Object, *schema.GroupVersionKind, error) {
	event, ok := into.(*metav1.WatchEvent)
	if !ok {
		return s.Serializer.Decode(data, defaults, into)
	}
	return event, defaults, json.Unmarshal(data, event, jsonOptions)
}

// framer splits a watch into its events.
type framer struct{ runtime.Framer }

// NewFrameReader implements runtime.Framer.
func (framer) NewFrameReader(body io.ReadCloser) io.ReadCloser {
	return &frameReader{Closer: body, decoder: jsontext.NewDecoder(body, jsonOptions)}
}

type frameReader struct {
	io.Closer

	decoder *jsontext.Decoder
	unread  []byte
}

// Read returns one event. If that does not fit, it returns io.ErrShortBuffer, and the next call continues the event.
func (r *frameReader) Read(buffer []byte) (int, error) {
	if len(r.unread) == 0 {
		event, err := r.decoder.ReadValue()
		if err != nil {
			// client-go recognizes a closed connection only by the bare error, such as io.ErrUnexpectedEOF.
			return 0, rootCause(err)
		}
		r.unread = event
	}
	n := copy(buffer, r.unread)
	r.unread = r.unread[n:]
	if len(r.unread) > 0 {
		return n, io.ErrShortBuffer
	}
	return n, nil
}

func rootCause(err error) error {
	for errors.Unwrap(err) != nil {
		err = errors.Unwrap(err)
	}
	return err
}
