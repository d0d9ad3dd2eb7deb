// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package itempage_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

func TestLinkShowsAnEnteredNameAsTheActorAndNotAsANote(t *testing.T) {
	t.Parallel()
	for kind, verb := range map[string]string{"have": "Acknowledged", "hour": "UTC", "done": "Completed"} {
		t.Run(kind, func(t *testing.T) {
			runWithFixture(t, func(s *fixture) {
				s.submitForm(s.openPage(), kind, "name", "Bob")
				_, page := s.request(http.MethodGet, s.grant.Token(keys), nil)
				text, _, _ := strings.Cut(page, "<!doctype")
				want := verb + " by Bob (unverified, via pager link)"
				if !strings.Contains(text, want) || strings.Count(text, "Bob") != 1 {
					s.Errorf("want the name only in %q:\n%s", want, text)
				}
			})
		})
	}
}

func TestLinkOmitsTheSignInPrefix(t *testing.T) {
	t.Parallel()
	actions := map[string]func(*v1alpha1.WorkItem, deadline.Author){
		"acknowledged": func(item *v1alpha1.WorkItem, a deadline.Author) {
			item.Generation++
			item.Spec.Acknowledgement = &v1alpha1.Acknowledgement{By: a.By, Occurrence: 1, Phase: v1alpha1.PhaseOverdue}
		},
		"snoozed": func(item *v1alpha1.WorkItem, a deadline.Author) {
			deadline.SetSnooze(item, apiutil.Timestamp(a.Time.Add(time.Hour)))
			deadline.Attribute(item, v1alpha1.ActionSnoozed, a)
		},
		"completed": func(item *v1alpha1.WorkItem, a deadline.Author) { deadline.Complete(item, item.Spec.DueTime, a) },
		"renewed": func(item *v1alpha1.WorkItem, a deadline.Author) {
			item.Status.OccurrenceTime = item.Spec.DueTime
			deadline.Renew(item, apiutil.Timestamp(a.Time.AddDate(1, 0, 0)), a)
		},
		"reopened by a manifest": func(item *v1alpha1.WorkItem, a deadline.Author) {
			deadline.Complete(item, item.Spec.DueTime, a)
			item.Spec.State = v1alpha1.StateActive
		},
	}
	for recorded, want := range map[string]string{
		"oidc:ada@example.com":          "ada@example.com",
		"oidc:ada":                      "ada",
		"corp:ada@example.com":          "ada@example.com",
		"ada@example.com":               "ada@example.com",
		"oidc":                          "oidc",
		"kube:admin":                    "kube:admin",
		"system:serviceaccount:ops:bot": "system:serviceaccount:ops:bot",
		"https://id.example#ada@corp":   "https://id.example#ada@corp",
		"link:mail":                     "a recipient (via mail link)",
		"":                              "an unknown user",
	} {
		for name, act := range actions {
			if recorded == "" && name == "snoozed" {
				continue // A snooze without a user or a note has no record.
			}
			t.Run(name+" by "+recorded, func(t *testing.T) {
				runWithFixture(t, func(s *fixture) {
					_, page := s.request(http.MethodGet, s.grant.Token(keys), nil)
					if !strings.Contains(page, " by "+want) {
						s.Errorf("want the actor %q:\n%s", want, visibleText(page))
					}
				}, func(item *v1alpha1.WorkItem) { act(item, deadline.Author{By: recorded, Time: time.Now()}) })
			})
		}
	}
}
