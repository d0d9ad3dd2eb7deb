// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package httpcall_test

import (
	"testing"

	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
)

func TestEnvelopePreservesObjectBytes(t *testing.T) {
	t.Parallel()
	for object, want := range map[string]string{
		`{"text": "<&>"}` + "\r\n": `{"key":"a\"b<","n":1,"text": "<&>"}` + "\r\n",
		`{}`:                       `{"key":"a\"b<","n":1}`,
		` { } `:                    `{"key":"a\"b<","n":1 } `,
	} {
		got, err := httpcall.PrependMembers([]byte(object), httpcall.Member{Name: "key", Value: `a"b<`}, httpcall.Member{Name: "n", Value: 1})
		if err != nil || string(got) != want {
			t.Errorf("%q: got %q, %v, want %q", object, got, err, want)
		}
	}
	for _, object := range []string{"", "[]", `"text"`} {
		if got, err := httpcall.PrependMembers([]byte(object)); err == nil {
			t.Errorf("%q is not an object, but got %q", object, got)
		}
	}
}
