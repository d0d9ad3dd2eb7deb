// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package itempage

import (
	"cmp"
	"net/http"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/action"
	"github.com/workitem-operator/workitem-operator/internal/server/signedlink"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

// Options configures Pages.
type Options struct {
	// ClusterName is shown on the page. It may be empty.
	ClusterName string
	// BoardURL is the external URL of the board, to which the page of a link refers. It may be empty.
	BoardURL string
	// AcknowledgeFor is how long an acknowledgement lasts. Zero selects 24 hours.
	AcknowledgeFor time.Duration
	// Reader reads items from the API server, and Writer patches them.
	Reader client.Reader
	Writer client.Writer
	Clock  clock.Clock
	Log    logr.Logger
}

// Pages serves the pages of items. For a POST request, it first writes the submitted action.
type Pages struct {
	itemWriter

	limiter               *limiter
	clusterName, boardURL string
	acknowledgeFor        time.Duration
}

// New returns Pages with their own rate limits.
func New(options Options) *Pages {
	return &Pages{
		reader: options.Reader, writer: options.Writer, clock: options.Clock, log: options.Log,
		limiter:        newLimiter(options.Clock),
		clusterName:    options.ClusterName,
		boardURL:       options.BoardURL,
		acknowledgeFor: cmp.Or(options.AcknowledgeFor, action.DefaultAcknowledgeFor),
	}
}

// Response is a page and its HTTP status code.
type Response struct {
	Status int
	Page   ui.Page
	// Item is the version of the item that Page shows, if that is a ui.Item.
	Item *v1alpha1.WorkItem
}

// ServeLink responds to the recipient of a link, whose token the caller has verified with keys.
func (p *Pages) ServeLink(w http.ResponseWriter, req *http.Request, link signedlink.Grant, keys signedlink.Keys) Response {
	key := client.ObjectKey{Namespace: link.Namespace, Name: link.Name}
	who := actor{link: &link, key: key, uid: types.UID(link.UID), keys: keys}
	return p.handleActor(w, req, who, link.Token(keys))
}

// User is a signed-in user of the board, with the permissions that the caller has checked for one item.
type User struct {
	// Name is the user's name in Kubernetes.
	Name string
	// Prefix starts the names of the board's users. The page omits it.
	Prefix string
	// CanAct is true if the user may patch the item, and CanEdit if the user may update it.
	CanAct, CanEdit bool
	// Owners are the known assignees of the item's namespace.
	Owners []string
}

// ServeUser responds to a user who may read an item, and signs the forms with secret. item only identifies the WorkItem, which
// is read again from the API server.
func (p *Pages) ServeUser(w http.ResponseWriter, req *http.Request, item *v1alpha1.WorkItem, user *User, secret []byte) Response {
	who := actor{user: user, key: client.ObjectKeyFromObject(item), uid: item.UID, keys: signedlink.Keys{{Secret: secret}}}
	return p.handleActor(w, req, who, user.Name)
}
