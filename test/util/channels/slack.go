// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package channels

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"html"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
)

// Workspace is a mock Slack workspace. It implements the documented behaviour of chat.postMessage, chat.update,
// incoming webhooks and rich text.
type Workspace struct {
	// URL is the base URL. The Web API is at /api/, and the first channel's incoming webhook at /services/T0/B0/secret.
	URL string
	// Webhook is the endpoint of that incoming webhook.
	Webhook *deliverytest.Endpoint
	// Channels are the workspace's channels. Use Change to access them while messages may be posted.
	Channels []*Channel

	// Now is the clock.
	Now func() time.Time

	mu sync.Mutex
}

// Channel is a Slack channel. The bot is a member unless Closed is set.
type Channel struct {
	ID, Name                 string
	Archived, Closed, Locked bool
	// Posts are the messages in order.
	Posts []Post
	last  time.Time
}

// Post is a message as it is displayed.
type Post struct {
	// Notification is the text of the push notification.
	Notification string
	// Text is the text shown in the channel. Dates are rendered in braces, links as text followed by the URL, and
	// inline mentions as @ID.
	Text string
	Time string
	// Thread is the timestamp of the parent message. Shown is true if the message is visible in the channel.
	Thread string
	Shown  bool
	// Notified are the IDs of the mentioned users.
	Notified []string
	// Links are the URLs of the links in Text.
	Links []string
	// Buttons maps button labels to their URLs.
	Buttons map[string]string
}

// Token is the bot token.
const Token = "xoxb-0123456789-abcdefghijkl"

// NewWorkspace adds a workspace to a server. It also returns the chat.postMessage endpoint.
func NewWorkspace(server *deliverytest.Server, now func() time.Time, channels ...*Channel) (*Workspace, *deliverytest.Endpoint) {
	w := &Workspace{URL: server.URL(), Channels: channels, Now: now}
	w.Webhook = server.Endpoint("/services/T0/B0/secret", deliverytest.None, w.webhook)
	server.Endpoint("/api/chat.update", deliverytest.None, w.Update)
	return w, server.Endpoint("/api/chat.postMessage", deliverytest.None, w.PostMessage)
}

// Change runs a function that reads or modifies the workspace while no message can be posted.
func (w *Workspace) Change(change func()) {
	w.mu.Lock()
	defer w.mu.Unlock()
	change()
}

// request holds the documented arguments that the operator uses.
type request struct {
	Channel        string `json:"channel"`
	TS             string `json:"ts"`
	ThreadTS       string `json:"thread_ts"`
	ReplyBroadcast bool   `json:"reply_broadcast"`
	Text           string `json:"text"`
	Mrkdwn         *bool  `json:"mrkdwn"`
	UnfurlLinks    *bool  `json:"unfurl_links"`
	UnfurlMedia    *bool  `json:"unfurl_media"`
	Blocks         []struct {
		Type     string    `json:"type"`
		Elements []element `json:"elements"`
		// Text is the text of a section block, which may contain markup.
		Text struct{ Type, Text string } `json:"text"`
	} `json:"blocks"`
	// Attachments may contain link buttons. They do not mention users.
	Attachments []struct {
		Fallback string `json:"fallback"`
		Actions  []struct{ Type, Text, URL, Style string }
	} `json:"attachments"`
}

type element struct {
	Type      string          `json:"type"`
	Text      string          `json:"text"`
	URL       string          `json:"url"`
	Timestamp json.Number     `json:"timestamp"`
	Format    string          `json:"format"`
	Fallback  string          `json:"fallback"`
	Style     map[string]bool `json:"style"`
	UserID    string          `json:"user_id"`
	GroupID   string          `json:"usergroup_id"`
	Range     string          `json:"range"`
	Elements  []element       `json:"elements"`
}

// readMention returns the member, user group or broadcast that an element mentions, or "" if it is not a valid mention.
func (e element) readMention() string {
	switch e.Type {
	case "user":
		return mentionedUser("<@" + e.UserID + ">")
	case "usergroup":
		return mentionedUser("<!subteam^" + e.GroupID + ">")
	case "broadcast":
		return mentionedUser("<!" + e.Range + ">")
	}
	return ""
}

// PostMessage implements the Web API method chat.postMessage.
func (w *Workspace) PostMessage(call deliverytest.Call) deliverytest.Response {
	w.mu.Lock()
	defer w.mu.Unlock()
	fail := func(code string) deliverytest.Response {
		return deliverytest.Response{Body: `{"ok":false,"error":"` + code + `"}`}
	}
	if call.Header.Get("Authorization") != "Bearer "+Token {
		return fail("invalid_auth")
	}
	req, err := parseRequest(call.Body)
	if err != nil {
		return deliverytest.Response{Body: fmt.Sprintf(`{"ok":false,"error":"invalid_blocks","response_metadata":{"messages":[%q]}}`, err)}
	}
	at := slices.IndexFunc(w.Channels, func(c *Channel) bool { return c.ID == req.Channel || "#"+c.Name == req.Channel })
	if at < 0 {
		return fail("channel_not_found")
	}
	c := w.Channels[at]
	switch {
	case c.Archived:
		return fail("is_archived")
	case c.Closed:
		return fail("not_in_channel")
	case c.Locked && req.ThreadTS != "":
		return fail("restricted_action_thread_locked")
	case w.Now().Sub(c.last) < time.Second:
		return deliverytest.Response{Status: 429, Header: http.Header{"Retry-After": {"30"}}, Body: `{"ok":false,"error":"ratelimited"}`}
	}
	p := w.post(c, req)
	// Slack echoes the full message with the bot's profile, which the padding stands in for.
	echo := string(call.Body) + strings.Repeat(" ", 20000)
	return deliverytest.Response{Body: fmt.Sprintf(`{"ok":true,"channel":%q,"ts":%q,"message":%s}`, c.ID, p.Time, echo)}
}

func (w *Workspace) webhook(call deliverytest.Call) deliverytest.Response {
	w.mu.Lock()
	defer w.mu.Unlock()
	req, err := parseRequest(call.Body)
	switch c := w.Channels[0]; {
	case err != nil:
		return deliverytest.Response{Status: 400, Body: "invalid_payload"}
	case c.Closed:
		return deliverytest.Response{Status: 404, Body: "no_service"}
	case c.Archived:
		return deliverytest.Response{Status: 410, Body: "channel_is_archived"}
	default:
		w.post(c, req)
		return deliverytest.Response{Body: "ok"}
	}
}

// post adds a message. A reply whose parent does not exist is posted to the channel.
func (w *Workspace) post(c *Channel, req request) Post {
	c.last = w.Now()
	p := renderPost(req)
	p.Time, p.Shown = fmt.Sprintf("%d.%06d", c.last.Unix(), len(c.Posts)+1), true
	if slices.ContainsFunc(c.Posts, func(parent Post) bool { return parent.Time == req.ThreadTS }) {
		p.Thread, p.Shown = req.ThreadTS, req.ReplyBroadcast
	}
	c.Posts = append(c.Posts, p)
	return p
}

// ReadPost returns the message for a request body, or an error if Slack would reject it.
func ReadPost(body []byte) (Post, error) {
	req, err := parseRequest(body)
	if err != nil {
		return Post{}, err
	}
	p := renderPost(req)
	p.Thread = req.ThreadTS
	return p, nil
}

// renderPost renders the content of a message, regardless of its channel or thread.
func renderPost(req request) Post {
	p := Post{Notification: html.UnescapeString(req.Text), Text: renderText(req)}
	for _, block := range req.Blocks {
		if id := mentionedUser(block.Text.Text); id != "" {
			p.Notified = append(p.Notified, id)
		}
		for _, part := range block.Elements {
			p.addInlines(part.Elements)
		}
	}
	for _, attachment := range req.Attachments {
		for _, action := range attachment.Actions {
			if p.Buttons == nil {
				p.Buttons = map[string]string{}
			}
			p.Buttons[action.Text] = action.URL
		}
	}
	return p
}

// addInlines records the mentions and links among rich text elements.
func (p *Post) addInlines(elements []element) {
	for _, e := range elements {
		if id := e.readMention(); id != "" {
			p.Notified = append(p.Notified, id)
		}
		if e.Type == "link" {
			p.Links = append(p.Links, e.URL)
		}
	}
}

// mentionedUser returns the member, user group or broadcast if text consists of a single mention, and "" otherwise.
func mentionedUser(text string) string {
	if found := regexp.MustCompile(`^<(?:@([UW][A-Z0-9]+)|!subteam\^(S[A-Z0-9]+)|!(here|channel))>$`).FindStringSubmatch(text); found != nil {
		return strings.Join(found[1:], "")
	}
	return ""
}

// parseRequest decodes a request and rejects what Slack would reject.
func parseRequest(body []byte) (request, error) {
	decoder := json.NewDecoder(bytes.NewReader(body))
	decoder.DisallowUnknownFields()
	var req request
	if err := decoder.Decode(&req); err != nil {
		return req, err
	}
	if strings.ContainsAny(req.Text, "<>") {
		return req, errors.New("the text has control characters")
	}
	for _, flag := range []*bool{req.Mrkdwn, req.UnfurlLinks, req.UnfurlMedia} {
		if flag == nil || *flag {
			return req, errors.New("markup or previews of links are on, which is the default")
		}
	}
	if len(req.Blocks) > 50 || len(body) > 13200 {
		return req, errors.New("msg_blocks_too_long")
	}
	for _, block := range req.Blocks {
		if block.Type == "section" && block.Text.Type == "mrkdwn" && mentionedUser(block.Text.Text) != "" {
			continue
		}
		if block.Type != "rich_text" || len(block.Elements) == 0 {
			return req, fmt.Errorf("a block of type %q with %d elements", block.Type, len(block.Elements))
		}
		for _, part := range block.Elements {
			if err := validateElement(part); err != nil {
				return req, err
			}
		}
	}
	for _, attachment := range req.Attachments {
		if attachment.Fallback == "" || len(attachment.Actions) == 0 || len(attachment.Actions) > 5 {
			return req, fmt.Errorf("an incomplete attachment %+v", attachment)
		}
		for _, action := range attachment.Actions {
			if u, err := url.Parse(action.URL); action.Type != "button" || action.Text == "" || err != nil || u.Host == "" {
				return req, fmt.Errorf("an incomplete button %+v", action)
			}
		}
	}
	return req, nil
}

func validateElement(part element) error {
	allowed := []string{"text", "link", "date"}
	switch part.Type {
	case "rich_text_section":
	case "rich_text_preformatted":
		allowed = []string{"text", "link"}
	default:
		return fmt.Errorf("an element of type %q", part.Type)
	}
	if len(part.Elements) == 0 {
		return errors.New("an empty element")
	}
	for _, e := range part.Elements {
		_, err := e.Timestamp.Int64()
		switch {
		case e.readMention() != "" && part.Type == "rich_text_section":
		case !slices.Contains(allowed, e.Type):
			return fmt.Errorf("%q within %q", e.Type, part.Type)
		case e.Type == "text" && e.Text == "", e.Type == "link" && e.URL == "", e.Type == "date" && (err != nil || e.Format == ""):
			return fmt.Errorf("an incomplete element %+v", e)
		}
	}
	return nil
}

// renderText renders the blocks of a message as text.
func renderText(req request) string {
	var out strings.Builder
	for _, block := range req.Blocks {
		for _, part := range block.Elements {
			for _, e := range part.Elements {
				switch e.Type {
				case "date":
					out.WriteString("{" + e.Fallback + "}")
				case "link":
					out.WriteString(strings.TrimSpace(e.Text + " " + e.URL))
				case "user", "usergroup", "broadcast":
					out.WriteString("@" + e.readMention())
				default:
					out.WriteString(e.Text)
				}
			}
			out.WriteString("\n")
		}
	}
	return out.String()
}
