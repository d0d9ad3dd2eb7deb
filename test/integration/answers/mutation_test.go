// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package answers

import (
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
)

func TestActionPageNamesAMutatingPolicyAsTheCause(t *testing.T) {
	t.Parallel()
	env := framework.NewPlane(t).New(t)
	for _, dir := range []string{"namespace", "policy", "answers/rbac"} {
		if out, err := env.Kubectl("", "apply", "--server-side", "-k", "../../../config/"+dir); err != nil {
			t.Fatalf("applying config/%s: %v\n%s", dir, err, out)
		}
	}
	if out, err := env.Kubectl("", "-n", "workitem-system", "create", "serviceaccount", "workitem-operator-answers"); err != nil {
		t.Fatalf("creating the account: %v\n%s", err, out)
	}
	account := env.Account("workitem-system", "workitem-operator-answers")
	env.MutateUpdates("team", "example.com/modified-by")
	item := env.Item("approve")
	env.Eventually("the policy denies the page's updates", framework.Soon, func() error {
		patch := client.RawPatch(types.MergePatchType, []byte("{}"))
		err := env.ClientFor(account).Patch(t.Context(), item.DeepCopy(), patch, client.DryRunAll)
		if err == nil || !strings.Contains(err.Error(), "mutating") {
			return fmt.Errorf("want a denial that names mutating policies, got: %w", err)
		}
		return nil
	})
	proxy := env.Proxy("page")
	if err := proxy.SetTarget(account); err != nil {
		t.Fatal(err)
	}
	site := env.NewActionPage()
	process, err := env.LaunchProcess(launch.Options{Proxy: proxy, Flags: []string{
		"--controllers=answers", "--answer-key-dir=" + site.Keys, "--answer-bind-address=" + strings.TrimPrefix(site.URL, "http://"),
	}})
	if err != nil {
		t.Fatal(err)
	}
	address, page := awaitItemPage(env, site, item)

	status, text := requestPage(t, address, url.Values{"seal": {extractSeal(t, page)}, "answer": {"have"}})
	if status != http.StatusForbidden || !strings.Contains(text, "mutating admission policy") {
		t.Errorf("got the status %d, want 403 and the cause:\n%s", status, text)
	}
	env.Eventually("the log names the keys", framework.Soon, process.HasLogged("the label team, the annotation example.com/modified-by"))
}
