// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package process

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"slices"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/tools/portforward"
	"k8s.io/client-go/transport/spdy"
	"k8s.io/klog/v2"
	"k8s.io/streaming/pkg/httpstream"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
)

// forwardPort forwards a local port through the API server to a pod of the Service, and returns the local address.
// Forwarding stops when ctx is done.
//
// The API server's Service proxy would not need a local port, but it strips the caller's token from the request.
func forwardPort(ctx context.Context, f *cmdutil.Factory, service types.NamespacedName) (string, error) {
	pod, port, err := findReadyPod(ctx, f, service)
	if err != nil {
		return "", err
	}
	dialer, err := newPodDialer(ctx, f, pod)
	if err != nil {
		return "", fmt.Errorf("connecting to pod %s: %w", pod.Name, err)
	}
	ready := make(chan struct{})
	forwarder, err := portforward.NewOnAddressesForStreamingWithContext(
		ctx, dialer, []string{"127.0.0.1"}, []string{fmt.Sprintf("0:%d", port)}, ready, io.Discard, io.Discard)
	if err != nil {
		return "", fmt.Errorf("connecting to pod %s: %w", pod.Name, err)
	}
	failed := make(chan error, 1)
	go func() { failed <- forwarder.ForwardPorts() }()
	select {
	case err := <-failed:
		return "", fmt.Errorf("connecting to pod %s: %w", pod.Name, err)
	case <-ready:
	}
	ports, err := forwarder.GetPorts()
	if err != nil {
		return "", fmt.Errorf("connecting to pod %s: %w", pod.Name, err)
	}
	return net.JoinHostPort("127.0.0.1", strconv.Itoa(int(ports[0].Local))), nil
}

// newPodDialer returns a dialer that, like kubectl, uses WebSockets and falls back to SPDY.
func newPodDialer(ctx context.Context, f *cmdutil.Factory, pod *corev1.Pod) (httpstream.Dialer, error) {
	config, err := f.RESTConfig()
	if err != nil {
		return nil, err
	}
	core, err := corev1client.NewForConfig(config)
	if err != nil {
		return nil, err
	}
	address := core.RESTClient().Post().Resource("pods").Namespace(pod.Namespace).Name(pod.Name).SubResource("portforward").URL()
	transport, upgrader, err := spdy.RoundTripperFor(config)
	if err != nil {
		return nil, err
	}
	spdyDialer := spdy.NewDialerForStreaming(upgrader, &http.Client{Transport: transport}, http.MethodPost, address)
	websocketDialer, err := portforward.NewSPDYOverWebsocketDialerForStreamingWithLogger(klog.FromContext(ctx), address, config)
	if err != nil {
		return nil, err
	}
	return portforward.NewFallbackDialerForStreaming(websocketDialer, spdyDialer, func(err error) bool {
		return httpstream.IsUpgradeFailure(err) || httpstream.IsHTTPSProxyError(err)
	}), nil
}

// findReadyPod returns a ready pod of the Service and the target port on that pod.
func findReadyPod(ctx context.Context, f *cmdutil.Factory, key types.NamespacedName) (*corev1.Pod, int32, error) {
	c, err := f.Client()
	if err != nil {
		return nil, 0, err
	}
	service := &corev1.Service{}
	if err := c.Get(ctx, key, service); err != nil {
		return nil, 0, fmt.Errorf("finding the operator's Service (use --service or --url to specify another): %w", err)
	}
	if len(service.Spec.Selector) == 0 || len(service.Spec.Ports) == 0 {
		return nil, 0, fmt.Errorf("the Service %s has no selector or no ports", key)
	}
	pods := &corev1.PodList{}
	if err := c.List(ctx, pods, client.InNamespace(key.Namespace), client.MatchingLabels(service.Spec.Selector)); err != nil {
		return nil, 0, fmt.Errorf("listing the operator's pods: %w", err)
	}
	for i := range pods.Items {
		pod := &pods.Items[i]
		if !isPodReady(pod) {
			continue
		}
		if port := resolvePort(pod, service.Spec.Ports[0].TargetPort); port != 0 {
			return pod, port, nil
		}
	}
	return nil, 0, fmt.Errorf("the Service %s has no ready pods", key)
}

func isPodReady(pod *corev1.Pod) bool {
	return pod.DeletionTimestamp == nil && slices.ContainsFunc(pod.Status.Conditions, func(c corev1.PodCondition) bool {
		return c.Type == corev1.PodReady && c.Status == corev1.ConditionTrue
	})
}

// resolvePort returns the number of a target port, or 0 if the pod has no port with that name.
func resolvePort(pod *corev1.Pod, port intstr.IntOrString) int32 {
	if port.Type == intstr.Int {
		return port.IntVal
	}
	for _, container := range pod.Spec.Containers {
		for _, p := range container.Ports {
			if p.Name == port.StrVal {
				return p.ContainerPort
			}
		}
	}
	return 0
}
