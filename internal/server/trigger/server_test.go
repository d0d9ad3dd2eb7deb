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

// soon is how long a test waits for what happens by itself.
const soon = time.Minute

// serve starts a Server and returns its address. It is stopped at the end of the test.
func serve(t *testing.T, dir string) string {
	t.Helper()
	return serveWith(t, &Server{Options: Options{CertDir: dir, Passer: &passes{}, Reviewer: person{}}})
}

// serveWith starts this Server, which lacks an address, a clock and a log.
func serveWith(t *testing.T, server *Server) string {
	t.Helper()
	return serveWithin(t, server, wireTimeout)
}

// serveWithin is serveWith, with the time that a request may take to arrive, and an answer to leave.
func serveWithin(t *testing.T, server *Server, wire time.Duration) string {
	t.Helper()
	return serveUntil(t.Context(), t, server, wire)
}

// serveUntil is serveWithin for a server that stops when ctx ends.
func serveUntil(ctx context.Context, t *testing.T, server *Server, wire time.Duration) string {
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
	go func() { ended <- server.serve(ctx, wire, soon) }()
	t.Cleanup(func() {
		stop()
		if err := <-ended; err != nil {
			t.Error(err)
		}
	})
	select {
	case a := <-addresses:
		return a
	case <-time.After(soon):
		t.Fatal("the server does not say where it listens")
		return ""
	}
}

// keyPair writes a certificate for a name and returns a pool that trusts it.
func keyPair(t *testing.T, dir, name string) *x509.CertPool {
	t.Helper()
	cert, key, err := certutil.GenerateSelfSignedCertKey(name, []net.IP{net.IPv4(127, 0, 0, 1)}, nil)
	if err != nil {
		t.Fatal(err)
	}
	// The key comes first, as the certificate's change is what is looked for.
	for file, content := range map[string][]byte{"tls.key": key, "tls.crt": cert} {
		if err := os.WriteFile(filepath.Join(dir, file), content, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	pool := x509.NewCertPool()
	pool.AppendCertsFromPEM(cert)
	return pool
}

func read(t *testing.T, address string, pool *x509.CertPool) error {
	t.Helper()
	c := &http.Client{Transport: &http.Transport{TLSClientConfig: &tls.Config{RootCAs: pool, MinVersion: tls.VersionTLS12}, DisableKeepAlives: true}}
	req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, "https://"+address+ContractPath, http.NoBody)
	if err != nil {
		t.Fatal(err)
	}
	resp, err := c.Do(req)
	if err != nil {
		return err
	}
	return resp.Body.Close()
}

func TestACertificateThatChangesIsServed(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	first := keyPair(t, dir, "first")
	address := serve(t, dir)
	if err := read(t, address, first); err != nil {
		t.Fatal(err)
	}
	second := keyPair(t, dir, "second")
	deadline := time.Now().Add(soon)
	for {
		err := read(t, address, second)
		if err == nil {
			return
		}
		if time.Now().After(deadline) {
			t.Fatal("the new certificate is not served:", err)
		}
		time.Sleep(50 * time.Millisecond)
	}
}

func TestWithoutACertificateOneIsMade(t *testing.T) {
	t.Parallel()
	address := serve(t, "")
	if err := read(t, address, x509.NewCertPool()); err == nil {
		t.Error("a certificate that nobody has signed is trusted")
	}
	conn, err := (&tls.Dialer{Config: &tls.Config{InsecureSkipVerify: true}}).DialContext(t.Context(), "tcp", address)
	if err != nil {
		t.Fatal(err)
	}
	_ = conn.Close()
}

func TestACertificateThatIsNotThereIsAnError(t *testing.T) {
	t.Parallel()
	server := &Server{Options: Options{Address: "127.0.0.1:0", CertDir: t.TempDir(), Clock: clock.RealClock{}}}
	if err := server.Start(t.Context()); err == nil {
		t.Error("it serves without a certificate")
	}
}

// slow makes a pass that takes its time, unless nobody waits for it any more.
type slow struct{ takes time.Duration }

// Pass implements Passer.
func (s slow) Pass(ctx context.Context, _ string, _ time.Duration) (Result, error) {
	select {
	case <-time.After(s.takes):
		return Result{ProcessedCount: 1}, nil
	case <-ctx.Done():
		return Result{}, context.Cause(ctx)
	}
}

// ask asks a server for a pass, as ann.
func ask(t *testing.T, address, token string) (status int, body string) {
	t.Helper()
	return askOver(t, nil, address, token)
}

// askOver is ask, by a client that speaks these protocols; nil is what clients speak by default.
func askOver(t *testing.T, protocols *http.Protocols, address, token string) (status int, body string) {
	t.Helper()
	c := &http.Client{Transport: &http.Transport{
		TLSClientConfig: &tls.Config{InsecureSkipVerify: true}, DisableKeepAlives: true, Protocols: protocols,
	}}
	req, err := http.NewRequestWithContext(t.Context(), http.MethodPost, "https://"+address+Path, http.NoBody)
	if err != nil {
		t.Fatal(err)
	}
	req.Header.Set("Authorization", "Bearer "+token)
	resp, err := c.Do(req)
	if err != nil {
		t.Fatal("there is no answer:", err)
	}
	defer func() { _ = resp.Body.Close() }()
	raw, err := io.ReadAll(resp.Body)
	if err != nil {
		t.Fatal("the answer is cut off:", err)
	}
	return resp.StatusCode, string(raw)
}

func TestThePassMayTakeLongerThanTheWire(t *testing.T) {
	t.Parallel()
	const wire = 200 * time.Millisecond
	only1, only2 := &http.Protocols{}, &http.Protocols{}
	only1.SetHTTP1(true)
	only2.SetHTTP2(true)
	for name, protocols := range map[string]*http.Protocols{"HTTP/1.1": only1, "only HTTP/2": only2} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			server := &Server{Options: Options{Passer: slow{takes: 4 * wire}, Reviewer: person{namespaces: []string{""}}}}
			if status, body := askOver(t, protocols, serveWithin(t, server, wire), "good"); status != http.StatusOK {
				t.Errorf("the pass is answered %d: %s", status, body)
			}
		})
	}
}

// longToken is a reviewer who looks at nothing but how long a token is.
type longToken struct {
	person
	bytes int
}

// Authenticate implements Reviewer.
func (l longToken) Authenticate(_ context.Context, req *http.Request) (authenticationv1.UserInfo, error) {
	if got := len(req.Header.Get("Authorization")) - len("Bearer "); got != l.bytes {
		return authenticationv1.UserInfo{}, fmt.Errorf("the token has %d bytes", got)
	}
	return authenticationv1.UserInfo{Username: "ann"}, nil
}

// A token of an identity provider names every group of its owner.
func TestATokenWithManyGroupsIsTaken(t *testing.T) {
	t.Parallel()
	for bytes, want := range map[int]int{
		8 << 10: http.StatusOK, 16 << 10: http.StatusOK, 48 << 10: http.StatusOK, 63 << 10: http.StatusOK,
		80 << 10: http.StatusRequestHeaderFieldsTooLarge,
	} {
		t.Run(fmt.Sprintf("%d KiB", bytes>>10), func(t *testing.T) {
			t.Parallel()
			address := serveWith(t, &Server{Options: Options{
				Passer: &passes{}, Reviewer: longToken{person: person{namespaces: []string{""}}, bytes: bytes},
			}})
			if status, body := ask(t, address, strings.Repeat("x", bytes)); status != want {
				t.Errorf("answered %d, want %d: %s", status, want, body)
			}
		})
	}
}
