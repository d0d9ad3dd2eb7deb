// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package process_test

import (
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/streaming/pkg/httpstream"
	"k8s.io/streaming/pkg/httpstream/spdy"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/server/trigger"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
)

// startPortForwardServer starts a stub API server that forwards port 9443 of the pod "ready" to an address over SPDY.
func startPortForwardServer(t *testing.T, to string) *httptest.Server {
	t.Helper()
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, req *http.Request) {
		if req.URL.Path != "/api/v1/namespaces/workitem-system/pods/ready/portforward" || req.Method != http.MethodPost {
			http.Error(w, "only SPDY here", http.StatusBadRequest)
			return
		}
		if _, err := httpstream.Handshake(req, w, []string{"portforward.k8s.io"}); err != nil {
			return
		}
		conn := spdy.NewResponseUpgrader().UpgradeResponse(w, req, func(stream httpstream.Stream, _ <-chan struct{}) error {
			if stream.Headers().Get("streamType") == "data" && stream.Headers().Get("port") == "9443" {
				go pipe(stream, to)
			}
			return nil
		})
		if conn != nil {
			<-conn.CloseChan()
		}
	}))
	t.Cleanup(server.Close)
	return server
}

// pipe copies data between a stream and a TCP address until one side closes.
func pipe(stream httpstream.Stream, to string) {
	defer func() { _ = stream.Close() }()
	conn, err := net.Dial("tcp", to)
	if err != nil {
		return
	}
	defer func() { _ = conn.Close() }()
	go func() {
		_, _ = io.Copy(conn, stream)
		_ = conn.Close()
	}()
	_, _ = io.Copy(stream, conn)
}

func operatorObjects(condition corev1.ConditionStatus) []client.Object {
	labels := map[string]string{"app.kubernetes.io/name": "workitem-operator"}
	pod := func(name string, status corev1.ConditionStatus) *corev1.Pod {
		return &corev1.Pod{
			Namespace: "workitem-system", Name: name, Labels: labels,
			Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "manager", Ports: []corev1.ContainerPort{
				{Name: "metrics", ContainerPort: 8443}, {Name: "trigger", ContainerPort: 9443},
			}}}},
			Status: corev1.PodStatus{Conditions: []corev1.PodCondition{{Type: corev1.PodReady, Status: status}}},
		}
	}
	return []client.Object{
		&corev1.Service{
			Namespace: "workitem-system", Name: "workitem-operator-trigger",
			Spec: corev1.ServiceSpec{Selector: labels, Ports: []corev1.ServicePort{{Port: 443, TargetPort: intstr.FromString("trigger")}}},
		},
		pod("a-starting", corev1.ConditionFalse), pod("ready", condition),
	}
}

func TestProcess_ReachesAReadyPodThroughTheAPIServer(t *testing.T) {
	t.Parallel()
	o := &fakeTrigger{status: http.StatusOK, response: trigger.Result{ProcessedCount: 1}}
	podServer := httptest.NewTLSServer(o)
	t.Cleanup(podServer.Close)
	api := startPortForwardServer(t, podServer.Listener.Addr().String())
	out, errOut, code := clitest.NewShell(t, interceptor.Funcs{}, operatorObjects(corev1.ConditionTrue)...).Run("process --token secret --insecure-skip-tls-verify -s " + api.URL)
	if code != cmdutil.ExitOK || !strings.HasPrefix(out, "Work items processed: 1\n") {
		t.Errorf("exit code %d\n%s%s", code, out, errOut)
	}
	if len(o.requests) != 1 || o.requests[0].Header.Get("Authorization") != "Bearer secret" {
		t.Errorf("the operator received %d requests", len(o.requests))
	}
}

func TestProcess_ReportsNoReadyPod(t *testing.T) {
	t.Parallel()
	s := clitest.NewShell(t, interceptor.Funcs{}, operatorObjects(corev1.ConditionFalse)...)
	if _, errOut, code := s.Run("process --token secret -s https://nowhere.invalid"); code != cmdutil.ExitFailed || !strings.Contains(errOut, "ready") {
		t.Errorf("exit code %d\n%s", code, errOut)
	}
}
