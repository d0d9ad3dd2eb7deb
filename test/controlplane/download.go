// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package controlplane

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"runtime"
	"strings"
	"time"

	"github.com/go-logr/logr"
	"sigs.k8s.io/controller-runtime/tools/setup-envtest/remote"
	envteststore "sigs.k8s.io/controller-runtime/tools/setup-envtest/store"
	"sigs.k8s.io/controller-runtime/tools/setup-envtest/versions"
)

// downloader fetches envtest release archives with the packages of setup-envtest. The download built into
// envtest.Environment has no timeout and cannot be cancelled.
type downloader struct {
	client remote.HTTPClient
	// indexTimeout is short, so that the next source is tried soon behind a firewall that drops packets.
	indexTimeout   time.Duration
	archiveTimeout time.Duration
}

func newDownloader() downloader {
	return downloader{indexTimeout: 5 * time.Second, archiveTimeout: 10 * time.Minute}
}

// fetch fills dir with the binaries of a Kubernetes version.
func (d downloader) fetch(ctx context.Context, kubernetesVersion, dir string) error {
	spec, err := versions.FromExpr(strings.TrimPrefix(kubernetesVersion, "v"))
	if err != nil {
		return fmt.Errorf("parsing the version: %w", err)
	}
	item := envteststore.Item{Version: *spec.AsConcrete(), Platform: versions.Platform{OS: runtime.GOOS, Arch: runtime.GOARCH}}
	archive, err := d.downloadArchive(ctx, item)
	if err != nil {
		return err
	}
	staging, err := newStaging(dir)
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(staging) }()

	unpacker := envteststore.NewAt(staging)
	if err := unpacker.Add(logr.NewContext(ctx, logr.Discard()), item, archive); err != nil {
		return fmt.Errorf("unpacking the archive: %w", err)
	}
	unpacked, err := unpacker.Path(item)
	if err := errors.Join(err, os.Chmod(unpacked, 0o700)); err != nil {
		return fmt.Errorf("opening the unpacked archive: %w", err)
	}
	return publish(unpacked, dir, binaries[:]...)
}

// downloadArchive returns an archive whose digest matches the release index.
func (d downloader) downloadArchive(ctx context.Context, item envteststore.Item) (*bytes.Buffer, error) {
	platform := versions.PlatformItem{Platform: item.Platform}
	indexCtx, cancel := context.WithTimeout(ctx, d.indexTimeout)
	defer cancel()
	if err := d.client.FetchSum(indexCtx, item.Version, &platform); err != nil {
		return nil, fmt.Errorf("reading the release index: %w", err)
	}
	archiveCtx, cancel := context.WithTimeout(ctx, d.archiveTimeout)
	defer cancel()
	archive := &bytes.Buffer{}
	if err := d.client.GetVersion(archiveCtx, item.Version, platform, archive); err != nil {
		return nil, fmt.Errorf("downloading the archive: %w", err)
	}
	return archive, nil
}
