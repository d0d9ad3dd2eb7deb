// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package options

import (
	"os"
	"runtime/debug"

	"github.com/KimMachineGun/automemlimit/memlimit"
	"github.com/go-logr/logr"
)

// LimitMemory sets the Go runtime's soft memory limit to avoid OOM kills. It is 90% of the container's limit unless
// AUTOMEMLIMIT or GOMEMLIMIT overrides it. A GOMEMLIMIT at or above the container's limit is ignored, because it leaves
// no room for stacks and buffers.
func LimitMemory(logger logr.Logger, container memlimit.Provider) {
	limit, err := container()
	if err != nil {
		logger.V(1).Info("The container has no memory limit", "cause", err.Error())
		return
	}
	if uint64(debug.SetMemoryLimit(-1)) >= limit { //nolint:gosec // A limit is never negative.
		_ = os.Unsetenv("GOMEMLIMIT") // This fails only for invalid names.
	}
	heap, err := memlimit.Set(memlimit.WithProvider(memlimit.Limit(limit)))
	if err != nil {
		logger.Info("Memory limit not set because AUTOMEMLIMIT is invalid; fix or unset the variable", "cause", err.Error())
		return
	}
	logger.V(1).Info("Set the memory limit", "container", limit, "heap", heap)
}
