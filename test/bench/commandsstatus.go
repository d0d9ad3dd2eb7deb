// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/uuid"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/inheritance"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

const (
	benchClassName = "licences"
	benchClassZone = "Europe/Berlin"
	// fullRecordsEvery means that the case has one item with all records for twenty other items. It still has six times their rows.
	fullRecordsEvery = 20
	oldestNote       = "Signed in the first week"
)

func newBenchClass() *v1alpha1.WorkItemClass {
	return &v1alpha1.WorkItemClass{
		APIVersion: v1alpha1.GroupVersion.String(), Kind: v1alpha1.KindWorkItemClass, Name: benchClassName,
		Spec: v1alpha1.WorkItemClassSpec{
			TimeZone: benchClassZone, Notify: wrappers.Targets([]string{"prompt"}), Reminders: []v1alpha1.Reminder{{Before: "7d"}},
		},
	}
}

// addHistories gives each imported item the status of the first used item.
func (c *commandsCase) addHistories(ctx context.Context) error {
	model, err := c.readModel(ctx)
	if err != nil {
		return err
	}
	statusOwners := slices.DeleteFunc(model.ManagedFields, func(entry metav1.ManagedFieldsEntry) bool { return entry.Subresource != "status" })
	return c.editImported(ctx, func(item *v1alpha1.WorkItem) {
		item.Status = model.Status
		item.ManagedFields = append(item.ManagedFields, statusOwners...)
	})
}

// addInherited gives each imported item the values that a manager would copy from its class.
func (c *commandsCase) addInherited(ctx context.Context) error {
	defaults := inheritance.Defaults{
		FindClass: inheritance.FindIn([]v1alpha1.WorkItemClass{*newBenchClass()}), Namespace: &inheritance.Namespace{},
	}
	return c.editImported(ctx, func(item *v1alpha1.WorkItem) {
		item.Status.Inherited = inheritance.Preview(item, defaults).Status.Inherited
	})
}

// storeFullRecords replaces the imported items with copies of the first used item, as if it had been renewed every week.
func (c *commandsCase) storeFullRecords(ctx context.Context) error {
	model, err := c.readModel(ctx)
	if err != nil {
		return err
	}
	deadlines := model.Status.History.Deadlines
	if deadlines == nil || len(deadlines.Ended) == 0 {
		return errors.New("the first item has no record of its renewal")
	}
	for len(deadlines.Ended) < v1alpha1.MaxEndedDeadlines {
		earlier := deadlines.Ended[0]
		for _, at := range []**metav1.Time{&earlier.DueTime, &earlier.OutcomeTime, &earlier.StartTime} {
			if *at != nil {
				*at = apiutil.Timestamp((*at).AddDate(0, 0, -7))
			}
		}
		earlier.RenewedDueTime = deadlines.Ended[0].DueTime
		deadlines.Ended = slices.Insert(deadlines.Ended, 0, earlier)
	}
	deadlines.Ended[0].Note = oldestNote
	if err := c.replaceImported(ctx); err != nil {
		return err
	}
	items := make([]v1alpha1.WorkItem, max(c.items/fullRecordsEvery, 1))
	for i := range items {
		items[i] = *model
		items[i].Namespace = c.imported.namespace
		items[i].Name = usedName(i)
		items[i].UID = uuid.NewUUID()
	}
	return c.storeItems(ctx, items)
}

func (c *commandsCase) readModel(ctx context.Context) (*v1alpha1.WorkItem, error) {
	model := &v1alpha1.WorkItem{}
	if err := c.client.Get(ctx, client.ObjectKey{Namespace: c.namespace, Name: usedName(0)}, model); err != nil {
		return nil, fmt.Errorf("reading the first item: %w", err)
	}
	return model, nil
}

func (c *commandsCase) editImported(ctx context.Context, edit func(*v1alpha1.WorkItem)) error {
	var list v1alpha1.WorkItemList
	if err := c.client.List(ctx, &list, client.InNamespace(c.imported.namespace)); err != nil {
		return fmt.Errorf("listing items: %w", err)
	}
	for i := range list.Items {
		edit(&list.Items[i])
	}
	return c.storeItems(ctx, list.Items)
}

// storeItems writes items to etcd as observed by a manager, and waits until the API server has them.
func (c *commandsCase) storeItems(ctx context.Context, items []v1alpha1.WorkItem) error {
	const itemsPerRequest = 16 // An item with all records has about 50 kB.
	last := items[len(items)-1]
	for chunk := range slices.Chunk(items, itemsPerRequest) {
		var values []keyValue
		for _, item := range chunk {
			item.SetGroupVersionKind(v1alpha1.GroupVersion.WithKind(v1alpha1.KindWorkItem))
			item.Status.ObservedGeneration = item.Generation
			item.ResourceVersion = ""
			value, err := json.Marshal(&item)
			if err != nil {
				return fmt.Errorf("encoding an item: %w", err)
			}
			values = append(values, keyValue{Key: []byte(itemPrefix + client.ObjectKeyFromObject(&item).String()), Value: value})
		}
		if err := c.writeToEtcd(ctx, values); err != nil {
			return err
		}
	}
	return await(ctx, "the API server to see the items", func() (bool, error) {
		item := &v1alpha1.WorkItem{}
		err := c.client.Get(ctx, client.ObjectKeyFromObject(&last), item, fromWatchCache())
		return err == nil && item.ResourceVersion != last.ResourceVersion, client.IgnoreNotFound(err)
	})
}
