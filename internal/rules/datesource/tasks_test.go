// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datesource_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datesource"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/test/util/pemtest"
)

// syncCertificates applies the steps for an object with this data in 2027, and returns the items and the years of the active ones.
func syncCertificates(t *testing.T, items []*v1alpha1.WorkItem, expression string, data map[string]any) (_ []*v1alpha1.WorkItem, years string) {
	t.Helper()
	s, o := mustCompile(t, newSource(expression)), &datesource.Object{Name: "web", Content: data}
	task, _ := s.Evaluate(o)
	steps := s.PlanSteps(o, task, items, time.Date(2027, 1, 1, 0, 0, 0, 0, time.UTC))
	for _, change := range steps.Change {
		items[slices.Index(items, change.From)] = change.To
	}
	for _, task := range steps.Create {
		items = append(items, s.NewItem(o, task, "shop", func(string) bool { return false }))
	}
	for _, item := range items {
		if deadline.Wanted(item) == v1alpha1.StateActive {
			years += item.Spec.DueTime.Format(" 06")
		}
	}
	return items, strings.TrimSpace(years)
}

func TestItemsFollowTheirCertificates(t *testing.T) {
	t.Parallel()
	issue := func(name string, year int, issuer *pemtest.Issued) *pemtest.Issued {
		expiry := time.Date(year, 6, 1, 0, 0, 0, 0, time.UTC)
		return pemtest.IssueWithOpenSSL(t, pemtest.Request{CommonName: name, Expiry: expiry, IsCA: issuer == nil, Issuer: issuer})
	}
	root := issue("root", 2029, nil)
	ca, old, renewed := root.Certificate, issue("shop", 2028, root).Certificate, issue("shop", 2030, root).Certificate
	var items []*v1alpha1.WorkItem
	for _, step := range []struct{ what, chain, ca, want string }{
		{"issued", old, ca, "28"},
		{"renewal appended", old + renewed, ca, "28 30 29"},
		{"old leaf removed", renewed, ca, "30 29"},
		{"CA corrupt", renewed, ca[:200], "30 29"},
		{"CA removed", renewed, "", "30"},
		{"CA returns", renewed, ca, "30 29"},
	} {
		var got string
		items, got = syncCertificates(t, items, "certificateExpiries(object.chain, object.ca)", map[string]any{"chain": step.chain, "ca": step.ca})
		if got != step.want || len(items) > 3 {
			t.Fatalf("%s: got %d items, active for %q, want %q", step.what, len(items), got, step.want)
		}
	}
}

func TestACAThatExpiresWithItsLeafGetsAnItemAfterTheRenewal(t *testing.T) {
	t.Parallel()
	expiry := time.Date(2028, 6, 1, 0, 0, 0, 0, time.UTC)
	ca := pemtest.IssueWithOpenSSL(t, pemtest.Request{CommonName: "root", Expiry: expiry, IsCA: true})
	const want = "30 28"
	for _, state := range []v1alpha1.WorkItemState{v1alpha1.StateActive, v1alpha1.StateCompleted} {
		var items []*v1alpha1.WorkItem
		var got string
		for _, years := range []int{0, 2} {
			leaf := pemtest.IssueWithOpenSSL(t, pemtest.Request{CommonName: "shop", Expiry: expiry.AddDate(years, 0, 0), Issuer: ca})
			items, got = syncCertificates(t, items, "certificateExpiries(object.chain, object.ca)", map[string]any{"chain": leaf.Certificate, "ca": ca.Certificate})
			items[0].Spec.State = state
		}
		if got != want {
			t.Errorf("%s: got active items for %q, want %q", state, got, want)
		}
	}
}

func TestExpiredRootsDoNotUseUpTheLimit(t *testing.T) {
	t.Parallel()
	var bundle strings.Builder
	for year := 2015; year < 2045; year++ {
		root, _ := pemtest.NewCertificate(t, fmt.Sprint("root ", year), time.Date(year, 6, 1, 0, 0, 0, 0, time.UTC))
		bundle.WriteString(root)
	}
	items, years := syncCertificates(t, nil, "certificateExpiries(object.ca)", map[string]any{"ca": bundle.String()})
	if len(items) != 22 || !strings.HasSuffix(years, " 35 36") {
		t.Errorf("got items for %s, want those that have expired and the next ten", years)
	}
}
