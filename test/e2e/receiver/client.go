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

// postRequest sends a POST request and prints the response status and body on separate lines.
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
		// The default installation uses a self-signed certificate.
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
