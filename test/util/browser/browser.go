// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package browser drives a headless Chromium: it opens pages, sends keyboard input and takes screenshots. It uses the
// DevTools protocol over two pipes, so that no other process can reach the browser.
package browser

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"time"
)

// Find returns the path of chromium. ok is false if it is not installed.
func Find() (path string, ok bool) {
	path, err := exec.LookPath("chromium")
	return path, err == nil
}

// Browser is a Chromium with one page. It is not safe for concurrent use.
type Browser struct {
	cmd     *exec.Cmd
	in      io.WriteCloser
	out     *bufio.Reader
	session string
	last    int
	// loaded counts the pages that were loaded.
	loaded int
	// consoleErrors holds the events that Chromium shows as errors in its console.
	consoleErrors []string
}

// Start starts a browser with a new profile under dir. It runs until ctx is done or Close is called.
func Start(ctx context.Context, path, dir string) (*Browser, error) {
	profile, err := os.MkdirTemp(dir, "profile")
	if err != nil {
		return nil, fmt.Errorf("creating a profile: %w", err)
	}
	args := []string{
		"--headless", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking", "--disable-component-update",
		"--disable-sync", "--hide-scrollbars", "--remote-debugging-pipe", "--user-data-dir=" + profile,
	}
	if os.Geteuid() == 0 {
		args = append(args, "--no-sandbox") // Chromium does not start as root otherwise.
	}
	theirIn, in, err := os.Pipe()
	if err != nil {
		return nil, fmt.Errorf("creating a pipe: %w", err)
	}
	out, theirOut, err := os.Pipe()
	if err != nil {
		return nil, fmt.Errorf("creating a pipe: %w", err)
	}
	b := &Browser{cmd: exec.CommandContext(ctx, path, args...), in: in, out: bufio.NewReader(out)}
	b.cmd.ExtraFiles = []*os.File{theirIn, theirOut} // Chromium expects them as 3 and 4.
	// Chromium's child processes outlive it briefly and write to the profile. They inherit this pipe, so Wait waits for them.
	b.cmd.Stderr, b.cmd.WaitDelay = io.Discard, time.Minute
	err = b.cmd.Start()
	if err = errors.Join(err, theirIn.Close(), theirOut.Close()); err != nil {
		return nil, fmt.Errorf("starting chromium: %w", err)
	}
	if err := b.createPage(); err != nil {
		b.Close()
		return nil, err
	}
	return b, nil
}

// Close stops the browser.
func (b *Browser) Close() {
	_ = b.in.Close()
	_ = b.cmd.Process.Kill()
	_ = b.cmd.Wait() // It was killed.
}

// createPage creates the page and attaches to it.
func (b *Browser) createPage() error {
	var target struct {
		ID string `json:"targetId"`
	}
	if err := b.runCommand("Target.createTarget", map[string]any{"url": "about:blank"}, &target); err != nil {
		return err
	}
	var session struct {
		ID string `json:"sessionId"`
	}
	if err := b.runCommand("Target.attachToTarget", map[string]any{"targetId": target.ID, "flatten": true}, &session); err != nil {
		return err
	}
	b.session = session.ID
	return errors.Join(b.runCommand("Page.enable", nil, nil), b.runCommand("Runtime.enable", nil, nil), b.runCommand("Log.enable", nil, nil))
}

// message is a DevTools message: the result of a command, or an event.
type message struct {
	ID     int             `json:"id"`
	Method string          `json:"method"`
	Params json.RawMessage `json:"params"`
	Result json.RawMessage `json:"result"`
	Error  *struct {
		Message string `json:"message"`
	} `json:"error"`
}

// readMessage reads the next message from the browser.
func (b *Browser) readMessage() (message, error) {
	raw, err := b.out.ReadBytes(0)
	if err != nil {
		return message{}, fmt.Errorf("chromium has exited: %w", err)
	}
	var a message
	if err := json.Unmarshal(raw[:len(raw)-1], &a); err != nil {
		return message{}, fmt.Errorf("decoding a message from chromium: %w", err)
	}
	if a.Method == "Page.loadEventFired" {
		b.loaded++
	}
	if isConsoleError(a) {
		b.consoleErrors = append(b.consoleErrors, string(a.Params))
	}
	return a, nil
}

// isConsoleError reports whether an event is an uncaught exception or a logged error, such as a violation of the
// Content-Security-Policy.
func isConsoleError(event message) bool {
	if event.Method != "Log.entryAdded" && event.Method != "Runtime.consoleAPICalled" {
		return event.Method == "Runtime.exceptionThrown"
	}
	var params struct {
		Type  string `json:"type"`
		Entry struct {
			Level string `json:"level"`
		} `json:"entry"`
	}
	return json.Unmarshal(event.Params, &params) != nil || params.Type == "error" || params.Entry.Level == "error"
}

// ConsoleErrors returns the errors of all pages up to the last command.
func (b *Browser) ConsoleErrors() []string { return b.consoleErrors }

// DisableScripts turns off the JavaScript of the pages that are opened later. Evaluate still works.
func (b *Browser) DisableScripts() error {
	return b.runCommand("Emulation.setScriptExecutionDisabled", map[string]any{"value": true}, nil)
}

// runCommand sends a command and waits for its result.
func (b *Browser) runCommand(method string, params, result any) error {
	b.last++
	command, err := json.Marshal(map[string]any{"id": b.last, "method": method, "params": params, "sessionId": b.session})
	if b.session == "" {
		command, err = json.Marshal(map[string]any{"id": b.last, "method": method, "params": params})
	}
	if err != nil {
		return fmt.Errorf("%s: %w", method, err)
	}
	if _, err := b.in.Write(append(command, 0)); err != nil {
		return fmt.Errorf("%s: %w", method, err)
	}
	for {
		a, err := b.readMessage()
		switch {
		case err != nil:
			return err
		case a.ID != b.last:
		case a.Error != nil:
			return fmt.Errorf("%s: %s", method, a.Error.Message)
		case result == nil:
			return nil
		default:
			return json.Unmarshal(a.Result, result)
		}
	}
}

// awaitLoad runs an action that loads a page, and waits for the load event.
func (b *Browser) awaitLoad(action func() error) error {
	before := b.loaded
	if err := action(); err != nil {
		return err
	}
	for b.loaded == before {
		if _, err := b.readMessage(); err != nil {
			return err
		}
	}
	return nil
}

// Open opens a page.
func (b *Browser) Open(url string) error {
	return b.awaitLoad(func() error {
		var result struct {
			Problem string `json:"errorText"`
		}
		if err := b.runCommand("Page.navigate", map[string]any{"url": url}, &result); err != nil {
			return err
		}
		if result.Problem != "" {
			return fmt.Errorf("opening %s: %s", url, result.Problem)
		}
		return nil
	})
}

// Evaluate runs a script in the page and decodes its value into result. It awaits a returned promise.
func (b *Browser) Evaluate(script string, result any) error {
	var out struct {
		Result struct {
			Value json.RawMessage `json:"value"`
		} `json:"result"`
		Exception *struct {
			Text string `json:"text"`
		} `json:"exceptionDetails"`
	}
	if err := b.runCommand("Runtime.evaluate", map[string]any{"expression": script, "returnByValue": true, "awaitPromise": true}, &out); err != nil {
		return err
	}
	if out.Exception != nil {
		return fmt.Errorf("%s: %s", script, out.Exception.Text)
	}
	if result == nil || len(out.Result.Value) == 0 {
		return nil
	}
	return json.Unmarshal(out.Result.Value, result)
}

// Text returns the visible text of the page.
func (b *Browser) Text() (text string, err error) {
	err = b.Evaluate("document.body.innerText", &text)
	return text, err
}

// Type writes into the element that has the focus.
func (b *Browser) Type(text string) error {
	return b.runCommand("Input.insertText", map[string]any{"text": text}, nil)
}

// keys maps the keys that Press supports to their key codes.
var keys = map[string]int{"Tab": 9, "Enter": 13}

// Press presses a key: Tab, or Enter.
func (b *Browser) Press(key string) error {
	params := map[string]any{"type": "keyDown", "key": key, "code": key, "windowsVirtualKeyCode": keys[key]}
	if key == "Enter" {
		params["text"] = "\r"
	}
	if err := b.runCommand("Input.dispatchKeyEvent", params, nil); err != nil {
		return err
	}
	return b.runCommand("Input.dispatchKeyEvent", map[string]any{"type": "keyUp", "key": key, "code": key, "windowsVirtualKeyCode": keys[key]}, nil)
}

// Submit presses Enter to submit a form, and waits for the next page.
func (b *Browser) Submit() error { return b.awaitLoad(func() error { return b.Press("Enter") }) }

// View describes the emulated display.
type View struct {
	// Width is the window width in pixels, and Scale the device scale factor.
	Width int
	Scale float64
	// Dark selects the dark colour scheme.
	Dark bool
	// Zone is the emulated time zone. Empty means the machine's.
	Zone string
}

// SetView applies a view to the open page and to later ones.
func (b *Browser) SetView(v View) error {
	scheme := map[bool]string{false: "light", true: "dark"}[v.Dark]
	return errors.Join(
		b.runCommand("Emulation.setDeviceMetricsOverride", map[string]any{"width": v.Width, "height": 400, "deviceScaleFactor": v.Scale, "mobile": v.Width < 600}, nil),
		b.runCommand("Emulation.setEmulatedMedia", map[string]any{"features": []map[string]string{{"name": "prefers-color-scheme", "value": scheme}}}, nil),
		b.runCommand("Emulation.setTimezoneOverride", map[string]any{"timezoneId": v.Zone}, nil),
	)
}

// Screenshot returns a PNG screenshot of the whole page.
func (b *Browser) Screenshot() ([]byte, error) {
	var layout struct {
		Size struct{ Width, Height float64 } `json:"cssContentSize"`
	}
	if err := b.runCommand("Page.getLayoutMetrics", nil, &layout); err != nil {
		return nil, err
	}
	var shot struct {
		Data []byte `json:"data"`
	}
	err := b.runCommand("Page.captureScreenshot", map[string]any{
		"format": "png", "captureBeyondViewport": true,
		"clip": map[string]any{"x": 0, "y": 0, "width": layout.Size.Width, "height": layout.Size.Height, "scale": 1},
	}, &shot)
	return shot.Data, err
}
