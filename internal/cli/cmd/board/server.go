// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"crypto/subtle"
	"net"
	"net/http"
	"strings"
	"sync"

	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/resource"
	"github.com/workitem-operator/workitem-operator/internal/notify/inspect"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

// server is the HTTP handler of the board.
type server struct {
	*cmdutil.Factory

	client client.WithWatch
	// scope describes which items are shown, for the page heading.
	scope         string
	allNamespaces bool
	// token is part of every URL. It prevents other users of this machine from reading the pages.
	token string
	// selector is the label selector, which also applies to the items that schedules will create.
	selector labels.Selector
	// outboxes is nil on the team board, which reads neither outboxes nor providers.
	items, outboxes, schedules *resource.Mirror

	mu         sync.Mutex
	itemPages  map[client.ObjectKey]*itemPage
	inventory  *inventory
	forecasts  map[client.ObjectKey]*forecast
	forecaster inspect.Forecaster
}

// ServeHTTP implements http.Handler.
func (b *server) ServeHTTP(w http.ResponseWriter, req *http.Request) {
	status, content := b.route(req)
	_ = ui.Respond(w, status, ui.LivePolicy, content) // The response reports the error.
}

func (b *server) route(req *http.Request) (int, ui.Page) {
	if !isLoopbackHost(req.Host) {
		return http.StatusMisdirectedRequest, ui.Notice{
			Title:   "Invalid host",
			Message: ui.Sentence{Before: "The board is available only at 127.0.0.1 and localhost."},
		}
	}
	if req.Method != http.MethodGet && req.Method != http.MethodHead {
		return http.StatusMethodNotAllowed, ui.Notice{Title: "Method not allowed", Message: ui.Sentence{Before: "The board is read-only."}}
	}
	token, path, _ := strings.Cut(strings.TrimPrefix(req.URL.Path, "/"), "/")
	if subtle.ConstantTimeCompare([]byte(token), []byte(b.token)) != 1 {
		return http.StatusNotFound, ui.Notice{
			Title: "Page not found", Message: ui.Sentence{Before: "The board's URL changes each time the command starts."},
			Advice: `Use the full URL that "kubectl workitem board" printed most recently.`,
		}
	}
	if path == listPath || path == monthsPath {
		return b.serveOverview(req.Context(), b.loadInventory(), path, req.URL.RawQuery)
	}
	if parts := strings.Split(path, "/"); len(parts) == 3 && parts[0] == "items" {
		return b.serveItem(req.Context(), client.ObjectKey{Namespace: parts[1], Name: parts[2]})
	}
	return http.StatusNotFound, ui.Notice{Title: "Page not found", Message: ui.Sentence{Before: "The board has no page at this URL."}}
}

// isLoopbackHost reports whether a Host header is 127.0.0.1 or localhost. Rejecting other names prevents DNS rebinding,
// by which another site could read the board.
func isLoopbackHost(host string) bool {
	if name, _, err := net.SplitHostPort(host); err == nil {
		host = name
	}
	return host == "127.0.0.1" || strings.EqualFold(host, "localhost")
}
