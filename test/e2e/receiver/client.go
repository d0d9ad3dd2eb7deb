// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"crypto/tls"
	"flag"
	"fmt"
	"io"
	"net/http"
	"os"
	"time"
)

// ask posts to a URL and prints the status and the answer, each on a line.
func postRequest(ctx context.Context) error {
	flags := flag.NewFlagSet("ask", flag.ContinueOnError)
	token := flags.String("token", "", "The file with the bearer token; none if empty.")
	if err := flags.Parse(os.Args[2:]); err != nil {
		return err
	}
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, flags.Arg(0), http.NoBody)
	if err != nil {
		return err
	}
	if *token != "" {
		secret, err := os.ReadFile(*token)
		if err != nil {
			return err
		}
		req.Header.Set("Authorization", "Bearer "+string(secret))
	}
	client := &http.Client{Timeout: time.Minute, Transport: &http.Transport{
		// The installation's own certificate is signed by nobody.
		TLSClientConfig: &tls.Config{InsecureSkipVerify: true},
	}}
	resp, err := client.Do(req)
	if err != nil {
		return err
	}
	defer func() { _ = resp.Body.Close() }()
	body, err := io.ReadAll(resp.Body)
	if err != nil {
		return err
	}
	_, err = fmt.Fprintf(os.Stdout, "%d\n%s\n", resp.StatusCode, body)
	return err
}
