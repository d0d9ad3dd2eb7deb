// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"encoding/json"
	"fmt"
	"strconv"
	"time"

	"golang.org/x/sync/errgroup"
	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/controllers"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
)

// floorPageSize is the size of the floor's pages. Smaller ones are slower, and would flatter the manager.
const floorPageSize = 2000

// measureListFloor returns the time that a bare client takes to list the items, the outboxes and the Leases in parallel. It
// decodes each page, as any client must, but keeps nothing.
func measureListFloor(ctx context.Context, proxy *launch.Proxy) (time.Duration, error) {
	c, err := client.New(proxy.Config(), client.Options{Scheme: controllers.NewScheme()})
	if err != nil {
		return 0, fmt.Errorf("creating a client: %w", err)
	}
	start := time.Now()
	group, ctx := errgroup.WithContext(ctx)
	for _, page := range []client.ObjectList{&v1alpha1.WorkItemList{}, &v1alpha1.NotificationOutboxList{}, &coordinationv1.LeaseList{}} {
		group.Go(func() error {
			for {
				if err := c.List(ctx, page, client.Limit(floorPageSize), client.Continue(page.GetContinue())); err != nil {
					return fmt.Errorf("listing %T: %w", page, err)
				}
				if page.GetContinue() == "" {
					return nil
				}
			}
		})
	}
	err = group.Wait()
	return time.Since(start), err
}

// measureOutboxList reports how long it takes to list only the outboxes, without decoding them.
func (c *usedCase) measureOutboxList(ctx context.Context) error {
	start := time.Now()
	for token := ""; ; {
		body, err := c.discovery.RESTClient().Get().AbsPath("/apis", v1alpha1.GroupVersion.String(), "notificationoutboxes").
			Param("limit", strconv.Itoa(floorPageSize)).Param("continue", token).DoRaw(ctx)
		if err != nil {
			return fmt.Errorf("listing outboxes: %w", err)
		}
		var page struct{ Metadata metav1.ListMeta }
		if err := json.Unmarshal(body, &page); err != nil {
			return fmt.Errorf("decoding a list: %w", err)
		}
		token = page.Metadata.Continue
		if token == "" {
			break
		}
	}
	c.report.add(figure{c.name, "listing only the outboxes, without decoding them", time.Since(start).Seconds(), "s", ""})
	return nil
}
