// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Command pictures creates the screenshots for the README: the action page, and the e-mail and Slack messages that
// the last "make demo" saved in bin/notifications. With the argument board, it captures "kubectl workitem board" for
// docs/reference/cli.md. With outage, it captures the dashboard for the outage that "make picture-outage" recorded. It
// requires chromium.
package main

import (
	"bytes"
	"context"
	"embed"
	"encoding/json"
	"errors"
	"fmt"
	"html/template"
	"net/mail"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"

	"github.com/workitem-operator/workitem-operator/test/util/channels"
)

const (
	messagesDir = "bin/notifications"
	images      = "docs/images"
	// width is the width of an image in the README, in pixels.
	width = 740
)

//go:embed page.html outage.html
var sources embed.FS

var (
	pages = template.Must(template.ParseFS(sources, "*.html"))
	// height matches the height that the page reports once it has loaded.
	height = regexp.MustCompile(`<title>(\d+)</title>`)
)

// mailMessage is an e-mail as a mail client shows it.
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

func run(ctx context.Context) error {
	browser, err := exec.LookPath("chromium")
	if err != nil {
		return fmt.Errorf("install chromium first: %w", err)
	}
	if len(os.Args) > 1 {
		switch os.Args[1] {
		case "outage":
			return drawOutage(ctx, browser)
		case "board":
			return drawBoard(ctx, browser)
		}
	}
	if err := drawActionPage(ctx, browser); err != nil {
		return err
	}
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
	return errors.Join(draw(ctx, browser, "page.html", content{Mail: received}, "e-mail.png"), draw(ctx, browser, "page.html", chat, "chat.png"))
}

// drawOutage draws the recording of test/observability.
func drawOutage(ctx context.Context, browser string) error {
	raw, err := os.ReadFile("bin/outage.json")
	if err != nil {
		return fmt.Errorf("run make picture-outage: %w", err)
	}
	var recording any
	if err := json.Unmarshal(raw, &recording); err != nil {
		return fmt.Errorf("reading the recording: %w", err)
	}
	return draw(ctx, browser, "outage.html", recording, "outage.png")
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

// draw writes a screenshot as high as its content. It runs the browser twice, first to measure the height.
func draw(ctx context.Context, browser, page string, data any, name string) error {
	dir, err := os.MkdirTemp("", "pictures")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(dir) }()
	var html bytes.Buffer
	if err := pages.ExecuteTemplate(&html, page, data); err != nil {
		return fmt.Errorf("filling the page: %w", err)
	}
	file := filepath.Join(dir, "page.html")
	if err := os.WriteFile(file, html.Bytes(), 0o600); err != nil {
		return err
	}
	runBrowser := func(pageHeight string, more ...string) ([]byte, error) {
		args := slices.Concat([]string{
			"--headless", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking", "--disable-component-update",
			"--disable-sync", "--hide-scrollbars", "--force-device-scale-factor=2", "--user-data-dir=" + filepath.Join(dir, "profile"),
			fmt.Sprintf("--window-size=%d,%s", width, pageHeight),
		}, more, []string{"file://" + file})
		if os.Geteuid() == 0 {
			args = append([]string{"--no-sandbox"}, args...) // Chromium does not start as root otherwise.
		}
		out, err := exec.CommandContext(ctx, browser, args...).Output() //nolint:gosec // The arguments are this program's own.
		if err != nil {
			return nil, fmt.Errorf("running chromium: %w", err)
		}
		return out, nil
	}
	dom, err := runBrowser("1000", "--dump-dom")
	if err != nil {
		return err
	}
	pageHeight := height.FindSubmatch(dom)
	if pageHeight == nil {
		return errors.New("the page did not say how high it is")
	}
	picture := filepath.Join(images, name)
	if _, err := runBrowser(string(pageHeight[1]), "--screenshot="+picture); err != nil {
		return err
	}
	info, err := os.Stat(picture)
	if err != nil {
		return err
	}
	fmt.Printf("%s: %d kB\n", picture, info.Size()/1000)
	return nil
}
