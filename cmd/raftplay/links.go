package main

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"path"

	"github.com/urfave/cli/v3"

	"raftplay/server/storage"
)

func newLinksCommand() *cli.Command {
	return &cli.Command{
		Name:      "links",
		Usage:     "List or delete a server's short links",
		ArgsUsage: "list | delete LINK...",
		Description: "Lists the 1,000 largest short links of a running server, or permanently deletes short links. " +
			"LINK is a short link or the ID at its end.\n\n" + operatorHelp,
		Metadata: exampleMetadata("raftplay links list --data ~/raftplay", "raftplay links delete https://raft.example.org/s/mfrggzdfmztwq2lk"),
		Flags:    operatorFlags(),
		Action:   runLinks,
	}
}

func runLinks(ctx context.Context, cmd *cli.Command) error {
	client, err := newOperatorClient(cmd)
	if err != nil {
		return err
	}
	switch action, links := cmd.Args().First(), cmd.Args().Tail(); {
	case action == "list" && len(links) == 0:
		return client.listLinks(ctx, cmd.Writer)
	case action == "delete" && len(links) > 0:
		return client.deleteLinks(ctx, cmd.Writer, links)
	}
	return usageErrorf(cmd, `expected "list", or "delete" and at least one short link`)
}

func (c operatorClient) listLinks(ctx context.Context, w io.Writer) error {
	body, err := c.send(ctx, http.MethodGet, "links")
	if err != nil {
		return err
	}
	var links []storage.BlobSize
	if err := json.Unmarshal(body, &links); err != nil {
		return fmt.Errorf("%s did not return a list of short links: %w", c.baseURL, err)
	}
	fmt.Fprintf(w, "%-16s  SIZE\n", "ID")
	for _, link := range links {
		fmt.Fprintf(w, "%-16s  %d KB\n", link.ID, (link.Bytes+1023)>>10)
	}
	return nil
}

// deleteLinks deletes the short links in order, and stops at the first error.
func (c operatorClient) deleteLinks(ctx context.Context, w io.Writer, links []string) error {
	for _, link := range links {
		id := path.Base(link)
		if _, err := c.send(ctx, http.MethodDelete, "links/"+url.PathEscape(id)); err != nil {
			return fmt.Errorf("cannot delete %s: %w", id, err)
		}
		fmt.Fprintf(w, "Deleted short link %s.\n", id)
	}
	return nil
}
