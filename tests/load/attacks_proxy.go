package main

import (
	"context"
	"io"
	"time"
)

// malformedChunks ends the headers of a raw request and adds a body whose second chunk has an
// invalid size.
const malformedChunks = "Content-Type: application/json\r\nTransfer-Encoding: chunked\r\n\r\n1\r\n{\r\nZZ\r\n"

func (a *attacker) sendMalformedChunks(ctx context.Context) {
	runWorkers(ctx, 1, func(int) error {
		conn, err := a.dialAndWrite(ctx, a.rawHeader("POST /api/play", "", 0)+malformedChunks)
		if a.record(ctx, "bodies", err) != nil {
			return err
		}
		defer conn.Close()
		_ = conn.SetReadDeadline(time.Now().Add(time.Second)) // Ignore the error, because the read would fail too.
		_, _ = io.CopyN(io.Discard, conn, 1)                  // Wait for the response, whatever it is.
		sleep(ctx, 100*time.Millisecond)
		return nil
	})
}
