// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package permissions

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

// restrictedManager is a manager process that has only the permissions of its ServiceAccount.
type restrictedManager struct {
	*framework.Process

	env    *framework.Env
	health string
}

// startRestrictedManager starts a process with the given rules in the test's namespace. It watches that namespace and
// others.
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

// grantRules grants the test's manager the rules in a namespace.
func grantRules(env *framework.Env, namespace string, rules []rbacv1.PolicyRule) {
	env.T.Helper()
	meta := metav1.ObjectMeta{Namespace: namespace, Name: "manager"}
	env.Create(&rbacv1.Role{ObjectMeta: meta, Rules: rules})
	env.Create(&rbacv1.RoleBinding{
		ObjectMeta: meta, RoleRef: rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "Role", Name: meta.Name},
		Subjects: []rbacv1.Subject{{Kind: rbacv1.ServiceAccountKind, Namespace: env.Namespace, Name: "manager"}},
	})
}

// checkReady returns an error unless the readiness probe succeeds.
func (b *restrictedManager) checkReady() error {
	resp, err := http.Get("http://" + b.health + "/readyz")
	if err != nil {
		return err
	}
	defer func() { _ = resp.Body.Close() }()
	body, err := io.ReadAll(resp.Body)
	if resp.StatusCode != http.StatusOK {
		return fmt.Errorf("got status %s: %s %w", resp.Status, body, err)
	}
	return err
}

var allPermissions = []rbacv1.PolicyRule{{APIGroups: []string{"*"}, Resources: []string{"*"}, Verbs: []string{"*"}}}

// One of two watched namespaces is missing, along with its Role. The manager reconciles the other namespace, logs an
// error about the missing one, and reconciles it once it is back.
func TestMissingNamespaceDoesNotBlockOthers(t *testing.T) {
	t.Parallel()
	env, other := framework.New(t), framework.New(t)
	manager := startRestrictedManager(env, allPermissions, other.Namespace)
	env.Provider("ops", nil)
	env.Item("report", wrappers.Notify("ops"))
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	env.Eventually("it is ready", framework.Soon, manager.checkReady)
	env.Eventually("it logs the missing permission", framework.Soon, func() error {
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
	env.Eventually("it logs the recovery", framework.Soon, manager.HasLogged("Missing RBAC permissions were granted"))
}

// A manager whose Role is bound in the wrong namespace or is too narrow is not ready, and logs the reason.
func TestNotReadyWithoutStatusWrites(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	narrow := []rbacv1.PolicyRule{
		{APIGroups: []string{"workitem.dev"}, Resources: []string{"workitems", "notificationoutboxes", "notificationproviders"}, Verbs: []string{"*"}},
		{APIGroups: []string{"", "events.k8s.io", "coordination.k8s.io"}, Resources: []string{"*"}, Verbs: []string{"*"}},
	}
	manager := startRestrictedManager(env, narrow)
	manager.AwaitRunning()
	env.Eventually("it logs the reason", framework.Soon, manager.HasLogged("update workitems.workitem.dev/status"))
	if err := manager.checkReady(); err == nil || !strings.Contains(err.Error(), "rights") {
		t.Errorf("the readiness check returned %v", err)
	}
	env.Create(&rbacv1.Role{Namespace: env.Namespace, Name: "more", Rules: allPermissions})
	env.Create(&rbacv1.RoleBinding{
		Namespace: env.Namespace, Name: "more", RoleRef: rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "Role", Name: "more"},
		Subjects: []rbacv1.Subject{{Kind: rbacv1.ServiceAccountKind, Namespace: env.Namespace, Name: "manager"}},
	})
	env.Eventually("it is ready", framework.Soon, manager.checkReady)
}
