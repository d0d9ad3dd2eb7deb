// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package simulation

import (
	"context"
	"errors"
	"fmt"
	"html"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/http/httptest"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/go-logr/logr/funcr"
	authorizationv1 "k8s.io/api/authorization/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/clock"

	"github.com/workitem-operator/workitem-operator/internal/kube/auth"
	"github.com/workitem-operator/workitem-operator/internal/server/answers"
	"github.com/workitem-operator/workitem-operator/internal/server/board"
	"github.com/workitem-operator/workitem-operator/internal/server/signedlink"
	"github.com/workitem-operator/workitem-operator/internal/server/signin"
)

var (
	signingKey = []byte("simulated-signing-key-of-32-bytes")
	linkKeys   = signedlink.Keys{{Secret: signingKey}}
)

func readLinkKeys() (signedlink.Keys, error) { return linkKeys, nil }

// page is a response of the answer page or the team board.
type page struct {
	status int
	html   string
}

// browser requests a path. It submits form unless that is nil.
type browser func(path string, form url.Values) (page, error)

func newPageRequest(ctx context.Context, address string, form url.Values) (*http.Request, error) {
	if form == nil {
		return http.NewRequestWithContext(ctx, http.MethodGet, address, http.NoBody)
	}
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, address, strings.NewReader(form.Encode()))
	if err != nil {
		return nil, err
	}
	req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	return req, nil
}

// browseLinks returns a browser for the links in notifications.
func (s *session) browseLinks(ctx context.Context) browser {
	server := answers.Server{Keys: readLinkKeys, Reader: s, Writer: s, Clock: clock.RealClock{}}
	handler := server.Handler()
	return func(link string, form url.Values) (page, error) {
		req, err := newPageRequest(ctx, link, form)
		if err != nil {
			return page{}, err
		}
		response := httptest.NewRecorder()
		handler.ServeHTTP(response, req)
		return page{response.Code, response.Body.String()}, nil
	}
}

// allowAll grants every permission.
type allowAll struct{}

// Create implements auth.SubjectReviews.
func (allowAll) Create(
	context.Context, *authorizationv1.SubjectAccessReview, metav1.CreateOptions,
) (*authorizationv1.SubjectAccessReview, error) {
	return &authorizationv1.SubjectAccessReview{Status: authorizationv1.SubjectAccessReviewStatus{Allowed: true}}, nil
}

var addressPattern = regexp.MustCompile(`127\.0\.0\.1:\d+`)

// visitBoard runs the team board for one visit of a signed-in user. It cannot run for longer, because the fake clock
// stands still while a goroutine waits for the network.
func (s *session) visitBoard(ctx context.Context, visit func(browser) error) error {
	utc := zonedClock{zone: time.UTC}
	sessions, err := signin.New(signin.Options{
		URL: "http://localhost", Issuer: "https://login.invalid", ClientID: "board", ClientSecret: "simulated",
		UsernameClaim: "email", Prefix: "oidc:", SessionKey: signingKey, Clock: utc,
	})
	if err != nil {
		return err
	}
	signedIn := httptest.NewRecorder()
	if err := sessions.StartSession(signedIn, &signin.User{Name: "oidc:" + s.user.name}); err != nil {
		return err
	}
	addresses := make(chan string, 1)
	findAddress := func(_, line string) {
		if address := addressPattern.FindString(line); address != "" && len(addresses) == 0 {
			addresses <- address
		}
	}
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	stopped := make(chan error, 1)
	go func() {
		stopped <- board.ServeTeam(ctx, board.TeamOptions{
			Client: s, Clock: utc, Warn: func(string, error) {}, Address: "127.0.0.1:0",
			Sessions: sessions, SessionKey: signingKey, Reviewer: auth.New(nil, allowAll{}), Log: funcr.New(findAddress, funcr.Options{}),
		})
	}()
	select {
	case err := <-stopped:
		return fmt.Errorf("starting the board: %w", err)
	case address := <-addresses:
		err = visit(browseBoard(ctx, address, signedIn.Result().Cookies()))
	}
	stop()
	// If a connection is still closing, http.Server.Shutdown waits for a random time of about 1 ms. A longer, fixed wait
	// keeps that out of the fake clock, where it could round a retry up to the next second.
	time.Sleep(5 * time.Millisecond)
	return errors.Join(err, <-stopped)
}

func browseBoard(ctx context.Context, address string, cookies []*http.Cookie) browser {
	jar, _ := cookiejar.New(nil) // This cannot fail.
	c := &http.Client{Jar: jar, Transport: &http.Transport{DisableKeepAlives: true}}
	return func(path string, form url.Values) (page, error) {
		req, err := newPageRequest(ctx, "http://"+address+path, form)
		if err != nil {
			return page{}, err
		}
		for _, cookie := range cookies {
			req.AddCookie(cookie)
		}
		response, err := c.Do(req)
		if err != nil {
			return page{}, err
		}
		defer func() { _ = response.Body.Close() }()
		body, err := io.ReadAll(response.Body)
		return page{response.StatusCode, string(body)}, err
	}
}

var (
	formPattern      = regexp.MustCompile(`(?s)<form.*?</form>`)
	inputPattern     = regexp.MustCompile(`<input[^>]*>`)
	attributePattern = regexp.MustCompile(`([a-z-]+)="([^"]*)"`)
	newsPattern      = regexp.MustCompile(`(?s)<p class="news[^>]*>(.*?)</p>`)
	tagPattern       = regexp.MustCompile(`<[^>]*>`)
)

// readForm returns what a browser in a time zone submits when a button is selected, or nil if the page has no such button.
func (p page) readForm(button string, zone *time.Location) url.Values {
	forms := formPattern.FindAllString(p.html, -1)
	index := slices.IndexFunc(forms, func(form string) bool { return strings.Contains(form, `name="answer" value="`+button+`"`) })
	if index < 0 {
		return nil
	}
	values := url.Values{"answer": {button}}
	for _, input := range inputPattern.FindAllString(forms[index], -1) {
		attributes := map[string]string{}
		for _, match := range attributePattern.FindAllStringSubmatch(input, -1) {
			attributes[match[1]] = html.UnescapeString(match[2])
		}
		values.Set(attributes["name"], localizeInput(attributes, zone))
	}
	values.Set("zone", zone.String())
	return values
}

// localizeInput returns the value of a field. Like the page's script, it converts a default date to the browser's zone.
func localizeInput(attributes map[string]string, zone *time.Location) string {
	next := parseTimestamp(attributes["data-default"])
	if next.IsZero() {
		return attributes["value"]
	}
	_, offset := parseTimestamp(attributes["data-due"]).In(zone).Zone()
	return next.In(time.FixedZone("", offset)).Format(time.DateOnly)
}

// readNews returns the text of the page's first message.
func (p page) readNews() string {
	return html.UnescapeString(tagPattern.ReplaceAllString(findGroup(newsPattern, p.html), ""))
}

// findGroup returns the first group of the first match, or "".
func findGroup(pattern *regexp.Regexp, text string) string {
	if match := pattern.FindStringSubmatch(text); match != nil {
		return match[1]
	}
	return ""
}

// parseTimestamp returns zero for a text that is not a timestamp, such as the plugin's <none>.
func parseTimestamp(text string) time.Time {
	t, _ := time.Parse(time.RFC3339, text)
	return t
}
