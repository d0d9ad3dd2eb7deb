// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"crypto/hmac"
	"encoding/base64"
	"encoding/json"
	"net/http"
	"strings"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

const (
	// flashCookie carries the result of a form across the redirect. Its path is that of one item, so tabs do not mix results.
	flashCookie = "workitem-result"
	// flashMaxAge, in seconds, ends a result whose redirect was never followed.
	flashMaxAge = 60
)

// redirectToItem responds to a saved form. The item's page then shows the result once, and neither Back nor Reload submits the
// form again. The answer page does not redirect, because scripts post to it.
func (t *teamBoard) redirectToItem(w http.ResponseWriter, req *http.Request, key client.ObjectKey, result ui.ActionResult) {
	// Marshal fails only for a year after 9999. The page then shows the saved item without a message.
	if encoded, err := json.Marshal(result); err == nil {
		payload := base64.RawURLEncoding.EncodeToString(encoded)
		t.setFlash(w, key, payload+"."+t.signFlash(payload), flashMaxAge)
	}
	//nolint:gosec // The path starts with /items/, and only its query comes from the request.
	http.Redirect(w, req, keepList(req, formatItemPath(key)), http.StatusSeeOther)
}

// takeFlash returns and deletes the result that redirectToItem has stored. It returns nil if there is none.
func (t *teamBoard) takeFlash(w http.ResponseWriter, req *http.Request, key client.ObjectKey) *ui.ActionResult {
	cookie, err := req.Cookie(flashCookie)
	if err != nil {
		return nil
	}
	const expireNow = -1
	t.setFlash(w, key, "", expireNow)

	payload, signature, _ := strings.Cut(cookie.Value, ".")
	if !hmac.Equal([]byte(signature), []byte(t.signFlash(payload))) {
		return nil
	}
	result := &ui.ActionResult{}
	encoded := base64.NewDecoder(base64.RawURLEncoding, strings.NewReader(payload))
	if err := json.NewDecoder(encoded).Decode(result); err != nil {
		return nil
	}
	return result
}

func (t *teamBoard) setFlash(w http.ResponseWriter, key client.ObjectKey, value string, maxAge int) {
	//nolint:gosec // Only a board on the loopback interface can use plain HTTP.
	http.SetCookie(w, &http.Cookie{
		Name: flashCookie, Value: value, Path: formatItemPath(key), MaxAge: maxAge,
		Secure: t.isHTTPS, HttpOnly: true, SameSite: http.SameSiteLaxMode,
	})
}

// signFlash prevents another site of the same domain from putting its own text on a page.
func (t *teamBoard) signFlash(payload string) string { return t.sign(flashCookie, payload) }
