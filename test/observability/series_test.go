// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package observability

import (
	"flag"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"testing"

	coordinationv1 "k8s.io/api/coordination/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

var manyItems = flag.Int("items", 300, "how many items TestItemsLeaveNoSeries makes and deletes")

// seriesTolerance is the number of series that may first appear in a later round, for example after the first conflict.
const seriesTolerance = 10

// scrape fetches metrics over plain HTTP and returns one sample per line.
func scrape(env *framework.Env, address string) ([]string, error) {
	req, err := http.NewRequestWithContext(env.T.Context(), http.MethodGet, "http://"+address+"/metrics", http.NoBody)
	if err != nil {
		return nil, err
	}
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		return nil, err
	}
	defer func() { _ = resp.Body.Close() }()
	raw, err := io.ReadAll(resp.Body)
	if err != nil {
		return nil, err
	}
	var out []string
	for line := range strings.Lines(string(raw)) {
		if !strings.HasPrefix(line, "#") {
			out = append(out, strings.TrimSpace(line))
		}
	}
	return out, nil
}

// listSeries returns a manager's series without their values.
func listSeries(env *framework.Env, address string) []string {
	env.T.Helper()
	out, err := scrape(env, address)
	if err != nil {
		env.T.Fatal(err)
	}
	for i, line := range out {
		out[i] = line[:strings.LastIndexByte(line, ' ')]
	}
	return out
}

// churnItems creates n due items, waits until their notifications are sent, and deletes them along with their dependents, as
// the garbage collector would.
func churnItems(env *framework.Env, round string, n int) {
	env.T.Helper()
	var names []string
	for i := range n {
		name := fmt.Sprintf("%s-%d", round, i)
		env.Item(name, wrappers.Notify("ops"))
		names = append(names, name)
	}
	if left := env.AwaitAllSent(names, framework.Later); len(left) > 0 {
		env.T.Fatalf("%d of %d items were not notified, for example %s", len(left), n, left[0])
	}
	for _, kind := range []client.Object{&v1alpha1.WorkItem{}, &v1alpha1.NotificationOutbox{}, &coordinationv1.Lease{}} {
		if err := env.Client.DeleteAllOf(env.T.Context(), kind, client.InNamespace(env.Namespace)); err != nil {
			env.T.Fatalf("deleting every %T: %v", kind, err)
		}
	}
}

func TestItemsLeaveNoSeries(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	env.Provider("ops", deliverytest.Sequence())
	address := env.FreeAddress()
	env.StartProcess("--metrics-bind-address=" + address)
	churnItems(env, "first", 20)
	before := listSeries(env, address)
	churnItems(env, "second", *manyItems)
	var grown []string
	env.Eventually("the caches observe the deletions", framework.Soon, func() error {
		after := listSeries(env, address)
		for _, one := range after {
			if strings.HasPrefix(one, "workitem_outboxes{") {
				return fmt.Errorf("series %s still exists", one)
			}
		}
		grown = slices.DeleteFunc(after, func(one string) bool { return slices.Contains(before, one) })
		return nil
	})
	t.Logf("%d series before %d items, %d more after", len(before), *manyItems, len(grown))
	if len(grown) > seriesTolerance {
		t.Errorf("%d items left %d series, for example %s", *manyItems, len(grown), strings.Join(grown[:3], " "))
	}
}
