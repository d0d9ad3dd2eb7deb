// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package rights

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"

	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// bound is a manager in a process of its own that may do what its ServiceAccount may.
type restrictedManager struct {
	*framework.Process

	env    *framework.Env
	health string
}

// restricted starts a process with these rights in the test's namespace, that looks after that
// namespace and others.
func startRestrictedManager(env *framework.Env, rules []rbacv1.PolicyRule, others ...string) *restrictedManager {
	env.T.Helper()
	env.Token("manager")
	grantRules(env, env.Namespace, rules)
	proxy := env.Proxy("manager")
	if err := proxy.SetTarget(env.Account(env.Namespace, "manager")); err != nil {
		env.T.Fatal(err)
	}
	health := env.FreeAddress()
	process, err := env.LaunchProcess(launch.Options{Name: "manager", Proxy: proxy, Flags: []string{
		"--watch-namespaces=" + strings.Join(append([]string{env.Namespace}, others...), ","), "--health-probe-bind-address=" + health,
	}})
	if err != nil {
		env.T.Fatal(err)
	}
	return &restrictedManager{Process: process, env: env, health: health}
}

// allow gives the manager of a test these rights in a namespace.
func grantRules(env *framework.Env, namespace string, rules []rbacv1.PolicyRule) {
	env.T.Helper()
	meta := metav1.ObjectMeta{Namespace: namespace, Name: "manager"}
	env.Create(&rbacv1.Role{ObjectMeta: meta, Rules: rules})
	env.Create(&rbacv1.RoleBinding{
		ObjectMeta: meta, RoleRef: rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "Role", Name: meta.Name},
		Subjects: []rbacv1.Subject{{Kind: rbacv1.ServiceAccountKind, Namespace: env.Namespace, Name: "manager"}},
	})
}

// ready is nil if the process says that it is ready.
func (b *restrictedManager) checkReady() error {
	resp, err := http.Get("http://" + b.health + "/readyz")
	if err != nil {
		return err
	}
	defer func() { _ = resp.Body.Close() }()
	body, err := io.ReadAll(resp.Body)
	if resp.StatusCode != http.StatusOK {
		return fmt.Errorf("it answers %s: %s %w", resp.Status, body, err)
	}
	return err
}

var allPermissions = []rbacv1.PolicyRule{{APIGroups: []string{"*"}, Resources: []string{"*"}, Verbs: []string{"*"}}}

// One of two namespaces is gone, and its role with it. The other one is served, the missing
// one is complained of, and it is served when it is back.
func TestMissingNamespaceDoesNotBlockOthers(t *testing.T) {
	t.Parallel()
	env, other := framework.New(t), framework.New(t)
	manager := startRestrictedManager(env, allPermissions, other.Namespace)
	env.Provider("ops", nil)
	env.Item("report", wrappers.Notify("ops"))
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	env.Eventually("it is ready", framework.Soon, manager.checkReady)
	env.Eventually("it complains", framework.Soon, func() error {
		for _, line := range manager.ErrorLog() {
			if strings.Contains(line, other.Namespace) && strings.Contains(line, "list workitems.workitem.dev") {
				return nil
			}
		}
		return errors.New("it does not")
	})
	other.Provider("ops", nil)
	other.Item("report", wrappers.Notify("ops"))
	grantRules(env, other.Namespace, allPermissions)
	other.AwaitReported("report", v1alpha1.NotificationSent, 1)
	env.Eventually("it says that all is well", framework.Soon, manager.HasLogged("has the rights that were missing"))
}

// A manager whose role is bound in the wrong place, or is too narrow, is not ready and says why.
func TestNotReadyWithoutStatusWrites(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	narrow := []rbacv1.PolicyRule{
		{APIGroups: []string{"workitem.dev"}, Resources: []string{"workitems", "notificationoutboxes", "notificationproviders"}, Verbs: []string{"*"}},
		{APIGroups: []string{"", "events.k8s.io", "coordination.k8s.io"}, Resources: []string{"*"}, Verbs: []string{"*"}},
	}
	manager := startRestrictedManager(env, narrow)
	manager.AwaitRunning()
	env.Eventually("it says why", framework.Soon, manager.HasLogged("update workitems.workitem.dev/status"))
	if err := manager.checkReady(); err == nil || !strings.Contains(err.Error(), "rights") {
		t.Errorf("the readiness check says %v", err)
	}
	env.Create(&rbacv1.Role{ObjectMeta: metav1.ObjectMeta{Namespace: env.Namespace, Name: "more"}, Rules: allPermissions})
	env.Create(&rbacv1.RoleBinding{
		ObjectMeta: metav1.ObjectMeta{Namespace: env.Namespace, Name: "more"}, RoleRef: rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "Role", Name: "more"},
		Subjects: []rbacv1.Subject{{Kind: rbacv1.ServiceAccountKind, Namespace: env.Namespace, Name: "manager"}},
	})
	env.Eventually("it is ready", framework.Soon, manager.checkReady)
}
