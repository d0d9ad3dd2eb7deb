// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"context"
	"fmt"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
)

// expandItemNames replaces each work item in args with its outboxes that can be replayed. held lists the added outboxes
// that are Held. The other arguments are left for decisionOptions.run, which reports their errors.
func expandItemNames(ctx context.Context, f *cmdutil.Factory, args []string) (names, held []string, err error) {
	c, namespace, err := f.ClientAndNamespace()
	if err != nil {
		return nil, nil, err
	}
	for _, arg := range cmdutil.TrimKind(v1alpha1.KindWorkItem, args) {
		item, err := findItem(ctx, c, namespace, arg)
		if err != nil {
			return nil, nil, err
		}
		if item == nil {
			names = append(names, arg)
			continue
		}
		outboxes, err := listReplayable(ctx, c, item)
		if err != nil {
			return nil, nil, err
		}
		for i := range outboxes {
			names = append(names, outboxes[i].Name)
			if outboxes[i].Status.Phase == v1alpha1.OutboxHeld {
				held = append(held, outboxes[i].Name)
			}
		}
	}
	return names, held, nil
}

// findItem returns the work item that arg names, or nil. A name without a kind refers to an outbox if one has that name.
func findItem(ctx context.Context, c client.Client, namespace, arg string) (*v1alpha1.WorkItem, error) {
	item := &v1alpha1.WorkItem{}
	kind, name, hasKind := strings.Cut(arg, "/")
	if hasKind && cmdutil.IsKind(kind, v1alpha1.KindWorkItem) {
		return item, c.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, item)
	}
	if hasKind {
		return nil, nil // The argument has another kind.
	}
	key := client.ObjectKey{Namespace: namespace, Name: arg}
	err := c.Get(ctx, key, &v1alpha1.NotificationOutbox{})
	if !apierrors.IsNotFound(err) {
		return nil, nil // The outbox exists, or decisionOptions.run reports why it cannot be read.
	}
	err = c.Get(ctx, key, item)
	if apierrors.IsNotFound(err) || apierrors.IsForbidden(err) {
		return nil, nil // decisionOptions.run reports that no outbox has the name.
	}
	return item, err
}

// listReplayable returns the outboxes of an item whose phase allows a replay, in the order for it. It fails if there are none.
func listReplayable(ctx context.Context, c client.Client, item *v1alpha1.WorkItem) ([]v1alpha1.NotificationOutbox, error) {
	list := &v1alpha1.NotificationOutboxList{}
	err := c.List(ctx, list, client.InNamespace(item.Namespace), client.MatchingLabels{v1alpha1.LabelWorkItemUID: string(item.UID)})
	if err != nil {
		return nil, err
	}
	outboxes := slices.DeleteFunc(list.Items, func(ob v1alpha1.NotificationOutbox) bool {
		validity, _ := outbox.ValidateDecision(&ob, v1alpha1.Decision{Action: v1alpha1.DecisionReplay, Reason: defaultReplayReason})
		return validity != outbox.DecisionValid
	})
	if len(outboxes) == 0 {
		return nil, fmt.Errorf("work item %s has no notification that is Held, DeadLettered or waiting for a retry; "+
			"for details, run: kubectl workitem -n %s explain %s", item.Name, item.Namespace, item.Name)
	}
	slices.SortStableFunc(outboxes, func(a, b v1alpha1.NotificationOutbox) int {
		return a.CreationTimestamp.Compare(b.CreationTimestamp.Time)
	})
	outbox.SortForReplay(outboxes)
	return outboxes, nil
}
