// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package itempage_test

import (
	"context"
	"errors"
	"fmt"
	"html"
	"net/http"
	"net/http/httptest"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-logr/logr/testr"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/server/answers"
	"github.com/workitem-operator/workitem-operator/internal/server/signedlink"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// successBanner starts the confirmation of any action that was saved.
const successBanner = `<p class="news good" role="status">`

var keys = signedlink.Keys{{Secret: []byte(strings.Repeat("k", 32))}}

// fixture is the handler with a fake API server that stores one item. It normally runs in a synctest bubble, where time
// advances only when all goroutines are blocked.
type fixture struct {
	*testing.T

	client  client.WithWatch
	handler http.Handler
	grant   signedlink.Grant
	// fault is called before and after each request to the API server to inject errors.
	fault func(verb string, after bool) error
	// writes counts the patches that the API server accepted.
	writes int
}

// runWithFixture runs a test with an item that became overdue an hour ago.
func runWithFixture(t *testing.T, test func(s *fixture), changes ...wrappers.ItemChange) {
	t.Helper()
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		now := time.Now()
		item := wrappers.MakeWorkItem("approve", "ops").Due(now.Add(-time.Hour)).Notify("pager").
			Phase(v1alpha1.PhaseOverdue).Occurrence(1).OverdueTime(now.Add(-time.Hour)).With(changes...).Obj()
		s := &fixture{T: t, fault: func(string, bool) error { return nil }}
		s.start(item)
		test(s)
	})
}

func (s *fixture) start(item *v1alpha1.WorkItem) {
	scheme := runtime.NewScheme()
	if err := v1alpha1.AddToScheme(scheme); err != nil {
		s.Fatal(err)
	}
	s.client = fake.NewClientBuilder().WithScheme(scheme).WithObjects(item).WithStatusSubresource(item).Build()
	api := interceptor.NewClient(s.client, interceptor.Funcs{
		Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, obj client.Object, opts ...client.GetOption) error {
			return errors.Join(s.fault("get", false), c.Get(ctx, key, obj, opts...), s.fault("get", true))
		},
		Patch: func(ctx context.Context, c client.WithWatch, obj client.Object, patch client.Patch, opts ...client.PatchOption) error {
			if err := s.fault("patch", false); err != nil {
				return err
			}
			if err := c.Patch(ctx, obj, patch, opts...); err != nil {
				return err
			}
			s.writes++
			obj.SetGeneration(obj.GetGeneration() + 1)
			return errors.Join(c.Update(ctx, obj), s.fault("patch", true))
		},
	})
	s.grant = signedlink.Grant{Namespace: item.Namespace, Name: item.Name, UID: string(item.UID), Occurrence: 1, Provider: "pager", Since: time.Now()}
	server := answers.Server{
		Keys: func() (signedlink.Keys, error) { return keys, nil }, Reader: api, Writer: api, Clock: clock.RealClock{}, Log: testr.New(s.T),
	}
	s.handler = server.Handler()
}

// getItem returns the stored item.
func (s *fixture) getItem() *v1alpha1.WorkItem {
	s.Helper()
	item := &v1alpha1.WorkItem{}
	if err := s.client.Get(s.Context(), client.ObjectKey{Namespace: s.grant.Namespace, Name: s.grant.Name}, item); err != nil {
		s.Fatal(err)
	}
	return item
}

func (s *fixture) request(method, token string, form url.Values, headers ...string) (status int, page string) {
	s.Helper()
	req := httptest.NewRequestWithContext(s.Context(), method, "https://workitems.example.com/a/"+token, strings.NewReader(form.Encode()))
	if method == http.MethodPost {
		req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
		req.Header.Set("Sec-Fetch-Site", "same-origin")
	}
	for i := 0; i < len(headers); i += 2 {
		req.Header.Set(headers[i], headers[i+1])
	}
	w := httptest.NewRecorder()
	s.handler.ServeHTTP(w, req)
	for name, want := range map[string]string{"Referrer-Policy": "no-referrer", "Cache-Control": "no-store", "X-Robots-Tag": "noindex, nofollow", "Set-Cookie": ""} {
		if got := w.Header().Get(name); got != want {
			s.Errorf("unexpected header %s: %q", name, got)
		}
	}
	if policy := w.Header().Get("Content-Security-Policy"); !strings.HasPrefix(policy, "default-src 'none';") {
		s.Errorf("unexpected Content-Security-Policy %q", policy)
	}
	return w.Code, html.UnescapeString(regexp.MustCompile(`<[^>]*>`).ReplaceAllString(w.Body.String(), "") + w.Body.String())
}

// openPage opens the link and returns the seal of the form.
func (s *fixture) openPage() (seal string) {
	s.Helper()
	status, page := s.request(http.MethodGet, s.grant.Token(keys), nil)
	found := regexp.MustCompile(`name="seal" value="([^"]+)"`).FindStringSubmatch(page)
	if status != http.StatusOK || found == nil {
		s.Fatalf("got %d, %s", status, page)
	}
	return found[1]
}

// submitForm submits the form of an opened page.
func (s *fixture) submitForm(seal, kind string, more ...string) (status int, page string) {
	s.Helper()
	form := url.Values{"seal": {seal}, "answer": {kind}}
	for i := 0; i < len(more); i += 2 {
		form.Set(more[i], more[i+1])
	}
	return s.request(http.MethodPost, s.grant.Token(keys), form)
}

// visibleText shortens a page to the text that a user sees, for the message of a failure.
func visibleText(page string) string {
	_, body, _ := strings.Cut(page, "<body")
	text := regexp.MustCompile(`(?s)<script.*?</script>|<[^>]*>`).ReplaceAllString("<body"+body, " ")
	return strings.Join(strings.Fields(text), " ")
}

// expectPage checks the status code and that the page contains want.
func (s *fixture) expectPage(status int, page string, wantStatus int, want string) {
	s.Helper()
	if status != wantStatus || !strings.Contains(page, want) {
		s.Errorf("got %d, want %d with %q:\n%s", status, wantStatus, want, visibleText(page))
	}
}

func TestOpeningALinkChangesNothing(t *testing.T) {
	runWithFixture(t, func(s *fixture) {
		before := s.getItem()
		for _, method := range []string{http.MethodGet, http.MethodHead, http.MethodPut} {
			s.request(method, s.grant.Token(keys), url.Values{"answer": {"done"}})
		}
		if after := s.getItem(); s.writes != 0 || after.ResourceVersion != before.ResourceVersion {
			s.Errorf("unexpected number of writes: %d", s.writes)
		}
	})
}

func TestAcknowledgeViaLink(t *testing.T) {
	runWithFixture(t, func(s *fixture) {
		status, page := s.submitForm(s.openPage(), "have", "name", " Ada\x00 ", "note", "waiting for\r\nthe CA ")
		s.expectPage(status, page, http.StatusOK, "Acknowledged. Escalation is paused.")
		s.expectPage(status, page, http.StatusOK, "Acknowledged by Ada (unverified, via pager link) on")
		item := s.getItem()
		now := metav1.Time{Time: time.Now()}
		if ack := item.Spec.Acknowledgement; ack == nil || ack.By != "link:pager" || ack.Note != "Ada: waiting for\nthe CA" || ack.UID != item.UID ||
			ack.Occurrence != 1 || ack.Phase != v1alpha1.PhaseOverdue || !ack.Time.Equal(&now) || !ack.DueTime.Equal(item.Spec.DueTime) ||
			!ack.Until.Time.Equal(now.Add(24*time.Hour)) {
			s.Errorf("got %+v", ack)
		}
	})
}

// Browsers without JavaScript show times as rendered, in the server's time zone. The test changes time.Local, so it
// must not run in parallel.
func TestPageUsesServerTimeZone(t *testing.T) {
	before := time.Local
	t.Cleanup(func() { time.Local = before })
	time.Local = time.FixedZone("IST", 19_800)
	now := time.Now().Truncate(time.Hour)
	s := &fixture{T: t, fault: func(string, bool) error { return nil }}
	s.start(wrappers.MakeWorkItem("approve", "ops").Due(now).Notify("pager").Escalate(24*time.Hour, "boss").Phase(v1alpha1.PhaseOverdue).Occurrence(1).OverdueTime(now).Obj())
	status, page := s.request(http.MethodGet, s.grant.Token(keys), nil)
	s.expectPage(status, page, http.StatusOK, "Due "+now.Format("Monday, 2 January 2006, 15:04")+" IST")
	s.expectPage(status, page, http.StatusOK, "Tomorrow, 09:00 IST")
	if strings.Contains(page, " UTC") {
		s.Errorf("the page also shows times in UTC:\n%s", visibleText(page))
	}
}

// Reloading the page resubmits the form, possibly much later.
func TestResubmittedActionShowsCurrentState(t *testing.T) {
	t.Parallel()
	for _, kind := range []string{"have", "hour"} {
		t.Run(kind, func(t *testing.T) {
			runWithFixture(t, func(s *fixture) {
				seal := s.openPage()
				status, page := s.submitForm(seal, kind)
				s.expectPage(status, page, http.StatusOK, successBanner)
				item := s.getItem()
				item.Spec.State, item.Spec.Completion = v1alpha1.StateCompleted, &v1alpha1.Completion{By: "ben", DueTime: item.Spec.DueTime}
				item.Generation++
				if err := s.client.Update(s.Context(), item); err != nil {
					s.Fatal(err)
				}
				status, page = s.submitForm(seal, kind)
				s.expectPage(status, page, http.StatusOK, "Completed by ben.")
				if s.writes != 1 {
					s.Errorf("unexpected number of writes: %d", s.writes)
				}
			})
		})
	}
}

func TestCompleteViaLink(t *testing.T) {
	runWithFixture(t, func(s *fixture) {
		seal := s.openPage()
		for range 2 { // A double click.
			status, page := s.submitForm(seal, "done", "note", "4.2 is out")
			s.expectPage(status, page, http.StatusOK, "Marked as done.")
			time.Sleep(time.Second)
		}
		if done := s.getItem().Spec.Completion; s.writes != 1 || s.getItem().Spec.State != v1alpha1.StateCompleted || done.By != "link:pager" || done.Note != "4.2 is out" ||
			!done.DueTime.Equal(s.getItem().Spec.DueTime) {
			s.Errorf("%d writes, %+v", s.writes, done)
		}
		status, page := s.request(http.MethodGet, s.grant.Token(keys), nil)
		s.expectPage(status, page, http.StatusGone, "Completed by a recipient (via pager link) on")
	})
}

func TestSnoozeViaLink(t *testing.T) {
	t.Parallel()
	for kind, want := range map[string]time.Time{
		"hour": time.Date(2000, 1, 1, 1, 0, 0, 0, time.UTC), "tomorrow": time.Date(2000, 1, 2, 8, 0, 0, 0, time.UTC), "week": time.Date(2000, 1, 8, 0, 0, 0, 0, time.UTC),
	} {
		t.Run(kind, func(t *testing.T) {
			runWithFixture(t, func(s *fixture) {
				seal := s.openPage()
				for range 2 {
					status, page := s.submitForm(seal, kind, "zone", "Europe/Berlin", "name", "Ada")
					s.expectPage(status, page, http.StatusOK, "Snoozed until "+want.Format("Monday, 2 January 2006, 15:04 MST"))
				}
				spec := s.getItem().Spec
				if !spec.SnoozedUntil.Time.Equal(want) || s.writes != 1 || spec.State != v1alpha1.StateActive {
					s.Errorf("%d writes, until %s", s.writes, spec.SnoozedUntil)
				}
				if spec.LastAction.Note != "Ada" || spec.Acknowledgement != nil {
					s.Errorf("got %+v and %+v, want the name in the last action, and no acknowledgement", spec.LastAction, spec.Acknowledgement)
				}
				status, page := s.request(http.MethodGet, s.grant.Token(keys), nil)
				s.expectPage(status, page, http.StatusOK, "Snoozed until")
				if got := listButtons(page); got != "done snooze hour tomorrow week undo" {
					s.Errorf("the page offers %q, want only to complete, renew, snooze and undo", got)
				}
			})
		})
	}
}

// A reminder's link is for the next occurrence and stays valid until that occurrence ends.
func TestReminderLinkIsValidForNextOccurrence(t *testing.T) {
	tomorrow := func(item *v1alpha1.WorkItem) {
		item.Spec.DueTime = &metav1.Time{Time: time.Now().Add(48 * time.Hour)}
		item.Status = v1alpha1.WorkItemStatus{Phase: v1alpha1.PhaseOpen}
	}
	runWithFixture(t, func(s *fixture) {
		_, page := s.request(http.MethodGet, s.grant.Token(keys), nil)
		if strings.Contains(page, `value="hour"`) || !strings.Contains(page, `value="week"`) {
			s.Error("want only snooze options that end after the due time")
		}
		seal := s.openPage()
		status, page := s.submitForm(seal, "hour")
		s.expectPage(status, page, http.StatusConflict, "Your action was not saved: there is nothing to snooze")
		s.expectPage(status, page, http.StatusConflict, "No notification is due before Monday, 3 January 2000, 00:00 UTC.")
		if strings.Contains(page, "later day") || strings.Contains(page, "end later") {
			s.Error("want no hint that leads past the due time")
		}
		status, page = s.submitForm(seal, "have")
		s.expectPage(status, page, http.StatusOK, "If the deadline is not done by Monday, 3 January 2000, 00:00 UTC, overdue notifications are still sent")
		if ack := s.getItem().Spec.Acknowledgement; ack.Phase != v1alpha1.PhaseOpen || ack.Occurrence != 1 {
			s.Errorf("got %+v", ack)
		}
		seal = s.openPage()
		time.Sleep(49 * time.Hour)
		status, page = s.submitForm(seal, "have", "name", "Bob")
		s.expectPage(status, page, http.StatusConflict, "the deadline has changed since you opened the page") // It is overdue now.
		status, page = s.submitForm(s.openPage(), "done")
		s.expectPage(status, page, http.StatusOK, "Marked as done.")
	}, tomorrow)
}

// A reminder's link is for the next occurrence, and an item without a due time has none.
func TestReminderLinkIsObsoleteWithoutDueTime(t *testing.T) {
	runWithFixture(t, func(s *fixture) {
		seal := s.openPage()
		item := s.getItem()
		item.Spec.DueTime = nil
		if err := s.client.Update(s.Context(), item); err != nil {
			s.Fatal(err)
		}
		for _, kind := range []string{"week", "have"} {
			status, page := s.submitForm(seal, kind)
			s.expectPage(status, page, http.StatusConflict, "This deadline no longer has a due date.")
		}
	}, func(item *v1alpha1.WorkItem) {
		item.Spec.DueTime = &metav1.Time{Time: time.Now().Add(time.Hour)}
		item.Status = v1alpha1.WorkItemStatus{Phase: v1alpha1.PhaseOpen}
	})
}

// The link in a reminder for one due time must not act on a later due time.
func TestReminderLinkIsObsoleteAfterRescheduling(t *testing.T) {
	runWithFixture(t, func(s *fixture) {
		status, page := s.request(http.MethodGet, s.grant.Token(keys), nil)
		s.expectPage(status, page, http.StatusOK, ">Acknowledge<")
		seal := s.openPage()
		time.Sleep(time.Minute)
		item := s.getItem()
		item.Spec.DueTime = &metav1.Time{Time: time.Now().Add(90 * 24 * time.Hour)}
		if err := s.client.Update(s.Context(), item); err != nil {
			s.Fatal(err)
		}
		status, page = s.submitForm(seal, "done")
		s.expectPage(status, page, http.StatusConflict, "This deadline was rescheduled to")
	}, func(item *v1alpha1.WorkItem) {
		item.Spec.DueTime = &metav1.Time{Time: time.Now().Add(20 * 24 * time.Hour)}
		item.Spec.Reminders = []v1alpha1.Reminder{{Before: "30d"}}
		item.Status = v1alpha1.WorkItemStatus{Phase: v1alpha1.PhaseOpen, ReminderDueTime: item.Spec.DueTime, ReminderStartTime: &metav1.Time{Time: time.Now()}}
	})
}

// The page lists every provider that will be notified. A new occurrence fires all escalation steps, including those
// that fired in an earlier occurrence, those without a delay and those with the same delay.
func TestPageListsUpcomingNotifications(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		change wrappers.ItemChange
		want   []string
	}{
		"reminder for the next occurrence": {func(i *v1alpha1.WorkItem) {
			i.Spec.DueTime = &metav1.Time{Time: time.Now().Add(time.Hour)}
			i.Status = v1alpha1.WorkItemStatus{Phase: v1alpha1.PhaseOpen, EscalationLevel: 3}
		}, []string{"pager", "team", "boss", "director"}},
		"one step has fired": {func(i *v1alpha1.WorkItem) {
			i.Spec.DueTime = &metav1.Time{Time: time.Now()}
			i.Status.OverdueTime, i.Status.EscalationLevel = i.Spec.DueTime, 1
		}, []string{"boss", "director"}},
	} {
		t.Run(name, func(t *testing.T) {
			runWithFixture(t, func(s *fixture) {
				_, page := s.request(http.MethodGet, s.grant.Token(keys), nil)
				var got []string
				for _, found := range regexp.MustCompile(` to <strong>([a-z]+)</strong>`).FindAllStringSubmatch(page, -1) {
					got = append(got, found[1])
				}
				if !slices.Equal(got, tc.want) {
					s.Errorf("the page lists %v, want %v:\n%s", got, tc.want, visibleText(page))
				}
			}, wrappers.Escalate(0, "team"), wrappers.Escalate(time.Hour, "boss"), wrappers.Escalate(time.Hour, "director"), tc.change)
		})
	}
}

// If two users snooze an item and the second adds a note, the page must not report success and drop the note.
func TestSecondSnoozeWithNoteReportsConflict(t *testing.T) {
	runWithFixture(t, func(s *fixture) {
		seal := s.openPage()
		status, page := s.submitForm(seal, "hour")
		s.expectPage(status, page, http.StatusOK, "Snoozed until")
		status, page = s.submitForm(seal, "hour", "note", "waiting for the CA")
		s.expectPage(status, page, http.StatusConflict, "Your action was not saved")
	})
}

func TestActionIsRejectedAfterItemChanged(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		change func(*v1alpha1.WorkItem)
		// opened is the expected text when the link is opened after the change, and submitted when a form from before
		// the change is submitted.
		opened, submitted string
	}{
		"completed": {func(i *v1alpha1.WorkItem) {
			i.Spec.State, i.Spec.Completion = v1alpha1.StateCompleted, &v1alpha1.Completion{By: "ada@example.com", Note: "4.2\nis out"}
		}, "Completed by ada@example.com. Note: 4.2 is out", "Your action was not saved. Your note was: me"},
		"cancelled": {func(i *v1alpha1.WorkItem) { i.Spec.State = v1alpha1.StateCancelled }, "This deadline was cancelled.", "Your action was not saved. Your note was: me"},
		"snoozed": {
			func(i *v1alpha1.WorkItem) { i.Spec.SnoozedUntil = &metav1.Time{Time: time.Now().Add(time.Minute)} },
			"Snoozed until Saturday, 1 January 2000, 00:01 UTC", "Notifications resume at that time",
		},
		"rescheduled": {
			func(i *v1alpha1.WorkItem) { i.Spec.DueTime = &metav1.Time{Time: time.Now().Add(time.Hour)} },
			"This deadline was rescheduled to Saturday, 1 January 2000, 01:00 UTC.", "Notifications continue for that due date",
		},
		"overdue again":                {func(i *v1alpha1.WorkItem) { i.Status.Occurrence = 2 }, "This link is from an earlier notification", "Open the link in the latest notification"},
		"recreated with the same name": {func(i *v1alpha1.WorkItem) { i.UID = "another" }, "This deadline was deleted.", "This deadline was deleted."},
		"without a due time":           {func(i *v1alpha1.WorkItem) { i.Spec.DueTime = nil }, "This deadline no longer has a due date.", "This deadline no longer has a due date."},
		"acknowledged": {func(i *v1alpha1.WorkItem) {
			i.Spec.Acknowledgement = &v1alpha1.Acknowledgement{By: "bob@example.com", Occurrence: 1, Phase: v1alpha1.PhaseOverdue}
		}, "", "is already acknowledged"},
		"edited": {func(i *v1alpha1.WorkItem) { i.Spec.Title = "Approve release 5" }, "", "the deadline has changed since you opened the page"},
	} {
		t.Run(name, func(t *testing.T) {
			runWithFixture(t, func(s *fixture) {
				seal := s.openPage()
				item := s.getItem()
				tc.change(item)
				item.Generation, item.ResourceVersion = 2, ""
				if err := errors.Join(s.client.Delete(s.Context(), s.getItem()), s.client.Create(s.Context(), item)); err != nil {
					s.Fatal(err)
				}
				status, page := s.submitForm(seal, "have", "name", "Ada", "note", "me")
				s.expectPage(status, page, http.StatusConflict, tc.submitted)
				if strings.Contains(page, `"news good"`) {
					s.Errorf("a refused action has a green message:\n%s", page)
				}
				status, page = s.request(http.MethodGet, s.grant.Token(keys), nil)
				switch {
				case name == "snoozed":
					s.expectPage(status, page, http.StatusOK, tc.opened)
				case tc.opened != "":
					s.expectPage(status, page, http.StatusGone, tc.opened)
				default:
					s.expectPage(status, page, http.StatusOK, ">Acknowledge<")
				}
				if s.writes > 0 {
					s.Errorf("unexpected number of writes: %d", s.writes)
				}
			})
		})
	}
}

func TestInvalidLinksAndFormsAreRejected(t *testing.T) {
	runWithFixture(t, func(s *fixture) {
		token, seal := s.grant.Token(keys), s.openPage()
		other := s.grant
		other.Name = "another"
		form := url.Values{"seal": {seal}, "answer": {"done"}}
		with := func(name, value string) url.Values {
			changed := url.Values{"seal": {seal}, "answer": {"done"}}
			changed.Set(name, value)
			return changed
		}
		for name, tc := range map[string]struct {
			method, token string
			form          url.Values
			headers       []string
			status        int
			message       string
		}{
			"truncated token":            {"GET", token[:len(token)-3], nil, nil, 404, "The link is incomplete"},
			"no token":                   {"GET", "", nil, nil, 404, "Page not found"},
			"deleted item":               {"GET", other.Token(keys), nil, nil, 410, "This deadline was deleted."},
			"unsupported method":         {"DELETE", token, nil, nil, 405, "only GET, HEAD and POST"},
			"POST with an invalid token": {"POST", token + "x", form, nil, 404, "The link is incomplete"},
			"cross-site":                 {"POST", token, form, []string{"Sec-Fetch-Site", "cross-site"}, 403, "submitted from another site"},
			"same-site, other origin":    {"POST", token, form, []string{"Sec-Fetch-Site", "same-site"}, 403, "submitted from another site"},
			"cross-site without Sec-Fetch-Site": {
				"POST", token, form, []string{"Sec-Fetch-Site", "", "Origin", "https://evil.example.com"}, 403, "submitted from another site",
			},
			"missing seal":         {"POST", token, with("seal", ""), nil, 403, "does not belong to this link"},
			"seal of another link": {"POST", token, with("seal", "1.Overdue.0."+other.Seal("1.Overdue.0", keys)), nil, 403, "does not belong to this link"},
			"tampered seal":        {"POST", token, with("seal", "9"+seal), nil, 403, "does not belong to this link"},
			"unknown action":       {"POST", token, with("answer", "cancel"), nil, 400, "action is not supported"},
			"name too long":        {"POST", token, with("name", strings.Repeat("ä", 101)), nil, 400, "The name or the note is too long"},
			"note too long":        {"POST", token, with("note", strings.Repeat("ä", 2001)), nil, 400, "The name or the note is too long"},
			"body too large":       {"POST", token, with("note", strings.Repeat("ä", 20000)), nil, 400, "The request was too large"},
		} {
			status, page := s.request(tc.method, tc.token, tc.form, tc.headers...)
			if status != tc.status || !strings.Contains(page, tc.message) || strings.Contains(page, "Title of approve") {
				s.Errorf("%s: got %d, want %d with %q:\n%s", name, status, tc.status, tc.message, visibleText(page))
			}
		}
		if s.writes > 0 || s.getItem().Generation != 1 {
			s.Errorf("unexpected number of writes: %d", s.writes)
		}
		// Browsers without Sec-Fetch-Site send Origin: null, because the page sets no-referrer.
		status, page := s.request("POST", token, form, "Sec-Fetch-Site", "", "Origin", "null")
		s.expectPage(status, page, http.StatusOK, "Marked as done.")
		time.Sleep(signedlink.Lifetime)
		status, page = s.request("GET", token, nil)
		s.expectPage(status, page, http.StatusGone, "Links expire 30 days after")
	})
}

// Whichever request or response is lost, the action is written at most once and the page reports the result correctly.
func TestActionIsWrittenAtMostOnce(t *testing.T) {
	t.Parallel()
	for _, kind := range []string{"have", "done", "hour"} {
		for _, verb := range []string{"get", "patch"} {
			for _, after := range []bool{false, true} {
				for _, times := range []int{1, 2, 1000} {
					t.Run(fmt.Sprintf("%s: %d failures of %s, after the request: %t", kind, times, verb, after), func(t *testing.T) {
						runWithFixture(t, func(s *fixture) {
							seal, remaining := s.openPage(), times
							s.fault = func(v string, a bool) error {
								if v != verb || a != after || remaining == 0 {
									return nil
								}
								remaining--
								return errors.New("connection lost")
							}
							status, page := s.submitForm(seal, kind, "name", "Ada")
							switch {
							case times < 1000:
								s.expectPage(status, page, http.StatusOK, successBanner)
							case verb == "get":
								s.expectPage(status, page, http.StatusServiceUnavailable, "Action not saved")
							case after: // The patch succeeded, and the retry detects that.
								s.expectPage(status, page, http.StatusOK, successBanner)
							default:
								s.expectPage(status, page, http.StatusServiceUnavailable, "Action may not have been saved")
							}
							if status != http.StatusOK {
								s.expectPage(status, page, http.StatusServiceUnavailable, `<input type="hidden" name="name" value="Ada">`)
							}
							if want := map[bool]int{true: 1}[status == http.StatusOK]; s.writes != want {
								s.Errorf("got %d writes with status %d", s.writes, status)
							}
							remaining = 0
							status, page = s.submitForm(seal, kind, "name", "Ada")
							s.expectPage(status, page, http.StatusOK, successBanner)
							if s.writes != 1 {
								s.Errorf("got %d writes after resubmitting, want 1", s.writes)
							}
						})
					})
				}
			}
		}
	}
}

// An overused link throttles few other links, and throttled requests do not reach the API server.
func TestRequestsAreRateLimitedPerLink(t *testing.T) {
	runWithFixture(t, func(s *fixture) {
		reads := 0
		s.fault = func(verb string, after bool) error {
			if verb == "get" && !after {
				reads++
			}
			return nil
		}
		limited := 0
		for range 1000 {
			if status, _ := s.request(http.MethodGet, s.grant.Token(keys), nil); status == http.StatusTooManyRequests {
				limited++
			}
		}
		if reads > 100 || limited+reads != 1000 {
			s.Errorf("%d of 1000 requests were rate limited, and %d reached the API server", limited, reads)
		}
		served := 0
		for i := range 100 {
			other := s.grant
			other.Occurrence = int32(i) + 2
			if status, _ := s.request(http.MethodGet, other.Token(keys), nil); status != http.StatusTooManyRequests {
				served++
			}
		}
		if served < 90 {
			s.Errorf("only %d of 100 other links were served", served)
		}
		time.Sleep(time.Minute)
		s.openPage()
	})
}

func TestPageListsRepeats(t *testing.T) {
	runWithFixture(t, func(s *fixture) {
		_, page := s.request(http.MethodGet, s.grant.Token(keys), nil)
		if !strings.Contains(page, "Repeat notification to <strong>pager</strong> <small>") || !strings.Contains(page, "repeats every hour.") {
			s.Errorf("want the next repeat and the interval:\n%s", visibleText(page))
		}
	}, func(i *v1alpha1.WorkItem) { i.Spec.RepeatEvery = "1h" })
}
