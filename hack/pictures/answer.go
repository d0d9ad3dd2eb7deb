// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"image"
	"image/color"
	paint "image/draw"
	"image/png"
	"maps"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/go-logr/logr"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/clock"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/server/answers"
	"github.com/workitem-operator/workitem-operator/internal/server/signedlink"
	"github.com/workitem-operator/workitem-operator/test/util/browser"
)

const (
	phone, desktop = 362, 900
	// phoneGap is the gap between two phone screenshots, and cropHeight is their height in the README, in CSS pixels.
	phoneGap, cropHeight = 16, 700
)

// singleItemReader is a client.Reader with a single item.
type singleItemReader struct{ item *v1alpha1.WorkItem }

// Get implements client.Reader.
func (o singleItemReader) Get(_ context.Context, _ client.ObjectKey, obj client.Object, _ ...client.GetOption) error {
	item, ok := obj.(*v1alpha1.WorkItem)
	if !ok {
		return errors.New("only WorkItems are supported")
	}
	o.item.DeepCopyInto(item)
	return nil
}

// List implements client.Reader.
func (singleItemReader) List(context.Context, client.ObjectList, ...client.ListOption) error {
	return errors.New("List is not supported")
}

// newReleaseItem returns an unacknowledged item, five minutes after its due time.
func newReleaseItem(due time.Time) *v1alpha1.WorkItem {
	at := func(after time.Duration) *metav1.Time { return &metav1.Time{Time: due.Add(after)} }
	sentIntent := func(provider string) v1alpha1.Intent {
		return v1alpha1.Intent{Transition: v1alpha1.TransitionOverdue, ProviderName: provider, TransitionTime: at(time.Second), Phase: v1alpha1.NotificationSent, Occurrence: 1}
	}
	return &v1alpha1.WorkItem{
		ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "approve-release-4-2", UID: "5d0c3a52-8f0e-4f3b-9a53-0d6f3a1c9e10", Generation: 1},
		Spec: v1alpha1.WorkItemSpec{
			Title: "Approve release 4.2 of the shop", Description: "All checks have passed. The window closes at 18:00.", DueTime: at(0),
			Assignee: "ada", Priority: v1alpha1.PriorityHigh, State: v1alpha1.StateActive,
			Links:  []v1alpha1.Link{{Title: "Release notes", URL: "https://example.com/releases/4.2"}},
			Notify: []v1alpha1.NotifyTarget{{ProviderName: "release-chat"}, {ProviderName: "mail"}},
			Escalations: []v1alpha1.EscalationStep{
				{After: metav1.Duration{Duration: 30 * time.Minute}, Notify: []v1alpha1.NotifyTarget{{ProviderName: "head-of-shop"}}},
			},
		},
		Status: v1alpha1.WorkItemStatus{
			Phase: v1alpha1.PhaseOverdue, Occurrence: 1, OverdueTime: at(0), OccurrenceTime: at(time.Second), ObservedGeneration: 1,
			Notifications: []v1alpha1.Intent{sentIntent("mail"), sentIntent("release-chat")},
		},
	}
}

// drawActionPage takes screenshots of the action page: two phones for the README, and more views in bin for developers.
func drawActionPage(ctx context.Context, chromium string) error {
	due := time.Date(2027, 3, 1, 16, 0, 0, 0, time.UTC)
	item := newReleaseItem(due)
	keys := signedlink.Keys{{Secret: []byte(strings.Repeat("k", 32))}}
	server := answers.Server{Options: answers.Options{
		Keys: func() (signedlink.Keys, error) { return keys, nil }, Reader: singleItemReader{item}, Clock: fixedClock{clock.RealClock{}, clocktesting.NewFakePassiveClock(due.Add(5 * time.Minute))}, Log: logr.Discard(),
	}}
	served := httptest.NewServer(server.Handler())
	defer served.Close()
	grant := signedlink.Grant{Namespace: item.Namespace, Name: item.Name, UID: string(item.UID), Occurrence: 1, Provider: "mail", Since: due}

	dir, err := os.MkdirTemp("", "pictures")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(dir) }()
	window, err := browser.Start(ctx, chromium, dir)
	if err != nil {
		return err
	}
	defer window.Close()
	shots, err := captureViews(window, served.URL+"/a/"+grant.Token(keys), "answer")
	if err != nil {
		return err
	}
	return save(joinSideBySide(shots["phone-light"], shots["phone-dark"]), "answer.png")
}

// views are the display settings for screenshots.
var views = map[string]browser.View{
	"phone-light": {Width: phone, Scale: 2}, "phone-dark": {Width: phone, Scale: 2, Dark: true},
	"desktop-light": {Width: desktop, Scale: 1}, "desktop-dark": {Width: desktop, Scale: 1, Dark: true},
}

// captureViews takes a screenshot of a page in each view and saves them in bin for developers.
func captureViews(window *browser.Browser, url, name string) (map[string]image.Image, error) {
	shots := map[string]image.Image{}
	for viewName, view := range views {
		view.Zone = "Europe/Berlin"
		if err := errors.Join(window.SetView(view), window.Open(url)); err != nil {
			return nil, err
		}
		raw, err := window.Screenshot()
		if err != nil {
			return nil, err
		}
		if err := os.WriteFile(filepath.Join("bin", name+"-"+viewName+".png"), raw, 0o600); err != nil {
			return nil, err
		}
		if shots[viewName], err = png.Decode(bytes.NewReader(raw)); err != nil {
			return nil, fmt.Errorf("reading a picture: %w", err)
		}
	}
	return shots, nil
}

// fixedClock is a fixed clock.
type fixedClock struct {
	clock.WithTicker
	at clock.PassiveClock
}

// Now implements clock.PassiveClock.
func (c fixedClock) Now() time.Time { return c.at.Now() }

// joinSideBySide places the top parts of two images next to each other.
func joinSideBySide(left, right image.Image) image.Image {
	at, totalHeight := left.Bounds().Dx()+2*phoneGap, 2*cropHeight
	both := image.NewNRGBA(image.Rect(0, 0, at+right.Bounds().Dx(), totalHeight))
	paint.Draw(both, image.Rect(0, 0, left.Bounds().Dx(), totalHeight), left, image.Point{}, paint.Src)
	paint.Draw(both, image.Rect(at, 0, both.Bounds().Dx(), totalHeight), right, image.Point{}, paint.Src)
	return both
}

// save writes a picture for the README.
func save(picture image.Image, name string) error {
	var out bytes.Buffer
	encoder := png.Encoder{CompressionLevel: png.BestCompression}
	if err := encoder.Encode(&out, reducePalette(picture)); err != nil {
		return fmt.Errorf("writing %s: %w", name, err)
	}
	path := filepath.Join(images, name)
	if err := os.WriteFile(path, out.Bytes(), 0o644); err != nil { //nolint:gosec // The picture is public.
		return err
	}
	fmt.Printf("%s: %d kB\n", path, out.Len()/1000)
	return nil
}

// reducePalette reduces an image to its most frequent colours. The others come from anti-aliased text.
func reducePalette(picture image.Image) image.Image {
	const colours = 64
	counts, bounds := map[color.Color]int{}, picture.Bounds()
	for y := bounds.Min.Y; y < bounds.Max.Y; y++ {
		for x := bounds.Min.X; x < bounds.Max.X; x++ {
			counts[picture.At(x, y)]++
		}
	}
	frequent := slices.SortedFunc(maps.Keys(counts), func(a, b color.Color) int { return counts[b] - counts[a] })
	out := image.NewPaletted(bounds, color.Palette(frequent[:min(len(frequent), colours)]))
	paint.Draw(out, bounds, picture, bounds.Min, paint.Src)
	return out
}
