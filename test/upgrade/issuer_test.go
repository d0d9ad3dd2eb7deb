// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/flux"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
	"github.com/workitem-operator/workitem-operator/test/util/pemtest"
)

const managedSecretsPreset = "cert-manager-secrets"

// The test follows docs/operations/upgrade.md: the planners overlap only while the previous release's preset is applied.
func TestUpgradeAndRollbackMoveOnlyACutCertificate(t *testing.T) {
	binary, released := buildManager(t, previousRelease), framework.CheckOut(t, previousRelease)
	env := framework.New(t) // The test is not parallel, because a planner reconciles the sources of all tests.
	t.Cleanup(func() {
		ctx, stop := framework.CleanupContext()
		defer stop()
		deleteSource := env.Client.Delete(ctx, &v1alpha1.WorkItemSource{ObjectMeta: metav1.ObjectMeta{Name: managedSecretsPreset}})
		if err := errors.Join(deleteSource, env.Client.DeleteAllOf(ctx, &v1alpha1.WorkItem{}, client.InNamespace(env.Namespace))); err != nil {
			t.Error(err)
		}
	})
	now := time.Now().Truncate(time.Second)
	caEnd := now.Add(3 * day)
	root := pemtest.IssueWithOpenSSL(t, pemtest.Request{CommonName: "root", IsCA: true, Expiry: now.Add(900 * day)})
	oldRoot := pemtest.IssueWithOpenSSL(t, pemtest.Request{CommonName: "old root", IsCA: true, Expiry: now.Add(-day)})
	endingRoot := pemtest.IssueWithOpenSSL(t, pemtest.Request{CommonName: "ending root", IsCA: true, Expiry: caEnd})
	issue := func(lifetime, left time.Duration, issuer *pemtest.Issued) string {
		request := pemtest.Request{CommonName: "web", Start: now.Add(left - lifetime), Expiry: now.Add(left), Issuer: issuer}
		return pemtest.IssueWithOpenSSL(t, request).Certificate
	}
	abandoned := issue(90*day, 5*day, root)
	selfSigned := issue(90*day, 5*day, nil)
	overdue := map[string]map[string]string{
		"no-ca":       {"tls.crt": abandoned},
		"invalid-ca":  {"tls.crt": abandoned, "ca.crt": "text"},
		"old-root":    {"tls.crt": abandoned, "ca.crt": oldRoot.Certificate + root.Certificate},
		"self-signed": {"tls.crt": selfSigned, "ca.crt": selfSigned},
		"private-ca":  {"tls.crt": issue(90*day, 80*day, endingRoot), "ca.crt": endingRoot.Certificate},
	}
	for name, data := range overdue {
		createManagedSecret(env, name, data)
	}
	createManagedSecret(env, "short-lived", map[string]string{"tls.crt": issue(day, 8*time.Hour, root), "ca.crt": root.Certificate})
	createManagedSecret(env, "cut", map[string]string{"tls.crt": issue(80*time.Hour, 3*day, endingRoot), "ca.crt": endingRoot.Certificate})
	objects := len(overdue) + 2
	chat := env.Provider("chat", deliverytest.AlwaysStatus(200), func(p *v1alpha1.NotificationProvider) { p.Spec.OnEnd = v1alpha1.EndTell })
	flags := []string{"--controllers=source", "--watch-namespaces=", "--read-tls-secrets"}
	env.StartManager()
	planner := env.StartProcessWith(launch.Options{Name: "released", Binary: binary, Controllers: 1, Flags: flags})
	syncManagedSecretsPreset(env, released, objects)
	for name := range overdue {
		env.AwaitReported(awaitPlannedItem(env, name), v1alpha1.NotificationSent, 1)
	}
	awaitPlannedItem(env, "short-lived")
	cut := awaitPlannedItem(env, "cut")

	// rollOut replaces the planner. While both run, each gets a turn alone, so that any disagreement changes an item.
	rollOut := func(name, binary string) {
		next := env.StartProcessWith(launch.Options{Name: name, Binary: binary, Controllers: 1, Flags: flags})
		for _, paused := range []*framework.Process{planner, next} {
			paused.Pause()
			objects++
			createManagedSecret(env, fmt.Sprint("unissued-", objects), map[string]string{"tls.crt": ""})
			awaitManagedSecrets(env, objects) // The count shows that the other planner has run.
			paused.Signal(syscall.SIGCONT)
		}
		planner.Kill()
		planner = next
	}
	// expectMoves checks how often the cut certificate's item has changed, and that no other item has.
	expectMoves := func(step string, moves int64, lead time.Duration) {
		t.Helper()
		env.EventuallyItem(cut, fmt.Sprintf("is due %s before its CA ends", lead), framework.Soon, func(item *v1alpha1.WorkItem) bool {
			return item.Spec.DueTime.Time.Equal(caEnd.Add(-lead))
		})
		for _, item := range env.Items() {
			var want int64
			if item.Name == cut {
				want = moves
			}
			if changes := item.Generation - 1; changes != want {
				t.Fatalf("after %s, %s has changed %d times, want %d", step, item.Name, changes, want)
			}
		}
	}

	rollOut("current", "")
	expectMoves("the rollout", 0, 8*time.Hour)
	syncManagedSecretsPreset(env, "../..", objects)
	expectMoves("the upgrade of the preset", 1, 7*day)
	env.AwaitReported(cut, v1alpha1.NotificationSent, 1)

	syncManagedSecretsPreset(env, released, objects)
	expectMoves("the rollback of the preset", 2, 8*time.Hour)
	env.AwaitIntent(cut, "chat", v1alpha1.TransitionCleared, v1alpha1.NotificationSent)
	rollOut("rolled-back", binary)
	expectMoves("the rollback", 2, 8*time.Hour)

	// If a user leaves the newer preset in place, the previous release must still be able to evaluate it.
	syncManagedSecretsPreset(env, "../..", objects)
	expectMoves("applying the newer preset", 2, 8*time.Hour)

	want := map[string][]v1alpha1.Transition{cut: {v1alpha1.TransitionOverdue, v1alpha1.TransitionCleared}}
	for name := range overdue {
		want[awaitPlannedItem(env, name)] = []v1alpha1.Transition{v1alpha1.TransitionOverdue}
	}
	if got := listTransitions(t, chat); !maps.EqualFunc(got, want, slices.Equal) {
		t.Errorf("got the notifications %v, want %v", got, want)
	}
}

// listTransitions returns what a webhook has been notified of, by item. A retry does not count.
func listTransitions(t *testing.T, webhook *deliverytest.Endpoint) map[string][]v1alpha1.Transition {
	t.Helper()
	transitions := map[string][]v1alpha1.Transition{}
	for _, call := range webhook.Calls() {
		var event struct {
			Subject string `json:"subject"`
			Data    struct {
				Transition v1alpha1.Transition `json:"transition"`
			} `json:"data"`
		}
		if err := json.Unmarshal(call.Body, &event); err != nil {
			t.Fatal(err)
		}
		if call.NthForKey == 1 {
			transitions[event.Subject] = append(transitions[event.Subject], event.Data.Transition)
		}
	}
	return transitions
}

func createManagedSecret(env *framework.Env, name string, data map[string]string) {
	env.T.Helper()
	annotations := map[string]string{"cert-manager.io/certificate-name": name}
	env.Create(&corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: env.Namespace, Name: name, Annotations: annotations},
		Type:       corev1.SecretTypeTLS, StringData: data, Data: map[string][]byte{"tls.key": {}},
	})
}

// syncManagedSecretsPreset applies the preset of a checkout, and waits until it has evaluated a number of objects without an error.
func syncManagedSecretsPreset(env *framework.Env, root string, objects int) {
	env.T.Helper()
	text, err := os.ReadFile(fmt.Sprintf("%s/config/sources/%s.yaml", root, managedSecretsPreset))
	if err != nil {
		env.T.Fatal(err)
	}
	_, source, _ := strings.Cut(string(text), "\n---\n")
	own := strings.NewReplacer("platform/team-chat", "chat", "certificates: {}", "certificates: {namespaces: ["+env.Namespace+"]}")
	flux.Kustomization{Client: env.Client}.Sync(env.T, own.Replace(source))
	awaitManagedSecrets(env, objects)
}

func awaitManagedSecrets(env *framework.Env, objects int) {
	env.T.Helper()
	awaitPreset(env, managedSecretsPreset, func(src *v1alpha1.WorkItemSource) bool {
		ready := meta.FindStatusCondition(src.Status.Conditions, v1alpha1.ConditionReady)
		isReconciled := ready != nil && ready.Reason == v1alpha1.ReasonReconciled && ready.ObservedGeneration == src.Generation
		return isReconciled && int(src.Status.Objects) == objects && src.Status.Failed == 0
	})
}
