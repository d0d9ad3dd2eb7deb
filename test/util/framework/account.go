// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package framework

import (
	"os"
	"os/exec"
	"strings"

	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/client-go/tools/clientcmd/api"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/controllers"
)

// Account returns a client configuration that authenticates as an existing ServiceAccount, with only its permissions.
func (e *Env) Account(namespace, name string) *rest.Config {
	e.T.Helper()
	cfg := rest.AnonymousClientConfig(e.plane.Config())
	cfg.BearerToken, cfg.QPS = e.requestToken(&corev1.ServiceAccount{Namespace: namespace, Name: name}), -1
	return cfg
}

// WriteKubeconfig writes a kubeconfig with the given credentials and the test's namespace.
func (e *Env) WriteKubeconfig(path string, cfg *rest.Config) {
	e.T.Helper()
	config := api.NewConfig()
	config.Clusters["test"] = &api.Cluster{Server: cfg.Host, CertificateAuthorityData: cfg.CAData}
	config.AuthInfos["test"] = &api.AuthInfo{ClientCertificateData: cfg.CertData, ClientKeyData: cfg.KeyData, Token: cfg.BearerToken}
	config.Contexts["test"] = &api.Context{Cluster: "test", AuthInfo: "test", Namespace: e.Namespace}
	config.CurrentContext = "test"
	if err := clientcmd.WriteToFile(*config, path); err != nil {
		e.T.Fatal("writing a kubeconfig:", err)
	}
}

// Token creates a ServiceAccount in the test's namespace and returns a token for it.
func (e *Env) Token(account string) string {
	e.T.Helper()
	sa := &corev1.ServiceAccount{Namespace: e.Namespace, Name: account}
	e.Create(sa)
	return e.requestToken(sa)
}

// requestToken requests a token for an existing ServiceAccount.
func (e *Env) requestToken(sa *corev1.ServiceAccount) string {
	e.T.Helper()
	request := &authenticationv1.TokenRequest{}
	if err := e.Client.SubResource("token").Create(e.T.Context(), sa, request); err != nil {
		e.T.Fatalf("requesting a token for ServiceAccount %s/%s: %v", sa.Namespace, sa.Name, err)
	}
	return request.Status.Token
}

// As returns a client that impersonates a user or ServiceAccount with the given groups.
func (e *Env) As(user string, groups ...string) client.Client {
	e.T.Helper()
	cfg := e.plane.Config()
	cfg.Impersonate = rest.ImpersonationConfig{UserName: user, Groups: groups}
	return e.ClientFor(cfg)
}

// ClientFor returns a client with the given credentials.
func (e *Env) ClientFor(cfg *rest.Config) client.Client {
	e.T.Helper()
	c, err := client.New(cfg, client.Options{Scheme: controllers.NewScheme()})
	if err != nil {
		e.T.Fatal("creating a client:", err)
	}
	return c
}

// KubectlPath returns the path of a kubectl that matches the API server's version.
func KubectlPath() string { return shared.plane.KubectlPath() }

// Kubeconfig returns the path of the administrator's kubeconfig.
func (e *Env) Kubeconfig() string { return e.plane.Kubeconfig() }

// Kubectl runs kubectl as an administrator and returns its combined output and the error from exec.Cmd.
func (e *Env) Kubectl(stdin string, args ...string) (string, error) {
	e.T.Helper()
	cmd := exec.CommandContext(e.T.Context(), e.plane.KubectlPath(), args...)
	cmd.Env = append(os.Environ(), "KUBECONFIG="+e.Kubeconfig())
	cmd.Stdin = strings.NewReader(stdin)
	out, err := cmd.CombinedOutput()
	return string(out), err
}

// EtcdURL returns the URL of the API server's etcd. Objects written there bypass validation and keep their UID.
func (e *Env) EtcdURL() string { return e.plane.EtcdURL() }
