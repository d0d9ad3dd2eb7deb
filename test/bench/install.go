// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"
	"os/exec"
	"path/filepath"
	"time"

	authenticationv1 "k8s.io/api/authentication/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/client-go/tools/clientcmd/api"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/controllers"
)

// The names in the shipped manifests.
const (
	operatorNamespace = "workitem-system"
	managerAccount    = "workitem-operator"
	plannerAccount    = "workitem-operator-planner"
)

// tokenLifetime outlasts any soak test.
const tokenLifetime = 30 * 24 * time.Hour

// account has the credentials of a ServiceAccount of the operator.
type account struct {
	config     *rest.Config
	kubeconfig string
	client     client.Client
}

// install applies the shipped manifests, and waits until their roles and policies are in effect. No pod runs, so the cases
// start the managers themselves.
func (l *lab) install(ctx context.Context) (err error) {
	if err := l.apply(ctx, l.manifests); err != nil {
		return err
	}
	l.operator, err = l.newAccount(ctx, managerAccount)
	if err != nil {
		return err
	}
	// The roles allow this Lease, so the error changes from Forbidden to Invalid once a policy judges it.
	foreign := &coordinationv1.Lease{Namespace: metav1.NamespaceDefault, Name: "foreign"}
	return await(ctx, "the admission policies", func() (bool, error) {
		err := l.operator.client.Create(ctx, foreign.DeepCopy(), client.DryRunAll)
		return apierrors.IsInvalid(err), nil
	})
}

// installFor switches to the CRDs and policies of a binary's release, because they decide the API server's CPU time.
func (l *lab) installFor(ctx context.Context, binary string) error {
	if l.otherManifests == "" {
		return nil
	}
	if binary == l.binary || binary == floorBinary {
		return l.apply(ctx, l.manifests)
	}
	return l.apply(ctx, l.otherManifests)
}

func (l *lab) apply(ctx context.Context, manifests string) error {
	apply := exec.CommandContext(ctx, l.plane.KubectlPath(), "--kubeconfig", l.plane.Kubeconfig(),
		"apply", "--server-side", "--force-conflicts", "-f", manifests)
	if out, err := apply.CombinedOutput(); err != nil {
		return fmt.Errorf("applying %s: %w\n%s", manifests, err, out)
	}
	return nil
}

// newAccount requests a token for an installed ServiceAccount.
func (l *lab) newAccount(ctx context.Context, name string) (a account, err error) {
	serviceAccount := &corev1.ServiceAccount{Namespace: operatorNamespace, Name: name}
	request := &authenticationv1.TokenRequest{}
	request.Spec.ExpirationSeconds = new(int64(tokenLifetime.Seconds()))
	if err := l.client.SubResource("token").Create(ctx, serviceAccount, request); err != nil {
		return a, fmt.Errorf("requesting a token for %s: %w", name, err)
	}
	a.config = rest.AnonymousClientConfig(l.plane.Config())
	a.config.BearerToken = request.Status.Token
	a.kubeconfig = filepath.Join(l.dir, name+".kubeconfig")
	if err := writeKubeconfig(a.kubeconfig, a.config); err != nil {
		return a, fmt.Errorf("writing a kubeconfig: %w", err)
	}
	a.client, err = client.New(a.config, client.Options{Scheme: controllers.NewScheme()})
	if err != nil {
		return a, fmt.Errorf("creating a client: %w", err)
	}
	return a, nil
}

func writeKubeconfig(path string, config *rest.Config) error {
	const name = "bench"
	file := api.NewConfig()
	file.Clusters[name] = &api.Cluster{Server: config.Host, CertificateAuthorityData: config.CAData}
	file.AuthInfos[name] = &api.AuthInfo{Token: config.BearerToken}
	file.Contexts[name] = &api.Context{Cluster: name, AuthInfo: name}
	file.CurrentContext = name
	return clientcmd.WriteToFile(*file, path)
}
