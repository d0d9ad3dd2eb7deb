// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package restore

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/controlplane"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
)

const (
	root      = "../.."
	guidePath = root + "/docs/operations/backup-and-restore.md"
	system    = "workitem-system"
	namespace = "ops"
)

// cluster is a control plane with the default installation. It has no nodes, so processes stand in for the pods.
type cluster struct {
	*framework.Env

	// dir is the working directory of the guide's commands.
	dir string
	// processes holds the process of each running Deployment, by name.
	processes map[string]*framework.Process
}

func newCluster(env *framework.Env, dir string) *cluster {
	env.T.Helper()
	c := &cluster{Env: env, dir: dir, processes: map[string]*framework.Process{}}
	c.Namespace = namespace
	c.Create(&corev1.Namespace{Name: namespace})
	// The framework has already created the CRDs, under another field manager.
	c.run("kubectl apply --server-side --force-conflicts -f dist/install.yaml")
	c.startControllerManager()
	c.awaitRecordsPolicy()
	return c
}

func (c *cluster) awaitRecordsPolicy() {
	c.T.Helper()
	probe := c.NewProvider("probe")
	c.Create(probe)
	c.Eventually("the records policy is enforced", framework.Soon, func() error {
		err := c.Client.Status().Update(c.T.Context(), probe.DeepCopy(), client.DryRunAll)
		if err == nil || !strings.Contains(err.Error(), "workitem-operator-records") {
			return fmt.Errorf("writing a status: %w", err)
		}
		return nil
	})
	c.run("kubectl -n ops delete notificationprovider probe")
}

// startControllerManager runs the garbage collector and the aggregation of the planner's ClusterRole.
func (c *cluster) startControllerManager() {
	c.T.Helper()
	binary, err := controlplane.ControllerManager(c.T.Context(), c.T.Logf)
	if err != nil {
		c.T.Fatal(err)
	}
	// The decisions policy lets only the garbage collector's account change the owners and finalizers of an outbox.
	const account = "generic-garbage-collector"
	c.run("kubectl -n kube-system create serviceaccount " + account + "\n" +
		"kubectl create clusterrolebinding controllers --clusterrole=cluster-admin --serviceaccount=kube-system:" + account)
	kubeconfig := filepath.Join(c.T.TempDir(), "kubeconfig")
	c.WriteKubeconfig(kubeconfig, c.Account("kube-system", account))
	cmd := exec.CommandContext(c.T.Context(), binary, "--kubeconfig="+kubeconfig,
		"--controllers=garbagecollector,clusterrole-aggregation", "--leader-elect=false", "--secure-port=0")
	var log bytes.Buffer
	cmd.Stderr = &log
	if err := cmd.Start(); err != nil {
		c.T.Fatal(err)
	}
	c.T.Cleanup(func() {
		_ = cmd.Wait() // Cancelling the test's context killed it.
		if c.T.Failed() {
			c.T.Logf("kube-controller-manager:\n%s", &log)
		}
	})
}

// awaitGarbageCollection waits until the garbage collector has deleted a new item whose owner does not exist.
func (c *cluster) awaitGarbageCollection() {
	c.T.Helper()
	orphan := c.Item("orphan", func(item *v1alpha1.WorkItem) {
		item.Spec.Notify, item.Spec.DueTime = nil, nil
		item.OwnerReferences = []metav1.OwnerReference{{APIVersion: "v1", Kind: "ConfigMap", Name: "gone", UID: "gone"}}
	})
	c.Eventually("the orphan is collected", framework.Later, func() error {
		if err := c.Client.Get(c.T.Context(), client.ObjectKeyFromObject(orphan), orphan); !apierrors.IsNotFound(err) {
			return errors.Join(errors.New("it still exists"), err)
		}
		return nil
	})
}

// follow runs the first shell block below a heading of the guide.
func (c *cluster) follow(heading string) {
	c.T.Helper()
	c.run(c.readCommands(heading))
}

func (c *cluster) readCommands(heading string) string {
	c.T.Helper()
	guide, err := os.ReadFile(guidePath)
	if err != nil {
		c.T.Fatal(err)
	}
	_, section, _ := strings.Cut(string(guide), "# "+heading+"\n")
	section, _, _ = strings.Cut(section, "\n#")
	_, block, _ := strings.Cut(section, "```sh\n")
	script, _, ok := strings.Cut(block, "```")
	if !ok {
		c.T.Fatalf("%s has no commands below the heading %q", guidePath, heading)
	}
	return script
}

// run runs a shell script as the cluster administrator.
func (c *cluster) run(script string) {
	c.T.Helper()
	cmd := exec.CommandContext(c.T.Context(), "bash", "-euo", "pipefail", "-c", script)
	cmd.Dir = c.dir
	cmd.Env = append(os.Environ(), "KUBECONFIG="+c.Kubeconfig(), "KUBECACHEDIR="+c.T.TempDir(),
		"PATH="+filepath.Dir(framework.KubectlPath())+string(os.PathListSeparator)+os.Getenv("PATH"))
	if out, err := cmd.CombinedOutput(); err != nil {
		c.T.Fatalf("%s: %v\n%s", script, err, out)
	}
}

// syncProcesses runs one process for each Deployment that has replicas, and stops those of the others.
func (c *cluster) syncProcesses() {
	c.T.Helper()
	var deployments appsv1.DeploymentList
	if err := c.Client.List(c.T.Context(), &deployments, client.InNamespace(system)); err != nil {
		c.T.Fatal(err)
	}
	for _, d := range deployments.Items {
		switch process, shouldRun := c.processes[d.Name], *d.Spec.Replicas > 0; {
		case shouldRun && process == nil:
			c.processes[d.Name] = c.startProcess(d.Name, &d.Spec.Template.Spec)
		case !shouldRun && process != nil:
			if err := process.Stop(); err != nil {
				c.T.Fatal(err)
			}
			delete(c.processes, d.Name)
		}
	}
}

func (c *cluster) startProcess(name string, pod *corev1.PodSpec) *framework.Process {
	c.T.Helper()
	proxy := c.Proxy(name)
	if err := proxy.SetTarget(c.Account(system, pod.ServiceAccountName)); err != nil {
		c.T.Fatal(err)
	}
	flags := []string{"--watch-namespaces="}
	for _, arg := range pod.Containers[0].Args {
		if strings.HasPrefix(arg, "--controllers=") {
			flags = append(flags, arg)
		}
	}
	process, err := c.LaunchProcess(launch.Options{Name: name, Proxy: proxy, Flags: flags})
	if err != nil {
		c.T.Fatal(err)
	}
	return process
}
