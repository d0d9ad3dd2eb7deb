// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"bytes"
	"cmp"
	"fmt"
	"net/mail"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	rbacv1 "k8s.io/api/rbac/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/test/util/browser"
	"github.com/workitem-operator/workitem-operator/test/util/channels"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

// boardZone is 13 hours ahead of the browsers, which use UTC. A deadline at 09:00 is on the day before for them.
const boardZone = "Pacific/Tongatapu"

// device is the browser in which a journey runs.
type device struct {
	name       string
	width      int64
	hasScripts bool
	// zone is the browser's time zone, if it is not UTC.
	zone string
}

// person uses the board on a device, with the keyboard only.
type person struct {
	keyboard
	device
}

func (s *site) openAs(name, address string, d device) person {
	s.T.Helper()
	p := person{keyboard{browser.StartForTest(s.T), s.T}, d}
	if !d.hasScripts {
		browser.Do(p.tab, s.T, browser.DisableScripts())
	}
	browser.Do(p.tab, s.T, browser.SetView(browser.View{Width: d.width, Scale: 1, Zone: "UTC"}), chromedp.Navigate(address))
	p.see("Sign in")
	p.signIn(s.email(name))
	return p
}

// see checks the text of the page and, if scripts can run, its accessibility in both color schemes.
func (p person) see(texts ...string) {
	p.t.Helper()
	p.expect(texts...)
	if !p.hasScripts {
		return
	}
	for _, isDark := range []bool{true, false} {
		browser.Do(p.tab, p.t, browser.SetView(browser.View{Width: p.width, Scale: 1, Zone: cmp.Or(p.zone, "UTC"), Dark: isDark}))
		if found := browser.FindViolations(p.tab, p.t); len(found) > 0 {
			p.t.Errorf("the page with %q, dark: %t:\n%s", texts[0], isDark, strings.Join(found, "\n"))
		}
	}
}

// typeDate types the digits of a day in the order of the browser's locale.
func (p person) typeDate(label string, day time.Time) {
	p.t.Helper()
	const digits = `new Date(%q).toLocaleDateString(undefined,
		{day: "2-digit", month: "2-digit", year: "numeric", timeZone: "UTC"}).replace(/\D/g, "")`
	p.fill(label, browser.Evaluate[string](p.tab, p.t, fmt.Sprintf(digits, day.Format(time.DateOnly))))
}

// choose selects an option with the arrow key. Typing its text would depend on the pauses between the keys.
func (p person) choose(label, option string) {
	p.t.Helper()
	p.focus(label)
	options := browser.Evaluate[[]string](p.tab, p.t, "[...document.activeElement.options].map(option => option.text)")
	for range slices.Index(options, option) {
		browser.Do(p.tab, p.t, chromedp.KeyEvent(kb.ArrowDown))
	}
}

func (s *site) startMailServer() *channels.MailServer {
	s.T.Helper()
	server, err := channels.StartMailServer(s.T.Context(), channels.NoTLS)
	if err != nil {
		s.T.Fatal(err)
	}
	s.T.Cleanup(server.Close)
	s.Create(s.NewProvider("mail", func(p *v1alpha1.NotificationProvider) {
		p.Spec.Type = v1alpha1.ProviderEmail
		p.Spec.Webhook = nil
		p.Spec.Email = &v1alpha1.EmailProvider{
			Host: "127.0.0.1", Port: server.Port(), TLS: &v1alpha1.EmailTLS{Mode: channels.NoTLS},
			From: "deadlines@example.com", To: []v1alpha1.EmailAddress{"team@example.com"},
			AssigneeDomains: []v1alpha1.EmailDomain{v1alpha1.EmailDomain(s.Namespace + ".test")},
		}
	}))
	return server
}

// awaitReminder checks the first message, and returns its link to the board.
func (s *site) awaitReminder(inbox *channels.MailServer, owner, title string) string {
	s.T.Helper()
	if err := inbox.WaitForMessages(s.Within(framework.Later), 1); err != nil {
		s.T.Fatal(err)
	}
	received, err := mail.ReadMessage(bytes.NewReader(inbox.Mails()[0]))
	if err != nil {
		s.T.Fatal(err)
	}
	subject, text, page := channels.ReadMail(received)
	if !strings.Contains(subject, title) || !strings.Contains(received.Header.Get("To"), owner) || strings.Contains(page, title) {
		s.T.Fatalf("want a message for %s with the escaped title %q, got %v\n%s", owner, title, received.Header, page)
	}
	return regexp.MustCompile(`http\S+/items/\S+`).FindString(text)
}

func TestContractFromAddingToReport(t *testing.T) {
	for _, d := range []device{
		{name: "phone", width: 390, hasScripts: true},
		{name: "desktop", width: 1280, hasScripts: true},
		{name: "no scripts", width: 390},
	} {
		t.Run(d.name, func(t *testing.T) { runJourney(t, d) })
	}
}

func runJourney(t *testing.T, d device) {
	t.Helper()
	const (
		title    = "=1+1 <b>Договор</b>"
		wholeDay = "2 January 2006"
		morning  = "2 January 2006, 09:00"
	)
	s := newEditingSite(t)
	s.ChangeItem("example", func(it *v1alpha1.WorkItem) { it.Spec.Reminders = []v1alpha1.Reminder{{Before: "30d"}, {Before: "7d"}} })
	inbox := s.startMailServer()
	s.startOIDCProvider()
	s.startManager()
	s.bind("editor", rbacv1.UserKind, s.email("bob"))
	s.bind("responder", rbacv1.UserKind, s.email("ada"))
	t.Setenv("TZ", boardZone)
	s.startReplica(s.url)
	entered := time.Now().AddDate(0, 0, 20)
	corrected := entered.AddDate(0, 0, -5)
	snoozed := corrected.AddDate(0, 0, -5)
	renewed := datetime.AddMonths(corrected, 12)

	bob := s.openAs("bob", s.url, d)
	bob.see("Team deadlines", boardZone)
	bob.press("New deadline")
	bob.see("New deadline")
	bob.fill("Title", title)
	bob.typeDate("Due date", entered)
	bob.fill("Owner", s.email("ada"))
	bob.choose("Renews", "Every year")
	bob.press("Continue")
	bob.see("Check and add", title, entered.Format(wholeDay))
	bob.press("Add deadline")
	bob.see("Deadline added.", title, "Added by "+s.email("bob"))
	bob.press("Edit")
	bob.see("Edit deadline")

	link := s.awaitReminder(inbox, s.email("ada"), title)
	awaitRecorded := func() {
		s.EventuallyItem(path.Base(link), "has its history", framework.Soon, func(it *v1alpha1.WorkItem) bool {
			return it.Status.ObservedGeneration == it.Generation && it.Status.History != nil && len(it.Status.History.Deliveries) > 0
		})
	}
	awaitRecorded()
	ada := s.openAs("ada", link, d)
	ada.see(title, entered.Format(wholeDay), "Reminder sent to mail ("+s.email("ada")+")", "Every year", "!Edit", "!Needs attention")

	ada.open("Change the due date")
	ada.typeDate("New due date", corrected)
	ada.expect("!This does not save")
	ada.open("Mark as done")
	ada.expect("This does not save what you entered")
	ada.open("Change the due date")
	ada.press("New due date")
	ada.see("Later due dates move too")
	ada.press("Yes")
	ada.see("is now due on", corrected.Format(wholeDay), "!Completed")
	browser.Do(ada.tab, t, chromedp.NavigateBack())
	ada.expect(title)
	browser.Do(ada.tab, t, chromedp.Navigate(link))

	awaitRecorded()
	ada.open("Snooze")
	ada.typeDate("Snooze until", snoozed)
	browser.Submit(ada.tab, t)
	ada.see("Snoozed until", snoozed.Format(morning))

	awaitRecorded()
	ada.press("Renew until")
	ada.see("next due on", renewed.Format(wholeDay))

	awaitRecorded()
	ada.press("Back to the list")
	ada.see("My deadlines", title, "!New deadline")
	ada.open("Filters")
	ada.typeDate("Due from", corrected)
	ada.typeDate("Due to", renewed)
	browser.Submit(ada.tab, t)
	ada.open("Download")
	ada.see("The deadlines in this list")
	ada.focus("CSV file")
	sheet := ada.download()
	for _, want := range []string{"'" + title, corrected.Format(time.DateOnly), "Completed on time", renewed.Format(time.DateOnly)} {
		if !strings.Contains(sheet, want) {
			t.Errorf("the report lacks %q:\n%s", want, sheet)
		}
	}
}

// download returns the file behind the focused link. The request is synchronous, so that it works without the page's scripts.
func (p person) download() string {
	p.t.Helper()
	return browser.Evaluate[string](p.tab, p.t, `(request => {
		request.open("GET", document.activeElement.href, false);
		request.send();
		return request.responseText;
	})(new XMLHttpRequest())`)
}
