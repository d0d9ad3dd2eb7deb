// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package snapshot

import (
	"encoding/json"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Write is the last write of a field, as metadata.managedFields tell it.
type Write struct {
	// By is the client that wrote it: a program, not a person.
	By string
	// At is when that client last wrote anything of the object. The field was written then
	// or before.
	At time.Time
	// Besides are the other fields that this client owns, by their names. Where there are none,
	// At is when it wrote this one.
	Besides []string
}

// LastWrite finds who wrote a field last, such as "spec", "dueTime"; ok is false if
// nobody is known to have.
func LastWrite(obj metav1.Object, path ...string) (write Write, ok bool) {
	for _, m := range obj.GetManagedFields() {
		var at time.Time
		if m.Time != nil {
			at = m.Time.Time
		}
		if others, owned := findOwnedField(m.FieldsV1, path); owned && (!ok || at.After(write.At)) {
			write, ok = Write{By: m.Manager, At: at, Besides: others}, true
		}
	}
	return write, ok
}

// SpecWritten is when the spec of an object was last written, as far as is known: at its
// creation at the earliest.
func SpecWritten(obj metav1.Object) time.Time {
	at := obj.GetCreationTimestamp().Time
	if w, ok := LastWrite(obj, "spec"); ok && w.At.After(at) {
		at = w.At
	}
	return at
}

// findOwnedField tells whether a field is in a set of fields, and what else is.
func findOwnedField(fields *metav1.FieldsV1, path []string) (others []string, owned bool) {
	if fields == nil {
		return nil, false
	}
	var set map[string]json.RawMessage
	if err := json.Unmarshal([]byte(fields.String()), &set); err != nil {
		return nil, false // Nobody is known to own anything.
	}
	for _, name := range path {
		inner, ok := set["f:"+name]
		if !ok {
			return nil, false
		}
		for key := range set {
			if other, isField := strings.CutPrefix(key, "f:"); isField && other != name {
				others = append(others, other)
			}
		}
		set = nil
		if err := json.Unmarshal(inner, &set); err != nil {
			return nil, false
		}
		if len(set) == 0 {
			break // It is owned as a whole, with everything in it.
		}
	}
	slices.Sort(others)
	return others, true
}
