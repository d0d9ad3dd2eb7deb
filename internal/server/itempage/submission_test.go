// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package itempage_test

import (
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

func (s *fixture) listRecordedNotes() []string {
	var notes []string
	for _, record := range s.getItem().Status.History.Actions {
		if record.Note != "" {
			notes = append(notes, apiutil.OmitLinkName(record.Note, record.LinkUser))
		}
	}
	return notes
}

// Two users of one link submit current, stale and repeated forms, while the controller runs only now and then.
func TestOnlyStoredSubmissionsSucceed(t *testing.T) {
	t.Parallel()
	type form struct{ seal, kind, user, note string }
	kinds := []string{"have", "release", "week", "done", "undo"}
	sequences := uint64(30)
	if testing.Short() {
		sequences = 10
	}
	for seed := range sequences {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			runWithFixture(t, func(s *fixture) {
				random := rand.New(rand.NewPCG(seed, 0))
				s.reconcileAfter(0)
				seals := map[string]string{"Ada": s.openPage(), "Bob": s.openPage()}
				var submitted []form
				var saved []string
				for i := 0; i < 40 && len(saved) < v1alpha1.MaxRecentActions; i++ {
					user := []string{"Ada", "Bob"}[random.IntN(2)]
					if _, page := s.request(http.MethodGet, s.grant.Token(keys), nil); random.IntN(3) > 0 {
						_, rest, _ := strings.Cut(page, `name="seal" value="`)
						seals[user], _, _ = strings.Cut(rest, `"`)
					}
					f := form{seals[user], kinds[random.IntN(len(kinds))], user, fmt.Sprint("note ", i)}
					if len(submitted) > 0 && random.IntN(4) == 0 {
						f = submitted[random.IntN(len(submitted))]
					}
					submitted = append(submitted, f)

					status, page := s.submitForm(f.seal, f.kind, "name", f.user, "note", f.note)
					wasSaved := slices.Contains(saved, f.note)
					isGreen := strings.Contains(page, `"news good"`)
					if isGreen != (status == http.StatusOK) || (wasSaved && !isGreen) {
						s.Fatalf("%+v, saved earlier: %t, got %d:\n%s", f, wasSaved, status, visibleText(page))
					}
					if isGreen && !wasSaved {
						saved = append(saved, f.note)
					}
					if s.writes != len(saved) {
						s.Fatalf("%+v: got %d writes, want one for each of %q", f, s.writes, saved)
					}
					time.Sleep(time.Duration(random.IntN(3)) * time.Second)
					if random.IntN(8) == 0 {
						s.reconcileAfter(0)
					}
				}
				s.reconcileAfter(0)
				if got := s.listRecordedNotes(); len(saved) == 0 || !slices.Equal(got, saved) {
					s.Errorf("the history has %q, want %q", got, saved)
				}
			}, func(item *v1alpha1.WorkItem) {
				item.Spec.DueTime = timeIn(day)
				item.Spec.Renewal = &v1alpha1.Renewal{Every: "1y"}
				item.Status = v1alpha1.WorkItemStatus{}
			})
		})
	}
}

func TestSameActionOfAnotherUserIsNoSuccess(t *testing.T) {
	runWithFixture(t, func(s *fixture) {
		ada, bob := s.openPage(), s.openPage()
		status, page := s.submitForm(ada, "done")
		s.expectPage(status, page, http.StatusOK, "Marked as done.")
		status, page = s.submitForm(bob, "done")
		s.expectPage(status, page, http.StatusConflict, "Your action was not saved.")
		if strings.Contains(page, `value="undo"`) {
			s.Error("the page offers to undo the other user's action")
		}
	})
}

func TestFormWithoutANonceIsAccepted(t *testing.T) {
	runWithFixture(t, func(s *fixture) {
		payload := fmt.Sprintf("%d.Overdue.%d", s.getItem().Generation, time.Now().Unix()) // As a163f13e sealed it.
		for range 2 {
			status, page := s.submitForm(payload+"."+s.grant.Seal(payload, keys), "have")
			s.expectPage(status, page, http.StatusOK, "Acknowledged.")
		}
	})
}

func TestReleaseKeepsItsNameAndTheWholeNote(t *testing.T) {
	runWithFixture(t, func(s *fixture) {
		_, page := s.submitForm(s.openPage(), "have", "name", "Ada", "note", "I take it")
		if !strings.Contains(page, `name="name" value="Ada"`) {
			s.Error("the name has to be entered again")
		}
		s.reconcileAfter(time.Second)
		note := strings.Repeat("休", 2000)
		s.submitForm(s.openPage(), "release", "name", "Ada", "note", note)
		s.reconcileAfter(time.Second)

		status, page := s.request(http.MethodGet, s.grant.Token(keys), nil)
		s.expectPage(status, page, http.StatusOK, "Acknowledgement by Ada (unverified, via pager link): I take it")
		s.expectPage(status, page, http.StatusOK, "Acknowledgement released by Ada (unverified, via pager link): "+note)
		if first := s.getItem().Status.History.Actions[0]; first.Until.Before(first.Time) {
			s.Errorf("the acknowledgement ends before it begins: %+v", first)
		}
	})
}

func TestUndoAsksForANameAndANote(t *testing.T) {
	runWithFixture(t, func(s *fixture) {
		s.submitForm(s.openPage(), "done")
		status, page := s.request(http.MethodGet, s.grant.Token(keys), nil)
		s.expectPage(status, page, http.StatusGone, `<input name="name"`)
		s.expectPage(status, page, http.StatusGone, `<textarea name="note"`)
	})
}
