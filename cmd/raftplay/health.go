package main

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/urfave/cli/v3"
)

func newHealthCommand() *cli.Command {
	return &cli.Command{
		Name:      "health",
		Usage:     "Check whether a server is healthy",
		ArgsUsage: "[URL]",
		Description: "Requests /healthz from the server at URL (default http://127.0.0.1:8080). " +
			"It fails if the server does not respond, cannot reach its database or cannot write. " +
			"Use it as the health check of a container.",
		Metadata: exampleMetadata("raftplay health", "raftplay health http://127.0.0.1:9000"),
		Action:   runHealthCheck,
	}
}

// runHealthCheck checks the server at the given URL or the default address. The exit status is exitFailure if the
// server is unhealthy.
func runHealthCheck(_ context.Context, cmd *cli.Command) error {
	if cmd.NArg() > 1 {
		return usageErrorf(cmd, "expected one URL, got %d arguments", cmd.NArg())
	}
	baseURL := "http://" + defaultAddress
	if cmd.NArg() == 1 {
		baseURL = cmd.Args().First()
	}
	if err := validateServerURL(baseURL); err != nil {
		return err
	}

	if err := checkHealth(strings.TrimSuffix(baseURL, "/")); err != nil {
		fmt.Fprintf(cmd.ErrWriter, "raftplay health: %v\n", err)
		return exitWith(exitFailure)
	}
	return nil
}

func validateServerURL(baseURL string) error {
	u, err := url.Parse(baseURL)
	if err != nil || !isHTTP(u) || u.Host == "" {
		return fmt.Errorf("invalid server URL %q; expected a URL such as http://127.0.0.1:8080", baseURL)
	}
	return nil
}

// checkHealth returns an error unless the server at baseURL responds to /healthz
// with the status "ok" within three seconds.
func checkHealth(baseURL string) error {
	client := http.Client{Timeout: 3 * time.Second}
	response, err := client.Get(baseURL + "/healthz")
	if err != nil {
		return err
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return fmt.Errorf("%s/healthz returned %s", baseURL, response.Status)
	}

	var health struct{ Status string }
	if err := json.NewDecoder(response.Body).Decode(&health); err != nil {
		return fmt.Errorf("%s/healthz did not return a status: %w", baseURL, err)
	}
	if health.Status != "ok" {
		return fmt.Errorf("%s/healthz reports %q; see the server's log", baseURL, health.Status)
	}
	return nil
}
