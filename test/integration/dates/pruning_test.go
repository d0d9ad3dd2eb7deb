// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dates

import (
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

const (
	instanceLabel  = "app.kubernetes.io/instance"
	syncOptions    = "argocd.argoproj.io/sync-options"
	compareOptions = "argocd.argoproj.io/compare-options"
)

// checkPruneProtection checks the only item as it was created, and again after it is turned into one that an earlier
// version created.
func checkPruneProtection(env *framework.Env) {
	env.T.Helper()
	isProtected := func(item *v1alpha1.WorkItem) bool {
		return item.Annotations[syncOptions] == "Prune=false,Delete=false" && item.Annotations[compareOptions] == "IgnoreExtraneous"
	}
	item := awaitItems(env, "the item is created", 1, nil)[0]
	if !isProtected(&item) || item.Labels[instanceLabel] != "shop" {
		env.T.Fatalf("the new item has the labels %v and the annotations %v", item.Labels, item.Annotations)
	}
	env.ChangeItem(item.Name, func(it *v1alpha1.WorkItem) {
		delete(it.Annotations, syncOptions)
		delete(it.Annotations, compareOptions)
	})
	if after := env.EventuallyItem(item.Name, "protected", framework.Soon, isProtected); after.Generation != item.Generation {
		env.T.Errorf("the spec changed to %+v", after.Spec)
	}
}

func TestSchedule_ItemsAreProtectedFromPruning(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	startPlanner(env, &offsetClock{})
	env.Create(newSchedule(env, "review", "0 9 * * *", withOneDayReminder, func(spec *v1alpha1.WorkItemScheduleSpec) {
		spec.Template.Metadata.Labels = map[string]v1alpha1.LabelValue{instanceLabel: "shop"}
	}))
	checkPruneProtection(env)
}

func TestItemsOfASourceAreProtectedFromPruning(t *testing.T) {
	env := framework.New(t)
	startSources(env)
	env.Create(&corev1.ConfigMap{
		Namespace: env.Namespace, Name: "license", Data: map[string]string{"expires": "2099-01-01"},
	})
	createSource(env, "licenses", func(spec *v1alpha1.WorkItemSourceSpec) {
		spec.Resource, spec.DueTimeExpression = v1alpha1.SourceResource{Version: "v1", Resource: "configmaps"}, "object.data.expires"
		spec.Template.Metadata.Labels = map[string]v1alpha1.LabelValue{instanceLabel: "shop"}
	})
	checkPruneProtection(env)
}
