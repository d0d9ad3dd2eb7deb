// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Command pictures creates the screenshots for the README: the answer page, and the email and Slack messages that
// the last "make demo" saved in bin/notifications. With the argument board, it captures the local board and the
// team board. With outage, it captures the dashboard for the outage that "make picture-outage"
// recorded. It requires chromium.
package main

import (
	"bytes"
	"context"
	"embed"
	"encoding/json"
	"errors"
	"fmt"
	"html/template"
	"net/http"
	"net/http/httptest"
	"net/mail"
	"os"
	"path/filepath"

	"github.com/workitem-operator/workitem-operator/test/util/browser"
	"github.com/workitem-operator/workitem-operator/test/util/channels"
)

const (
	messagesDir = "bin/notifications"
	images      = "docs/images"
)

//go:embed page.html outage.html
var sources embed.FS

var pages = template.Must(template.ParseFS(sources, "*.html"))

// mailMessage is an email as a mail client shows it.
type mailMessage struct{ Subject, From, To, HTML string }

// element is a block of a Slack message, or an element of a block.
type element struct {
	Type, Text, URL, Fallback string
	Style                     map[string]bool
	Elements                  []element
}

// post is a message in Slack.
type post struct {
	Thread string `json:"thread_ts"`
	Blocks []element
}

// content is the input of the page template.
type content struct {
	Mail  *mailMessage
	Posts []post
}

func main() {
	if err := run(context.Background()); err != nil {
		fmt.Fprintln(os.Stderr, "pictures:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context) (err error) {
	tab, stop, err := browser.Start(ctx)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, stop()) }()
	if len(os.Args) > 1 {
		switch os.Args[1] {
		case "outage":
			return drawOutage(tab)
		case "board":
			return drawBoard(tab)
		}
	}
	return errors.Join(drawActionPage(tab), drawMessages(tab))
}

// drawMessages takes screenshots of the email and the Slack thread that the demo saved.
func drawMessages(tab context.Context) error {
	received, err := readMail(filepath.Join(messagesDir, "email-1.eml"))
	if err != nil {
		return err
	}
	chat := content{Posts: make([]post, 2)}
	for i := range chat.Posts {
		raw, err := os.ReadFile(filepath.Join(messagesDir, fmt.Sprintf("slack-%d.json", i+1)))
		if err == nil {
			err = json.Unmarshal(raw, &chat.Posts[i])
		}
		if err != nil {
			return fmt.Errorf("run make demo first: %w", err)
		}
	}
	mailPage := servePage("page.html", content{Mail: received})
	chatPage := servePage("page.html", chat)
	defer mailPage.Close()
	defer chatPage.Close()
	return errors.Join(savePhoneView(tab, mailPage.URL, "email"), savePhoneView(tab, chatPage.URL, "slack"))
}

// drawOutage draws the recording of test/observability.
func drawOutage(tab context.Context) error {
	raw, err := os.ReadFile("bin/outage.json")
	if err != nil {
		return fmt.Errorf("run make picture-outage: %w", err)
	}
	var recording any
	if err := json.Unmarshal(raw, &recording); err != nil {
		return fmt.Errorf("reading the recording: %w", err)
	}
	page := servePage("outage.html", recording)
	defer page.Close()
	shots, err := captureViews(tab, page.URL, "outage")
	if err != nil {
		return err
	}
	return save(shots["desktop-light"], "outage.png")
}

func readMail(file string) (*mailMessage, error) {
	raw, err := os.ReadFile(file) //nolint:gosec // The name is a constant.
	if err != nil {
		return nil, fmt.Errorf("run make demo first: %w", err)
	}
	m, err := mail.ReadMessage(bytes.NewReader(raw))
	if err != nil {
		return nil, fmt.Errorf("reading %s: %w", file, err)
	}
	subject, _, html := channels.ReadMail(m)
	return &mailMessage{Subject: subject, From: m.Header.Get("From"), To: m.Header.Get("To"), HTML: html}, nil
}

// servePage serves a page template on a local port.
func servePage(page string, data any) *httptest.Server {
	return httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		if err := pages.ExecuteTemplate(w, page, data); err != nil {
			fmt.Fprintln(os.Stderr, "pictures:", err)
		}
	}))
}
