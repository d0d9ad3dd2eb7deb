// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli_test

import (
	"encoding/json"
	"testing"
)

func TestCreateReadsTheDueTimeInTheGivenZone(t *testing.T) {
	t.Parallel()
	for due, want := range map[string]string{
		"2027-03-01":       "2027-02-28T22:00:00Z true Australia/Sydney",
		"2027-03-01T17:00": "2027-03-01T06:00:00Z false Australia/Sydney",
	} {
		s := newDayStory(t)
		s.run("create tax --due " + due + " " + inSydney)
		s.expectItem(want)
	}
}

func TestCreateStoresPeriodsAsTheyWereTyped(t *testing.T) {
	t.Parallel()
	s := newDayStory(t)
	s.run("create tax --due 1w1.5h --notify mail --remind 168h0m0s,2w,1mo --repeat 1.5h --renew 1w2d --escalate 1d=mail")
	spec, err := json.Marshal(s.GetItem("tax").Spec)
	if err != nil {
		t.Fatal(err)
	}
	s.expect("the spec", string(spec),
		`[{"before":"168h0m0s"},{"before":"2w"},{"before":"1mo"}]`, `"repeatEvery":"1.5h"`, `"every":"1w2d"`, `"after":"24h0m0s"`)
}
