// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"syscall"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
)

// W5: a manager has no work to finish if it is stopped before its caches have synced, because the API server is
// unresponsive or a permission is missing.
func TestW5_SIGTERMBeforeCacheSyncExitsImmediately(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	proxy := env.Proxy("a")
	everything := func(r *wire.Request) bool {
		return r.Resource == "workitems" && (r.Verb == "list" || r.Verb == "watch")
	}
	denied := proxy.Wire.Inject(everything, 0, wire.FailWith(403))
	p, err := env.LaunchProcess(launch.Options{Proxy: proxy})
	if err != nil {
		t.Fatal(err)
	}
	env.Await("the first list", denied.WaitHits(env.Within(framework.Soon), 1))
	p.Signal(syscall.SIGTERM)
	if err := p.Wait(10 * time.Second); err != nil {
		t.Errorf("the process exited with %v, want 0", err)
	}
}
