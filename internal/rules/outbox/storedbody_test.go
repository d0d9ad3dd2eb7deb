// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox_test

import (
	"testing"

	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
)

func TestStoredBodyIsFoundInTheCacheAndClearedOnce(t *testing.T) {
	t.Parallel()
	const rootFailure = "the receiver returned HTTP 200; editing the thread's first message failed: the receiver returned HTTP 500: oops"
	for stored, want := range map[string]string{
		`the receiver returned HTTP 200: {"session": "tok"}`:      "the receiver returned HTTP 200",
		"the provider answered 202: ok":                           "the provider answered 202",
		"the receiver returned HTTP 204":                          "the receiver returned HTTP 204",
		"the receiver returned HTTP 201 and created the ticket 7": "the receiver returned HTTP 201 and created the ticket 7",
		rootFailure: rootFailure,
	} {
		provider := makeProvider().Obj()
		_, _, ob := newItemAndOutbox(provider)
		res := httpcall.FromStatus(200)
		res.Message = stored
		ob.Status = outbox.RecordOutcome(ob, provider, outbox.RunningAttempt{Number: 1, At: noon}, res, noon, noon)

		cached := ob.DeepCopy()
		for range 2 {
			outbox.Trim(cached)
			if got := outbox.HasStoredBody(cached); got != (stored != want) {
				t.Errorf("%q: the cached outbox has a body: %t, want %t", stored, got, !got)
			}
		}
		ob.Status = outbox.ClearStoredBody(ob)
		for _, got := range []string{apiutil.DeliveredCondition(&ob.Status).Message, ob.Status.LastAttempt.Message, ob.Status.History[0].Message} {
			if got != want {
				t.Errorf("got %q, want %q", got, want)
			}
		}
		if outbox.HasStoredBody(ob) {
			t.Errorf("%q: a body is found again, want one write", stored)
		}
	}
}
