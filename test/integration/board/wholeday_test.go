// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"bytes"
	"fmt"
	"net/mail"
	"net/url"
	"os"
	"path"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	rbacv1 "k8s.io/api/rbac/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/browser"
	"github.com/workitem-operator/workitem-operator/test/util/channels"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/idp"
)

// inspect is like see. With -artifacts, go test keeps a screenshot of the page.
func (p person) inspect(name string, texts ...string) {
	p.t.Helper()
	p.see(texts...)
	picture, err := chromedp.Run(p.tab, chromedp.FullScreenshot(100)) // Quality 100 selects PNG.
	if err != nil {
		p.t.Fatal(err)
	}
	if err := os.WriteFile(path.Join(p.t.ArtifactDir(), name+".png"), picture, 0o600); err != nil {
		p.t.Fatal(err)
	}
}

// openFile shows a message or a download.
func (p person) openFile(content string) {
	p.t.Helper()
	browser.Do(p.tab, p.t, chromedp.Navigate("data:text/html;charset=utf-8,"+url.PathEscape(content)))
}

// openMail shows the nth message, which must be for the owner, and returns its subject and its plain text.
func (s *site) openMail(p person, inbox *channels.MailServer, n int, owner string) (subject, text string) {
	s.T.Helper()
	if err := inbox.WaitForMessages(s.Within(framework.Later), n); err != nil {
		s.T.Fatal(err)
	}
	received, err := mail.ReadMessage(bytes.NewReader(inbox.Mails()[n-1]))
	if err != nil {
		s.T.Fatal(err)
	}
	subject, text, page := channels.ReadMail(received)
	if !strings.Contains(received.Header.Get("To"), s.email(owner)) {
		s.T.Errorf("got %v, want a message for %s", received.Header, owner)
	}
	p.openFile(page)
	// A message leaves its background to the mail client. axe-core would assume white, even in the dark theme.
	browser.Evaluate[string](p.tab, p.t, `document.documentElement.style.background = "Canvas"`)
	return subject, text
}

// readMail inspects the nth message, which must be for ada, and returns its link to the board.
func (s *site) readMail(p person, inbox *channels.MailServer, n int, texts ...string) string {
	s.T.Helper()
	subject, text := s.openMail(p, inbox, n, "ada")
	if strings.Contains(strings.ToLower(subject), "overdue") {
		s.T.Errorf("got the subject %q, want one that does not call the work overdue", subject)
	}
	p.inspect(fmt.Sprint("mail-", n), texts...)
	link := regexp.MustCompile(`http\S+/items/\S+`).FindString(text)
	s.AwaitReported(path.Base(link), v1alpha1.NotificationSent, n)
	return link
}

func TestSydneyContractIsRenewedOnTimeOnABoardInBerlin(t *testing.T) {
	const document = "https://docs.example.com/contracts/office-lease.pdf"
	sydney, _ := v1alpha1.LoadZone("Australia/Sydney")
	afternoon := time.Date(time.Now().Year()+2, time.March, 1, 16, 0, 0, 0, sydney)
	day := afternoon.Format("Monday, 2 January 2006")
	next := afternoon.AddDate(1, 0, 0)

	s := newEditingSite(t)
	s.ChangeItem("example", func(item *v1alpha1.WorkItem) {
		item.Spec.TimeZone = sydney.String()
		item.Spec.Assignee = s.email("ada")
		item.Spec.State = v1alpha1.StateCancelled
	})
	inbox := s.startMailServer()
	s.bind("responder", rbacv1.UserKind, s.email("ada"))
	t.Setenv("TZ", "Europe/Berlin")
	s.start(map[string]idp.Account{"ada": {Claims: map[string]any{"email": s.email("ada"), "exp": next.Unix()}}})
	p := person{keyboard{browser.StartForTest(t), t}, device{width: 390, hasScripts: true}}
	signIn := func(name, address string) {
		browser.Do(p.tab, t, browser.SetView(browser.View{Width: p.width, Scale: 1, Zone: "UTC"}), chromedp.Navigate(address))
		p.press("Sign in")
		p.press(name)
	}

	signIn("editor", s.url)
	p.press("New deadline")
	p.fill("Title", "Office lease")
	p.typeDate("Due date", afternoon)
	p.fill("Owner", s.email("ada"))
	p.choose("Extra reminder", "3 months before")
	p.choose("Renews", "Every year")
	p.fill("Link", document)
	p.inspect("form", "Australia/Sydney", "Europe/Berlin")
	p.press("Continue")
	p.inspect("preview", "Due "+day+"\n", "Australia/Sydney", "3 months before: remind via mail")
	p.press("Add deadline")
	p.inspect("added", "Due "+day+" (", document)

	manager := s.startAt(afternoon.AddDate(0, -3, 0))
	s.readMail(p, inbox, 1, day, "!February")
	manager.Stop()

	s.startAt(afternoon)
	link := s.readMail(p, inbox, 2, day, "today", "!February")
	signIn("ada", link)
	p.inspect("due", "Due today", day, "!Overdue", "!late", "!Needs attention")
	p.press("Back to the list")
	p.inspect("list", "Due today", "1 Mar", "!overdue")
	p.press("Office lease")
	p.open("Renew")
	p.press("Renew until")
	p.inspect("renewed", next.Format("next due on Monday, 2 January 2006."), next.Format("Renewed until 2 Jan 2006 by ada"), "!Rescheduled")

	p.press("Back to the list")
	p.open("Filters")
	p.typeDate("Due from", afternoon)
	p.typeDate("Due to", afternoon)
	browser.Submit(p.tab, t)
	p.open("Download")
	p.focus("Report")
	p.openFile(p.download())
	p.inspect("report", "Office lease", "Completed on time\n1", "Completed late\n0",
		next.Format("Renewed until 2006-01-02 by"), "!Rescheduled to", "Due date notification", "!Overdue notification")
}
