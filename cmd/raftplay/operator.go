package main

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/urfave/cli/v3"

	"raftplay/web"
	"raftplay/web/guard"
)

// operatorTokenFile is the file in the data directory whose content admits a client to the operator's routes.
const operatorTokenFile = "operator-token"

// operatorHelp ends the description of a command that uses an [operatorClient].
const operatorHelp = "Run this command on the server's machine or in its container. " +
	"Either pass the server's data directory to --data, " +
	"or set " + web.OperatorSecretVariable + " to the server's secret."

func readOperatorToken(dataDir string) (string, error) {
	text, err := os.ReadFile(filepath.Join(dataDir, operatorTokenFile))
	return strings.TrimSpace(string(text)), err
}

// ensureOperatorToken returns the token in dataDir, and creates it if necessary. It returns "" if dataDir is
// empty or the token cannot be written, because a full disk must not keep the server from starting.
func ensureOperatorToken(dataDir string, log *slog.Logger) string {
	if dataDir == "" {
		return ""
	}
	if token, err := readOperatorToken(dataDir); err == nil && len(token) >= minSecretLength {
		return token
	}

	token := rand.Text()
	if err := os.WriteFile(filepath.Join(dataDir, operatorTokenFile), []byte(token+"\n"), 0o600); err != nil {
		log.Error("cannot write the operator's token", "error", err)
		return ""
	}
	return token
}

// operatorFlags returns the flags that [newOperatorClient] reads.
func operatorFlags() []cli.Flag {
	return []cli.Flag{
		&cli.StringFlag{Name: "server", Value: "http://" + defaultAddress, Validator: validateServerURL,
			Usage: "connect to the server at `URL`, which must not lead through a proxy"},
		&cli.StringFlag{Name: "data", TakesFile: true,
			Usage: "authenticate with the token in the server's data directory `DIR`"},
	}
}

// operatorClient sends the operator's requests to a running server. Only the server can change its
// store safely, and only it can notify the members of a class.
type operatorClient struct {
	baseURL string
	secret  string // the operator's secret or token
}

// newOperatorClient returns a client for --server. It authenticates with the token in --data if that flag is set,
// and otherwise with the secret in the environment.
func newOperatorClient(cmd *cli.Command) (operatorClient, error) {
	baseURL := strings.TrimSuffix(cmd.String("server"), "/")
	dataDir := cmd.String("data")
	if dataDir == "" {
		secret := os.Getenv(web.OperatorSecretVariable)
		return operatorClient{baseURL: baseURL, secret: secret}, validateOperatorSecret(secret)
	}

	token, err := readOperatorToken(dataDir)
	if err != nil {
		return operatorClient{}, fmt.Errorf("--data: %w; pass the server's data directory, "+
			"and run this command as the server's user", err)
	}
	return operatorClient{baseURL: baseURL, secret: token}, nil
}

// send sends a request to one of the operator's routes and returns the body of the response.
func (c operatorClient) send(ctx context.Context, method, route string) ([]byte, error) {
	request, err := http.NewRequestWithContext(ctx, method, c.baseURL+guard.OperatorPath+route, nil)
	if err != nil {
		return nil, err
	}
	if c.secret != "" {
		request.Header.Set("Authorization", "Bearer "+c.secret)
	}

	// Unlike the default transport, this one ignores HTTP_PROXY, so no proxy sees the secret.
	client := http.Client{Transport: &http.Transport{DisableKeepAlives: true}, Timeout: 2 * time.Minute}
	response, err := client.Do(request)
	if err != nil {
		return nil, fmt.Errorf("cannot reach the server; start it, or pass its address to --server: %w", err)
	}
	defer response.Body.Close()

	body, err := io.ReadAll(response.Body)
	if err != nil || response.StatusCode < http.StatusBadRequest {
		return body, err
	}
	return nil, c.explainRejection(response, body)
}

// explainRejection returns the error for a response with an error status, using the message in body if there is one.
func (c operatorClient) explainRejection(response *http.Response, body []byte) error {
	var problem struct{ Error struct{ Message string } }
	err := json.Unmarshal(body, &problem)
	message := problem.Error.Message
	switch {
	case err != nil || message == "":
		return fmt.Errorf("%s returned %s", c.baseURL, response.Status)
	case response.StatusCode == http.StatusForbidden && c.secret == "":
		return fmt.Errorf("%s (set %s, or pass the server's data directory to --data)",
			message, web.OperatorSecretVariable)
	}
	return errors.New(message)
}
