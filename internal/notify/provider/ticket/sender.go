// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package ticket

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"sync/atomic"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// idPattern keeps an ID from changing anything but the last segment of a URL.
var idPattern = regexp.MustCompile(`^[-_a-zA-Z0-9]{1,128}$`)

// Config describes the API of a tracker.
type Config struct {
	// InlineURL is empty if the URL is in a Secret.
	InlineURL string
	IDField   string
	// UpdateMethod defaults to PATCH.
	UpdateMethod string
	// CommentPath follows the ID in the URL of a comment. It is empty if the provider adds no comments.
	CommentPath string
	// PreviousURLs are the former URLs of the same repository.
	PreviousURLs []*url.URL
}

// Sender creates and updates the tickets at one URL. It is safe for concurrent use.
type Sender struct {
	// The embedded Sender creates a ticket.
	httpcall.Sender
	cfg Config
	// urlHash ends every receipt. At another URL, the same ID belongs to an unrelated ticket.
	urlHash        string
	previousHashes []string
	// apiURL is set if a user may have copied the URL from a browser.
	apiURL string
	// hasReadTicket is set once the tracker has accepted the read of a new ticket.
	hasReadTicket atomic.Bool
}

// New returns a Sender that builds on the requests of base.
func New(base httpcall.Sender, cfg Config) *Sender {
	s := &Sender{Sender: base, cfg: cfg, urlHash: digest(base.Client.Location())}
	s.apiURL = guessAPIURL(base.Client.Location(), cfg)
	s.Client = base.Client.AwaitingBody()
	s.Classify = s.classifyCreation
	for _, previous := range cfg.PreviousURLs {
		s.previousHashes = append(s.previousHashes, digest(httpcall.LocationOf(previous)))
	}
	return s
}

func digest(text string) string {
	sum := sha256.Sum256([]byte(text))
	return hex.EncodeToString(sum[:4])
}

func (s *Sender) newReceipt(id string) string { return outcome.FormatTicketReceipt(id, s.urlHash) }

func (s *Sender) parseReceipt(receipt string) (id string, ok bool) {
	id, hash, ok := outcome.ParseTicketReceipt(receipt)
	if !ok {
		return "", false
	}
	isOwn := hash == s.urlHash || slices.Contains(s.previousHashes, hash)
	return id, isOwn && idPattern.MatchString(id)
}

// CanUpdate implements delivery.Updater.
func (s *Sender) CanUpdate(receipt string) bool {
	_, ok := s.parseReceipt(receipt)
	return ok
}

// Send implements delivery.Sender.
func (s *Sender) Send(ctx context.Context, msg delivery.Message) outcome.Result {
	var result outcome.Result
	if id, exists := s.parseReceipt(msg.Thread); exists {
		result = s.updateOrReplace(ctx, msg, id)
		if isAwaitingReplication(result, msg) {
			result = newTicketNotReady(result, id)
		}
	} else {
		result = s.create(ctx, msg)
	}
	if result.Reason == outcome.ReasonRedirected {
		result.Message = s.Client.Redactor().Text(result.Message +
			"; if the repository was renamed, first add the old URL to spec.ticket.previousURLs, or its tickets are created again")
		result.HasAdvice = true
	}
	return result
}

func (s *Sender) create(ctx context.Context, msg delivery.Message) outcome.Result {
	if msg.IsFollowUp {
		return outcome.Unsendable("no ticket is known at the provider's URL, for example because the response to its creation was lost; " +
			"if the repository was renamed, add its old URL to spec.ticket.previousURLs and replay; otherwise update or close the ticket by hand")
	}
	if msg.BeforeCreation != nil {
		msg.BeforeCreation(ctx)
	}
	result := s.Sender.Send(ctx, msg)
	if result.TicketIdentity != "" && !s.canRead(ctx, msg, result.Receipt) {
		result.TicketIdentity += outcome.UnreadSuffix
		result.Message += ", which could not be read; if reads are rejected, it is updated without a check"
	}
	return result
}

// updateOrReplace creates a new ticket if the ID belongs to an unrelated one, as after a new repository has taken the name.
func (s *Sender) updateOrReplace(ctx context.Context, msg delivery.Message, id string) outcome.Result {
	result := s.updateAndComment(ctx, msg, id)
	if result.Reason == outcome.ReasonTicketMismatch && !msg.IsFollowUp {
		return s.create(ctx, msg)
	}
	return result
}

// updateAndComment sends the comment last, because only the update is safe to repeat.
func (s *Sender) updateAndComment(ctx context.Context, msg delivery.Message, id string) outcome.Result {
	if len(msg.Comment) == 0 {
		return s.updateSilently(ctx, msg, id)
	}
	if len(msg.Update) == 0 {
		return newExpressionFailure("spec.ticket.updateBody", id)
	}
	msg.Body = msg.Update
	result := s.update(ctx, msg, id)
	if result.Class != outcome.Accepted {
		return result
	}
	if s.cfg.CommentPath == "" {
		return result // A user has removed spec.ticket.comment since the message was rendered.
	}
	commented := s.comment(ctx, msg, id)
	commented.TicketIdentity = result.TicketIdentity
	return commented
}

// updateSilently sends a message that was rendered for a provider without comments.
func (s *Sender) updateSilently(ctx context.Context, msg delivery.Message, id string) outcome.Result {
	if msg.IsFollowUp && msg.IsFallback {
		// The fallback body has only a title. The tracker would accept it and leave the ticket open.
		return newExpressionFailure("spec.ticket.body", id)
	}
	return s.update(ctx, msg, id)
}

func newExpressionFailure(field, id string) outcome.Result {
	return outcome.Unsendable(field + " failed for this notification; update the ticket " + id + " by hand")
}

func (s *Sender) update(ctx context.Context, msg delivery.Message, id string) outcome.Result {
	result := s.checkAndUpdate(ctx, msg, id)
	if result.Reason == outcome.ReasonTicketNotFound {
		if probe, hasFailed := s.probeRepository(ctx, msg); hasFailed {
			result = probe
		} else {
			result = s.checkAndUpdate(ctx, msg, id) // The access may have returned just before the probe.
		}
	}
	result.IsIdempotent = true
	return result
}

func (s *Sender) checkAndUpdate(ctx context.Context, msg delivery.Message, id string) outcome.Result {
	check := s.checkIdentity(ctx, msg, id)
	if check.Class != outcome.Accepted {
		return check
	}
	classify := func(response httpcall.Response) outcome.Result { return s.classifyUpdate(response, id) }
	result := s.request(ctx, cmp.Or(s.cfg.UpdateMethod, http.MethodPatch), id, msg, classify)
	if result.Receipt != "" {
		result.TicketIdentity = check.TicketIdentity
	}
	return result
}

// probeRepository finds out whether a failure concerns the whole repository, or only one ticket. Trackers respond alike to
// a deleted ticket and to a token without access, and to a transferred ticket and a renamed repository.
func (s *Sender) probeRepository(ctx context.Context, msg delivery.Message) (probe outcome.Result, hasFailed bool) {
	msg.Body = nil
	probe = s.request(ctx, http.MethodGet, "", msg, s.classifyProbe)
	// Any other rejection, such as 405, shows only that the tracker does not list its tickets.
	return probe, probe.Follow == outcome.FollowPause || probe.Follow == outcome.FollowRetry
}

func (s *Sender) comment(ctx context.Context, msg delivery.Message, id string) outcome.Result {
	msg.Key += ":comment" // A gateway that stores keys would take the comment for a retry of the update.
	msg.Body = msg.Comment
	classify := func(response httpcall.Response) outcome.Result { return s.classifyComment(response, id) }
	result := s.request(ctx, http.MethodPost, id+"/"+s.cfg.CommentPath, msg, classify)
	if result.Reason == outcome.ReasonRefused {
		// The token may have lost its access since the update.
		if probe, hasFailed := s.probeRepository(ctx, msg); hasFailed {
			result = probe
		}
	}
	result.IsComment = true
	result.Receipt = s.newReceipt(id)
	return result
}

// request sends msg.Body to a path below the provider's URL.
func (s *Sender) request(ctx context.Context, method, path string, msg delivery.Message, classify httpcall.Classifier) outcome.Result {
	req, err := s.Request(msg)
	if err != nil {
		return outcome.Unsendable(s.Client.Redactor().Error(err))
	}
	req.Method = method
	req.Path = path
	if method == http.MethodGet && path != "" {
		req.ExtraBytes = maxTicketBytes
	}
	return s.Client.Post(ctx, req, classify)
}
