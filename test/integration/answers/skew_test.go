// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package answers

import (
	"fmt"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/internal/server/signedlink"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

func TestActionPageReportsAnOutdatedCRD(t *testing.T) {
	t.Parallel()
	env := framework.NewPlane(t).New(t)
	env.RemoveSpecFields(v1alpha1.KindWorkItem, "snoozedUntil", "acknowledgement", "completion")
	item := env.Item("approve")
	site := env.NewActionPage()
	env.StartManager(framework.Run(options.Answers), framework.WithActionPage(site))
	address, page := awaitItemPage(env, site, item)
	buttons := regexp.MustCompile(`name="answer" value="([^"]+)"`).FindAllStringSubmatch(page, -1)
	if len(buttons) < 3 {
		t.Fatalf("the page does not offer to acknowledge, complete and snooze:\n%s", page)
	}
	for _, button := range buttons {
		form := url.Values{"seal": {extractSeal(t, page)}, "answer": {button[1]}}
		if button[1] == "snooze" {
			form.Set("until", time.Now().AddDate(1, 0, 0).Format(time.DateOnly))
		}
		status, text := requestPage(t, address, form)
		if status != http.StatusServiceUnavailable || !strings.Contains(text, "workitems.workitem.dev is outdated") {
			t.Errorf("%s: got the status %d, want 503 and the name of the CRD:\n%s", button[1], status, text)
		}
	}
	if env.GetItem("approve").Generation != item.Generation {
		t.Error("the item was changed")
	}
}

// awaitItemPage waits until a link to an item opens, and returns its address and the page.
func awaitItemPage(env *framework.Env, site *framework.ActionPage, item *v1alpha1.WorkItem) (address, page string) {
	env.T.Helper()
	keys, err := site.ReadKeys()
	if err != nil {
		env.T.Fatal(err)
	}
	address = site.URL + "/a/" + signedlink.Grant{
		Namespace: item.Namespace, Name: item.Name, UID: string(item.UID), Occurrence: 1, Provider: "pager", Since: time.Now(),
	}.Token(keys)
	env.Eventually("the page opens", framework.Soon, func() error {
		status, text := requestPage(env.T, address, nil)
		page = text
		if status != http.StatusOK {
			return fmt.Errorf("%d: %s", status, text)
		}
		return nil
	})
	return address, page
}
