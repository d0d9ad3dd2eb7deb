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

// The ports of FreeAddress lie below those that systems give to connections. Otherwise a connection
// could take a port before the process listens on it for which it was found.
const (
	firstPort = 20000
	lastPort  = 30000
	// blockSize is how many ports a process has for itself. It listens on the first one while it
	// lives, which keeps the others from all processes that look for addresses in this way.
	blockSize = 100
)

// block is the part of the ports that belongs to this process.
var block struct {
	mu    sync.Mutex
	guard net.Listener
	first int
	next  int
}

// FreeAddress is an address on loopback on which nobody listens. No other call, in any process,
// returns it soon.
func FreeAddress(ctx context.Context) (string, error) {
	block.mu.Lock()
	defer block.mu.Unlock()
	for port := firstPort; block.guard == nil && port < lastPort; port += blockSize {
		if guard, err := listen(ctx, port); err == nil {
			block.guard, block.first = guard, port
		}
	}
	if block.guard == nil {
		return "", errors.New("finding a free port: too many processes look for one")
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
