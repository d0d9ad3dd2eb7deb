// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"net/mail"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/test/util/channels"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

var (
	shellBlock = regexp.MustCompile("(?s)```sh\n(.*?)```")
	isoDate    = regexp.MustCompile(`\d{4}-\d\d-\d\d`)
)

// guideToday is the date that the guide assumes. None of its deadlines and reminders is within four days of it, so the
// time of day does not matter.
var guideToday = time.Date(2027, 2, 15, 0, 0, 0, 0, time.UTC)

// spreadsheetGuide follows docs/guides/from-a-spreadsheet.md.
type spreadsheetGuide struct {
	*terminal

	server *channels.MailServer
	// sections holds the sections whose commands have not run yet. Each starts with its heading.
	sections []string
}

// openSpreadsheetGuide prepares the guide's files, with all dates moved so that guideToday becomes today.
func openSpreadsheetGuide(t *testing.T) *spreadsheetGuide {
	t.Helper()
	server, err := channels.StartMailServer(t.Context(), channels.NoTLS)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(server.Close)
	offset := time.Now().UTC().Truncate(24 * time.Hour).Sub(guideToday)
	readShifted := func(name string) string {
		return isoDate.ReplaceAllStringFunc(readDocsPage(t, name), func(text string) string {
			date, err := time.Parse(time.DateOnly, text)
			if err != nil {
				t.Fatal(err)
			}
			return date.Add(offset).Format(time.DateOnly)
		})
	}
	page := readShifted("guides/from-a-spreadsheet.md")
	g := &spreadsheetGuide{terminal: openTerminal(t), server: server, sections: strings.Split(page, "\n## ")[1:]}
	g.placeholders["relay.example.com:25"] = fmt.Sprintf("127.0.0.1:%d", server.Port())
	g.placeholders["provider test"] = "provider test --allow-provider-cidr 127.0.0.1/32"
	if !strings.Contains(page, "--host relay.example.com:25 ") {
		t.Fatal("the guide names another mail server, so its commands would not reach the mock")
	}
	files := map[string]string{"expiries.csv": readShifted("guides/expiries.csv"), "digests.yaml": yamlBlock.FindStringSubmatch(page)[1]}
	for name, content := range files {
		if err := os.WriteFile(filepath.Join(g.dir, name), []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return g
}

// follow runs the commands of the next section, which must have this heading, and checks parts of their output.
func (g *spreadsheetGuide) follow(heading string, parts ...string) {
	g.T.Helper()
	if len(g.sections) == 0 || !strings.HasPrefix(g.sections[0], heading+"\n") {
		g.T.Fatalf("the next section of the guide is not %q", heading)
	}
	script := []string{"set -e"}
	for _, block := range shellBlock.FindAllStringSubmatch(g.sections[0], -1) {
		script = append(script, block[1])
	}
	g.sections = g.sections[1:]
	g.expect(strings.Join(script, "\n"), 0, parts...)
	if g.T.Failed() {
		g.T.FailNow()
	}
}

// awaitMail waits for a message to an address whose subject contains all parts, and returns its text.
func (g *spreadsheetGuide) awaitMail(to string, parts ...string) (text string) {
	g.T.Helper()
	g.Eventually(fmt.Sprintf("%s gets %q", to, parts), framework.Soon, func() error {
		var seen []string
		for _, raw := range g.server.Mails() {
			m, err := mail.ReadMessage(bytes.NewReader(raw))
			if err != nil {
				return err
			}
			var subject string
			subject, text, _ = channels.ReadMail(m)
			hasParts := !slices.ContainsFunc(parts, func(part string) bool { return !strings.Contains(subject, part) })
			if hasParts && m.Header.Get("To") == "<"+to+">" {
				return nil
			}
			seen = append(seen, m.Header.Get("To")+" "+subject)
		}
		return fmt.Errorf("got %q", seen)
	})
	return text
}

// expectListed checks which of the spreadsheet's rows a text names.
func (g *spreadsheetGuide) expectListed(text string, want ...string) {
	g.T.Helper()
	titles := []string{"Backup restore test", "Wildcard certificate", "Firewall support contract", "Profiler license", "Domain registration"}
	if got := slices.DeleteFunc(titles, func(title string) bool { return !strings.Contains(text, title) }); !slices.Equal(got, want) {
		g.T.Errorf("the text names %q, want %q:\n%s", got, want, text)
	}
}

// backdateSchedule makes a weekly schedule older than a week, so that the planner sends the digest of the last Monday.
func (g *spreadsheetGuide) backdateSchedule(name string) {
	g.T.Helper()
	framework.ChangeStatus(g.Env, &v1alpha1.WorkItemSchedule{}, name, func(s *v1alpha1.WorkItemSchedule) {
		s.Status = v1alpha1.WorkItemScheduleStatus{
			ObservedGeneration: s.Generation, ObservedSchedule: s.Spec.Schedule + " " + s.Spec.TimeZone,
			StartTime: &metav1.Time{Time: time.Now().AddDate(0, 0, -8)},
		}
	})
}

func (g *spreadsheetGuide) readFile(name string) string {
	g.T.Helper()
	content, err := os.ReadFile(filepath.Join(g.dir, name))
	if err != nil {
		g.T.Fatal(err)
	}
	return string(content)
}

func TestSpreadsheetGuideLeadsToADigestAndAReport(t *testing.T) {
	t.Parallel()
	g := openSpreadsheetGuide(t)
	// The overdue items repeat on the hour. Start just after one, so that no repeat adds to the counted notifications.
	g.Clock.Step(time.Until(time.Now().Truncate(time.Hour).Add(time.Hour + time.Second)))
	g.StartManager()
	g.follow("Create an email provider", "Accepted")
	g.follow("Validate the spreadsheet", "domain-registration", "Reminder")
	if items := g.Items(); len(items) != 0 {
		t.Fatalf("validating created %d items", len(items))
	}

	g.follow("Import the spreadsheet", "5 to create", "Notifications sent immediately: 3 ")
	g.awaitMail("ops@example.com", "overdue", "Backup restore test")
	g.awaitMail("ada@example.com", "overdue", "Wildcard certificate")
	g.awaitMail("bob@example.com", "Firewall support contract")
	for _, name := range []string{"backup-restore-test", "wildcard-certificate", "firewall-support-contract"} {
		g.AwaitReported(name, v1alpha1.NotificationSent, 1)
	}

	const subject = "Team deadlines: 2 overdue, 1 due within 30 days"
	g.follow("Send a weekly digest", subject)
	g.backdateSchedule("team-digest")
	g.backdateSchedule("personal-digest")
	g.StartManager(framework.Run(options.Schedule))
	g.expectListed(g.awaitMail("ops@example.com", subject), "Backup restore test", "Wildcard certificate", "Firewall support contract")
	g.expectListed(g.awaitMail("ada@example.com", "Your deadlines"), "Wildcard certificate")
	g.expectListed(g.awaitMail("bob@example.com", "Your deadlines"), "Firewall support contract")

	g.follow("Act on the items")
	g.awaitMail("bob@example.com", "Assigned to", "Backup restore test")
	g.AwaitReported("backup-restore-test", v1alpha1.NotificationSent, 2)
	g.follow("Import the spreadsheet again", "0 to create, 0 to update, 5 unchanged", "Notifications sent immediately: 0")

	g.follow("Export the quarterly report")
	g.expectReports()
	g.follow("Hand the deadlines over to the board", "domain-registration")
	if len(g.sections) > 0 {
		t.Errorf("the test does not follow the end of the guide: %q", g.sections)
	}
}

func TestSpreadsheetGuideNotifiesAnOwnerWhoMissesADay(t *testing.T) {
	t.Parallel()
	const name, title, owner = "firewall-support-contract", "Firewall support contract", "bob@example.com"
	g := openSpreadsheetGuide(t)
	manager := g.StartManager()
	g.follow("Create an email provider")
	g.follow("Validate the spreadsheet")
	g.follow("Import the spreadsheet")
	due := deadline.ManifestDueTime(g.AwaitReported(name, v1alpha1.NotificationSent, 1)).Time
	resumeAt := func(at time.Time) {
		manager.Stop()
		g.Clock.Step(at.Sub(g.Clock.Now()))
		manager = g.StartManager()
	}

	resumeAt(due)
	g.awaitMail(owner, "Due today", title)
	g.AwaitIntent(name, "ops-mail", v1alpha1.TransitionOverdue, v1alpha1.NotificationSent)
	resumeAt(due.Add(24 * time.Hour))
	g.awaitMail(owner, "Still open, 1 day overdue", title)
}

func (g *spreadsheetGuide) expectReports() {
	g.T.Helper()
	page := g.readFile("report.html")
	g.expectListed(page, "Backup restore test", "Wildcard certificate", "Firewall support contract", "Profiler license")
	for _, part := range []string{"Replaced, serial 4F:2A", "Quote requested", "best-effort"} {
		if !strings.Contains(page, part) {
			g.T.Errorf("report.html lacks %q", part)
		}
	}
	rows, err := csv.NewReader(strings.NewReader(strings.TrimPrefix(g.readFile("report.csv"), "\ufeff"))).ReadAll()
	if err != nil {
		g.T.Fatal(err)
	}
	got := map[string][]string{}
	for _, row := range rows[1:] {
		cell := func(column string) string { return row[slices.Index(rows[0], column)] }
		got[cell("Name")] = append(got[cell("Name")], cell("Outcome"), cell("By"), cell("Note"), cell("Notified"))
	}
	want := map[string][]string{
		"backup-restore-test":       {"Overdue", "", "", "ops-mail (ops@example.com), ops-mail (bob@example.com)"},
		"wildcard-certificate":      {"Completed late", "admin", "Replaced, serial 4F:2A", "ops-mail (ada@example.com)"},
		"firewall-support-contract": {"Open", "", "", "ops-mail (bob@example.com)"},
		"profiler-license":          {"Cancelled", "admin", "No longer used", ""},
	}
	if diff := cmp.Diff(want, got); diff != "" {
		g.T.Errorf("report.csv (-want +got):\n%s", diff)
	}
}
