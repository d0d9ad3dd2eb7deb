// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/test/e2e/ledger"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

// receivers is the namespace of the receiver, which serves all tests.
const receivers = "receivers"

// receiverManifest defines the receiver and its Service. It is a bare pod because rescheduling would lose its ledger.
const receiverManifest = `
apiVersion: v1
kind: Namespace
metadata: {name: receivers, labels: {pod-security.kubernetes.io/enforce: restricted}}
---
apiVersion: v1
kind: Service
metadata: {name: receiver, namespace: receivers}
spec:
  selector: {app: receiver}
  ports: [{name: calls, port: 80, targetPort: 8080}, {name: admin, port: 81, targetPort: 8081}]
---
apiVersion: v1
kind: Pod
metadata: {name: receiver, namespace: receivers, labels: {app: receiver}}
spec:
  automountServiceAccountToken: false
  securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
  containers:
  - name: receiver
    image: workitem.dev/receiver:e2e
    imagePullPolicy: Never
    readinessProbe: {httpGet: {path: /healthz, port: 8081}, periodSeconds: 1}
    securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
`

// receiverAddress starts the receiver if needed and returns its Service's cluster IP.
func receiverAddress(t *testing.T) string {
	t.Helper()
	kubectl(t, receiverManifest, "apply", "-f", "-")
	kubectl(t, "", "--namespace", receivers, "wait", "--for=condition=Ready", "pod/receiver", "--timeout=120s")
	service, err := cluster.kube.CoreV1().Services(receivers).Get(t.Context(), "receiver", metav1.GetOptions{})
	if err != nil {
		t.Fatal(err)
	}
	return service.Spec.ClusterIP
}

// endpoint is one path of the receiver.
type endpoint struct {
	env  *framework.Env
	name string
}

// openEndpoint creates a receiver path that responds after delay.
func openEndpoint(env *framework.Env, name string, dialect deliverytest.Dialect, delay time.Duration) *endpoint {
	env.T.Helper()
	e := &endpoint{env: env, name: name}
	e.adminRequest(http.MethodPut, "", map[string]string{"dialect": string(dialect), "delay": delay.String()})
	return e
}

// url returns the endpoint's in-cluster URL.
func (e *endpoint) url() string { return "http://receiver." + receivers + ".svc/" + e.name }

// hold blocks all new requests until release is called.
func (e *endpoint) hold() {
	e.env.T.Helper()
	e.adminRequest(http.MethodPut, "/hold", nil)
}

func (e *endpoint) release() {
	e.env.T.Helper()
	e.adminRequest(http.MethodDelete, "/hold", nil)
}

// ledger returns the requests that the endpoint has received.
func (e *endpoint) ledger() ledger.Ledger {
	e.env.T.Helper()
	return e.await(0)
}

// await waits until the endpoint has received n requests.
func (e *endpoint) await(n int) (got ledger.Ledger) {
	e.env.T.Helper()
	e.env.Eventually(fmt.Sprintf("%d requests", n), framework.Later, func() error {
		got = ledger.Ledger{}
		if err := json.Unmarshal(e.adminRequest(http.MethodGet, "", map[string]string{"calls": strconv.Itoa(n)}), &got); err != nil {
			return err
		}
		if len(got.Calls) < n {
			return fmt.Errorf("got %d", len(got.Calls))
		}
		return nil
	})
	return got
}

// adminRequest sends a request to the admin port through the API server proxy and retries until it succeeds.
func (e *endpoint) adminRequest(method, path string, parameters map[string]string) (body []byte) {
	e.env.T.Helper()
	e.env.Eventually("the receiver responds", framework.Soon, func() error {
		ctx, stop := context.WithTimeout(e.env.T.Context(), framework.Soon)
		defer stop()
		request := cluster.kube.CoreV1().RESTClient().Verb(method).Namespace(receivers).Resource("services").
			Name("http:receiver:admin").SubResource("proxy").Suffix("endpoints", e.name, path)
		for name, value := range parameters {
			request.Param(name, value)
		}
		var err error
		body, err = request.DoRaw(ctx)
		return err
	})
	return body
}

// postFromPod runs a pod that posts to a URL as the ServiceAccount, or anonymously if account is empty. It returns the response
// status and body.
func postFromPod(env *framework.Env, account, url string) (status int, body string) {
	env.T.Helper()
	name, args := "anonymous", []string{"ask"}
	if account != "" {
		name, args = account, append(args, "-token=/var/run/secrets/kubernetes.io/serviceaccount/token")
	}
	pod := &corev1.Pod{Namespace: env.Namespace, Name: name}
	pod.Spec = corev1.PodSpec{
		ServiceAccountName: account, RestartPolicy: corev1.RestartPolicyNever,
		Containers: []corev1.Container{{Name: "ask", Image: "workitem.dev/receiver:e2e", ImagePullPolicy: corev1.PullNever, Args: append(args, url)}},
	}
	env.Create(pod)
	env.Eventually("termination of pod "+name, framework.Later, func() error {
		now, err := cluster.kube.CoreV1().Pods(env.Namespace).Get(env.T.Context(), name, metav1.GetOptions{})
		if err != nil {
			return err
		}
		if now.Status.Phase != corev1.PodSucceeded && now.Status.Phase != corev1.PodFailed {
			return errors.New("phase is " + string(now.Status.Phase))
		}
		return nil
	})
	out, err := cluster.kube.CoreV1().Pods(env.Namespace).GetLogs(name, &corev1.PodLogOptions{}).DoRaw(env.T.Context())
	if err != nil {
		env.T.Fatal(err)
	}
	if _, err := fmt.Sscanf(string(out), "%d\n", &status); err != nil {
		env.T.Fatalf("pod %s: unexpected output %q", name, out)
	}
	return status, string(out)
}
