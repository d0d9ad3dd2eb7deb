// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"context"
	"fmt"
	"image"
	"image/color"
	paint "image/draw"
	"image/png"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"github.com/chromedp/chromedp"

	"github.com/workitem-operator/workitem-operator/test/util/browser"
)

// Sizes in CSS pixels. cropHeight is the height of the screenshots in the README.
const (
	phone      = 362
	desktop    = 1200
	cropHeight = 840
)

// savePhoneView captures all views of a page, and saves the top of the light phone view for the README.
func savePhoneView(tab context.Context, url, name string) error {
	shots, err := captureViews(tab, url, name)
	if err != nil {
		return err
	}
	return save(cropTop(shots["phone-light"], 2*cropHeight), name+".png")
}

// cropTop returns the top of a picture, and pads a shorter one.
func cropTop(picture image.Image, height int) image.Image {
	top := image.NewNRGBA(image.Rect(0, 0, picture.Bounds().Dx(), height))
	paint.Draw(top, top.Bounds(), image.White, image.Point{}, paint.Src)
	paint.Draw(top, top.Bounds(), picture, image.Point{}, paint.Src)
	return top
}

// views are the display settings for screenshots.
var views = map[string]browser.View{
	"phone-light": {Width: phone, Scale: 2}, "phone-dark": {Width: phone, Scale: 2, Dark: true},
	"desktop-light": {Width: desktop, Scale: 1}, "desktop-dark": {Width: desktop, Scale: 1, Dark: true},
}

// captureViews takes a screenshot of a page in each view and saves them in bin for developers.
func captureViews(tab context.Context, url, name string) (map[string]image.Image, error) {
	shots := map[string]image.Image{}
	for viewName, view := range views {
		view.Zone = "Europe/Berlin"
		if err := chromedp.Do(tab, browser.SetView(view), chromedp.Navigate(url)); err != nil {
			return nil, err
		}
		raw, err := chromedp.Run(tab, chromedp.FullScreenshot(100)) // Quality 100 selects PNG.
		if err != nil {
			return nil, err
		}
		if err := os.WriteFile(filepath.Join("bin", name+"-"+viewName+".png"), raw, 0o600); err != nil {
			return nil, err
		}
		shots[viewName], err = png.Decode(bytes.NewReader(raw))
		if err != nil {
			return nil, fmt.Errorf("reading a picture: %w", err)
		}
	}
	return shots, nil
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
	const colours = 256
	counts := map[color.Color]int{}
	bounds := picture.Bounds()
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
