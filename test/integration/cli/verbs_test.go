// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// checkOutputFormats runs a command with every output format and compares the result with a golden file.
func checkOutputFormats(term *terminal, verb, name string) {
	term.T.Helper()
	term.transcript.Reset()
	for _, format := range []string{"name", "json", "yaml", "jsonpath={.spec.state}", "xml"} {
		term.record("kubectl workitem " + verb + " -o " + format)
	}
	term.checkGolden("formats/" + name)
}

func TestComplete(t *testing.T) {
	t.Parallel()
	term := openTerminal(t)
	term.Item("renew-ingress-certificate")
	term.Item("rotate-database-password")
	term.record("kubectl workitem complete renew-ingress-certificate")
	term.record("kubectl workitem complete $(kubectl workitem list -o name) misspelt")
	term.checkGolden("complete")
	checkOutputFormats(term, "complete renew-ingress-certificate", "complete")
}

func TestCreate(t *testing.T) {
	t.Parallel()
	term := openTerminal(t)
	term.keepExampleYearAhead()
	term.Provider("team-chat", nil)
	term.Provider("boss", nil)
	term.record(`kubectl workitem create renew-ingress-certificate --due "2035-03-01 09:00" --notify team-chat --remind 30d,7d,1d --repeat 1d --escalate 1h=boss`)
	term.record("kubectl workitem create rotate-database-password --due 2035-03-01 --notify team-chat --dry-run=client -o yaml")
	term.record("kubectl workitem create renew-ingress-certificate --due 14d --notify team-chat")
	term.record("kubectl workitem create rotate-database-password --due 1.3.2035")
	term.record("kubectl workitem create rotate-database-password --due tomorrow --repeat 1m --notify team-chat")
	term.checkGolden("create")
	if output, code := term.run("kubectl workitem create upgrade-cluster --due 30d --dry-run=server && kubectl workitem list upgrade-cluster"); code != 4 {
		t.Errorf("a dry run created an item (exit code %d):\n%s", code, output)
	}
	if output, code := term.run(`kubectl workitem create upgrade-cluster --due 30d --notify team-chat --remind 1d=boss --dry-run=client -o yaml | kubectl apply --validate=strict -f -`); code != 0 {
		t.Errorf("the manifest is rejected:\n%s", output)
	}
	term.transcript.Reset()
	for _, format := range []string{"name", "json", "yaml", "jsonpath={.spec.title}", "xml"} {
		term.record("kubectl workitem create rotate-database-password --due 2035-03-01 --dry-run=client -o " + format)
	}
	term.checkGolden("formats/create")
	const template = `'go-template={{.kind}} {{exists . "spec" "dueTime"}} {{base64decode "b2s="}}'`
	if output, _ := term.run("kubectl workitem create audit --due 30d --dry-run=client -o " + template); !strings.Contains(output, "WorkItem true ok") {
		t.Errorf("the template with kubectl's functions printed:\n%s", output)
	}
}

func TestAck(t *testing.T) {
	t.Parallel()
	term := openTerminal(t)
	term.StartManager()
	term.Item("renew-ingress-certificate")
	term.Item("rotate-database-password", wrappers.DueIn(50*time.Hour))
	for name, phase := range map[string]v1alpha1.WorkItemPhase{"renew-ingress-certificate": v1alpha1.PhaseOverdue, "rotate-database-password": v1alpha1.PhaseOpen} {
		term.EventuallyItem(name, string(phase), framework.Soon, func(item *v1alpha1.WorkItem) bool { return item.Status.Phase == phase })
	}
	term.record(`kubectl workitem ack renew-ingress-certificate --for 4h --note "waiting for the CA"`)
	term.record("kubectl workitem ack rotate-database-password")
	term.checkGolden("ack")
	term.EventuallyItem("renew-ingress-certificate", "acknowledged", framework.Soon, func(item *v1alpha1.WorkItem) bool {
		return meta.IsStatusConditionTrue(item.Status.Conditions, v1alpha1.ConditionAcknowledged)
	})
	checkOutputFormats(term, "ack renew-ingress-certificate", "ack")
}

func TestCancel(t *testing.T) {
	t.Parallel()
	term := openTerminal(t)
	term.Item("renew-ingress-certificate")
	term.record("kubectl workitem cancel renew-ingress-certificate </dev/null")
	term.record("kubectl workitem cancel renew-ingress-certificate --yes")
	term.checkGolden("cancel")
	checkOutputFormats(term, "cancel renew-ingress-certificate --yes", "cancel")
}

func TestReopen(t *testing.T) {
	t.Parallel()
	term := openTerminal(t)
	done := func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCompleted }
	term.Item("renew-ingress-certificate", done, wrappers.Notify("ops-webhook"))
	term.Item("rotate-database-password", done)
	term.record("kubectl workitem reopen renew-ingress-certificate --for 2d")
	term.record("kubectl workitem reopen rotate-database-password")
	term.checkGolden("reopen")
	checkOutputFormats(term, "reopen renew-ingress-certificate", "reopen")
}

func TestSnooze(t *testing.T) {
	t.Parallel()
	term := openTerminal(t)
	term.keepExampleYearAhead()
	term.Item("renew-ingress-certificate")
	term.Item("upgrade-cluster", func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCompleted })
	term.record("kubectl workitem snooze renew-ingress-certificate --for 2h")
	term.record(`kubectl workitem snooze renew-ingress-certificate --until "2035-12-02 09:00"`)
	term.record("kubectl workitem snooze renew-ingress-certificate --until 2020-01-01T00:00:00Z")
	term.record("kubectl workitem snooze upgrade-cluster --for 1w")
	term.record("kubectl workitem snooze --overdue --until tomorrow")
	term.checkGolden("snooze")
	checkOutputFormats(term, "snooze renew-ingress-certificate --until 2035-12-02T09:00:00Z", "snooze")
}

func TestActionsAreWrittenWithTheirOwnFieldManager(t *testing.T) {
	t.Parallel()
	term := openTerminal(t)
	term.Item("renew-ingress-certificate", wrappers.DueIn(time.Minute))
	var entries []metav1.ManagedFieldsEntry // Collected after each action, because the completion removes the snooze.
	for _, line := range []string{"snooze renew-ingress-certificate --for 1h", "ack renew-ingress-certificate", "complete renew-ingress-certificate --note 4711"} {
		if output, code := term.run("kubectl workitem " + line); code != 0 {
			t.Fatalf("%s\n%s", line, output)
		}
		entries = append(entries, term.GetItem("renew-ingress-certificate").ManagedFields...)
	}
	written := regexp.MustCompile(`"f:(\w+)"`)
	var got []string
	for _, entry := range entries {
		if strings.HasPrefix(entry.Manager, "kubectl") {
			t.Errorf("field manager %s owns fields, which Flux would take over and remove", entry.Manager)
		}
		if entry.Manager == "workitem-cli" {
			for _, field := range written.FindAllStringSubmatch(entry.FieldsV1.String(), -1) {
				got = append(got, field[1])
			}
		}
	}
	slices.Sort(got)
	if diff := cmp.Diff([]string{"acknowledgement", "completion", "lastAction", "recentActions", "snoozedUntil", "spec", "state"}, slices.Compact(got)); diff != "" {
		t.Errorf("workitem-cli wrote other fields (-want +got):\n%s", diff)
	}
}

func TestForbiddenErrorNamesTheMissingPermission(t *testing.T) {
	t.Parallel()
	term := openTerminal(t)
	term.Item("renew-ingress-certificate")
	term.Token("reader")
	term.Allow("reader", rbacv1.PolicyRule{APIGroups: []string{v1alpha1.GroupName}, Resources: []string{"workitems"}, Verbs: []string{"get"}})
	term.login(term.Account(term.Namespace, "reader"))
	term.record("kubectl workitem complete renew-ingress-certificate")
	term.record("kubectl workitem list -A")
	term.checkGolden("refusals")
}

func TestListWatchShowsChanges(t *testing.T) {
	t.Parallel()
	term := openTerminal(t)
	term.Item("renew-ingress-certificate", wrappers.DueIn(time.Hour))
	output, _ := term.run(`mkfifo lines; kubectl workitem list -w >lines & watch=$!
{ read head; read first; kubectl workitem complete renew-ingress-certificate -o name 2>/dev/null; read second
echo "$head/$first/$second"; } <lines
kill $watch`)
	lines := strings.Split(strings.TrimSpace(output), "\n")
	want := regexp.MustCompile(`^NAME .*/renew-ingress-certificate .*/renew-ingress-certificate `)
	if len(lines) != 2 || !want.MatchString(lines[1]) {
		t.Errorf("unexpected watch output:\n%s", output)
	}
}

func TestShellCompletesNames(t *testing.T) {
	t.Parallel()
	term := openTerminal(t)
	term.Item("renew-ingress-certificate")
	term.Item("rotate-database-password")
	for typed, want := range map[string]string{
		"workitem compl":       "complete",
		"workitem complete re": "renew-ingress-certificate",
		"workitem complete renew-ingress-certificate ''": "rotate-database-password",
		"workitem list -n kube-sys":                      "kube-system",
	} {
		// The completions precede the last line, which begins with a colon.
		output, _ := term.run("kubectl __complete " + typed + " 2>/dev/null")
		offered, _, found := strings.Cut(output, "\n:")
		if name, _, _ := strings.Cut(offered, "\t"); !found || name != want {
			t.Errorf("%s: unexpected completions:\n%s", typed, output)
		}
	}
}
