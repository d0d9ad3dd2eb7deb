// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package install

import (
	"fmt"
	"net/http/httptest"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/prometheus/common/model"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/promtest"
)

func readExpiryGuide(t *testing.T) string {
	t.Helper()
	return strings.ReplaceAll(readPage(t, "guides/expiry-dates.md"), " config/sources", " "+filepath.Join(root(t), "config", "sources"))
}

// awaitOutput waits until the output of a command contains a text.
func (c *company) awaitOutput(run func() string, want string) {
	c.T.Helper()
	c.Eventually("the output has "+want, framework.Soon, func() error {
		if got := run(); !strings.Contains(got, want) {
			return fmt.Errorf("got %s", got)
		}
		return nil
	})
}

func TestAnnotatedDeploymentNotifiesItsTeam(t *testing.T) {
	t.Parallel()
	c := newCompany(t)
	c.admin.follow(c.page, "Create the default class")
	const team = "team-01"
	guide := readExpiryGuide(t)
	c.admin.follow(guide, "Annotated objects")
	// No controller aggregates roles here.
	c.admin.run(`kubectl apply -f ` + root(t) + `/config/sources/annotations/configmaps.yaml
		for kind in deployments statefulsets cronjobs configmaps; do
		  kubectl create clusterrolebinding $kind --clusterrole=workitem-source-expiring-$kind --serviceaccount=` + system + `:workitem-operator-planner
		done
		for role in edit view; do
		  kubectl -n ` + team + ` create rolebinding $role --clusterrole=system:aggregate-to-$role --user=` + team + `
		done`)
	apply(c.Env, "{apiVersion: workitem.dev/v1alpha1, kind: WorkItemClass, metadata: {name: quiet}, spec: {notify: [{providerName: platform/chat}]}}")

	day := v1alpha1.DateOf(time.Now().AddDate(0, 0, 20))
	c.asMember(team, "kubectl create deployment gateway --image=example.com/gateway\n"+
		"kubectl annotate deployment gateway workitem.dev/expires="+string(day))
	hasNotified := func(item *v1alpha1.WorkItem) bool { return hasNoProblem(item) && len(item.Status.Notifications) == 1 }
	zone, _ := v1alpha1.LoadZone(c.zones[team])
	for key, item := range c.awaitItems("the Deployment has an item", 1, hasNotified) {
		isReminder := item.Status.Notifications[0].Transition == v1alpha1.TransitionReminder
		if due := deadline.CurrentDueTime(item); !due.Time.Equal(day.In(zone)) || !isReminder {
			t.Errorf("%s is due at %s with %+v, want %s and a reminder", key, due, item.Status.Notifications, day.In(zone))
		}
	}
	if posts := c.listPosts(); len(posts) != 1 || len(posts[team]) != 1 || !strings.Contains(posts[team][0], "The Deployment gateway expires") {
		t.Errorf("got the messages %q, want one about the Deployment in #%s", posts, team)
	}

	t.Log("The team sees its mistyped dates, and the item keeps its own.")
	c.asMember(team, "kubectl annotate deployment gateway --overwrite workitem.dev/expires=01/03/2090")
	c.admin.run("kubectl annotate namespace " + team + " workitem.dev/expires=soon")
	for object, cause := range map[string]string{"Deployment": "01/03/2090", "Namespace": "soon"} {
		c.awaitOutput(func() string {
			return c.asMember(team, "kubectl get events --field-selector reason=WorkItemFailed,involvedObject.kind="+object)
		}, cause)
	}
	c.awaitItems("the item is unchanged", 1, func(item *v1alpha1.WorkItem) bool { return item.Spec.DueDate == day && hasNotified(item) })

	t.Log("Each kind has all annotations.")
	c.asMember(team, `kubectl create configmap licence
		kubectl create cronjob export --image=example.com/export --schedule=@daily`)
	apply(c.Env, `{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db, namespace: `+team+`}, spec: {selector: {matchLabels: {a: b}}, `+
		`template: {metadata: {labels: {a: b}}, spec: {containers: [{name: db, image: example.com/db}]}}}}`)
	c.admin.run(`kubectl -n ` + team + ` annotate --overwrite namespace/` + team + ` deployment/gateway statefulset/db cronjob/export configmap/licence \
		workitem.dev/expires=2090-03-01 workitem.dev/title=Licence workitem.dev/owner=ada workitem.dev/class=quiet`)
	c.awaitItems("each object has an item", 5, func(item *v1alpha1.WorkItem) bool {
		spec := &item.Spec
		hasClass := item.Status.Inherited != nil && item.Status.Inherited.ClassName == "quiet"
		return hasNoProblem(item) && hasClass && spec.DueDate == "2090-03-01" && spec.Title == "Licence" && spec.Assignee == "ada"
	})
}

func TestSeriesNotifyTheirTeams(t *testing.T) {
	t.Parallel()
	c := newCompany(t)
	c.admin.follow(c.page, "Create the default class")
	c.admin.run("kubectl label namespace platform deadlines=enabled")
	c.admin.follow(readExpiryGuide(t), "Credentials and other dates")
	describe := func() string { return c.admin.run("kubectl get workitemsources -o wide") }
	c.awaitOutput(describe, v1alpha1.ReasonPrometheusNotConfigured)

	expiry := model.SampleValue(time.Now().AddDate(0, 0, 20).Unix())
	prometheus := httptest.NewServer(promtest.Handler(func() model.Vector {
		return model.Vector{
			{Metric: model.Metric{"team": "team-01", "name": "the cloud key"}, Value: expiry},
			{Metric: model.Metric{"team": "kube-system", "name": "the stray key"}, Value: expiry},
		}
	}))
	t.Cleanup(prometheus.Close)
	c.planner.Kill()
	c.start(options.Source, "--prometheus-url="+prometheus.URL)
	c.awaitItems("each series has notified", 2, func(item *v1alpha1.WorkItem) bool { return hasNoProblem(item) && len(item.Status.Notifications) == 1 })
	posts := c.listPosts()
	for channel, want := range map[string]string{"team-01": "Rotate the cloud key", "deadlines": "Rotate the stray key"} {
		if !slices.ContainsFunc(posts[channel], func(text string) bool { return strings.Contains(text, want) }) {
			t.Errorf("#%s has %q, want %q", channel, posts[channel], want)
		}
	}
	c.awaitOutput(describe, v1alpha1.ConditionObjectsFailed)
}

func TestOverlayGivesOlderPresetsToTheClass(t *testing.T) {
	t.Parallel()
	_, section, _ := strings.Cut(readPage(t, "guides/expiry-dates.md"), "## Older presets")
	s := newShell(framework.New(t))
	built := s.run("mkdir -p overlay workitem-operator/config; cp -R " + root(t) + "/config/sources workitem-operator/config\n" +
		"cat > overlay/kustomization.yaml <<'END'\n" + codeBlock.FindStringSubmatch(section)[2] + "\nEND\n" +
		"sed 's/^# - \\(.*yaml\\)/- \\1/' workitem-operator/config/sources/kustomization.yaml > all\n" +
		"mv all workitem-operator/config/sources/kustomization.yaml; kubectl kustomize overlay")
	sources := decodeAll[v1alpha1.WorkItemSource](t, built, v1alpha1.KindWorkItemSource)
	if len(sources) != 13 || strings.Contains(built, "providerName") {
		t.Errorf("got %d sources, want 13 without a provider:\n%s", len(sources), built)
	}
}
