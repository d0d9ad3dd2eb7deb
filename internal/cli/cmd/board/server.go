// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"bytes"
	"cmp"
	"context"
	"crypto/subtle"
	"io"
	"net"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/diagram"
	"github.com/workitem-operator/workitem-operator/internal/cli/printers"
	"github.com/workitem-operator/workitem-operator/internal/cli/resource"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

// board serves the pages.
type board struct {
	*cmdutil.Factory

	client client.WithWatch
	// place says which items are shown; all tells that they are those of all namespaces.
	place string
	all   bool
	// token is in every address: without it, other users of this machine could read the pages.
	token           string
	items, outboxes *resource.Mirror

	mu    sync.Mutex
	files map[client.ObjectKey]*file
	// list is the page of all items, as it was at a time.
	list   ui.Board
	listed time.Time
}

// file is what the page of one item shows.
type file struct {
	mu sync.Mutex
	// read is when it was read. It was tried later if there is an err.
	read, tried time.Time
	err         error
	// version is that of the item when it was read.
	version string
	page    ui.Delivery
	// open tells that a notification has not ended.
	open bool
}

const (
	// fresh is how long a page stays as it is, however many people load it.
	fresh = time.Second
	// reread is how often a notification is looked at that is on its way, and seldom how often anything else is,
	// unless the item changes.
	reread, seldom = 3 * time.Second, 30 * time.Second
	// patience is how long the API server may take to tell of one item.
	patience = 10 * time.Second
)

// toBoard leads from an item to the page of all.
const toBoard = "../../"

// ServeHTTP implements http.Handler.
func (b *board) ServeHTTP(w http.ResponseWriter, req *http.Request) {
	header := w.Header()
	header.Set("Content-Type", "text/html; charset=utf-8")
	header.Set("Content-Security-Policy", ui.LivePolicy)
	header.Set("Cross-Origin-Resource-Policy", "same-origin")
	header.Set("Referrer-Policy", "no-referrer") // The address is a secret.
	header.Set("Cache-Control", "no-store")
	header.Set("X-Content-Type-Options", "nosniff")
	status, sheet := b.reply(req)
	var body bytes.Buffer
	if err := sheet.Write(&body); err != nil {
		http.Error(w, "This page could not be written.", http.StatusInternalServerError)
		return
	}
	w.WriteHeader(status)
	_, _ = w.Write(body.Bytes()) // Whoever went away needs no page.
}

// sheet is a page.
type sheet interface{ Write(w io.Writer) error }

func (b *board) reply(req *http.Request) (int, sheet) {
	if !toHere(req.Host) {
		return http.StatusMisdirectedRequest, ui.Notice{Title: "This does not work", Says: ui.Sentence{Before: "The board answers to 127.0.0.1 and localhost only."}}
	}
	if req.Method != http.MethodGet && req.Method != http.MethodHead {
		return http.StatusMethodNotAllowed, ui.Notice{Title: "This does not work", Says: ui.Sentence{Before: "The board can only be read."}}
	}
	token, path, _ := strings.Cut(strings.TrimPrefix(req.URL.Path, "/"), "/")
	if subtle.ConstantTimeCompare([]byte(token), []byte(b.token)) != 1 {
		return http.StatusNotFound, ui.Notice{
			Title: "There is no page here", Says: ui.Sentence{Before: "Each board has an address of its own."},
			Do: `Use the whole address that "kubectl workitem board" has printed last.`,
		}
	}
	if path == "" {
		return http.StatusOK, b.overview()
	}
	if parts := strings.Split(path, "/"); len(parts) == 3 && parts[0] == "items" {
		return b.item(req.Context(), client.ObjectKey{Namespace: parts[1], Name: parts[2]})
	}
	return http.StatusNotFound, ui.Notice{Title: "There is no page here", Says: ui.Sentence{Before: "The board has no such page."}}
}

// toHere tells whether a request was made to this machine by a name that nobody else can give it. A page of another
// site could otherwise have its own name lead here, and read the board.
func toHere(host string) bool {
	if name, _, err := net.SplitHostPort(host); err == nil {
		host = name
	}
	return host == "127.0.0.1" || strings.EqualFold(host, "localhost")
}

// item is the page of one item.
func (b *board) item(ctx context.Context, key client.ObjectKey) (int, sheet) {
	b.mu.Lock()
	now := b.Clock.Now()
	for other, f := range b.files {
		if f.mu.TryLock() { // Else somebody looks at it.
			if now.Sub(f.tried) > time.Minute {
				delete(b.files, other)
			}
			f.mu.Unlock()
		}
	}
	f := b.files[key]
	if f == nil {
		f = &file{}
		b.files[key] = f
	}
	b.mu.Unlock()

	f.mu.Lock()
	defer f.mu.Unlock()
	if b.stale(f, key) {
		// It is read for everybody who looks at it, and not only for the first.
		ctx, stop := context.WithTimeout(context.WithoutCancel(ctx), patience)
		defer stop()
		f.err = b.draw(ctx, f, key)
		f.tried = b.Clock.Now()
	}
	return b.answer(f, key)
}

// answer is the page of an item as it was read last.
func (b *board) answer(f *file, key client.ObjectKey) (int, sheet) {
	switch {
	case f.err == nil:
		return http.StatusOK, f.page
	case apierrors.IsNotFound(f.err):
		return http.StatusNotFound, ui.LiveNotice{Title: "There is no such item", Says: ui.Sentence{Before: key.String() + " does not exist, or not any more."}, Board: toBoard}
	case f.read.IsZero():
		message, _ := cmdutil.ClassifyError(f.err, b.APIServer())
		return http.StatusBadGateway, ui.LiveNotice{Title: "This item cannot be read", Says: ui.Sentence{Before: capital(message) + "."}, Board: toBoard}
	}
	old := f.page
	old.Old = b.outdated(f.read, f.err)
	return http.StatusOK, old
}

// stale tells whether an item has to be read again.
func (b *board) stale(f *file, key client.ObjectKey) bool {
	if f.err != nil {
		return b.Clock.Since(f.tried) >= reread
	}
	age := b.Clock.Since(f.read)
	known := resource.Lookup[*v1alpha1.WorkItem](b.items, key)
	changed := known == nil || known.ResourceVersion != f.version
	return age >= seldom || f.open && age >= reread || changed && age >= fresh
}

// draw reads an item, and draws its page.
func (b *board) draw(ctx context.Context, f *file, key client.ObjectKey) error {
	item := &v1alpha1.WorkItem{}
	if err := b.client.Get(ctx, key, item); err != nil {
		return err
	}
	k, err := resource.LoadSnapshot(ctx, b.Factory, b.client, item)
	if err != nil {
		return err
	}
	f.read, f.version = b.Clock.Now(), item.ResourceVersion
	f.open = slices.ContainsFunc(item.Status.Notifications, func(in v1alpha1.Intent) bool { return lifecycle.IsPending(in.Phase) })
	explained := k.Explain(ctx)
	p := ui.Delivery{
		Board: toBoard, State: cmp.Or(string(item.Status.Phase), "Not looked at yet"), Late: item.Status.Phase == v1alpha1.PhaseOverdue,
		Title: item.Spec.Title, Place: key.String(), Facts: b.facts(item), Advice: *diagram.Advice(&explained.Answers[0]),
	}
	if at := item.Spec.DueAt(); !at.IsZero() {
		p.Due, p.Since = at.Local(), printers.RelativeTime(at, b.Clock.Now())
	}
	for _, unread := range k.Snapshot.Unread {
		p.Unread = append(p.Unread, "Not shown: "+unread.Kind+" objects. "+capital(unread.Cause)+".")
	}
	var more int
	if p.Steps, p.Processes, more = diagram.Of(k.Snapshot, &explained); more > 0 {
		p.More = count(more, "earlier occasion is", "earlier occasions are") + ` not drawn. "kubectl workitem timeline" has all of them.`
	}
	f.page = p
	return nil
}
