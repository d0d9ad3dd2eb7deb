// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package rights

import (
	"errors"
	"maps"
	"net/http"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
)

// needs is what does not work without each right, by the parts of rights.txt.
var needs = map[string]map[string]func(*without){
	"workitem": {
		"list workitems.workitem.dev":              (*without).sends,
		"list notificationoutboxes.workitem.dev":   (*without).sends,
		"list notificationproviders.workitem.dev":  (*without).sends,
		"watch workitems.workitem.dev":             (*without).listsOnce,
		"watch notificationoutboxes.workitem.dev":  (*without).listsOnce,
		"watch notificationproviders.workitem.dev": (*without).listsOnce,
		"get workitems.workitem.dev":               (*without).sendsLate,
		"update workitems.workitem.dev/status":     (*without).sends,
		"get notificationoutboxes.workitem.dev":    (*without).forgets,
		"create notificationoutboxes.workitem.dev": (*without).sends,
		"create events.events.k8s.io":              (*without).tells,
	},
	"dispatcher": {
		"list notificationoutboxes.workitem.dev":           (*without).sends,
		"list notificationproviders.workitem.dev":          (*without).sends,
		"list workitems.workitem.dev":                      (*without).sends,
		"list leases.coordination.k8s.io":                  (*without).sends,
		"watch notificationoutboxes.workitem.dev":          (*without).listsOnce,
		"watch notificationproviders.workitem.dev":         (*without).listsOnce,
		"watch workitems.workitem.dev":                     (*without).listsOnce,
		"watch leases.coordination.k8s.io":                 (*without).listsOnce,
		"get notificationoutboxes.workitem.dev":            (*without).retries,
		"patch notificationoutboxes.workitem.dev":          (*without).decides,
		"delete notificationoutboxes.workitem.dev":         (*without).collects,
		"update notificationoutboxes.workitem.dev/status":  (*without).sends,
		"update notificationproviders.workitem.dev/status": (*without).judgesProviders,
		"get workitems.workitem.dev":                       (*without).collects,
		"get leases.coordination.k8s.io":                   (*without).seesHiddenLeases,
		"create leases.coordination.k8s.io":                (*without).sends,
		"update leases.coordination.k8s.io":                (*without).retries,
		"get secrets":                                      (*without).sends,
		"create events.events.k8s.io":                      (*without).tells,
		"patch events.events.k8s.io":                       (*without).countsRefusals,
	},
	"answers": {
		"get workitems.workitem.dev":   (*without).shows,
		"patch workitems.workitem.dev": (*without).takes,
	},
	"callers": {
		"create tokenreviews.authentication.k8s.io":        (*without).answers,
		"create subjectaccessreviews.authorization.k8s.io": (*without).answers,
		"list endpointslices.discovery.k8s.io":             (*without).closes,
		"watch endpointslices.discovery.k8s.io":            (*without).closes,
	},
	"sharing": {
		"list namespaces":  (*without).sendsElsewhere,
		"watch namespaces": (*without).listsLabelsOnce,
	},
	"election": {
		"get leases.coordination.k8s.io":    (*without).sends,
		"create leases.coordination.k8s.io": (*without).sends,
		"update leases.coordination.k8s.io": (*without).leadsOn,
		"create events":                     (*without).tellsWhoLeads,
	},
}

// without is a world in which one right is missing.
type without struct {
	*framework.Env

	part string
	// verb and resource are the right, as kubectl writes it: workitems.workitem.dev/status.
	verb, resource string
	// denied is the right's requests, which are forbidden until it is removed.
	denied *wire.Injection
	// platform is another namespace that the managers look after; nil but for the part sharing.
	platform *framework.Env
	// manager is the one that lacks the right.
	manager *framework.Manager
	// page is the one that it serves, if it has the part answers.
	page *framework.ActionPage
}

// TestEachPermissionIsRequired takes one right after the other away. Something breaks each time,
// and works as soon as the right is given back.
func TestEachPermissionIsRequired(t *testing.T) {
	t.Parallel()
	for part, cases := range needs {
		if want, got := documented(t, part), slices.Sorted(maps.Keys(cases)); !slices.Equal(want, got) {
			t.Errorf("of the part %s these rights are tried: %q, and these are documented: %q", part, got, want)
		}
		for name, breaks := range cases {
			t.Run(part+": "+name, func(t *testing.T) {
				t.Parallel()
				w := &without{Env: framework.New(t), part: part}
				w.verb, w.resource, _ = strings.Cut(name, " ")
				w.start()
				breaks(w)
			})
		}
	}
}

// documented are the rights of a part, as the installation's test knows them.
func documented(t *testing.T, part string) []string {
	t.Helper()
	content, err := os.ReadFile("../install/testdata/rights.txt")
	if err != nil {
		t.Fatal(err)
	}
	var out []string
	for line := range strings.Lines(string(content)) {
		if fields := strings.Fields(line); len(fields) > 3 && fields[0] == part {
			out = append(out, fields[1]+" "+fields[2])
		}
	}
	slices.Sort(out)
	return out
}

// start starts a manager with the controllers of the part, without the right, and another one
// that does the rest.
func (w *without) start() {
	part, rest := []framework.ManagerOption{framework.Run(options.WorkItem)}, options.Dispatcher
	switch w.part {
	case "dispatcher":
		part[0], rest = framework.Run(options.Dispatcher), options.WorkItem
	case "answers":
		w.page = w.NewActionPage()
		part = []framework.ManagerOption{framework.Run(options.Answers), framework.WithActionPage(w.page)}
	case "callers":
		part = append(part, framework.WithTrigger())
	case "election":
		part = append(part, framework.WithLeaderElection(w.Env))
	case "sharing":
		w.platform = framework.New(w.T)
		also := framework.AlsoWatch(w.platform)
		w.StartManager(framework.Run(rest), also)
		part = append(part, also)
	}
	if w.platform == nil {
		w.StartManager(framework.Run(rest))
	}
	w.manager = w.BeginManager(append(part, framework.OnWire(func(requests *wire.Wire) {
		if w.verb == "list" {
			// As with an API server that does not stream lists.
			requests.Inject(func(r *wire.Request) bool { return r.Streams && w.matches("watch")(r) }, 0, wire.FailWith(http.StatusForbidden))
		}
		w.denied = requests.Inject(w.matches(w.verb), 0, wire.FailWith(http.StatusForbidden))
	}))...)
}

// matches finds the requests with a verb for the right's resource.
func (w *without) matches(verb string) wire.Match {
	name, rest, _ := strings.Cut(w.resource, ".")
	group, sub, found := strings.Cut(rest, "/")
	if found {
		name += "/" + sub
	}
	return func(r *wire.Request) bool { return r.Verb == verb && r.Group == group && r.Resource == name }
}

// breaks expects that something does not work, and does once the right is given back. again
// repeats what is not tried a second time by itself.
func (w *without) breaks(works func() bool, again ...func()) {
	w.T.Helper()
	w.Await("a request that needs the right", w.denied.WaitHits(w.Within(framework.Later), 1))
	w.Consistently("it does not work without the right", time.Second, func() error {
		if works() {
			return errors.New("it works")
		}
		return nil
	})
	w.denied.Remove()
	for _, do := range again {
		do()
	}
	w.Eventually("it works with the right", framework.Later, func() error {
		if !works() {
			return errors.New("it does not")
		}
		return nil
	})
}
