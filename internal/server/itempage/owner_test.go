// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package itempage

import (
	"html"
	"net/url"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/server/signedlink"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// owner uses the page of an all-day item that is due on 29 January 2027 at UTC+14, which is the 28th, 19:00 in UTC. The
// browser is in Berlin.
type owner struct {
	t    *testing.T
	item *v1alpha1.WorkItem
	now  time.Time
}

// january returns an hour of January 2027 in the item's zone.
func january(day, hour int) time.Time {
	zone, _ := v1alpha1.LoadZone("Pacific/Kiritimati")
	return time.Date(2027, time.January, day, hour, 0, 0, 0, zone)
}

func newOwner(t *testing.T, now time.Time, changes ...wrappers.ItemChange) *owner {
	t.Helper()
	item := wrappers.MakeWorkItem("licence", "ops").Assignee("ada").Due(january(29, 9)).Notify("mail").Obj()
	item.Spec.AllDay = true
	item.Spec.TimeZone = "Pacific/Kiritimati"
	for _, change := range changes {
		change(item)
	}
	o := &owner{t: t, item: item, now: now}
	o.reconcile()
	return o
}

func remindBefore(periods ...string) wrappers.ItemChange {
	return func(item *v1alpha1.WorkItem) {
		for _, period := range periods {
			item.Spec.Reminders = append(item.Spec.Reminders, v1alpha1.Reminder{Before: period})
		}
	}
}

func repeatDaily(item *v1alpha1.WorkItem) { item.Spec.RepeatEvery = "1d" }

func notifyNoProvider(item *v1alpha1.WorkItem) { item.Spec.Notify = nil }

// reconcile records and delivers what is due, and then lets a minute pass.
func (o *owner) reconcile() {
	facts := lifecycle.Facts{Item: o.item, Now: o.now}
	o.item.Status = lifecycle.NextStatus(facts, lifecycle.Evaluate(o.item, nil, o.now)).Status
	for i := range o.item.Status.Notifications {
		o.item.Status.Notifications[i].Phase = v1alpha1.NotificationSent
	}
	o.now = o.now.Add(time.Minute)
}

var (
	timeElement = regexp.MustCompile(`<time datetime="([^"]+)".*?</time>`)
	markup      = regexp.MustCompile(`(?s)<(style|script)>.*?</(style|script)>|<[^>]*>`)
)

// submit returns the text of the response to a form, with its times in UTC. fields are pairs of a name and a value.
func (o *owner) submit(kind string, fields ...string) string {
	o.t.Helper()
	berlin, _ := v1alpha1.LoadZone("Europe/Berlin")
	user := &User{Name: "ada", CanAct: true, CanEdit: true, Owners: []string{"bob"}}
	a := submission{
		actor: actor{uid: o.item.UID, user: user, keys: signedlink.Keys{{Secret: []byte("secret")}}},
		kind:  kind, fields: url.Values{}, zone: berlin, acknowledgeFor: 24 * time.Hour,
		pageState: observeState(o.item, o.now), openedAt: o.now, receivedAt: o.now,
	}
	for i := 0; i < len(fields); i += 2 {
		a.fields.Set(fields[i], fields[i+1])
	}
	a.assignee = a.fields.Get(fieldAssignee)
	a.shouldConfirm = a.fields.Has("ask")
	d := a.decide(o.item)
	if d.result == resultNeedsWrite {
		o.item.Spec = *d.applied.Spec
		o.item.Generation++
		d.result = resultWritten
	}
	var page strings.Builder
	if err := New(Options{}).buildResultResponse(a, o.item, d).Page.Write(&page); err != nil {
		o.t.Fatal(err)
	}
	text := timeElement.ReplaceAllString(page.String(), "$1")
	return html.UnescapeString(markup.ReplaceAllString(text, ""))
}

// expect checks that a page has each text, or lacks it if it starts with "!".
func (o *owner) expect(page string, texts ...string) {
	o.t.Helper()
	for _, text := range texts {
		text, isUnwanted := strings.CutPrefix(text, "!")
		if strings.Contains(page, text) == isUnwanted {
			o.t.Errorf("the page has %q: %t, want %t:\n%s", text, isUnwanted, !isUnwanted, strings.Join(strings.Fields(page), " "))
		}
	}
}
