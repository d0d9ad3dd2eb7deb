// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube/lister"
	"github.com/workitem-operator/workitem-operator/internal/rules/boarditem"
	"github.com/workitem-operator/workitem-operator/internal/rules/inheritance"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

// readDefaults returns what the new items of some teams can inherit. It omits what the board may not read. Any other failure is an
// error, because the form would then write a zone or providers that a class supplies.
func (t *teamBoard) readDefaults(ctx context.Context, teams []string) (map[string]inheritance.Defaults, error) {
	var findClass func(string) *v1alpha1.WorkItemClass
	classes := &v1alpha1.WorkItemClassList{}
	err := t.Client.List(ctx, classes)
	if err == nil {
		findClass = inheritance.FindIn(classes.Items)
	} else if !isUnreadable(err) {
		return nil, fmt.Errorf("listing classes: %w", err)
	}

	namespaces := map[string]*inheritance.Namespace{}
	err = lister.ForEach(ctx, t.Client, &corev1.NamespaceList{}, func(namespace *corev1.Namespace) {
		namespaces[namespace.Name] = inheritance.NewNamespace(namespace.Annotations)
	})
	if err != nil && !isUnreadable(err) {
		return nil, fmt.Errorf("listing namespaces: %w", err)
	}

	defaults := map[string]inheritance.Defaults{}
	for _, team := range teams {
		defaults[team] = inheritance.Defaults{FindClass: findClass, Namespace: namespaces[team]}
	}
	return defaults, nil
}

// isUnreadable reports whether a list has failed for lack of a permission or of its CRD.
func isUnreadable(err error) bool {
	return apierrors.IsForbidden(err) || apierrors.IsNotFound(err) || meta.IsNoMatchError(err)
}

// buildInherited returns nil if an item inherits nothing.
func buildInherited(item *v1alpha1.WorkItem) *ui.Inherited {
	fromClass, fromTeam := boarditem.DescribeInherited(item)
	if len(fromClass) == 0 && len(fromTeam) == 0 {
		return nil
	}
	return &ui.Inherited{ClassName: item.Status.Inherited.ClassName, FromClass: fromClass, FromTeam: fromTeam}
}

// describeClassUse returns what choosing an offer means for the item's class. extended is the offer with the extra reminder.
func describeClassUse(offer, extended boarditem.Offer, defaultClass string) string {
	applied := offer.Applied()
	if applied.ClassName == "" && defaultClass == "" {
		return ""
	}
	if applied.ClassName == "" {
		return "This replaces the class “" + defaultClass + "”, so none of your team's standard reminders, repeats and escalations apply. " +
			"To combine them, ask your administrator to set className."
	}
	text := "Uses the class “" + applied.ClassName + "”: standard settings that your administrator maintains."
	copiesReminders := offer.Settings.Reminders == nil && extended.Settings.Reminders != nil
	if copiesReminders {
		text += " With an extra reminder, the deadline gets its own copy of the reminders, which ignores later changes to the class."
	}
	return text
}

// describeUnusable returns a warning if a class names providers that a team lacks, or "".
func describeUnusable(offer boarditem.Offer, providers boarditem.Providers) string {
	applied := offer.Applied()
	unusable := providers.ListUnusable(applied)
	if applied.ClassName == "" || len(unusable) == 0 {
		return ""
	}
	return "The team cannot be notified via " + boarditem.DescribeTargets(unusable) + " at the moment. Tell your administrator."
}
