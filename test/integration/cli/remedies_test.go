// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"encoding/json"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/view/explain"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// quotedCommand matches a command in the message of a condition.
var quotedCommand = regexp.MustCompile("`(kubectl [^`]+)`")

// Each command that an undelivered notification suggests, in its condition or in explain, must lead to a sent one.
func TestSuggestedCommandsDeliverTheNotification(t *testing.T) {
	t.Parallel()
	reminder := func(item *v1alpha1.WorkItem) {
		item.Spec.DueTime, item.Spec.Reminders = wrappers.DueTime(time.Now().Add(time.Hour)), []v1alpha1.Reminder{{Before: "2h"}}
	}
	overdue := wrappers.DueIn(-time.Minute)
	for name, tc := range map[string]struct {
		status   int
		item     wrappers.ItemChange
		phase    v1alpha1.NotificationPhase
		commands int
	}{
		"retry deadline":    {425, overdue, v1alpha1.NotificationDeadLettered, 2},
		"ambiguous outcome": {500, overdue, v1alpha1.NotificationHeld, 3},
		"rejected reminder": {413, reminder, v1alpha1.NotificationDeadLettered, 2},
		"rejected content":  {413, overdue, v1alpha1.NotificationDeadLettered, 3},
	} {
		for n := range tc.commands {
			t.Run(name+"/"+strconv.Itoa(n), func(t *testing.T) {
				t.Parallel()
				term := openTerminal(t)
				deadline := time.Hour
				if tc.status == 425 {
					deadline = time.Second
				}
				var isFixed atomic.Bool
				term.Provider("hook", func(deliverytest.Call) deliverytest.Response {
					if isFixed.Load() {
						return deliverytest.Response{}
					}
					return deliverytest.Response{Status: tc.status}
				}, wrappers.HoldAmbiguous, wrappers.Retry(deadline, time.Second, time.Second))
				m := term.StartManager()
				term.Item("renew", wrappers.Notify("hook"), tc.item)
				failed := term.AwaitReported("renew", tc.phase, 1).Status.Notifications[0]
				commands := listSuggestedCommands(term, term.GetOutbox(failed.OutboxName))
				if len(commands) != tc.commands {
					t.Fatalf("the commands are %q, want %d", commands, tc.commands)
				}
				isFixed.Store(true)
				term.ShortenClaims(m.Identity, time.Second) // A replay waits for the claim of an ambiguous attempt.
				term.ChangeProvider("hook", wrappers.Retry(time.Hour, time.Second, time.Second))
				command := commands[n]
				if strings.Contains(command, " outbox ") {
					command += " --yes" // There is no terminal to confirm in.
				}
				term.expect(command, 0)
				if strings.Contains(command, " snooze ") {
					term.SkipSnooze("renew")
				}
				term.EventuallyItem("renew", "a notification is sent", framework.Later, func(item *v1alpha1.WorkItem) bool {
					return slices.ContainsFunc(item.Status.Notifications, func(in v1alpha1.Intent) bool { return in.Phase == v1alpha1.NotificationSent })
				})
			})
		}
	}
}

func listSuggestedCommands(term *terminal, ob *v1alpha1.NotificationOutbox) (commands []string) {
	term.T.Helper()
	for _, match := range quotedCommand.FindAllStringSubmatch(apiutil.DeliveredCondition(&ob.Status).Message, -1) {
		commands = append(commands, match[1])
	}
	output, _ := term.run("kubectl workitem explain -o json " + ob.Spec.WorkItemRef.Name)
	var explanation explain.Explanation
	if err := json.Unmarshal([]byte(output), &explanation); err != nil {
		term.T.Fatalf("%v: %s", err, output)
	}
	return append(commands, explanation.Findings[1].Command)
}
