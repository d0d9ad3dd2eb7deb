// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package boarditem

import (
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/action"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/history"
)

var (
	auckland, _ = v1alpha1.LoadZone("Pacific/Auckland")
	now         = time.Date(2027, 2, 20, 12, 0, 0, 0, auckland)
)

func newContract(settings Settings) *v1alpha1.WorkItem {
	return newContractFrom(Offer{Settings: settings})
}

func newContractFrom(offer Offer) *v1alpha1.WorkItem {
	values := Values{FieldTitle: "Lease", FieldDate: "2027-03-01", FieldOwner: "ada", FieldRenewal: "1y", FieldPriority: "Normal"}
	return Submission{Values: values, User: "oidc:eve", Time: now}.NewItem(offer)
}

func renew(item *v1alpha1.WorkItem) {
	deadline.Renew(item, deadline.DefaultNextDueTime(item, now.UTC()), deadline.Author{By: "ada", Time: now})
}

func changeField(item *v1alpha1.WorkItem, field, value string) Submission {
	values := ReadValues(item, auckland)
	values[field] = value
	return Submission{Values: values, User: "oidc:eve", Time: now}
}

func TestYearlyItemKeepsItsDayWhenRenewedInAnotherZone(t *testing.T) {
	item := newContract(Settings{})
	for year := 2027; year < 2034; year++ {
		if want := time.Date(year, 3, 1, 9, 0, 0, 0, auckland); !deadline.CurrentDueTime(item).Time.Equal(want) {
			t.Fatalf("got the due time %v, want %v", deadline.CurrentDueTime(item), want)
		}
		renew(item)
	}
}

func TestEditsAfterUserActions(t *testing.T) {
	later := apiutil.Timestamp(time.Date(2029, 1, 1, 9, 0, 0, 0, auckland))
	for name, prepare := range map[string]func(*v1alpha1.WorkItem){
		"new":         func(*v1alpha1.WorkItem) {},
		"renewed":     renew,
		"rescheduled": func(item *v1alpha1.WorkItem) { deadline.Reschedule(item, later, now) },
		"snoozed":     func(item *v1alpha1.WorkItem) { deadline.SetSnooze(item, later) },
	} {
		t.Run(name, func(t *testing.T) {
			item := newContract(Settings{})
			item.Spec.Description = "One\r\nTwo\n"
			prepare(item)

			s := changeField(item, FieldTitle, "Office lease")
			want := item.Spec
			want.Title = "Office lease"
			if got := s.ApplyActions(s.EditDefinition(item)).Spec; !equality.Semantic.DeepEqual(got, want) {
				t.Errorf("a new title gives %+v, want %+v", got, want)
			}

			// July has another offset from UTC than March.
			moved := changeField(item, FieldDate, "2028-07-01").ApplyActions(item)
			due := time.Date(2028, 7, 1, 9, 0, 0, 0, auckland)
			if d := deadline.Of(moved); !d.IsActive() || !d.AlertTime.Time.Equal(due) || d.Warning != deadline.NoWarning {
				t.Errorf("got %+v, want an active deadline at %v without a warning", d, due)
			}
			if next := deadline.DefaultNextDueTime(moved, now); !next.Time.Equal(due.AddDate(1, 0, 0)) {
				t.Errorf("got the next due time %v, want a year after %v", next, due)
			}

			// This is why the simulation needs no step for an edit.
			request := action.Request{Action: action.Reschedule{To: action.Date{Time: due}}, Actor: action.User{Name: "oidc:eve"}, Time: now}
			if want := action.Apply(item, request).Spec; !equality.Semantic.DeepEqual(&moved.Spec, want) {
				t.Errorf("a new date gives %+v, want the result of rescheduling, %+v", moved.Spec, want)
			}
		})
	}
}

func TestHistoryAttributesANewOwnerAndDateToTheEditor(t *testing.T) {
	item := newContract(Settings{})
	item.Status = v1alpha1.WorkItemStatus{UID: "uid", Phase: v1alpha1.PhaseOpen, Assignee: "ada", History: history.Of(item, now)}
	item.Generation = 2
	s := changeField(item, FieldDate, "2027-04-01")
	s.Values[FieldOwner] = "bob"
	actions := history.Of(s.ApplyActions(item), now).Actions
	if len(actions) != 2 || actions[0].By != s.User || actions[1].By != s.User {
		t.Errorf("got %+v, want two actions by %s", actions, s.User)
	}
}

func TestInvalidValuesAreReportedAtTheirField(t *testing.T) {
	item := newContract(Settings{})
	item.Spec.Assignee = "" // This is no problem unless the user changes it.
	renew(item)
	for field, values := range map[string][]string{
		FieldTitle:       {"", "\u200b", "a\x00", "a\xff", strings.Repeat("契", 257)},
		FieldDate:        {"", "tomorrow", "2028-02-30", "0028-03-01", "20280-03-01", "9999-12-31", "2027-03-01", "2027-02-25"},
		FieldOwner:       {strings.Repeat("a", 254)},
		FieldDescription: {"\x1b[0m", strings.Repeat("a", 4097)},
		FieldPriority:    {"Urgent"},
		FieldReminder:    {"soon"},
		FieldLink: {
			"javascript:void(0)", "ftp://example.com", "example.com", "//example.com", "https://", "https://ada:secret@example.com",
			"https://example.com/a b", "https://example.com/100%", "https://example.com/" + strings.Repeat("a", 1024),
		},
		FieldRenewal: {"0y", "1m"},
	} {
		for _, value := range values {
			problems := ValidateEdit(item, changeField(item, field, value).Values, auckland)
			if len(problems) != 1 || problems[field] == "" {
				t.Errorf("%s %q: got %v, want a problem with only that field", field, value, problems)
			}
		}
	}
}

func TestEditingALinkKeepsTheOthers(t *testing.T) {
	item := newContract(Settings{})
	first, second := v1alpha1.Link{URL: "https://example.com/1"}, v1alpha1.Link{URL: "https://example.com/2"}
	item.Spec.Links = []v1alpha1.Link{{URL: "https://example.com/old"}, second}
	for address, want := range map[string][]v1alpha1.Link{first.URL: {first, second}, "": {second}} {
		if got := changeField(item, FieldLink, address).EditDefinition(item).Spec.Links; !slices.Equal(got, want) {
			t.Errorf("entering %q: got %v, want %v", address, got, want)
		}
	}
}

func TestCorrectedDayIsTheSameOnABoardInAnotherZone(t *testing.T) {
	item := newContract(Settings{})
	s := changeField(item, FieldDate, "2027-07-01")
	s.Time = now.UTC()
	if got := ReadValues(s.ApplyActions(item), time.UTC)[FieldDate]; got != "2027-07-01" {
		t.Errorf("got %s, want the entered day", got)
	}
}
