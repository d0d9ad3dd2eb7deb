// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dates

import (
	"testing"
	"time"

	"k8s.io/cli-runtime/pkg/genericiooptions"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

func TestPluginActionsForThePreviousDateSilenceNothing(t *testing.T) {
	env := framework.New(t)
	env.Provider("pager", nil)
	createConfigMap(env, "license", formatDay(-2))
	env.StartManager()
	startSources(env)
	createSource(env, "cm", configMapSpec)
	name := awaitItems(env, "the item is created", 1, nil)[0].Name
	notified := env.AwaitReported(name, v1alpha1.NotificationSent, 1).Spec.DueTime
	moveDate := func(days int) *v1alpha1.WorkItem {
		before := env.GetItem(name).Spec.DueTime
		annotateLicense(env, "expires", formatDay(days))
		return &awaitItems(env, "the only item is open for the new date", 1, func(item *v1alpha1.WorkItem) bool {
			isObserved := item.Status.ObservedGeneration == item.Generation
			return isObserved && before.Before(item.Spec.DueTime) && item.Status.Phase == v1alpha1.PhaseOpen
		})[0]
	}
	moveDate(400)

	due, cache := "--due="+notified.UTC().Format(time.RFC3339), t.TempDir()
	for _, args := range [][]string{{"ack"}, {"snooze", "--for=900d"}, {"cancel", "--yes", due}, {"complete", due}} {
		streams, _, _, stderr := genericiooptions.NewTestIOStreams()
		args = append(args, name, "--kubeconfig", env.Kubeconfig(), "--cache-dir", cache, "-n", env.Namespace)
		if code := cli.Run(t.Context(), args, streams); code != 0 {
			t.Fatalf("%s exits with %d: %s", args[0], code, stderr)
		}
	}

	// Another move shows that the source has seen the completion and still maintains the item.
	spec := moveDate(800).Spec
	if spec.Acknowledgement != nil || spec.SnoozedUntil != nil || spec.Completion == nil || !spec.Completion.DueTime.Equal(notified) {
		t.Errorf("want only a completion for %s, got %+v", notified, spec)
	}
}
