// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package answers

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"k8s.io/cli-runtime/pkg/genericiooptions"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/test/util/browser"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// runPlugin runs a command of the kubectl plugin and returns its output.
func runPlugin(env *framework.Env, clock framework.OffsetClock, input, command string) (out, errOut string) {
	env.T.Helper()
	var stdout, stderr bytes.Buffer
	f := cmdutil.NewFactory(genericiooptions.IOStreams{In: strings.NewReader(input), Out: &stdout, ErrOut: &stderr})
	f.Clock = clock
	if code := cli.RunWithFactory(env.T.Context(), f, append(strings.Fields(command), "-n", env.Namespace, "--kubeconfig", env.Kubeconfig())); code != cmdutil.ExitOK {
		env.T.Fatalf("%s: exit code %d\n%s%s", command, code, &stdout, &stderr)
	}
	return stdout.String(), stderr.String()
}

// The owner has a phone and no kubectl. The manager's clock moves ahead by a year between the renewals.
func TestImportedContractIsRenewedTwiceFromItsEmails(t *testing.T) {
	t.Parallel()
	tab := browser.StartForTest(t)
	env := framework.New(t)
	inbox := createMailProvider(env)
	env.ChangeProvider("mail", func(p *v1alpha1.NotificationProvider) { p.Spec.Commands = v1alpha1.CommandsOmit })
	// The first of a month exists in every year.
	first := time.Date(time.Now().Year(), time.Now().Month()+2, 1, 9, 0, 0, 0, time.UTC)
	sheet := "Name,Expires\nContract," + first.Format(time.DateOnly) + "\n"
	const importSheet = "import - --import-name contracts --time-zone Europe/Berlin --notify mail --remind 90d --renew 1y --yes"
	var clock framework.OffsetClock
	runPlugin(env, clock, sheet, importSheet)

	for year := range 2 {
		clock.Offset = time.Duration(year) * 365 * day
		manager := env.StartManager(framework.Run(options.WorkItem, options.Dispatcher, options.Answers),
			framework.WithActionPage(env.NewActionPage()), framework.WithClock(clock))
		env.EventuallyItem("contract", "has had this year's reminder", framework.Soon, func(it *v1alpha1.WorkItem) bool {
			return it.Status.History != nil && len(it.Status.History.Deliveries) == year+1
		})
		mail := inbox.Mails()[year]
		if bytes.Contains(mail, []byte("kubectl")) {
			t.Errorf("the email has commands:\n%s", mail)
		}
		browser.Do(tab, t, browser.SetView(browser.View{Width: 390, Scale: 1, Zone: "Europe/Berlin"}), chromedp.Navigate(extractLink(t, mail)))
		next := first.AddDate(year+1, 0, 0)
		if got := browser.Evaluate[string](tab, t, `document.querySelector("input[name=next]").value`); got != next.Format(time.DateOnly) {
			t.Errorf("the page suggests %s, want %s", got, next)
		}
		if !browser.Evaluate[bool](tab, t, `document.documentElement.scrollWidth <= 390`) {
			t.Error("the page is wider than the phone")
		}
		browser.Evaluate[chromedp.Void](tab, t, `document.querySelector("input[name=name]").focus()`)
		browser.Do(tab, t, chromedp.KeyEvent("Ada"))
		browser.Evaluate[chromedp.Void](tab, t, `document.querySelector("button[value=done]").focus()`)
		browser.Submit(tab, t)
		if text := browser.Evaluate[string](tab, t, "document.body.innerText"); !strings.Contains(text, next.Format("2 January 2006")) {
			t.Fatalf("the page does not name the next due date:\n%s", text)
		}

		renewed := awaitReconciled(env, "contract")
		if out, errOut := runPlugin(env, clock, sheet, importSheet); !strings.Contains(out+errOut, "the file is behind") {
			t.Errorf("the import does not report that the file is behind:\n%s%s", out, errOut)
		}
		if item := env.GetItem("contract"); item.Generation != renewed.Generation || item.Status.Phase != v1alpha1.PhaseOpen {
			t.Errorf("the import changed the item: %+v", item.Spec)
		}
		manager.Stop()
	}

	out, _ := runPlugin(env, clock, "", "export -o csv")
	rows, err := csv.NewReader(strings.NewReader(strings.TrimPrefix(out, "\ufeff"))).ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, row := range rows[1:] {
		cell := func(column string) string { return row[slices.Index(rows[0], column)] }
		got = append(got, strings.TrimSpace(cell("Due")[:4]+" "+cell("Outcome")+" "+cell("By")))
	}
	const done = "%d Completed on time Ada (unverified, via mail link sent to ada@example.com)"
	if want := []string{fmt.Sprintf(done, first.Year()), fmt.Sprintf(done, first.Year()+1), fmt.Sprintf("%d Open", first.Year()+2)}; !slices.Equal(got, want) {
		t.Errorf("the export has %q, want %q", got, want)
	}
}

func TestReminderIsSentAgainToANewOwnerAndAfterASnooze(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	inbox := createMailProvider(env)
	env.ChangeProvider("mail", func(p *v1alpha1.NotificationProvider) {
		p.Spec.Recipients = map[string]v1alpha1.Recipient{"bob": "bob@example.com"}
	})
	env.StartManager()
	env.Item("renew", wrappers.Notify("mail"), wrappers.DueIn(day), func(it *v1alpha1.WorkItem) {
		it.Spec.Assignee, it.Spec.Reminders = "ada", []v1alpha1.Reminder{{Before: "7d"}}
	})
	awaitDeliveries := func(n int) {
		t.Helper()
		env.Eventually("the reminder is sent", framework.Soon, func() error {
			if got := len(inbox.Mails()); got != n {
				return fmt.Errorf("%d emails, want %d", got, n)
			}
			return nil
		})
	}
	awaitDeliveries(1)
	runPlugin(env, framework.OffsetClock{}, "", "assign --from ada --to bob")
	awaitDeliveries(2)
	runPlugin(env, framework.OffsetClock{}, "", "snooze renew --for 1m")
	env.SkipSnooze("renew")
	awaitDeliveries(3)
	if got := inbox.CountCommands("RCPT TO:<bob@example.com>"); got != 2 {
		t.Errorf("the new owner got %d reminders, want 2", got)
	}
}
