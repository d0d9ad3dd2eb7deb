// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package permissions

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

// checksByPermission maps each permission to the check that fails without it, grouped by the parts of permissions.txt.
var checksByPermission = map[string]map[string]func(*scenario){
	"workitem": {
		"list workitems.workitem.dev":              (*scenario).checkDelivery,
		"list notificationoutboxes.workitem.dev":   (*scenario).checkDelivery,
		"list notificationproviders.workitem.dev":  (*scenario).checkDelivery,
		"watch workitems.workitem.dev":             (*scenario).checkWatch,
		"watch notificationoutboxes.workitem.dev":  (*scenario).checkWatch,
		"watch notificationproviders.workitem.dev": (*scenario).checkWatch,
		"get workitems.workitem.dev":               (*scenario).checkLateProvider,
		"update workitems.workitem.dev/status":     (*scenario).checkDelivery,
		"patch workitems.workitem.dev/status":      (*scenario).checkStatusPatch,
		"get notificationoutboxes.workitem.dev":    (*scenario).checkDroppedIntent,
		"create notificationoutboxes.workitem.dev": (*scenario).checkDelivery,
		"create events.events.k8s.io":              (*scenario).checkEvents,
	},
	"dispatcher": {
		"list notificationoutboxes.workitem.dev":           (*scenario).checkDelivery,
		"list notificationproviders.workitem.dev":          (*scenario).checkDelivery,
		"list workitems.workitem.dev":                      (*scenario).checkDelivery,
		"list leases.coordination.k8s.io":                  (*scenario).checkDelivery,
		"watch notificationoutboxes.workitem.dev":          (*scenario).checkWatch,
		"watch notificationproviders.workitem.dev":         (*scenario).checkWatch,
		"watch workitems.workitem.dev":                     (*scenario).checkWatch,
		"watch leases.coordination.k8s.io":                 (*scenario).checkWatch,
		"get notificationoutboxes.workitem.dev":            (*scenario).checkRetry,
		"patch notificationoutboxes.workitem.dev":          (*scenario).checkDecisionRemoval,
		"delete notificationoutboxes.workitem.dev":         (*scenario).checkGarbageCollection,
		"update notificationoutboxes.workitem.dev/status":  (*scenario).checkDelivery,
		"update notificationproviders.workitem.dev/status": (*scenario).checkProviderStatus,
		"patch notificationoutboxes.workitem.dev/status":   (*scenario).checkStatusPatch,
		"patch notificationproviders.workitem.dev/status":  (*scenario).checkStatusPatch,
		"get workitems.workitem.dev":                       (*scenario).checkGarbageCollection,
		"get leases.coordination.k8s.io":                   (*scenario).checkUnlabelledLease,
		"create leases.coordination.k8s.io":                (*scenario).checkDelivery,
		"update leases.coordination.k8s.io":                (*scenario).checkRetry,
		"get secrets":                                      (*scenario).checkDelivery,
		"create events.events.k8s.io":                      (*scenario).checkEvents,
		"patch events.events.k8s.io":                       (*scenario).checkEventSeries,
	},
	"answers": {
		"get workitems.workitem.dev":   (*scenario).checkActionPage,
		"patch workitems.workitem.dev": (*scenario).checkAction,
	},
	"callers": {
		"create tokenreviews.authentication.k8s.io":        (*scenario).checkTrigger,
		"create subjectaccessreviews.authorization.k8s.io": (*scenario).checkTrigger,
		"list endpointslices.discovery.k8s.io":             (*scenario).checkAPIServerAddresses,
		"watch endpointslices.discovery.k8s.io":            (*scenario).checkAPIServerAddresses,
	},
	"sharing": {
		"list namespaces":  (*scenario).checkSharedDelivery,
		"watch namespaces": (*scenario).checkNamespaceWatch,
	},
	"election": {
		"get leases.coordination.k8s.io":    (*scenario).checkDelivery,
		"create leases.coordination.k8s.io": (*scenario).checkDelivery,
		"update leases.coordination.k8s.io": (*scenario).checkLeaseRenewal,
		"create events":                     (*scenario).checkLeaderEvent,
	},
}

// scenario is a test environment in which one permission is missing.
type scenario struct {
	*framework.Env

	part string
	// verb and resource are the permission, in kubectl notation: workitems.workitem.dev/status.
	verb, resource string
	// denied fails the requests that need the permission with 403 until it is removed.
	denied *wire.Injection
	// platform is a second watched namespace. It is only set for the part "sharing".
	platform *framework.Env
	// manager is the manager that lacks the permission.
	manager *framework.Manager
	// page is the manager's answer page. It is only set for the part "answers".
	page *framework.ActionPage
}

// TestEachPermissionIsRequired revokes one permission at a time. Each time a feature must fail, and recover as soon as
// the permission is restored.
func TestEachPermissionIsRequired(t *testing.T) {
	t.Parallel()
	for part, cases := range checksByPermission {
		if want, got := readDocumentedPermissions(t, part), slices.Sorted(maps.Keys(cases)); !slices.Equal(want, got) {
			t.Errorf("part %s: the tested permissions are %q, the documented ones %q", part, got, want)
		}
		for name, check := range cases {
			t.Run(part+": "+name, func(t *testing.T) {
				t.Parallel()
				s := &scenario{Env: framework.New(t), part: part}
				s.verb, s.resource, _ = strings.Cut(name, " ")
				s.start()
				check(s)
			})
		}
	}
}

// readDocumentedPermissions returns the permissions that the install suite's permissions.txt lists for a part.
func readDocumentedPermissions(t *testing.T, part string) []string {
	t.Helper()
	content, err := os.ReadFile("../install/testdata/permissions.txt")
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

// start starts a manager that runs the controllers of the part without the permission, and a second one that runs the
// remaining controller.
func (s *scenario) start() {
	part, rest := []framework.ManagerOption{framework.Run(options.WorkItem)}, options.Dispatcher
	switch s.part {
	case "dispatcher":
		part[0], rest = framework.Run(options.Dispatcher), options.WorkItem
	case "answers":
		s.page = s.NewActionPage()
		part = []framework.ManagerOption{framework.Run(options.Answers), framework.WithActionPage(s.page)}
	case "callers":
		part = append(part, framework.WithTrigger())
	case "election":
		part = append(part, framework.WithLeaderElection(s.Env))
	case "sharing":
		s.platform = framework.New(s.T)
		also := framework.AlsoWatch(s.platform)
		s.StartManager(framework.Run(rest), also)
		part = append(part, also)
	}
	if s.platform == nil {
		s.StartManager(framework.Run(rest))
	}
	s.manager = s.BeginManager(append(part, framework.OnWire(func(requests *wire.Wire) {
		if s.verb == "list" {
			// As with an API server that does not stream lists.
			requests.Inject(func(r *wire.Request) bool { return r.Streams && s.matchVerb("watch")(r) }, 0, wire.FailWith(http.StatusForbidden))
		}
		s.denied = requests.Inject(s.matchVerb(s.verb), 0, wire.FailWith(http.StatusForbidden))
	}))...)
}

// matchVerb matches the requests with a verb on the permission's resource.
func (s *scenario) matchVerb(verb string) wire.Match {
	name, rest, _ := strings.Cut(s.resource, ".")
	group, sub, found := strings.Cut(rest, "/")
	if found {
		name += "/" + sub
	}
	return func(r *wire.Request) bool { return r.Verb == verb && r.Group == group && r.Resource == name }
}

// expectPermissionRequired expects works to be false while the permission is missing and true once it is restored.
// retriggers repeat operations that are not retried automatically.
func (s *scenario) expectPermissionRequired(works func() bool, retriggers ...func()) {
	s.T.Helper()
	s.Await("a request that needs the permission", s.denied.WaitHits(s.Within(framework.Later), 1))
	s.Consistently("it does not work without the permission", time.Second, func() error {
		if works() {
			return errors.New("it works")
		}
		return nil
	})
	s.denied.Remove()
	for _, do := range retriggers {
		do()
	}
	s.Eventually("it works with the permission", framework.Later, func() error {
		if !works() {
			return errors.New("it does not")
		}
		return nil
	})
}
