// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dates

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/controllers/source"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
	"github.com/workitem-operator/workitem-operator/test/util/pemtest"
	"github.com/workitem-operator/workitem-operator/test/util/prerequisite"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
)

// issueWithOpenSSL returns a new certificate, its key, and its expiry according to OpenSSL.
func issueWithOpenSSL(t *testing.T, days int) (certificate, key string, expiry time.Time) {
	t.Helper()
	if _, err := exec.LookPath("openssl"); err != nil {
		prerequisite.SkipOrFailf(t, "openssl is not on PATH: run make test-tools")
	}
	dir := t.TempDir()
	run := func(args ...string) string {
		cmd := exec.CommandContext(t.Context(), "openssl", args...)
		var stderr bytes.Buffer
		cmd.Dir, cmd.Stderr = dir, &stderr
		out, err := cmd.Output()
		if err != nil {
			t.Fatalf("%s: %v\n%s", cmd, err, &stderr)
		}
		return string(out)
	}
	// This configuration replaces the defaults of the host.
	if err := os.WriteFile(filepath.Join(dir, "config"), []byte("[req]\ndistinguished_name=dn\n[dn]\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	run("req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-config", "config", "-subj", "/CN=shop.example.com",
		"-days", strconv.Itoa(days), "-keyout", "tls.key", "-out", "tls.crt")
	expiry, err := time.Parse("notAfter=Jan _2 15:04:05 2006 GMT\n", run("x509", "-in", "tls.crt", "-noout", "-enddate"))
	if err != nil {
		t.Fatal(err)
	}
	return run("x509", "-in", "tls.crt"), run("pkey", "-in", "tls.key"), expiry
}

// applyTLSSecret writes the Secret with the annotation that kubectl apply adds. The key is in tls.key, in tls.crt and in the annotation.
func applyTLSSecret(env *framework.Env, name, certificate, key string, annotations map[string]string) {
	env.T.Helper()
	secret := &corev1.Secret{
		APIVersion: "v1", Kind: "Secret",
		Namespace: env.Namespace, Name: name, Annotations: annotations, Type: corev1.SecretTypeTLS,
		Data: map[string][]byte{"tls.crt": []byte(key + certificate), "tls.key": []byte(key)},
	}
	metav1.SetMetaDataAnnotation(&secret.ObjectMeta, corev1.LastAppliedConfigAnnotation, encodeJSON(env.T, secret))
	err := env.Client.Update(env.T.Context(), secret)
	if client.IgnoreNotFound(err) != nil {
		env.T.Fatal("updating a Secret:", err)
	} else if err != nil {
		createUntilTestEnds(env, secret)
	}
}

// createUntilTestEnds hides an object from the presets of later tests, which read all namespaces.
func createUntilTestEnds(env *framework.Env, object client.Object) {
	env.T.Helper()
	env.Create(object)
	env.T.Cleanup(func() {
		ctx, stop := framework.CleanupContext()
		defer stop()
		if err := env.Client.Delete(ctx, object); err != nil {
			env.T.Error("deleting an object:", err)
		}
	})
}

func encodeJSON(t *testing.T, value any) string {
	t.Helper()
	text, err := json.Marshal(value)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// applyPreset applies a preset with the provider "chat", and returns the name of its source.
func applyPreset(env *framework.Env, name string) string {
	env.T.Helper()
	text, err := os.ReadFile(repository + "/config/sources/" + name + ".yaml")
	if err != nil {
		env.T.Fatal(err)
	}
	return apply(env, strings.ReplaceAll(string(text), "platform/team-chat", "chat"))[0]
}

// awaitFailedObject waits until a source that is otherwise ready reports one object in its status and in an Event.
func awaitFailedObject(env *framework.Env, source, kind, name, want string) *v1alpha1.WorkItemSource {
	env.T.Helper()
	if note := env.EventuallyEvent(kind, name, "WorkItemFailed").Note; !strings.Contains(note, want) {
		env.T.Errorf("got the Event %q, want %q", note, want)
	}
	return awaitSource(env, source, "reports "+name, func(s *v1alpha1.WorkItemSource) bool {
		return isReady(s) && s.Status.Failed == 1 && strings.Contains(findCondition(s, v1alpha1.ConditionObjectsFailed).Message, want)
	})
}

// The planner and the manager are processes, so that the test sees everything that client-go logs.
func TestTLSSecretIsRemindedOfWithoutDisclosingItsKey(t *testing.T) {
	certificate, key, expiry := issueWithOpenSSL(t, 10)
	renewed, renewedKey, renewedExpiry := issueWithOpenSSL(t, 90)
	env := framework.New(t)
	t.Cleanup(func() { deleteSourceItems(env) })
	chat := env.Provider("chat", deliverytest.Always(deliverytest.Response{Status: http.StatusOK}))
	applyTLSSecret(env, "web", certificate, key, nil)
	applyTLSSecret(env, "managed", certificate, key, map[string]string{"cert-manager.io/certificate-name": "managed"})
	const verbose = "--zap-log-level=127"
	planner := launch.Options{Controllers: 1, Flags: []string{verbose, "--controllers=source", "--watch-namespaces=", "--read-tls-secrets"}}
	processes := []*framework.Process{env.StartProcessWith(planner), env.StartProcess(verbose)}
	name := applyPreset(env, "tls-secrets")
	first := awaitItems(env, "only the Secret that cert-manager does not manage has an item", 1, isDueAt(expiry))[0]
	body := string(env.AwaitCalls(chat, 1)[0].Body)
	if !strings.Contains(body, "Reminder") || !strings.Contains(body, "the Secret web expires") {
		t.Errorf("got %s, want a reminder", body)
	}

	// An expression that prints the object shows what is in the cache.
	editSource(env, name, func(s *v1alpha1.WorkItemSourceSpec) { s.DescriptionExpression = "'%s'.format([object])" })
	applyTLSSecret(env, "web", renewed, renewedKey, nil)
	isMoved := func(item *v1alpha1.WorkItem) bool {
		return item.UID == first.UID && isDueAt(renewedExpiry)(item) && item.Spec.State == v1alpha1.StateActive &&
			strings.Contains(item.Spec.Description, pemtest.EncodeBase64(renewed)) && strings.HasSuffix(item.Spec.Description, "}")
	}
	awaitItems(env, "the item moves to the new expiry", 1, isMoved)

	applyTLSSecret(env, "other", renewed, renewedKey, nil)
	applyTLSSecret(env, "web", strings.ReplaceAll(key, "PRIVATE KEY", "CERTIFICATE"), key, nil)
	src := awaitFailedObject(env, name, "Secret", "web", "certificate 1 in the data is corrupt")
	items := awaitItems(env, "the corrupt Secret affects neither its item nor other Secrets", 2, isDueAt(renewedExpiry))
	if !isMoved(env.GetItem(first.Name)) {
		t.Error("the item of the corrupt Secret has changed")
	}

	outputs := map[string]string{"API objects": encodeJSON(t, []any{src, items, env.Outboxes(), env.Events()})}
	for _, call := range chat.Calls() {
		outputs["messages"] += string(call.Body)
	}
	for _, process := range processes {
		process.Kill()
		outputs[process.Name()] = strings.Join(process.Log(), "\n")
		if process.Count("Response Body") == 0 {
			t.Errorf("%s does not log at the highest verbosity", process.Name())
		}
	}
	for where, text := range outputs {
		if pemtest.HasKey(text, key) || pemtest.HasKey(text, renewedKey) {
			t.Errorf("%s: found a private key", where)
		}
	}
}

// responseLog records the bodies of a manager's responses about Secrets.
type responseLog struct {
	mu   sync.Mutex
	text strings.Builder
}

func (l *responseLog) Write(p []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.Write(p)
}

func (l *responseLog) hasText(text string) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return strings.Contains(l.text.String(), text)
}

// attach makes a manager request Secrets as a ServiceAccount, and records the responses.
func (l *responseLog) attach(account string) framework.ManagerOption {
	return framework.Prepare(func(m *framework.Manager) {
		m.Above = func(next, _ http.RoundTripper) http.RoundTripper {
			return wire.RoundTripper(func(req *http.Request) (*http.Response, error) {
				if !strings.HasSuffix(req.URL.Path, "/secrets") {
					return next.RoundTrip(req)
				}
				req = req.Clone(req.Context())
				req.Header.Set("Impersonate-User", account)
				resp, err := next.RoundTrip(req)
				if err == nil {
					resp.Body = struct {
						io.Reader
						io.Closer
					}{io.TeeReader(resp.Body, l), resp.Body}
				}
				return resp, err
			})
		}
	})
}

func tlsSecretSpec(namespaces ...string) func(*v1alpha1.WorkItemSourceSpec) {
	return func(s *v1alpha1.WorkItemSourceSpec) {
		s.Resource, s.Certificates = v1alpha1.SourceResource{Resource: "secrets"}, &v1alpha1.SourceCertificates{}
		for _, name := range namespaces {
			s.Certificates.Namespaces = append(s.Certificates.Namespaces, v1alpha1.NamespaceName(name))
		}
		s.NamespaceSelector, s.DueTimeExpression = nil, "certificateExpiry(object.data['tls.crt'])"
	}
}

func TestOnlyTLSSecretsOfTheListedNamespacesAreReceived(t *testing.T) {
	env, second := framework.New(t), framework.New(t)
	certificate, key := pemtest.NewCertificate(t, "shop", day(40))
	createOpaque := func(name string) {
		env.Create(&corev1.Secret{
			Namespace: env.Namespace, Name: name, StringData: map[string]string{"tls.crt": certificate},
		})
	}
	createOpaque("opaque-listed")
	applyTLSSecret(env, "listed", certificate, key, nil)
	applyTLSSecret(second, "listed", certificate, key, nil)
	rule := rbacv1.PolicyRule{APIGroups: []string{""}, Resources: []string{"secrets"}, Verbs: []string{"list", "watch"}}
	env.Allow("planner", rule)
	var responses responseLog
	startSources(env, responses.attach("system:serviceaccount:"+env.Namespace+":planner"))
	src := createSource(env, "tls", tlsSecretSpec(env.Namespace, second.Namespace))
	awaitSource(env, src.Name, "names the namespace that lacks a RoleBinding", func(s *v1alpha1.WorkItemSource) bool {
		ready := findCondition(s, v1alpha1.ConditionReady)
		return ready.Reason == v1alpha1.ReasonKindForbidden && strings.Contains(ready.Message, "in the namespace "+second.Namespace)
	})
	second.Allow("planner", rule)
	framework.Change(second, &rbacv1.RoleBinding{}, "planner", func(b *rbacv1.RoleBinding) { b.Subjects[0].Namespace = env.Namespace })
	awaitItems(second, "the second namespace has an item", 1, isDueAt(day(40)))

	createOpaque("opaque-watched")
	applyTLSSecret(env, "watched", certificate, key, nil) // A watch is ordered, so this event follows that of the opaque Secret.
	awaitItems(env, "the TLS Secrets have items", 2, isDueAt(day(40)))
	if !responses.hasText(`"listed"`) || !responses.hasText(`"watched"`) || responses.hasText("opaque-") {
		t.Error("the planner must receive both TLS Secrets, and no opaque one")
	}
}

func TestListedNamespaceThatDoesNotExistIsReported(t *testing.T) {
	env := framework.New(t)
	certificate, key := pemtest.NewCertificate(t, "shop", day(40))
	applyTLSSecret(env, "web", certificate, key, nil)
	startSources(env)
	const notFound = v1alpha1.ConditionNamespacesNotFound
	later := env.Namespace + "-later"
	src := createSource(env, "tls", tlsSecretSpec(later))
	if ready := awaitReason(env, src.Name, notFound); ready.Status != metav1.ConditionFalse || !strings.Contains(ready.Message, later) {
		t.Errorf("got %+v, want False and the name of the namespace", ready)
	}
	env.Eventually("the source has an Event", framework.Soon, func() error {
		var events corev1.EventList
		err := env.Client.List(t.Context(), &events, client.MatchingFields{"involvedObject.name": src.Name, "reason": notFound})
		if err == nil && len(events.Items) == 0 {
			return errors.New("it has none")
		}
		return err
	})

	editSource(env, src.Name, tlsSecretSpec(later, env.Namespace))
	// The metric and the alert cover only sources that are not Ready.
	awaitSource(env, src.Name, "serves the other namespace and is not Ready", func(s *v1alpha1.WorkItemSource) bool {
		isReported := findCondition(s, v1alpha1.ConditionReady).Reason == notFound && strings.Contains(findCondition(s, notFound).Message, later)
		return isReported && !isReady(s) && s.Status.OpenItems == 1
	})
	createUntilTestEnds(env, &corev1.Namespace{Name: later})
	awaitSource(env, src.Name, "notices the namespace", func(s *v1alpha1.WorkItemSource) bool {
		return isReady(s) && findCondition(s, notFound).Type == ""
	})
}

func TestSecretDataNeedsTheFlagAndTheField(t *testing.T) {
	env := framework.New(t)
	certificate, key := pemtest.NewCertificate(t, "shop", day(40))
	applyTLSSecret(env, "web", certificate, key, nil)
	allowed := startSources(env)
	src := createSource(env, "tls", tlsSecretSpec())
	item := awaitItems(env, "the Secret has an item", 1, isDueAt(day(40)))[0]
	probe := createSource(env, "metadata", func(s *v1alpha1.WorkItemSourceSpec) {
		s.Resource, s.DueTimeExpression = v1alpha1.SourceResource{Resource: "secrets"}, "has(object.data) ? 'not a date' : ''"
	})
	awaitSource(env, probe.Name, "without the field sees no data", func(s *v1alpha1.WorkItemSource) bool {
		return s.Status.Undated == 1 && findCondition(s, v1alpha1.ConditionReady).Message == "the selected objects have no date"
	})
	editSource(env, probe.Name, func(s *v1alpha1.WorkItemSourceSpec) { s.Suspend = true })
	allowed.Stop()

	denied := env.StartManager(framework.Run("source"), framework.WatchAllNamespaces)
	if ready := awaitReason(env, src.Name, v1alpha1.ReasonSecretDataNotAllowed); !strings.Contains(ready.Message, "--read-tls-secrets") {
		t.Errorf("got %q, want the remedy", ready.Message)
	}
	editSource(env, src.Name, func(s *v1alpha1.WorkItemSourceSpec) { s.Certificates = nil })
	awaitReason(env, src.Name, v1alpha1.ReasonExpressionInvalid)
	if requests := denied.Wire.Requests(func(r *wire.Request) bool { return r.Resource == "secrets" }); len(requests) > 0 {
		t.Errorf("got the requests %v, want none", requests)
	}
	if got := env.GetItem(item.Name); got.ResourceVersion != item.ResourceVersion {
		t.Errorf("the item has changed to %+v", got.Spec)
	}
}

func TestCABundlePresetFollowsARotation(t *testing.T) {
	env := framework.New(t)
	never := time.Date(9999, 12, 31, 23, 59, 59, 0, time.UTC)
	old, key := pemtest.NewCertificate(t, "root", day(200))
	rotated, _ := pemtest.NewCertificate(t, "root", never)
	for name, labels := range map[string]map[string]string{
		"trusted": {"workitem.dev/ca-bundle": "ca.crt"}, "mislabeled": {"workitem.dev/ca-bundle": "true"}, "unlabeled": nil,
	} {
		createUntilTestEnds(env, &corev1.ConfigMap{
			Namespace: env.Namespace, Name: name, Labels: labels, Data: map[string]string{"ca.crt": old + key},
		})
	}
	t.Cleanup(func() { deleteSourceItems(env) })
	env.StartManager(framework.Run("source"), framework.WatchAllNamespaces)
	env.Provider("chat", deliverytest.Always(deliverytest.Response{Status: http.StatusOK}))
	env.StartManager()
	name := applyPreset(env, "ca-bundles")
	awaitFailedObject(env, name, "ConfigMap", "mislabeled", "the key is missing")
	item := awaitItems(env, "the bundle has an item", 1, isDueAt(day(200)))[0]

	framework.Change(env, &corev1.ConfigMap{}, "trusted", func(cm *corev1.ConfigMap) {
		cm.Data, cm.BinaryData = nil, map[string][]byte{"ca.crt": fmt.Append(nil, old, rotated)}
	})
	env.EventuallyItem(item.Name, "is open until the new CA expires", framework.Soon, func(it *v1alpha1.WorkItem) bool {
		return isDueAt(never)(it) && it.Status.ObservedGeneration == it.Generation && it.Status.Phase == v1alpha1.PhaseOpen
	})
	awaitSource(env, name, "reports the replaced certificate", func(s *v1alpha1.WorkItemSource) bool {
		want := "root (expiry " + day(200).Format(time.DateOnly) + ") in " + env.Namespace + "/trusted"
		return strings.Contains(findCondition(s, v1alpha1.ConditionCertificatesReplaced).Message, want)
	})
	if problems := source.NewCollector(env.Client)()[name]; !problems.HasReplacedCertificates {
		t.Errorf("got the metrics %+v, want a replaced certificate", problems)
	}
}

func TestItemsSurviveAWrongNamespace(t *testing.T) {
	env, other := framework.New(t), framework.New(t)
	certificate, key := pemtest.NewCertificate(t, "shop", day(40))
	applyTLSSecret(env, "web", certificate, key, nil)
	env.StartManager()
	planner := startSources(env)
	itemsIn := func(namespace string) func(*v1alpha1.WorkItemSourceSpec) {
		return func(s *v1alpha1.WorkItemSourceSpec) {
			s.Resource, s.DueTimeExpression, s.ItemNamespace = v1alpha1.SourceResource{Resource: "namespaces"}, "'2099-01-01'", namespace
		}
	}
	secrets, reviews := createSource(env, "tls", tlsSecretSpec(env.Namespace)), createSource(env, "reviews", itemsIn(env.Namespace))
	before := awaitItems(env, "both sources have an item", 2, nil)

	editSource(env, secrets.Name, tlsSecretSpec(other.Namespace))
	editSource(env, reviews.Name, itemsIn(other.Namespace))
	awaitItems(env, "the objects are missing", 2, func(it *v1alpha1.WorkItem) bool {
		return hasDeletedObject(it) || isCancelled(it)
	})
	planner.Stop()
	startSourcesLater(env, time.Hour)
	awaitItems(env, "the items are withdrawn", 2, func(it *v1alpha1.WorkItem) bool { return it.Status.Phase == v1alpha1.PhaseCancelled })

	editSource(env, secrets.Name, tlsSecretSpec(env.Namespace))
	editSource(env, reviews.Name, itemsIn(env.Namespace))
	awaitItems(env, "the same items are reopened", 2, func(it *v1alpha1.WorkItem) bool {
		return it.Spec.State == v1alpha1.StateActive && (it.UID == before[0].UID || it.UID == before[1].UID)
	})
}
