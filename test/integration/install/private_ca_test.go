// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package install

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"time"

	"golang.org/x/crypto/x509roots/fallback/bundle"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
	"github.com/workitem-operator/workitem-operator/test/util/pemtest"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// knowsTheIssuer is part of Go's error for a forged certificate only if the issuer that it names is a trusted root.
const knowsTheIssuer = "candidate authority"

func TestPrivateCAIsAddedToThePublicRoots(t *testing.T) {
	t.Parallel()
	if runtime.GOOS != "linux" {
		t.Skip("Only Linux reads CA certificates from SSL_CERT_DIR.")
	}
	env := framework.NewPlane(t).New(t)
	private := startTLSReceiver(t, &x509.Certificate{Subject: pkix.Name{CommonName: "receiver"}})
	public := startTLSReceiver(t, &x509.Certificate{RawSubject: publicRootName(t)})
	env.Create(wrappers.DraftProvider("private", env.Namespace, private.URL))
	env.Create(wrappers.DraftProvider("public", env.Namespace, public.URL))

	// These variables hide the machine's certificates, because the image has none.
	dir := t.TempDir()
	variables := []string{"SSL_CERT_DIR=" + dir, "SSL_CERT_FILE=" + filepath.Join(dir, "none")}
	ca := pemtest.EncodeBlock("CERTIFICATE", private.Certificate().Raw)
	if err := os.WriteFile(filepath.Join(dir, "private-ca.crt"), []byte(ca), 0o600); err != nil {
		t.Fatal(err)
	}

	plugin := framework.BuildPlugin(t)
	testProvider := func(name string) ([]byte, error) {
		cmd := exec.CommandContext(t.Context(), plugin, "provider", "test", name, "--allow-provider-cidr=127.0.0.1/32",
			"--kubeconfig", env.Kubeconfig(), "--namespace", env.Namespace)
		cmd.Env = append(os.Environ(), variables...)
		return cmd.CombinedOutput()
	}
	if out, err := testProvider("private"); err != nil {
		t.Errorf("want the plugin to trust the private CA, got %v: %s", err, out)
	}
	if out, _ := testProvider("public"); !strings.Contains(string(out), knowsTheIssuer) {
		t.Errorf("want the plugin to know the public root, got %s", out)
	}

	env.StartProcessWith(launch.Options{Env: variables})
	env.Item("private", wrappers.Notify("private"))
	env.Item("public", wrappers.Notify("public"))
	env.AwaitReported("private", v1alpha1.NotificationSent, 1)
	hasFailed := func(o *v1alpha1.NotificationOutbox) bool { return strings.Contains(fmt.Sprint(o.Status), "x509") }
	outbox := env.EventuallyOutbox(env.OutboxOf("public", "public").Name, "has failed", framework.Soon, hasFailed)
	if !strings.Contains(fmt.Sprint(outbox.Status), knowsTheIssuer) {
		t.Errorf("want the manager to know the public root, got %+v", outbox.Status)
	}
}

func publicRootName(t *testing.T) []byte {
	t.Helper()
	for root := range bundle.Roots() {
		certificate, err := x509.ParseCertificate(root.Certificate)
		if err == nil {
			return certificate.RawSubject
		}
	}
	t.Fatal("want a public root in the bundle")
	return nil
}

// startTLSReceiver accepts every request. Its certificate names the issuer, but is signed with its own key.
func startTLSReceiver(t *testing.T, issuer *x509.Certificate) *httptest.Server {
	t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	template := &x509.Certificate{
		Subject:     pkix.Name{CommonName: "receiver"},
		IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1)},
		NotBefore:   time.Now().Add(-time.Hour),
		NotAfter:    time.Now().Add(time.Hour),
	}
	der, err := x509.CreateCertificate(rand.Reader, template, issuer, key.Public(), key)
	if err != nil {
		t.Fatal(err)
	}
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	server.TLS = &tls.Config{Certificates: []tls.Certificate{{Certificate: [][]byte{der}, PrivateKey: key}}}
	server.StartTLS()
	t.Cleanup(server.Close)
	return server
}
