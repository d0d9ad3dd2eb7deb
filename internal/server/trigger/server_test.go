// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package trigger

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr/funcr"
	authenticationv1 "k8s.io/api/authentication/v1"
	certutil "k8s.io/client-go/util/cert"
	"k8s.io/utils/clock"
)

// testTimeout limits waits for asynchronous events.
const testTimeout = time.Minute

// startServerWithCertDir starts a Server that stops when the test ends, and returns its address.
func startServerWithCertDir(t *testing.T, dir string) string {
	t.Helper()
	return startServer(t, &Server{CertDir: dir, Processor: &fakeProcessor{}, Reviewer: fakeReviewer{}})
}

// startServer sets the address, clock and logger of server and starts it.
func startServer(t *testing.T, server *Server) string {
	t.Helper()
	return startServerWithContext(t.Context(), t, server, new(net.ListenConfig).Listen)
}

// startServerWithContext is startServer for a server that gets its listener from listen and stops when ctx is done.
func startServerWithContext(ctx context.Context, t *testing.T, server *Server, listen listenFunc) string {
	t.Helper()
	addresses := make(chan string, 1)
	address := regexp.MustCompile(`"address"="([^"]*)"`)
	log := funcr.New(func(_, args string) {
		if found := address.FindStringSubmatch(args); found != nil {
			addresses <- found[1]
		}
	}, funcr.Options{})
	server.Address, server.Clock, server.Log = "127.0.0.1:0", clock.RealClock{}, log
	ctx, stop := context.WithCancel(ctx)
	ended := make(chan error, 1)
	go func() { ended <- server.serve(ctx, listen, testTimeout) }()
	t.Cleanup(func() {
		stop()
		if err := <-ended; err != nil {
			t.Error(err)
		}
	})
	select {
	case a := <-addresses:
		return a
	case <-time.After(testTimeout):
		t.Fatal("the server did not log its address")
		return ""
	}
}

// writeKeyPair writes a self-signed certificate and its key to dir, and returns a pool that trusts it.
func writeKeyPair(t *testing.T, dir, name string) *x509.CertPool {
	t.Helper()
	cert, key, err := certutil.GenerateSelfSignedCertKey(name, []net.IP{net.IPv4(127, 0, 0, 1)}, nil)
	if err != nil {
		t.Fatal(err)
	}
	for file, content := range map[string][]byte{"tls.key": key, "tls.crt": cert} {
		if err := os.WriteFile(filepath.Join(dir, file), content, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	pool := x509.NewCertPool()
	pool.AppendCertsFromPEM(cert)
	return pool
}

func getOverTLS(t *testing.T, address string, pool *x509.CertPool) error {
	t.Helper()
	c := &http.Client{Transport: &http.Transport{TLSClientConfig: &tls.Config{RootCAs: pool, MinVersion: tls.VersionTLS12}, DisableKeepAlives: true}}
	req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, "https://"+address+OpenAPIPath, http.NoBody)
	if err != nil {
		t.Fatal(err)
	}
	resp, err := c.Do(req)
	if err != nil {
		return err
	}
	return resp.Body.Close()
}

func TestCertificateIsReloaded(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	first := writeKeyPair(t, dir, "first")
	address := startServerWithCertDir(t, dir)
	if err := getOverTLS(t, address, first); err != nil {
		t.Fatal(err)
	}
	second := writeKeyPair(t, dir, "second")
	deadline := time.Now().Add(testTimeout)
	for {
		err := getOverTLS(t, address, second)
		if err == nil {
			return
		}
		if time.Now().After(deadline) {
			t.Fatal("the new certificate is not served:", err)
		}
		time.Sleep(50 * time.Millisecond)
	}
}

func TestSelfSignedCertificateByDefault(t *testing.T) {
	t.Parallel()
	address := startServerWithCertDir(t, "")
	if err := getOverTLS(t, address, x509.NewCertPool()); err == nil {
		t.Error("the self-signed certificate is trusted")
	}
	conn, err := (&tls.Dialer{Config: &tls.Config{InsecureSkipVerify: true}}).DialContext(t.Context(), "tcp", address)
	if err != nil {
		t.Fatal(err)
	}
	_ = conn.Close()
}

func TestMissingCertificateFailsStart(t *testing.T) {
	t.Parallel()
	server := &Server{Address: "127.0.0.1:0", CertDir: t.TempDir(), Clock: clock.RealClock{}}
	if err := server.Start(t.Context()); err == nil {
		t.Error("the server started without a certificate")
	}
}

// postTrigger sends a trigger request with a bearer token.
func postTrigger(t *testing.T, address, token string) (status int, body string) {
	t.Helper()
	return postTriggerWithTransport(t, &http.Transport{}, address, token)
}

// postTriggerWithTransport is postTrigger with the dialer and protocols of transport.
func postTriggerWithTransport(t *testing.T, transport *http.Transport, address, token string) (status int, body string) {
	t.Helper()
	transport.TLSClientConfig, transport.DisableKeepAlives = &tls.Config{InsecureSkipVerify: true}, true
	c := &http.Client{Transport: transport}
	req, err := http.NewRequestWithContext(t.Context(), http.MethodPost, "https://"+address+Path, http.NoBody)
	if err != nil {
		t.Fatal(err)
	}
	req.Header.Set("Authorization", "Bearer "+token)
	resp, err := c.Do(req)
	if err != nil {
		t.Fatal("request failed:", err)
	}
	defer func() { _ = resp.Body.Close() }()
	raw, err := io.ReadAll(resp.Body)
	if err != nil {
		t.Fatal("reading the response:", err)
	}
	return resp.StatusCode, string(raw)
}

// tokenLengthReviewer authenticates any token of the expected length.
type tokenLengthReviewer struct {
	fakeReviewer
	bytes int
}

// Authenticate implements Reviewer.
func (l tokenLengthReviewer) Authenticate(_ context.Context, req *http.Request) (authenticationv1.UserInfo, error) {
	if got := len(req.Header.Get("Authorization")) - len("Bearer "); got != l.bytes {
		return authenticationv1.UserInfo{}, fmt.Errorf("the token has %d bytes", got)
	}
	return authenticationv1.UserInfo{Username: "ann"}, nil
}

// Tokens from an identity provider list all of the user's groups.
func TestLargeTokensAreAcceptedUpToHeaderLimit(t *testing.T) {
	t.Parallel()
	for bytes, want := range map[int]int{
		8 << 10: http.StatusOK, 16 << 10: http.StatusOK, 48 << 10: http.StatusOK, 63 << 10: http.StatusOK,
		80 << 10: http.StatusRequestHeaderFieldsTooLarge,
	} {
		t.Run(fmt.Sprintf("%d KiB", bytes>>10), func(t *testing.T) {
			t.Parallel()
			address := startServer(t, &Server{
				Processor: &fakeProcessor{}, Reviewer: tokenLengthReviewer{fakeReviewer: fakeReviewer{namespaces: []string{""}}, bytes: bytes},
			})
			if status, body := postTrigger(t, address, strings.Repeat("x", bytes)); status != want {
				t.Errorf("got status %d, want %d: %s", status, want, body)
			}
		})
	}
}
