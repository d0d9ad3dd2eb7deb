// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package controllers

import (
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/kube/auth"
	"github.com/workitem-operator/workitem-operator/internal/options"
)

// NewScheme returns a scheme with every kind that the operator reads or writes.
func NewScheme() *runtime.Scheme {
	scheme := runtime.NewScheme()
	utilruntime.Must(clientgoscheme.AddToScheme(scheme))
	utilruntime.Must(v1alpha1.AddToScheme(scheme))
	return scheme
}

// ManagerOptions returns the options of the manager that runs the controllers.
func ManagerOptions(o options.Options) ctrl.Options {
	var namespaces map[string]cache.Config
	for _, ns := range o.WatchNamespaces {
		if namespaces == nil {
			namespaces = map[string]cache.Config{}
		}
		namespaces[ns] = cache.Config{}
	}
	newInformer := kube.NewInformer
	if len(namespaces) > 1 {
		newInformer = kube.NewTolerantInformer
	}
	return ctrl.Options{
		Scheme:         NewScheme(),
		MapperProvider: kube.NewMapper,
		NewCache:       kube.NewCache,
		NewClient:      kube.NewClient,
		Cache: cache.Options{
			DefaultNamespaces: namespaces,
			NewInformer:       newInformer,
			DefaultTransform:  transformForCache,
			ByObject: map[client.Object]cache.ByObject{
				// Without the selector, this process would watch every node's Lease, each of which changes every ten
				// seconds.
				&coordinationv1.Lease{}: {Label: labels.SelectorFromSet(labels.Set{v1alpha1.LabelClaim: v1alpha1.LabelClaimValue})},
			},
		},
		// Secrets must not be cached, which would require permission to list and watch them.
		Client:                 client.Options{Cache: &client.CacheOptions{DisableFor: []client.Object{&corev1.Secret{}}}},
		Metrics:                metricsOptions(o),
		HealthProbeBindAddress: o.HealthAddress,
		PprofBindAddress:       o.ProfileAddress,
		// The built-in leader election stays disabled because it exits the process when leadership is lost. See
		// addElection.
		GracefulShutdownTimeout: new(StopTimeout(o)),
	}
}

func metricsOptions(o options.Options) metricsserver.Options {
	if o.MetricsSecure {
		return auth.SecureMetricsOptions(o.MetricsAddress, o.MetricsCertDir)
	}
	return metricsserver.Options{BindAddress: o.MetricsAddress}
}
