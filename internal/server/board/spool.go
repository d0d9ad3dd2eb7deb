// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"bytes"
	"compress/flate"
	"io"
)

// spool returns a reader of everything that write has written. It keeps the content compressed, because the report of thousands
// of histories would not fit into a replica's memory beside those histories.
func spool(write func(io.Writer) error) (io.Reader, error) {
	var compressed bytes.Buffer
	compressor, err := flate.NewWriter(&compressed, flate.BestSpeed)
	if err != nil {
		return nil, err
	}
	if err := write(compressor); err != nil {
		return nil, err
	}
	if err := compressor.Close(); err != nil {
		return nil, err
	}
	return flate.NewReader(&compressed), nil
}
