// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"crypto/rand"
	"crypto/subtle"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strconv"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube/lister"
	"github.com/workitem-operator/workitem-operator/internal/notify/inspect"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

// LocalOptions configures the local board.
type LocalOptions struct {
	Options
	// Namespace and Selector select the items. Namespace may be metav1.NamespaceAll.
	Namespace string
	Selector  labels.Selector
	// Scope describes that selection in the page heading.
	Scope string
	// Port is the port on 127.0.0.1; 0 picks a free one.
	Port uint16
	// Out receives the URL of the board, and Messages the text that introduces it.
	Out, Messages io.Writer
}

// ServeLocal serves the read-only board on the loopback interface until ctx is done.
func ServeLocal(ctx context.Context, o LocalOptions) error {
	b := &server{
		Options:       o.Options,
		scope:         o.Scope,
		allNamespaces: o.Namespace == metav1.NamespaceAll,
		token:         rand.Text(),
		itemPages:     map[client.ObjectKey]*itemPage{},
	}
	if err := b.startMirrors(ctx, &client.ListOptions{Namespace: o.Namespace, LabelSelector: o.Selector}); err != nil {
		return err
	}
	b.startOutboxMirror(ctx, o.Namespace)

	address := net.JoinHostPort("127.0.0.1", strconv.Itoa(int(o.Port)))
	listener, err := (&net.ListenConfig{}).Listen(ctx, "tcp4", address)
	if err != nil {
		return fmt.Errorf("starting the board server: %w", err)
	}
	httpServer := &http.Server{Handler: b, ReadHeaderTimeout: 10 * time.Second, IdleTimeout: time.Minute}
	context.AfterFunc(ctx, func() { _ = httpServer.Close() })
	fmt.Fprintln(o.Messages, "Serving the board at this URL. Press Ctrl-C to stop.")
	fmt.Fprintf(o.Out, "http://%s/%s/\n", listener.Addr(), b.token)
	if err := httpServer.Serve(listener); !errors.Is(err, http.ErrServerClosed) {
		return fmt.Errorf("serving the board: %w", err)
	}
	return ctx.Err()
}

// startOutboxMirror starts caching the unfinished outboxes. A failure to list them causes only a warning, because the board still
// works without them. The delivery status in the list is then less exact.
func (b *server) startOutboxMirror(ctx context.Context, namespace string) {
	// If the API server does not support the field selector, SelectorFallbackClient lists the finished outboxes too.
	outboxes := &lister.ListWatcher{
		Client:  lister.SelectorFallbackClient{WithWatch: b.Client},
		List:    &v1alpha1.NotificationOutboxList{},
		Options: &client.ListOptions{Namespace: namespace, FieldSelector: inspect.UnfinishedOutboxes},
	}
	b.outboxes = newMirror(outboxes, &v1alpha1.NotificationOutbox{}, b.Clock, func(ob *v1alpha1.NotificationOutbox) client.Object {
		// Drop the message, which can be 20 kB. The delivery status needs the format, to compare it with the provider's type.
		ob.Spec.Payload = v1alpha1.Payload{Format: ob.Spec.Payload.Format}
		return ob
	})
	b.Warn(inspect.IncompleteStatusWarning, b.outboxes.Start(ctx)) // Warn does nothing if Start succeeds.
}

// ServeHTTP implements http.Handler.
func (b *server) ServeHTTP(w http.ResponseWriter, req *http.Request) {
	status, content := b.route(req)
	_ = ui.Respond(w, status, ui.LivePolicy, content) // Respond has reported any error to the client, and there is no log.
}

// route returns the status and the page for a request to the local board. Every path must start with the board's random token, so
// that other users of this machine cannot read the pages.
func (b *server) route(req *http.Request) (int, ui.Page) {
	if !isLoopbackHost(req.Host) {
		return http.StatusMisdirectedRequest, ui.Notice{
			Title:   "Invalid host",
			Message: ui.Sentence{Before: "The board is available only at 127.0.0.1 and localhost."},
		}
	}
	if req.Method != http.MethodGet && req.Method != http.MethodHead {
		return http.StatusMethodNotAllowed, ui.Notice{
			Title:   "Method not allowed",
			Message: ui.Sentence{Before: "The board is read-only."},
		}
	}
	token, path, _ := strings.Cut(strings.TrimPrefix(req.URL.Path, "/"), "/")
	if subtle.ConstantTimeCompare([]byte(token), []byte(b.token)) != 1 {
		return http.StatusNotFound, ui.Notice{
			Title:   "Page not found",
			Message: ui.Sentence{Before: "The board's URL changes each time the command starts."},
			Advice:  `Use the full URL that "kubectl workitem board" printed most recently.`,
		}
	}
	if path == listPath || path == monthsPath {
		inv := b.loadInventory()
		v, parseErr := parseView(path, req.URL.RawQuery, inv.now)
		status, page := b.serveOverview(req.Context(), inv, v, parseErr)
		page.Frame = b.buildFrame("./")
		page.Frame.Views = []ui.Choice{
			{Label: "List", Value: v.buildURL(listPath, nil), IsSelected: path == listPath},
			{Label: "Months", Value: v.buildURL(monthsPath, nil), IsSelected: path == monthsPath},
		}
		return status, page
	}
	listURL := overviewLink + strings.TrimPrefix(findListURL(req), "/")
	if key, due, ok := parsePastPath(path); ok {
		return b.servePast(req.Context(), key, due, listURL)
	}
	if key, ok := parseItemPath(path); ok {
		return b.serveItem(req.Context(), key, listURL)
	}
	return http.StatusNotFound, ui.Notice{
		Title:    "Page not found",
		Message:  ui.Sentence{Before: "The board has no page at this URL."},
		BoardURL: "/" + b.token + "/",
	}
}

// isLoopbackHost reports whether a Host header is 127.0.0.1 or localhost. Rejecting other names prevents DNS rebinding, in which
// a website points its own host name at 127.0.0.1 to read the board through the user's browser.
func isLoopbackHost(host string) bool {
	if name, _, err := net.SplitHostPort(host); err == nil {
		host = name
	}
	return host == "127.0.0.1" || strings.EqualFold(host, "localhost")
}
