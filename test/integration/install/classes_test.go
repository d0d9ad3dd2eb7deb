// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package install

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/test/util/channels"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

// teamZones span 25 hours, so there is always a day that is due in the first and not in the last. The class has the third.
var teamZones = []string{"Pacific/Kiritimati", "Asia/Tokyo", "Europe/Berlin", "Pacific/Pago_Pago"}

// company is an installation whose administrator has followed guides/classes.md for twelve teams.
type company struct {
	*installation

	admin   *shell
	page    string
	manager *instance
	planner *instance
	slack   *channels.Workspace
	// zones has the time zone of each team, which is also the name of its namespace and its channel.
	zones map[string]string
}

func newCompany(t *testing.T) *company {
	t.Helper()
	c := &company{installation: newInstallation(t, readInstallManifest(t)), zones: map[string]string{}}
	rooms := []*channels.Channel{{ID: "C99", Name: "deadlines"}}
	var entries []string
	for n := range 12 {
		team := fmt.Sprintf("team-%02d", n)
		c.zones[team] = teamZones[n%len(teamZones)]
		rooms = append(rooms, &channels.Channel{ID: fmt.Sprintf("C%d", n), Name: team})
		entries = append(entries, fmt.Sprintf("%s: '#%[1]s'", team))
	}
	c.slack, _ = channels.NewWorkspace(deliverytest.StartServer(t, deliverytest.ServerOptions{}), time.Now, rooms...)
	c.page = strings.NewReplacer(
		"xoxb-YOUR-TOKEN", channels.Token,
		"    tokenFrom:", "    apiURL: "+c.slack.URL+"/api\n    tokenFrom:",
		`payments: "#payments"`, strings.Join(entries, "\n    "),
	).Replace(readPage(t, "guides/classes.md"))
	c.admin = newShell(c.Env)
	c.manager = c.start(options.WorkItem)
	c.planner = c.start(options.Schedule)
	c.admin.follow(c.page, "Share one Slack bot")
	for team, zone := range c.zones {
		c.admin.follow(strings.NewReplacer("payments", team, "America/New_York", zone).Replace(c.page), "Add a team")
	}
	c.admin.run("kubectl annotate namespace team-02 workitem.dev/time-zone-")
	return c
}

// asMember runs commands as a user who may only edit the items of one team.
func (c *company) asMember(team, script string) string {
	c.T.Helper()
	member := newShell(c.Env)
	return member.run(fmt.Sprintf(`kubectl config set-context --current --namespace %s
		kubectl create rolebinding member --clusterrole=workitem-editor --user=%[1]s --dry-run=client -o yaml | kubectl apply -f -
		kubectl config set "users.$(kubectl config view -o 'jsonpath={.users[0].name}').act-as" %[1]s
		%s`, team, script))
}

func (c *company) applyItem(team, name, spec string) {
	c.T.Helper()
	manifest := fmt.Sprintf("{apiVersion: workitem.dev/v1alpha1, kind: WorkItem, metadata: {name: %s, namespace: %s}, spec: {%s}}", name, team, spec)
	apply(c.Env, manifest)
}

// awaitItems waits until there are n items, and check accepts each. It returns them by NAMESPACE/NAME.
func (c *company) awaitItems(what string, n int, check func(*v1alpha1.WorkItem) bool) map[string]*v1alpha1.WorkItem {
	c.T.Helper()
	items := map[string]*v1alpha1.WorkItem{}
	c.Eventually(what, framework.Soon, func() error {
		var list v1alpha1.WorkItemList
		if err := c.Client.List(c.T.Context(), &list); err != nil || len(list.Items) != n {
			return fmt.Errorf("got %d items, want %d: %w", len(list.Items), n, err)
		}
		for i := range list.Items {
			item := &list.Items[i]
			if item.Status.ObservedGeneration != item.Generation || !isSettled(item) || !check(item) {
				return fmt.Errorf("%s/%s has %+v", item.Namespace, item.Name, item.Status)
			}
			items[client.ObjectKeyFromObject(item).String()] = item
		}
		return nil
	})
	return items
}

// isSettled reports whether each notification of an item was sent, or waits for its provider.
func isSettled(item *v1alpha1.WorkItem) bool {
	isUnsent := func(in v1alpha1.Intent) bool { return in.Phase != v1alpha1.NotificationSent }
	return problemOf(item) == v1alpha1.ReasonProviderNotFound || !slices.ContainsFunc(item.Status.Notifications, isUnsent)
}

func problemOf(item *v1alpha1.WorkItem) string {
	return framework.Condition(item, v1alpha1.ConditionDegraded).Reason
}

func hasNoProblem(item *v1alpha1.WorkItem) bool { return problemOf(item) == "" }

// listPosts returns the texts in each channel that has any.
func (c *company) listPosts() map[string][]string {
	posts := map[string][]string{}
	c.slack.Change(func() {
		for _, room := range c.slack.Channels {
			for _, post := range room.Posts {
				posts[room.Name] = append(posts[room.Name], post.Notification)
			}
		}
	})
	return posts
}

func TestOneClassAndOneProviderServeTwelveTeams(t *testing.T) {
	t.Parallel()
	c := newCompany(t)
	const team, future = "team-03", "dueDate: '2090-03-01'"
	c.applyItem(team, "own", "title: Own, notify: [{providerName: platform/chat}], timeZone: UTC, "+future)
	c.applyItem(team, "forgotten", "title: Forgotten, "+future)
	c.applyItem(team, "record", "title: Record, notify: [], timeZone: UTC, dueDate: '2020-03-01'")
	stored := c.awaitItems("only the item without notify is Degraded", 3, func(item *v1alpha1.WorkItem) bool {
		return (problemOf(item) == v1alpha1.ReasonNobodyToNotify) == (item.Name == "forgotten")
	})
	c.admin.follow(c.page, "Create the default class")

	first, _ := v1alpha1.LoadZone(teamZones[0])
	start := time.Now()
	day := v1alpha1.DateOf(start.In(first).Add(-v1alpha1.DefaultHour * time.Hour))
	for name := range c.zones {
		c.admin.follow(strings.NewReplacer("payments", name, "2035-03-01", string(day), "the domain", name).Replace(c.page), "Add a deadline")
	}
	items := c.awaitItems("every item has its class", 15, hasNoProblem)
	posts := c.listPosts()
	for name, zoneName := range c.zones {
		zone, _ := v1alpha1.LoadZone(zoneName)
		due := day.In(zone)
		if got := deadline.CurrentDueTime(items[name+"/domain"]); !got.Time.Equal(due) {
			t.Errorf("%s is due at %s, want %s", name, got, due)
		}
		isOverdue := slices.ContainsFunc(items[name+"/domain"].Status.Notifications, func(in v1alpha1.Intent) bool {
			return in.Transition == v1alpha1.TransitionOverdue
		})
		if (due.Before(start) && !isOverdue) || (due.After(time.Now()) && isOverdue) {
			t.Errorf("%s is due at %s, and has got its overdue notification: %t", name, due, isOverdue)
		}
		isOfAnotherTeam := func(text string) bool { return !strings.Contains(text, "Renew "+name) }
		if len(posts[name]) == 0 || slices.ContainsFunc(posts[name], isOfAnotherTeam) {
			t.Errorf("#%s has %q, want only its own messages", name, posts[name])
		}
	}
	if len(posts["deadlines"]) > 0 {
		t.Errorf("the default channel has %q, want nothing", posts["deadlines"])
	}
	for _, key := range []string{team + "/own", team + "/record"} {
		if items[key].ResourceVersion != stored[key].ResourceVersion {
			t.Errorf("creating the default class has changed %s, which has notify", key)
		}
	}
	c.admin.run("kubectl delete workitems -A --field-selector metadata.name=domain")

	t.Log("One edit reaches the items from every way in.")
	c.addGeneratedItems(team)
	const count = 7
	c.awaitItems("the items exist", count, hasNoProblem)
	c.admin.run(`kubectl patch workitemclass default --type=merge -p 'spec: {repeatEvery: 3d}'`)
	items = c.awaitItems("the edit has reached the items", count, func(item *v1alpha1.WorkItem) bool {
		return item.Spec.Notify != nil || item.Settings().RepeatEvery == "3d"
	})
	for key, item := range items {
		inherits := item.Spec.Notify == nil && item.Labels[v1alpha1.LabelSchedule] == ""
		if got := item.Settings().TimeZone; inherits && (got != c.zones[team] || item.Spec.TimeZone != "") {
			t.Errorf("%s has the time zone %q, want it to inherit %s", key, got, c.zones[team])
		}
		if hasNotify := item.Spec.Notify != nil; hasNotify != (item.Name == "own" || item.Name == "record") {
			t.Errorf("%s has notify %v, want it only where its user set it", key, item.Spec.Notify)
		}
	}
}

// addGeneratedItems adds one item each by a schedule, a source, an import and the command create.
func (c *company) addGeneratedItems(team string) {
	c.T.Helper()
	apply(c.Env, fmt.Sprintf(`apiVersion: workitem.dev/v1alpha1
kind: WorkItemSchedule
metadata: {name: yearly, namespace: %[1]s}
spec: {schedule: "0 9 %[2]s *", template: {spec: {title: Review}}}
---
apiVersion: workitem.dev/v1alpha1
kind: WorkItemSource
metadata: {name: reviews}
spec:
  resource: {resource: namespaces}
  itemNamespace: %[1]s
  dueAt: "09:00"
  dueTimeExpression: "object.metadata.name == '%[1]s' ? '2090-03-01' : ''"
  template: {spec: {title: Review the namespace, allDay: true}}
`, team, time.Now().AddDate(0, 0, 20).Format("2 1")))
	plugin := framework.BuildPlugin(c.T)
	c.asMember(team, `printf 'Title,Due\nRenew the lease,2090-03-01\n' > sheet.csv
		`+plugin+` import sheet.csv --yes
		`+plugin+` create typed --title Typed --due 2090-03-01`)
}

func TestMissingClassSilencesAndRepeatsNothing(t *testing.T) {
	t.Parallel()
	c := newCompany(t)
	c.admin.follow(c.page, "Create the default class")
	const team = "team-02"
	c.applyItem(team, "overdue", "title: Overdue, dueDate: '2020-03-01'")
	c.applyItem(team, "later", "title: Later, dueDate: '2090-03-01'")
	c.awaitItems("the items have their class", 2, hasNoProblem)
	hasLostClass := func(item *v1alpha1.WorkItem) bool { return problemOf(item) == v1alpha1.ReasonClassNotFound }

	c.admin.run("kubectl delete workitemclass default")
	c.awaitItems("the deletion is reported", 2, hasLostClass)
	c.applyItem(team, "later", "title: Later, dueDate: '2021-03-01'")
	c.awaitItems("an item notifies without its class", 2, func(item *v1alpha1.WorkItem) bool { return item.Status.Phase == v1alpha1.PhaseOverdue })
	c.admin.follow(c.page, "Create the default class")
	c.awaitItems("the class is back", 2, hasNoProblem)

	t.Log("A manager starts before it can read classes.")
	c.manager.Kill()
	c.admin.run("kubectl delete clusterrolebinding workitem-operator-class-reader")
	c.Eventually("the permission is gone", framework.Soon, func() error {
		if out, _ := c.Kubectl("", "auth", "can-i", "list", "workitemclasses", "--as", operatorUser); !strings.Contains(out, "no\n") {
			return fmt.Errorf("got %q", out)
		}
		return nil
	})
	c.start(options.WorkItem, "--leader-elect=false")
	c.applyItem(team, "new", "title: New, dueDate: '2022-03-01'")
	c.awaitItems("the items report it", 3, func(item *v1alpha1.WorkItem) bool { return !hasNoProblem(item) })
	if out, err := c.Kubectl(c.manifests, "apply", "--server-side", "--force-conflicts", "-f", "-"); err != nil {
		t.Fatalf("applying the roles again: %v\n%s", err, out)
	}
	before := c.awaitItems("the class is readable", 3, func(item *v1alpha1.WorkItem) bool {
		return hasNoProblem(item) && len(item.Status.Notifications) > 0
	})

	t.Log("The step before a rollback keeps every value.")
	c.admin.follow(readPage(t, "operations/upgrade.md"), "Copying inherited values into items")
	for key, item := range c.awaitItems("the items inherit nothing", 3, func(item *v1alpha1.WorkItem) bool { return item.Status.Inherited == nil }) {
		if diff := cmp.Diff(before[key].Settings(), item.Settings()); diff != "" {
			t.Errorf("the settings of %s have changed (-want +got):\n%s", key, diff)
		}
	}
	if posts := c.listPosts(); len(posts) != 1 || len(posts[team]) != 3 {
		t.Errorf("got the messages %q, want one for each item", posts)
	}

	t.Log("A backup has the class and the annotations.")
	c.admin.follow(readPage(t, "operations/backup-and-restore.md"), "Back up with kubectl")
	got := c.admin.run("grep -c 'kind: WorkItemClass' providers.yaml; wc -l < annotations.txt; grep team-01 annotations.txt")
	if want := "1 11 team-01 workitem.dev/time-zone=Asia/Tokyo"; strings.Join(strings.Fields(got), " ") != want {
		t.Errorf("the backup has %q, want %q", got, want)
	}
}

func TestTenantGainsNoAccessThroughAClass(t *testing.T) {
	t.Parallel()
	c := newCompany(t)
	c.admin.follow(c.page, "Create the default class")
	const outsider, team = "team-00", "team-01"
	c.admin.run("kubectl label namespace " + outsider + " deadlines-; kubectl annotate namespace " + outsider + " workitem.dev/class=default")
	c.applyItem(outsider, "by-annotation", "title: Outsider, dueDate: '2020-03-01'")
	c.applyItem(outsider, "by-name", "title: Outsider, className: default, dueDate: '2020-03-01'")
	c.applyItem(team, "domain", "title: Insider, dueDate: '2020-03-01'")
	c.awaitItems("the provider is missing for the outsider", 3, func(item *v1alpha1.WorkItem) bool {
		return (problemOf(item) == v1alpha1.ReasonProviderNotFound) == (item.Namespace == outsider)
	})
	if got := slices.Collect(maps.Keys(c.listPosts())); !slices.Equal(got, []string{team}) {
		t.Errorf("the channels %q have messages, want only #%s", got, team)
	}

	c.admin.run("kubectl -n " + team + " create rolebinding admin --clusterrole=workitem-admin --user=" + team)
	out := c.asMember(team, `kubectl get workitemclass default -o name
		kubectl patch workitemclass default --type=merge -p 'spec: {repeatEvery: 5m}' || true
		kubectl patch workitem domain --subresource=status --type=merge -p 'status: {inherited: {repeatEvery: 5m}}' || true`)
	if !strings.Contains(out, "workitemclass.workitem.dev/default\n") || strings.Count(out, "(Forbidden)") != 2 {
		t.Errorf("got %s, want a tenant to read the class, and to write neither it nor what its item inherits", out)
	}
}

func TestEmptyNotifyComesAndGoesWithEitherKindOfApply(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	for name, args := range map[string][]string{"server": {"apply", "--server-side", "-f", "-"}, "client": {"apply", "-f", "-"}} {
		for _, step := range []struct{ field, want string }{
			{"notify: []", "[]"}, {"", ""}, {"notify: [{providerName: ops}]", `[{"providerName":"ops"}]`}, {"notify: []", "[]"},
		} {
			manifest := fmt.Sprintf("{apiVersion: workitem.dev/v1alpha1, kind: WorkItem, metadata: {name: %s, namespace: %s}, spec: {title: A, %s}}",
				name, env.Namespace, step.field)
			got, err := env.Kubectl(manifest, append(args, "-o", "jsonpath={.spec.notify}")...)
			if err != nil || got != step.want {
				t.Errorf("the %s-side apply of %q stores %q, want %q: %v", name, step.field, got, step.want, err)
			}
		}
	}
}
