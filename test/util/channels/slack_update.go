// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package channels

import (
	"fmt"

	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
)

// Update implements the Web API method chat.update. It needs the ID of a channel, and keeps omitted attachments.
func (w *Workspace) Update(call deliverytest.Call) deliverytest.Response {
	w.mu.Lock()
	defer w.mu.Unlock()
	req, err := parseRequest(call.Body)
	if err != nil || call.Header.Get("Authorization") != "Bearer "+Token {
		return deliverytest.Response{Body: `{"ok":false,"error":"invalid_arguments"}`}
	}
	for _, c := range w.Channels {
		for i, old := range c.Posts {
			if c.ID != req.Channel || old.Time != req.TS {
				continue
			}
			p := renderPost(req)
			p.Time, p.Thread, p.Shown = old.Time, old.Thread, old.Shown
			if req.Attachments == nil {
				p.Buttons = old.Buttons
			}
			c.Posts[i] = p
			return deliverytest.Response{Body: fmt.Sprintf(`{"ok":true,"channel":%q,"ts":%q}`, c.ID, p.Time)}
		}
	}
	return deliverytest.Response{Body: `{"ok":false,"error":"message_not_found"}`}
}
