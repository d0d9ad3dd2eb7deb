// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package browser starts a headless Chromium for chromedp, and has the helpers that several callers need.
package browser

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/workitem-operator/workitem-operator/test/util/prerequisite"
)

var errNotInstalled = errors.New("chromium is not on PATH: run make test-tools")

// disabledFeatures has the popups of the address bar, which even a headless browser renders. That more than doubles the CPU time
// of a start.
const disabledFeatures = "Translate,WebUIOmniboxPopup,WebUIOmniboxAimPopup"

// Start starts a browser and returns the chromedp context of its tab. stop ends the browser and removes its files.
//
// chromedp connects over pipes, so no other process can reach the browser and the start has no timeout. It adds
// --no-sandbox only for root, where Chromium does not start otherwise.
func Start(ctx context.Context, options ...chromedp.ExecAllocatorOption) (tab context.Context, stop func() error, err error) {
	path, err := exec.LookPath("chromium")
	if err != nil {
		return nil, nil, errNotInstalled
	}
	// Chromium creates a Unix socket here, and the path of testing.T.TempDir can be too long for one.
	dir, err := os.MkdirTemp("", "browser")
	if err != nil {
		return nil, nil, fmt.Errorf("creating a profile: %w", err)
	}
	var stderr bytes.Buffer
	tab, cancel := chromedp.NewContext(ctx, chromedp.WithAllocatorOptions(
		chromedp.ExecPath(path), chromedp.UserDataDir(dir),
		chromedp.Env("TMPDIR="+dir), // Chromium does not remove its temporary files when it is killed.
		chromedp.Flag("disable-gpu", true), chromedp.Flag("disable-quic", true), chromedp.Flag("disable-sync", true),
		chromedp.Flag("disable-background-networking", true), chromedp.Flag("disable-component-update", true),
		chromedp.Flag("disable-features", disabledFeatures),
		// Chromium's child processes outlive it briefly and write to the profile. They inherit this pipe, so cancel waits for them.
		chromedp.ModifyCmdFunc(func(cmd *exec.Cmd) { cmd.Stderr, cmd.WaitDelay = &stderr, time.Minute }),
	), chromedp.WithAllocatorOptions(options...))
	stop = func() error {
		cancel()
		return os.RemoveAll(dir)
	}
	if err := chromedp.Do(tab); err != nil {
		err = errors.Join(err, stop())
		return nil, nil, fmt.Errorf("starting chromium: %w\n%s", err, &stderr)
	}
	return tab, stop, nil
}

// StartForTest starts a browser that runs until the test ends. Chromium is a prerequisite of the test.
func StartForTest(t *testing.T, options ...chromedp.ExecAllocatorOption) context.Context {
	t.Helper()
	tab, stop, err := Start(t.Context(), options...)
	if errors.Is(err, errNotInstalled) {
		prerequisite.SkipOrFailf(t, "%v", err)
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := stop(); err != nil {
			t.Error(err)
		}
	})
	return tab
}

// Do runs actions, and ends the test if one fails.
func Do(tab context.Context, t *testing.T, actions ...chromedp.Action[chromedp.Void]) {
	t.Helper()
	if err := chromedp.Do(tab, actions...); err != nil {
		t.Fatal(err)
	}
}

// Evaluate returns the value of a script or of its promise, and ends the test if the script fails. The script must not
// leave the page, because Chromium discards its result if the next page loads first. Use Submit or a chromedp action for that.
func Evaluate[T any](tab context.Context, t *testing.T, script string) T {
	t.Helper()
	value, err := chromedp.Run(tab, chromedp.Evaluate[T](script, chromedp.EvalAwaitPromise))
	if err != nil {
		t.Fatalf("%s: %v", script, err)
	}
	return value
}

// Submit presses Enter on the focused link or form, and waits for the next page.
func Submit(tab context.Context, t *testing.T) {
	t.Helper()
	if _, err := chromedp.RunResponse(tab, chromedp.KeyEvent(kb.Enter)); err != nil {
		t.Fatal(err)
	}
}

// BackForwardCache returns an option that turns the back/forward cache on or off. If it is on, a machine that is slow or short of
// memory evicts no page.
func BackForwardCache(isOn bool) chromedp.ExecAllocatorOption {
	if isOn {
		return chromedp.Flag("disable-features", disabledFeatures+",BackForwardCacheEntryTimeout,BackForwardCacheMemoryControls")
	}
	return chromedp.Flag("disable-back-forward-cache", true)
}

// CountRestores returns an action after which the tab counts, in sessionStorage.restores, its pages from the back/forward cache.
func CountRestores() chromedp.Action[chromedp.Void] {
	const script = `addEventListener("pageshow", event => {
		if (event.persisted) sessionStorage.restores = Number(sessionStorage.restores ?? 0) + 1;
	})`
	return chromedp.Func(func(ctx context.Context, tab *chromedp.Target) error {
		_, err := cdp.Call(ctx, tab, page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{Source: script})
		return err
	})
}

// GoBack presses Back, and waits for the earlier page. Unlike chromedp.NavigateBack, it does not need a load event, which a page
// from the back/forward cache lacks.
func GoBack(tab context.Context, t *testing.T) {
	t.Helper()
	left := Evaluate[string](tab, t, "navigation.currentEntry.key")
	_, _ = chromedp.Run(tab, chromedp.Evaluate[chromedp.Void]("history.back()")) // The next page can discard the result.
	const loadedEntry = `document.readyState === "complete" ? navigation.currentEntry.key : ""`
	err := wait.PollUntilContextTimeout(tab, 20*time.Millisecond, 2*time.Minute, true, func(ctx context.Context) (bool, error) {
		shown, err := chromedp.Run(ctx, chromedp.Evaluate[string](loadedEntry))
		return err == nil && shown != "" && shown != left, nil // A script fails while the page is replaced.
	})
	if err != nil {
		t.Fatalf("going back: %v", err)
	}
}

// SetCookies returns an action that stores cookies for an address.
func SetCookies(address string, cookies []*http.Cookie) chromedp.Action[chromedp.Void] {
	var params network.SetCookiesParams
	for _, cookie := range cookies {
		params.Cookies = append(params.Cookies, &network.CookieParam{Name: cookie.Name, Value: cookie.Value, URL: address})
	}
	return chromedp.Func(func(ctx context.Context, tab *chromedp.Target) error {
		_, err := cdp.Call(ctx, tab, network.SetCookies, params)
		return err
	})
}

// DisableScripts returns an action that turns off the scripts of pages. Evaluate still works.
func DisableScripts() chromedp.Action[chromedp.Void] {
	return chromedp.Func(func(ctx context.Context, tab *chromedp.Target) error {
		_, err := cdp.Call(ctx, tab, emulation.SetScriptExecutionDisabled, emulation.SetScriptExecutionDisabledParams{Value: true})
		return err
	})
}

// ClearCookies returns an action that deletes the cookies of all sites.
func ClearCookies() chromedp.Action[chromedp.Void] {
	return chromedp.Func(func(ctx context.Context, tab *chromedp.Target) error {
		_, err := cdp.Call(ctx, tab, network.ClearBrowserCookies, cdp.Empty{})
		return err
	})
}

// View describes the emulated display.
type View struct {
	// Width is the window width in pixels, and Scale the device scale factor.
	Width int64
	Scale float64
	// Dark selects the dark color scheme.
	Dark bool
	// Zone is the emulated time zone. Empty means the machine's.
	Zone string
}

// SetView returns an action that applies a view to the open page and to later ones.
func SetView(v View) chromedp.Action[chromedp.Void] {
	scheme := &emulation.MediaFeature{Name: "prefers-color-scheme", Value: "light"}
	if v.Dark {
		scheme.Value = "dark"
	}
	return chromedp.Func(func(ctx context.Context, tab *chromedp.Target) error {
		_, sizeErr := cdp.Call(ctx, tab, emulation.SetDeviceMetricsOverride,
			emulation.SetDeviceMetricsOverrideParams{Width: v.Width, Height: 400, DeviceScaleFactor: v.Scale, Mobile: v.Width < 600})
		_, schemeErr := cdp.Call(ctx, tab, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Features: []*emulation.MediaFeature{scheme}})
		_, zoneErr := cdp.Call(ctx, tab, emulation.SetTimezoneOverride, emulation.SetTimezoneOverrideParams{TimezoneID: v.Zone})
		return errors.Join(sizeErr, schemeErr, zoneErr)
	})
}
