// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package company is a fictional company with its deadlines and users, for "make run" and the pictures in the README.
package company

import (
	"context"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// ShowcasePath is the board's page of an overdue deadline that belongs to the user ada.
const ShowcasePath = "/items/finance/liability-insurance"

// Create creates the company with due dates relative to today, and waits until its first messages are sent. It needs a running
// manager, the roles in config/rbac/users, and a mail server without TLS on a local port.
func Create(ctx context.Context, c client.Client, mailPort int32) error {
	ctx, cancel := context.WithTimeout(ctx, 2*time.Minute)
	defer cancel()
	now := time.Now()
	for _, class := range listClasses(now) {
		if err := c.Create(ctx, class); err != nil {
			return fmt.Errorf("creating the class %s: %w", class.Name, err)
		}
	}
	for _, t := range teams {
		for _, obj := range t.listObjects(mailPort, now) {
			if err := c.Create(ctx, obj); err != nil {
				return fmt.Errorf("creating %s in %s: %w", obj.GetName(), t.name, err)
			}
		}
	}
	for _, t := range teams {
		for _, d := range t.duties {
			key := client.ObjectKey{Namespace: t.name, Name: d.name}
			if err := replay(ctx, c, key, d.then); err != nil {
				return fmt.Errorf("preparing %s: %w", key, err)
			}
		}
	}
	return nil
}

// replay applies an owner's response, if any, after the item's messages, so that its history has both in that order.
func replay(ctx context.Context, c client.Client, key client.ObjectKey, respond response) error {
	item, err := awaitIdle(ctx, c, key)
	if err != nil || respond == nil {
		return err
	}
	patch := client.MergeFrom(item.DeepCopy()) //nolint:forbidigo // No other client writes the spec yet.
	respond(item, deadline.Author{By: signInPrefix + item.Spec.Assignee, Time: time.Now()})
	if err := c.Patch(ctx, item, patch); err != nil {
		return err
	}
	_, err = awaitIdle(ctx, c, key)
	return err
}

// awaitIdle waits until an item's status is current and Ready, and no notification is pending.
func awaitIdle(ctx context.Context, c client.Client, key client.ObjectKey) (*v1alpha1.WorkItem, error) {
	item := &v1alpha1.WorkItem{}
	err := wait.PollUntilContextCancel(ctx, 100*time.Millisecond, true, func(ctx context.Context) (bool, error) {
		if err := c.Get(ctx, key, item); err != nil {
			return false, err
		}
		if item.Status.ObservedGeneration != item.Generation {
			return false, nil
		}
		if slices.ContainsFunc(item.Status.Notifications, func(in v1alpha1.Intent) bool { return intent.IsPending(in.Phase) }) {
			return false, nil
		}
		return meta.IsStatusConditionTrue(item.Status.Conditions, v1alpha1.ConditionReady), nil
	})
	return item, err
}
