// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// One refusal amid accepted calls speaks for its notification; several in a row, and one for a
// limit, speak for the provider.
func TestOneRefusalSpeaksForItsNotification(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		b := newBench(t)
		provider := wrappers.MakeProvider("hook", "ops").Obj()
		answer := func(res outcome.Result) (alone bool) {
			t.Helper()
			p := b.must(provider, "a", 16)
			b.turn(p)
			alone = p.othersAccepted(res)
			p.done(res)
			return alone
		}
		busy, minute := asking(503, time.Second), time.Minute
		steps := []struct {
			name string
			res  outcome.Result
			want bool
		}{
			{"the first answer of all", busy, false},
			{"accepted", well, false},
			{"one amid accepted calls", busy, true},
			{"a second one", asking(425, time.Second), true},
			{"a third one", busy, false},
			{"accepted again", well, false},
			{"one again", busy, true},
			{"a limit", asking(429, 0), false},
		}
		for _, step := range steps {
			if got := answer(step.res); got != step.want {
				t.Errorf("%s: speaks for its notification alone: %t, want %t", step.name, got, step.want)
			}
		}
		time.Sleep(2 * minute)
		if answer(busy) {
			t.Error("a refusal two minutes after the last accepted call speaks for its notification alone")
		}
	})
}
