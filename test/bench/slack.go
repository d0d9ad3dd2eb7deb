// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"io"
	"maps"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/server/signedlink"
	"github.com/workitem-operator/workitem-operator/test/util/channels"
)

// answerURL is the base of the answer links. Nothing requests it.
const answerURL = "https://workitems.example.com"

var (
	// titlePattern matches the title that newItem sets, and captures the item's name.
	titlePattern = regexp.MustCompile(`Renew the certificate of ([-a-z0-9]+)`)
	linkPattern  = regexp.MustCompile(regexp.QuoteMeta(answerURL) + `\S+`)
)

// slackChannel is a mock Slack incoming webhook. It reports each item that an accepted message names to the receiver.
type slackChannel struct {
	receiver *receiver
	linkKeys signedlink.Keys
	// minInterval is the time after an accepted message during which requests are rejected with 429.
	minInterval time.Duration

	mu           sync.Mutex
	items        map[string]*v1alpha1.WorkItem
	lastAccepted time.Time
	// messageSizes holds the number of entries in each accepted message.
	messageSizes []float64
	rateLimited  int
	wrongLinks   int
}

// expectItems registers the items that messages may name.
func (c *slackChannel) expectItems(items []*v1alpha1.WorkItem) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.items = map[string]*v1alpha1.WorkItem{}
	for _, item := range items {
		c.items[item.Name] = item
	}
}

// ServeHTTP implements http.Handler.
func (c *slackChannel) ServeHTTP(w http.ResponseWriter, req *http.Request) {
	arrived := time.Now()
	body, _ := io.ReadAll(req.Body) // A truncated body is not a valid message.
	post, err := channels.ReadPost(body)
	c.mu.Lock()
	defer c.mu.Unlock()
	switch {
	case err != nil:
		http.Error(w, "invalid_payload", http.StatusBadRequest)
	case arrived.Sub(c.lastAccepted).Abs() < c.minInterval:
		c.rateLimited++
		w.Header().Set("Retry-After", "1")
		http.Error(w, "rate_limited", http.StatusTooManyRequests)
	default:
		c.lastAccepted = arrived
		// An individual message has its link in a button.
		c.recordEntries(post.Text + strings.Join(slices.Collect(maps.Values(post.Buttons)), "\n"))
		_, _ = io.WriteString(w, "ok")
	}
}

// recordEntries records the entries of a message. An entry extends from one title to the next.
func (c *slackChannel) recordEntries(text string) {
	titles, entries := titlePattern.FindAllStringSubmatch(text, -1), titlePattern.Split(text, -1)[1:]
	c.messageSizes = append(c.messageSizes, float64(len(titles)))
	c.receiver.mu.Lock()
	defer c.receiver.mu.Unlock()
	for i, title := range titles {
		item := c.items[title[1]]
		grant, err := signedlink.Verify(signedlink.TokenFromPath(linkPattern.FindString(entries[i])), c.linkKeys)
		if err != nil || item == nil || grant.UID != string(item.UID) {
			c.wrongLinks++
		}
		if item != nil {
			c.receiver.recordEffect(keyOf(item))
		}
	}
}

// figures returns the results under the name of a case.
func (c *slackChannel) figures(name string) []figure {
	c.mu.Lock()
	defer c.mu.Unlock()
	messages := float64(len(c.messageSizes))
	return []figure{
		{name, "messages", messages, "", ""},
		{name, "items per message, median", median(c.messageSizes), "", ""},
		{name, "items per message, minimum", slices.Min(c.messageSizes), "", ""},
		{name, "items per message, maximum", slices.Max(c.messageSizes), "", ""},
		{name, figureWrongLinks, float64(c.wrongLinks), "", "<= 0"},
		{name, "rate limited", 100 * float64(c.rateLimited) / (messages + float64(c.rateLimited)), "% of requests", ""},
	}
}
