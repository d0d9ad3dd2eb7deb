// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package receivers

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestSlackKeepsTheLinkUntilTheItemIsCompleted(t *testing.T) {
	t.Parallel()
	for state, change := range map[string]wrappers.ItemChange{"Snoozed": snoozeForADay, "Rescheduled": wrappers.DueIn(48 * time.Hour)} {
		t.Run(state, func(t *testing.T) {
			t.Parallel()
			env := framework.New(t)
			w := newEditingSlack(env)
			page := env.NewActionPage()
			m := env.StartManager(framework.WithActionPage(page))
			env.Item(itemName, remindAndEscalate("slack"))
			awaitSent(env, itemName, v1alpha1.TransitionReminder)
			advance(env, makeOverdue, v1alpha1.TransitionOverdue)

			// Messages of the same second would have the same link.
			m.Stop()
			env.StartManager(framework.WithActionPage(page), framework.Run("workitem", "dispatcher", "answers"),
				framework.WithClock(framework.OffsetClock{Offset: time.Minute}))
			advance(env, change, v1alpha1.TransitionCleared)
			answers := &server{address: strings.TrimPrefix(page.URL, "http://")}
			for _, post := range wantPosts(t, w, state, state) {
				if len(post.Links) != 1 {
					t.Fatalf("the message is %+v, want a link", post)
				}
				status, body, err := answers.request(t.Context(), http.MethodGet, strings.TrimPrefix(post.Links[0], page.URL), "", "")
				if err != nil || status != http.StatusOK || !strings.Contains(body, `value="done"`) {
					t.Errorf("want a page that can complete the item, got %d, %v: %s", status, err, body)
				}
				if state == "Snoozed" && !strings.Contains(post.Text, "kubectl workitem complete") {
					t.Errorf("the message is %q, want it to keep its commands", post.Text)
				}
			}

			env.ChangeItem(itemName, complete)
			env.EventuallyItem(itemName, "has sent the completion", framework.Soon, func(it *v1alpha1.WorkItem) bool {
				return it.Status.Phase == v1alpha1.PhaseCompleted && hasSent(v1alpha1.TransitionCleared)(it)
			})
			wantPosts(t, w, "Completed", "Completed")
		})
	}
}
