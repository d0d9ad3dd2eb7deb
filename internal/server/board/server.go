// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"strings"
	"sync"

	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube/apierror"
	"github.com/workitem-operator/workitem-operator/internal/kube/lister"
	"github.com/workitem-operator/workitem-operator/internal/notify/inspect"
)

// Options are the dependencies of both boards.
type Options struct {
	Client client.WithWatch
	Clock  clock.Clock
	// APIServer names the cluster in the errors that the pages show.
	APIServer apierror.Server
	// Warn reports an error that does not stop the board, and its consequence. It must ignore a nil error.
	Warn func(consequence string, err error)
}

// server is the HTTP handler of the local board. The team board embeds it for the caches and the overview.
type server struct {
	Options

	// scope describes which items are shown, for the page heading.
	scope         string
	allNamespaces bool
	// userPrefix starts the names of the team board's users. The pages omit it.
	userPrefix string
	// token is part of every URL. It prevents other users of this machine from reading the pages.
	token string
	// selector is the label selector, which also applies to the items that schedules will create.
	selector labels.Selector

	items, schedules *mirror
	// outboxes is nil on the team board, which explains no deliveries.
	outboxes *mirror

	// mu guards the caches below.
	mu         sync.Mutex
	itemPages  map[client.ObjectKey]*itemPage
	inventory  *inventory
	forecasts  map[client.ObjectKey]*forecast
	forecaster inspect.Forecaster
}

// startMirrors starts the caches (mirrors) of the items and the schedules, and waits until each has loaded or failed. A failure
// to list the items is an error. A failure to list the schedules is not, because the board is useful without them.
func (b *server) startMirrors(ctx context.Context, options *client.ListOptions) error {
	b.selector = options.LabelSelector

	items := &lister.ListWatcher{Client: b.Client, List: &v1alpha1.WorkItemList{}, Options: options}
	b.items = newMirror(items, &v1alpha1.WorkItem{}, b.Clock, b.summarizeItem)
	b.items.AddIndex(ownerIndex, indexOwner)

	// The label selector is meant for items, so all schedules are listed. buildForecast applies the selector to the items that
	// each schedule will create.
	schedules := &lister.ListWatcher{
		Client: b.Client, List: &v1alpha1.WorkItemScheduleList{}, Options: &client.ListOptions{Namespace: options.Namespace},
	}
	b.schedules = newMirror(schedules, &v1alpha1.WorkItemSchedule{}, b.Clock, func(s *v1alpha1.WorkItemSchedule) client.Object { return s })

	if err := b.items.Start(ctx); err != nil {
		return err
	}
	_ = b.schedules.Start(ctx) // The mirror keeps retrying, and the overview shows the error meanwhile.
	return ctx.Err()
}

// hasOutboxes reports whether the board reads outboxes and providers, which only the local board does.
func (b *server) hasOutboxes() bool { return b.outboxes != nil }

// parseItemPath returns the item that a path of the form items/NAMESPACE/NAME names.
func parseItemPath(path string) (key client.ObjectKey, ok bool) {
	parts := strings.Split(path, "/")
	if len(parts) != 3 || parts[0] != "items" {
		return client.ObjectKey{}, false
	}
	return client.ObjectKey{Namespace: parts[1], Name: parts[2]}, true
}
