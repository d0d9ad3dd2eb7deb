// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/test/util/browser"
	"github.com/workitem-operator/workitem-operator/test/util/channels"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/idp"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// ownersStory has a board in Berlin, the owner ada in Sydney and the owner sam in Los Angeles. They share one browser.
type ownersStory struct {
	*site

	ada, sam person
	inbox    *channels.MailServer
	// mails counts the messages that the owners have read.
	mails   int
	answers *framework.ActionPage
	manager *framework.Manager
	year    int
}

func newOwnersStory(t *testing.T) *ownersStory {
	t.Helper()
	s := &ownersStory{site: newSite(t), year: time.Now().Year() + 2}
	s.inbox = s.startMailServer()
	s.answers = s.NewActionPage()
	const pageAccount = "workitem-operator-answers" // The admission policies let only this account act for a link.
	s.Bind("workitem-responder", rbacv1.Subject{Kind: rbacv1.ServiceAccountKind, Namespace: system, Name: pageAccount})
	s.StartManager(framework.Run(options.Answers), framework.WithActionPage(s.answers), runAs(pageAccount))
	tab := keyboard{browser.StartForTest(t), t}
	s.ada = person{tab, device{width: 390, hasScripts: true, zone: "Australia/Sydney"}}
	s.sam = person{tab, device{width: 390, hasScripts: true, zone: "America/Los_Angeles"}}
	accounts := map[string]idp.Account{}
	for _, name := range []string{"ada", "sam"} {
		s.bind("editor", rbacv1.UserKind, s.email(name))
		s.bind("responder", rbacv1.UserKind, s.email(name))
		expiry := s.at(s.ada, time.December, 1, 0)
		accounts[name] = idp.Account{Claims: map[string]any{"email": s.email(name), "exp": expiry.Unix()}}
	}
	t.Setenv("TZ", "Europe/Berlin")
	s.start(accounts)
	return s
}

// at returns an hour in a person's time zone.
func (s *ownersStory) at(p person, month time.Month, day, hour int) time.Time {
	zone, _ := v1alpha1.LoadZone(p.zone)
	return time.Date(s.year, month, day, hour, 0, 0, 0, zone)
}

func (s *ownersStory) addDeadline(name, title, owner string, due time.Time, change wrappers.ItemChange) {
	s.Item(name, wrappers.Notify("mail"), change, func(item *v1alpha1.WorkItem) {
		item.Spec.Title = title
		item.Spec.Assignee = s.email(owner)
		item.Spec.DueTime = &metav1.Time{Time: due}
		item.Spec.TimeZone = due.Location().String()
		item.Spec.AllDay = true
	})
}

func (s *ownersStory) advanceTo(at time.Time) {
	if s.manager != nil {
		s.manager.Stop()
	}
	s.manager = s.startAt(at, framework.WithActionPage(s.answers))
}

// visit signs in, and opens the page of an item.
func (s *ownersStory) visit(p person, name, item string) {
	s.T.Helper()
	browser.Do(p.tab, s.T, chromedp.Navigate(s.url+"/login"))
	p.press(name)
	browser.Do(p.tab, s.T, chromedp.Navigate(s.itemURL(item)))
}

// receive inspects the next message, waits until the item has recorded it, and returns its answer link.
func (s *ownersStory) receive(p person, owner, item, wantSubject string) string {
	s.T.Helper()
	s.mails++
	subject, text := s.openMail(p, s.inbox, s.mails, owner)
	if !strings.HasPrefix(subject, wantSubject) {
		s.T.Errorf("got the subject %q, want it to start with %q", subject, wantSubject)
	}
	p.inspect(fmt.Sprint("mail-", s.mails), "Take action")
	s.awaitRecorded(item)
	return regexp.MustCompile(`http\S+/a/\S+`).FindString(text)
}

func (s *ownersStory) awaitRecorded(name string) {
	s.T.Helper()
	s.EventuallyItem(name, "has recorded its edits and deliveries", framework.Soon, func(item *v1alpha1.WorkItem) bool {
		for _, notification := range item.Status.Notifications {
			if intent.IsPending(notification.Phase) {
				return false
			}
		}
		return item.Status.ObservedGeneration == item.Generation
	})
}

// awaitRefresh waits until the open list shows a text. Unlike an item's page, the list comes from a cache.
func (s *ownersStory) awaitRefresh(p person, text string) {
	s.T.Helper()
	s.Eventually("the list shows "+text, framework.Soon, func() error {
		if page := p.read(); !strings.Contains(page, text) {
			return fmt.Errorf("it shows:\n%s", page)
		}
		return nil
	})
}

// The API server dates an edit by the real clock. In a screenshot, a page can therefore claim that the operator is late.
func TestOwnersInSydneyAndLosAngelesUseABoardInBerlin(t *testing.T) {
	s := newOwnersStory(t)
	s.addDeadline("licence", "Software licence", "ada", s.at(s.ada, time.January, 29, 9), func(item *v1alpha1.WorkItem) {
		item.Spec.Reminders = []v1alpha1.Reminder{{Before: "30d"}, {Before: "14d"}, {Before: "7d"}}
		item.Spec.RepeatEvery = "1d"
	})
	s.addDeadline("tax", "Sales tax filing", "ada", s.at(s.sam, time.February, 1, 9), func(*v1alpha1.WorkItem) {})
	// This makes sam a known owner, so that a handover needs no confirmation.
	s.addDeadline("permit", "Permit", "sam", s.at(s.sam, time.December, 1, 9), func(item *v1alpha1.WorkItem) {
		item.Spec.State = v1alpha1.StateCancelled
	})

	s.snoozeAndCorrect()
	s.handOver()
	s.missADay()
	s.finishInTheEvening()
	s.readReport()
	if got := len(s.inbox.Mails()); got != s.mails {
		t.Errorf("the owners got %d messages, want %d", got, s.mails)
	}
}

func (s *ownersStory) snoozeAndCorrect() {
	ada := s.ada
	reminder := fmt.Sprint("Due 29 January ", s.year)
	s.advanceTo(s.at(ada, time.January, 2, 10))
	link := s.receive(ada, "ada", "licence", reminder)
	browser.Do(ada.tab, s.T, chromedp.Navigate(link))
	ada.open("Snooze")
	ada.inspect("link", "Ends at 09:00 on that day, in the time zone Australia/Sydney", "15 Jan", "22 Jan")
	ada.typeDate("Snooze until", s.at(ada, time.January, 28, 9))
	ada.fill("Your name", "Ada")
	ada.fill("Note", "Waiting for the quote"+kb.Tab)
	browser.Submit(ada.tab, s.T)
	ada.inspect("snoozed", fmt.Sprint("28 January ", s.year), "Waiting for the quote", "!Acknowledged", "!09:00 in Australia/Sydney)")
	s.awaitRecorded("licence")

	s.visit(ada, "ada", "licence")
	ada.open("Snooze")
	ada.typeDate("Snooze until", s.at(ada, time.January, 8, 9))
	browser.Submit(ada.tab, s.T)
	ada.inspect("corrected", "(8 January, 09:00 in Australia/Sydney). Notifications resume at that time", "!Acknowledged",
		"23:00 CET (15 January, 09:00 in", "23:00 CET (22 January, 09:00 in")
	s.awaitRecorded("licence")
	ada.press("Back to the list")
	s.awaitRefresh(ada, "until 8 Jan")
	ada.inspect("list", "until 8 Jan")

	s.advanceTo(s.at(ada, time.January, 8, 9))
	s.receive(ada, "ada", "licence", reminder)
}

func (s *ownersStory) handOver() {
	ada := s.ada
	handOver := func(item string) {
		s.visit(ada, "ada", item)
		ada.open("Hand over")
		ada.fill("New owner", s.email("sam"))
		browser.Submit(ada.tab, s.T)
	}
	s.advanceTo(s.at(ada, time.January, 9, 10))
	handOver("tax")
	firstDay := s.at(s.sam, time.February, 1, 9).Format("Monday, 2 January 2006")
	ada.inspect("handed-over-early", "The next notification is on "+firstDay)
	s.awaitRecorded("tax")

	handOver("licence")
	ada.inspect("handed-over", "They are notified now")
	s.receive(s.sam, "sam", "licence", "Assigned to "+s.email("sam")+", due 29 January")

	for _, day := range []int{15, 22} {
		s.advanceTo(s.at(ada, time.January, day, 9))
		s.receive(s.sam, "sam", "licence", "Due 29 January")
	}
}

func (s *ownersStory) missADay() {
	sam := s.sam
	s.advanceTo(s.at(s.ada, time.January, 29, 10))
	s.receive(sam, "sam", "licence", "Due today (29 January)")
	s.visit(sam, "sam", "licence")
	sam.open("Snooze")
	sam.inspect("due", "Due today", "!Overdue", "!escalation")
	sam.press("1 week")
	sam.inspect("question", "This snooze passes the due date")
	sam.press("No, go back")

	s.advanceTo(s.at(s.ada, time.January, 30, 9))
	link := s.receive(sam, "sam", "licence", "Still open, 1 day overdue")
	browser.Do(sam.tab, s.T, chromedp.Navigate(link))
	sam.inspect("missed", "Overdue", "1 day late")
	s.visit(sam, "sam", "licence")
	sam.open("Mark as done")
	sam.fill("Note", "Paid"+kb.Tab)
	browser.Submit(sam.tab, s.T)
	sam.inspect("finished-late", "Marked as done.")
	s.awaitRecorded("licence")
}

func (s *ownersStory) finishInTheEvening() {
	sam := s.sam
	s.advanceTo(s.at(sam, time.February, 1, 21))
	s.receive(sam, "sam", "tax", "Due today (1 February)")
	s.visit(sam, "sam", "tax")
	sam.open("Acknowledge")
	sam.fill("Note", "Filing tonight"+kb.Tab)
	browser.Submit(sam.tab, s.T)
	sam.inspect("acknowledged", "Acknowledged. Unless the deadline is done, the next notification", "!Escalation", "!late")
	s.awaitRecorded("tax")
	sam.open("Mark as done")
	sam.fill("Note", "Filed"+kb.Tab)
	browser.Submit(sam.tab, s.T)
	sam.inspect("finished", "Marked as done.", "in America/Los_Angeles), for the deadline")
	s.awaitRecorded("tax")
}

func (s *ownersStory) readReport() {
	sam := s.sam
	sam.press("Back to the list")
	sam.press("Team") // The list starts on "Mine" until it has caught up with sam's last completion.
	sam.open("Filters")
	sam.typeDate("Due from", s.at(sam, time.January, 1, 0))
	sam.typeDate("Due to", s.at(sam, time.March, 31, 0))
	browser.Submit(sam.tab, s.T)
	sam.open("Download")
	sam.focus("Report")
	sam.openFile(sam.download())
	sam.inspect("report", "Completed on time\n1", "Completed late\n1", "deadlines visible to "+s.email("sam")+" · Status: All",
		"Times in America/Los_Angeles", fmt.Sprint(s.year, "-02-01 21:0"), "Due from: 1 Jan",
		fmt.Sprint("Snoozed until ", s.year, "-01-08 09:00"), "!Reopened", "!oidc:", "!Ada: Waiting")
}
