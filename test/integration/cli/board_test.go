// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"bufio"
	"fmt"
	"io"
	"net/http"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// startBoard starts the board command, adds its output to the transcript and returns its URL. The command is
// interrupted when the test ends.
func (term *terminal) startBoard() string {
	term.T.Helper()
	const line = "kubectl workitem board"
	output, writer, err := os.Pipe()
	if err != nil {
		term.T.Fatal(err)
	}
	cmd := term.command("exec " + line)
	cmd.Stdout, cmd.Stderr = writer, writer
	cmd.Cancel = func() error { return cmd.Process.Signal(os.Interrupt) } // As Ctrl-C does.
	if err := cmd.Start(); err != nil {
		term.T.Fatal(err)
	}
	_ = writer.Close() // The child process has its own copy.
	term.T.Cleanup(func() {
		_ = output.Close()
		_ = cmd.Wait()
		if cmd.ProcessState.ExitCode() != 130 {
			term.T.Errorf("the interrupted board exited with %s, want exit code 130", cmd.ProcessState)
		}
	})
	term.transcript.WriteString("$ " + line + "\n")
	for lines := bufio.NewScanner(output); lines.Scan(); {
		term.transcript.WriteString(lines.Text() + "\n")
		if address := lines.Text(); strings.HasPrefix(address, "http://") {
			term.placeholders["TOKEN"] = strings.Split(address, "/")[3]
			return address
		}
	}
	term.T.Fatalf("the board printed no URL:\n%s", term.transcript.String())
	return ""
}

// awaitPage waits until a page contains all of the texts.
func (term *terminal) awaitPage(address string, texts ...string) {
	term.T.Helper()
	term.Eventually("the page "+address, framework.Soon, func() error {
		resp, err := http.Get(address)
		if err != nil {
			return err
		}
		defer func() { _ = resp.Body.Close() }()
		page, err := io.ReadAll(resp.Body)
		if err != nil {
			return err
		}
		for _, text := range texts {
			if !strings.Contains(string(page), text) {
				_, body, _ := strings.Cut(string(page), "<main")
				return fmt.Errorf("the page lacks %q: %s", text, body)
			}
		}
		return nil
	})
}

// TestBoard follows an item whose first replica died during a delivery attempt. Another replica takes over and
// retries.
func TestBoard(t *testing.T) {
	t.Parallel()
	term := openTerminal(t)
	term.Provider("ops-webhook", nil, wrappers.KeyedIdempotency(v1alpha1.DialectIETF))
	address := term.startBoard()
	term.checkGolden("board")
	term.awaitPage(address, "No open deadlines")

	term.StartManager(framework.Run(options.WorkItem))
	term.Item("renew-ingress-certificate", wrappers.Notify("ops-webhook"))
	ob := term.OutboxOf("renew-ingress-certificate", "ops-webhook")
	term.Create(wrappers.MakeLease(ob.Name, ob.Namespace).Owner(ob.Name, ob.UID).Holder("dead").
		Seconds(int32(framework.MinLease / time.Second)).Renewed(time.Now()).Obj())
	term.awaitPage(address, "1 overdue, 1 unacknowledged", "items/"+term.Namespace+"/renew-ingress-certificate")
	item := address + "items/" + term.Namespace + "/renew-ingress-certificate"
	term.awaitPage(item, "A holds the claim; no attempt is recorded yet")

	m := term.StartManager(framework.Run(options.Dispatcher))
	term.AwaitReported("renew-ingress-certificate", v1alpha1.NotificationSent, 1)
	term.awaitPage(item, "Retried", "Taken over", "2 attempts, first by A, taken over by B", "</b> dead</li>", "</b> "+m.Name+"_")
}

func TestBoardSearchesItemsAndScheduledWork(t *testing.T) {
	t.Parallel()
	term := openTerminal(t)
	address := term.startBoard()
	term.Item("renew", wrappers.DueIn(-time.Hour), func(item *v1alpha1.WorkItem) { item.Spec.Description = "Ask the registrar" })
	term.Item("rotate", wrappers.DueIn(-time.Hour))
	createReconciledSchedule(term, "access-review", func(*v1alpha1.WorkItemSchedule) {})
	createReconciledSchedule(term, "paused", func(s *v1alpha1.WorkItemSchedule) { s.Spec.Suspend = true })

	// No operator is running, so the items have no status.
	term.awaitPage(address+"?search=registrar", "2 overdue", "items/"+term.Namespace+"/renew", "The filters hide 1 overdue deadline.")
	term.awaitPage(address+"?phase=Scheduled", "<caption>2 deadlines", "for billing", "paused: no items are created")
	term.awaitPage(address+"months?search=access", "<td>2</td><td>0</td><td>2</td>")
	term.awaitPage(address+"items/"+term.Namespace+"/renew", "Ask the registrar")
}

// The suite in test/integration/board signs in. This test only records the output for the reference.
func TestTeamBoardStartsWithoutItsIdentityProvider(t *testing.T) {
	t.Parallel()
	term := openTerminal(t)
	term.expect("echo secret >client-secret && printf '%032d' 1 >session-key", 0)
	const line = "kubectl workitem team-board --url https://board.example.com --oidc-issuer https://login.invalid --oidc-client-id board --secret-dir ."
	cmd := term.command("exec " + line + " --bind-address 127.0.0.1:0")
	output, err := cmd.StderrPipe()
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = cmd.Wait() }) // The end of the test kills it.
	first, _ := bufio.NewReader(output).ReadString('\n')
	term.transcript.WriteString("$ " + line + "\n" + regexp.MustCompile(`"(ts|address)":"[^"]*"`).ReplaceAllString(first, `"$1":"..."`))
	term.checkGolden("team-board")
}
