// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dates

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

const repository = "../../.."

// apply creates the objects of a manifest and returns the names of the sources among them. They are deleted when the
// test ends.
func apply(env *framework.Env, manifest string) []string {
	env.T.Helper()
	var sources []string
	for document := range strings.SplitSeq(manifest, "\n---\n") {
		object := decode(env, document)
		if err := env.Client.Create(env.T.Context(), object); err != nil && !apierrors.IsAlreadyExists(err) {
			env.T.Fatalf("applying %s %s: %v", object.GetKind(), object.GetName(), err)
		}
		env.T.Cleanup(func() {
			ctx, stop := framework.CleanupContext()
			defer stop()
			if err := env.Client.Delete(ctx, object); client.IgnoreNotFound(err) != nil {
				env.T.Error("deleting an applied object:", err)
			}
		})
		if object.GetKind() == v1alpha1.KindWorkItemSource {
			sources = append(sources, object.GetName())
		}
	}
	return sources
}

// Each preset must create exactly the items that its comment describes. The objects are validated by the upstream
// CRDs.
func TestPresetsCreateTheDocumentedItems(t *testing.T) {
	env := framework.New(t)
	installCertificateCRD(env, certManager)
	for _, crd := range []upstreamCRD{exceptions, celExceptions, rollouts, customRuns, machines} {
		installCRD(env, crd.fetch(env))
	}
	at := func(days int) string { return day(days).Format(time.RFC3339) }
	const (
		exception = ", spec: {exceptions: [{policyName: no-root, ruleNames: [check]}], match: {any: [{resources: {kinds: [Pod]}}]}}}"
		machine   = ", spec: {clusterName: shop, bootstrap: {dataSecretName: shop}, infrastructureRef: {apiGroup: example.com, kind: Server, name: a}}"
	)
	var approval client.Object
	for _, manifest := range []string{
		"{apiVersion: kyverno.io/v2, kind: PolicyException, metadata: {name: legacy, annotations: {workitem.dev/end: 2099-03-01}}" + exception,
		"{apiVersion: kyverno.io/v2, kind: PolicyException, metadata: {name: endless}" + exception,
		"{apiVersion: policies.kyverno.io/v1, kind: PolicyException, metadata: {name: modern}, spec: {expiresAt: '2099-02-01T12:00:00Z', policyRefs: [{kind: ValidatingPolicy, name: no-root}]}}",
		"{apiVersion: argoproj.io/v1alpha1, kind: Rollout, metadata: {name: paused}, spec: {}, status: {pauseConditions: [{reason: CanaryPauseStep, startTime: '" + at(5) + "'}]}}",
		"{apiVersion: argoproj.io/v1alpha1, kind: Rollout, metadata: {name: running}, spec: {}, status: {phase: Healthy}}",
		"{apiVersion: v1, kind: Secret, metadata: {name: token, annotations: {workitem.dev/expires: 2099-04-01, workitem.dev/owner: bob}}, stringData: {token: secret}}",
		"{apiVersion: cluster.x-k8s.io/v1beta2, kind: Machine, metadata: {name: first, annotations: {workitem.dev/owner: eve}}" + machine + ", status: {certificatesExpiryDate: '" + at(70) + "'}}",
		"{apiVersion: cluster.x-k8s.io/v1beta2, kind: Machine, metadata: {name: worker}" + machine + ", status: {phase: Running}}",
		"{apiVersion: tekton.dev/v1beta1, kind: CustomRun, metadata: {name: given}, spec: {customRef: {kind: ApprovalTask}}, status: {completionTime: '" + at(0) + "'}}",
		"{apiVersion: tekton.dev/v1beta1, kind: CustomRun, metadata: {name: loop}, spec: {customRef: {kind: PipelineLoop}}}",
		"{apiVersion: tekton.dev/v1beta1, kind: CustomRun, metadata: {name: deploy}, spec: {customRef: {kind: ApprovalTask}}}",
	} {
		object := decode(env, manifest)
		object.SetNamespace(env.Namespace)
		status := object.Object["status"]
		env.Create(object)
		if status != nil {
			object.Object["status"] = status
			if err := env.Client.Status().Update(t.Context(), object); err != nil {
				t.Fatal("writing a status:", err)
			}
		}
		approval = object
	}
	createCertificate(env, certManager, "quarterly", day(50), "a.example.com", "b.example.com")
	for name, life := range map[string]int{"yearly": 365, "weekly": 7} {
		web := createCertificate(env, certManager, name, day(60), name+".example.com")
		web.Object["status"] = map[string]any{"notBefore": day(60 - life).Format(time.RFC3339), "notAfter": at(60), "renewalTime": at(58)}
		if err := env.Client.Status().Update(t.Context(), web); err != nil {
			t.Fatal(err)
		}
	}
	framework.Change(env, &corev1.Namespace{}, env.Namespace, func(ns *corev1.Namespace) {
		ns.Annotations = map[string]string{"workitem.dev/review": "2099-05-01", "workitem.dev/owner": "ada"}
	})
	files, err := filepath.Glob(repository + "/config/sources/*.yaml")
	if err != nil || len(files) != 11 {
		t.Fatalf("got %d preset files, want 11: %v", len(files), err)
	}
	startSources(env)
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		if filepath.Base(file) == "kustomization.yaml" {
			if regexp.MustCompile(`(?m)^- (secrets|tls-secrets|cert-manager-secrets|ca-bundles)\.yaml`).Match(text) {
				t.Error("Secrets or ConfigMaps are read by default")
			}
			continue
		}
		for _, name := range apply(env, string(text)) {
			awaitSource(env, name, name+" is ready", func(s *v1alpha1.WorkItemSource) bool {
				return isReady(s) && findCondition(s, v1alpha1.ConditionObjectsFailed).Type == ""
			})
		}
	}
	renewal := func(name, hosts string, expiry, renewal int) string {
		return fmt.Sprintf("Renewal of certificate %s, which expires at %s: DNS names: %s. If this item is overdue, cert-manager has not renewed it in time. "+
			"See: kubectl -n %s describe certificates.cert-manager.io %[1]s, due %[5]s", name, at(expiry), hosts, env.Namespace, day(renewal).Add(2*time.Hour).Format(time.RFC3339))
	}
	want := []string{
		renewal("yearly", "yearly.example.com", 60, 58),
		renewal("weekly", "weekly.example.com", 60, 58),
		renewal("quarterly", "a.example.com, b.example.com", 50, 20),
		"The policy exception modern ends: Delete it, or have it extended., due 2099-02-01T09:00:00Z",
		"Is the namespace " + env.Namespace + " still needed?: ada, due 2099-05-01T09:00:00Z",
		"The policy exception legacy ends: Delete it, or have it extended., due 2099-03-01T09:00:00Z",
		"The rollout paused is paused: Promote it, or abort it., due " + at(6),
		"The Secret token expires: bob, due 2099-04-01T09:00:00Z",
		"The certificates of the machine first expire: eve, due " + day(70).Format(time.DateOnly) + "T09:00:00Z",
		"Approval deploy is blocking a pipeline: Approve or reject it before it times out., due " + approval.GetCreationTimestamp().Add(30*time.Minute).UTC().Format(time.RFC3339),
	}
	slices.Sort(want)
	var got []string
	for _, item := range awaitItems(env, "the presets create their items", len(want), nil) {
		got = append(got, fmt.Sprintf("%s: %s, due %s", item.Spec.Title, item.Spec.Description+item.Spec.Assignee, deadline.ManifestDueTime(&item).UTC().Format(time.RFC3339)))
	}
	slices.Sort(got)
	if !slices.Equal(got, want) {
		t.Errorf("got\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
}

var yamlBlock = regexp.MustCompile("(?s)```yaml\n(.*?)```")

// The examples in docs/guides/sources.md and docs/guides/certificates.md must work.
func TestExamplesInTheSourceDocsWork(t *testing.T) {
	env := framework.New(t)
	startSources(env)
	var examples [][]string
	for _, guide := range []string{"sources.md", "certificates.md"} {
		text, err := os.ReadFile(repository + "/docs/guides/" + guide)
		if err != nil {
			t.Fatal(err)
		}
		examples = append(examples, yamlBlock.FindAllStringSubmatch(string(text), -1)...)
	}
	if len(examples) != 5 {
		t.Fatalf("got %d examples, want 5", len(examples))
	}
	for _, found := range examples {
		apply(env, strings.Replace(found[1], "itemNamespace: platform", "itemNamespace: "+env.Namespace, 1))
	}
	var created time.Time
	framework.Change(env, &corev1.Namespace{}, env.Namespace, func(ns *corev1.Namespace) {
		ns.Labels["example.com/purpose"] = "sandbox"
		created = ns.CreationTimestamp.UTC()
	})
	awaitItems(env, "the sandbox is due after 90 days", 1, isDueAt(created.AddDate(0, 0, 90)))
}

// The CronJob example in docs/guides/sources.md counts from the creation of a CronJob until its first success, then
// follows lastSuccessfulTime, and withdraws the item while the CronJob is suspended.
func TestCronJobExampleFollowsTheLastSuccess(t *testing.T) {
	env := framework.New(t)
	startSources(env)
	manifest := readCronJobExample(t)
	checkRoleGrantsCronJobs(t, manifest)
	apply(env, manifest)
	const spec = ", spec: {schedule: '0 3 * * *', jobTemplate: {spec: {template: {spec: " +
		"{restartPolicy: Never, containers: [{name: job, image: example.com/job}]}}}}}}"
	unlabeled := decode(env, "{apiVersion: batch/v1, kind: CronJob, metadata: {name: unlabeled}"+spec)
	backup := decode(env, "{apiVersion: batch/v1, kind: CronJob, metadata: {name: backup, labels: {example.com/expect-success: daily}}"+spec)
	for _, cronJob := range []client.Object{unlabeled, backup} {
		cronJob.SetNamespace(env.Namespace)
		env.Create(cronJob)
	}
	const allowed = 25 * time.Hour
	first := awaitItems(env, "the item counts from the creation", 1, isDueAt(backup.GetCreationTimestamp().Add(allowed)))[0]
	if want := "CronJob backup must succeed every 25 hours"; first.Spec.Title != want {
		t.Errorf("got the title %q, want %q", first.Spec.Title, want)
	}

	for _, success := range []time.Time{day(1), day(2)} {
		backup.Object["status"] = map[string]any{"lastSuccessfulTime": success.Format(time.RFC3339)}
		if err := env.Client.Status().Update(t.Context(), backup); err != nil {
			t.Fatal("recording a success:", err)
		}
		awaitItems(env, "a success reschedules the same item", 1, func(item *v1alpha1.WorkItem) bool {
			return item.UID == first.UID && isDueAt(success.Add(allowed))(item)
		})
	}

	suspend := client.RawPatch(types.MergePatchType, []byte(`{"spec":{"suspend":true}}`))
	if err := env.Client.Patch(t.Context(), backup, suspend); err != nil {
		t.Fatal("suspending the CronJob:", err)
	}
	awaitItems(env, "suspending the CronJob withdraws the item", 1, func(item *v1alpha1.WorkItem) bool {
		return item.Spec.State == v1alpha1.StateCancelled
	})
}

func readCronJobExample(t *testing.T) string {
	t.Helper()
	text, err := os.ReadFile(repository + "/docs/guides/sources.md")
	if err != nil {
		t.Fatal(err)
	}
	_, section, _ := strings.Cut(string(text), "\n## Monitor a CronJob\n")
	found := yamlBlock.FindStringSubmatch(section)
	if found == nil {
		t.Fatal("docs/guides/sources.md has no CronJob example")
	}
	return found[1]
}

// checkRoleGrantsCronJobs inspects the ClusterRole at the start of a manifest, because the test control plane has no
// controller that aggregates roles.
func checkRoleGrantsCronJobs(t *testing.T, manifest string) {
	t.Helper()
	document, _, _ := strings.Cut(manifest, "\n---\n")
	var role rbacv1.ClusterRole
	if err := yaml.UnmarshalStrict([]byte(document), &role); err != nil {
		t.Fatal(err)
	}
	canRead := slices.ContainsFunc(role.Rules, func(r rbacv1.PolicyRule) bool {
		return slices.Contains(r.APIGroups, "batch") && slices.Contains(r.Resources, "cronjobs") &&
			slices.Contains(r.Verbs, "list") && slices.Contains(r.Verbs, "watch")
	})
	if !canRead || role.Labels[v1alpha1.LabelAggregateToSource] != "true" {
		t.Errorf("the role does not allow the planner to list and watch CronJobs:\n%s", document)
	}
}
