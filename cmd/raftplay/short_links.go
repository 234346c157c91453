package main

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"path"

	"raftplay/server/storage"
)

// listLinks writes a table of the server's largest short links to w.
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
		kilobytes := roundUpToKilobytes(link.Bytes)
		fmt.Fprintf(w, "%-16s  %d KB\n", link.ID, kilobytes)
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
