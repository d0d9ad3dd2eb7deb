// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package framework

import (
	"context"
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	eventsv1 "k8s.io/api/events/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/controllers"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
)

// Env is the environment of one test: a dedicated namespace, a client that injected faults do not affect, and a gateway
// to scripted receivers.
type Env struct {
	// T is the test.
	T *testing.T
	// Namespace is the namespace created for the test.
	Namespace string
	// Client reads from and writes to the API server directly.
	Client client.Client
	// Gateway fronts the scripted receivers. It is nil if the receivers run in the cluster.
	Gateway *Gateway
	// Journal records the test's requests, faults and log lines.
	Journal *Journal
	// Clock is the default clock of the managers in the test's process. If it is nil, they use the real time.
	Clock *Clock

	plane    *launch.Plane
	managers int
}

var notInName = regexp.MustCompile("[^a-z0-9]+")

// New creates the environment for a test. If the test fails, its objects and the journal are printed.
func New(t *testing.T) *Env {
	t.Helper()
	if shared == nil {
		t.Fatal("TestMain does not request framework.Main")
	}
	e := In(t, shared.plane.Config())
	e.attachPlane(shared.plane)
	return e
}

// attachPlane sets the API server that managers connect to, and starts a gateway.
func (e *Env) attachPlane(plane *launch.Plane) {
	e.T.Helper()
	e.plane, e.Gateway = plane, NewGateway(e.T, e.Journal, nil)
}

// In creates an environment in a cluster that the framework did not start. It has no gateway and cannot start managers.
func In(t *testing.T, cfg *rest.Config) *Env {
	t.Helper()
	c, err := client.New(cfg, client.Options{Scheme: controllers.NewScheme()})
	if err != nil {
		t.Fatal("creating a client:", err)
	}
	e := &Env{T: t, Client: c, Journal: NewJournal(), Clock: &Clock{}}
	prefix := strings.Trim(notInName.ReplaceAllString(strings.ToLower(t.Name()), "-"), "-")
	ns := &corev1.Namespace{GenerateName: fmt.Sprintf("%.40s-", prefix)}
	if err := c.Create(t.Context(), ns); err != nil {
		t.Fatal("creating a namespace:", err)
	}
	e.Namespace = ns.Name
	t.Cleanup(func() {
		if t.Failed() {
			t.Log(e.State())
		}
	})
	return e
}

// State returns a dump of the test's objects and its journal.
func (e *Env) State() string {
	// The test's context is already cancelled when cleanup functions run.
	ctx, stop := context.WithTimeout(context.Background(), 20*time.Second)
	defer stop()
	var out strings.Builder
	for _, list := range []client.ObjectList{
		&v1alpha1.WorkItemList{}, &v1alpha1.NotificationProviderList{}, &v1alpha1.NotificationOutboxList{},
		&coordinationv1.LeaseList{}, &eventsv1.EventList{},
	} {
		if err := e.Client.List(ctx, list, client.InNamespace(e.Namespace), client.Limit(20)); err != nil {
			fmt.Fprintf(&out, "listing %T: %v\n", list, err)
			continue
		}
		fmt.Fprintf(&out, "--- %T\n%s\n", list, formatList(list))
	}
	if e.Gateway != nil {
		fmt.Fprintf(&out, "--- requests to paths without an endpoint: %v\n", e.Gateway.provider.UnmatchedRequests())
	}
	fmt.Fprintf(&out, "--- journal\n%s\n", e.Journal)
	return out.String()
}

// formatList formats a list as YAML without managed fields, or as one line per Event.
func formatList(list client.ObjectList) string {
	switch l := list.(type) {
	case *eventsv1.EventList:
		var out strings.Builder
		for _, ev := range l.Items {
			fmt.Fprintf(&out, "%s %s %s %s: %s\n", ev.Type, ev.Regarding.Kind, ev.Regarding.Name, ev.Reason, ev.Note)
		}
		return out.String()
	case *v1alpha1.NotificationOutboxList:
		for i := range l.Items {
			l.Items[i].ManagedFields = nil
		}
	case *v1alpha1.WorkItemList:
		for i := range l.Items {
			l.Items[i].ManagedFields = nil
		}
	case *v1alpha1.NotificationProviderList:
		for i := range l.Items {
			l.Items[i].ManagedFields = nil
		}
	case *coordinationv1.LeaseList:
		for i := range l.Items {
			l.Items[i].ManagedFields = nil
		}
	}
	raw, err := yaml.Marshal(list)
	if err != nil {
		return err.Error()
	}
	return string(raw)
}

// Endpoint adds a scripted receiver endpoint. Managers reach it at Gateway.URL("/" + name), the default URL of a
// provider with that name.
func (e *Env) Endpoint(name string, dialect deliverytest.Dialect, script deliverytest.Script) *deliverytest.Endpoint {
	return e.Gateway.provider.Endpoint("/"+name, dialect, script)
}
