// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package receivers

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
)

// mailpit is the mail server of Gitea's users.
type mailpit struct {
	*server
	smtp netip.AddrPort
}

func startMailpit(t *testing.T) *mailpit {
	t.Helper()
	binary, err := filepath.Abs("../../../bin/mailpit")
	if err != nil {
		t.Fatal(err)
	}
	smtp, err := launch.FreeAddress(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	m := &mailpit{server: newServer(t, binary, false), smtp: netip.MustParseAddrPort(smtp)}
	m.start("/readyz", "--listen", m.address, "--smtp", smtp, "--database", filepath.Join(m.dir, "db"),
		"--max", "0", "--smtp-disable-rdns", "--disable-version-check", "--quiet")
	// Mailpit reports that it is ready before it accepts mail.
	err = wait.PollUntilContextTimeout(t.Context(), 50*time.Millisecond, framework.Later, true, func(context.Context) (bool, error) {
		conn, err := net.Dial("tcp", smtp)
		if err == nil {
			_ = conn.Close()
		}
		return err == nil, nil
	})
	if err != nil {
		t.Fatal("Mailpit does not accept mail:", err)
	}
	return m
}

var (
	numberInSubject = regexp.MustCompile(`#\d+\)$`)
	// stateInText matches the states that begin the operator's texts, and Gitea's own notices, such as "closed #1".
	stateInText = regexp.MustCompile(`(closed|reopened) #\d+|Reminder|[Oo]verdue|Escalation \d+|Rescheduled|Snoozed|Reopened|` +
		`Acknowledged|Completed|Cancelled|Replaced|Reassigned|Deleted`)
)

// listMail returns a user's mail about the repository, sorted. Each entry has the issue and the first state that the
// preview shows, as in "#1 Overdue". Gitea sends its mail concurrently, so the order of arrival has no meaning.
func (r *repository) listMail(user string) []string {
	r.T.Helper()
	var found struct {
		Messages []struct{ Subject, Snippet string }
	}
	query := url.QueryEscape("to:" + user + " subject:" + r.Namespace)
	r.gitea.mail.call(r.T, http.MethodGet, "/api/v1/search?query="+query, "", &found)
	var all []string
	for _, message := range found.Messages {
		number := strings.TrimSuffix(numberInSubject.FindString(message.Subject), ")")
		state := stateInText.FindString(message.Snippet)
		switch state {
		case "":
			state = message.Snippet
		case "overdue":
			state = "Overdue" // A late notification begins with "3 minutes overdue".
		}
		all = append(all, number+" "+state)
	}
	slices.Sort(all)
	return all
}

// awaitMail waits until the watcher has exactly this mail.
func (r *repository) awaitMail(want ...string) {
	r.T.Helper()
	want = slices.Sorted(slices.Values(want))
	r.Eventually("the watcher is notified", framework.Soon, func() error {
		if got := r.listMail(watcher); !slices.Equal(got, want) {
			return fmt.Errorf("the mailbox has %q, want %q", got, want)
		}
		return nil
	})
}

func (r *repository) awaitMailAmongOthers(user, want string) {
	r.T.Helper()
	r.Eventually(user+" is notified", framework.Soon, func() error {
		if got := r.listMail(user); !slices.Contains(got, want) {
			return fmt.Errorf("the mailbox has %q, want it to contain %q", got, want)
		}
		return nil
	})
}
