// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package launch

import (
	"context"
	"errors"
	"net"
	"strconv"
	"sync"
)

// FreeAddress uses ports below the ephemeral range. Otherwise an outgoing connection could take a port before the
// intended process listens on it.
const (
	firstPort = 20000
	lastPort  = 30000
	// blockSize is the number of ports that a process reserves. It listens on the first one for its lifetime, so that
	// other processes that use FreeAddress skip the block.
	blockSize = 100
)

// block is the port range reserved by this process.
var block struct {
	mu    sync.Mutex
	guard net.Listener
	first int
	next  int
}

// FreeAddress returns an unused loopback address. Other processes do not get the same address, and this process reuses
// it only after cycling through its block.
func FreeAddress(ctx context.Context) (string, error) {
	block.mu.Lock()
	defer block.mu.Unlock()
	for port := firstPort; block.guard == nil && port < lastPort; port += blockSize {
		if guard, err := listen(ctx, port); err == nil {
			block.guard, block.first = guard, port
		}
	}
	if block.guard == nil {
		return "", errors.New("finding a free port: all port blocks are reserved by other processes")
	}
	for range blockSize {
		block.next = block.next%(blockSize-1) + 1
		if free, err := listen(ctx, block.first+block.next); err == nil {
			return free.Addr().String(), free.Close()
		}
	}
	return "", errors.New("finding a free port: all ports of this process are in use")
}

func listen(ctx context.Context, port int) (net.Listener, error) {
	return (&net.ListenConfig{}).Listen(ctx, "tcp", net.JoinHostPort("127.0.0.1", strconv.Itoa(port)))
}
