package dispatch

import (
	"bufio"
	"bytes"
	"io"

	"raftplay/server/api"
	"raftplay/web/isolation/pool"
)

// maxSearchLineBytes bounds the memory that one line of a search's response needs in the front.
const maxSearchLineBytes = 16 << 20

// progressPrefix starts every line of a search's response except the last.
var progressPrefix = []byte(`{"progress":`)

// copySearch copies the lines of a search's response as they arrive. If the worker is killed before the
// last line, it adds a line with the error.
func copySearch(w io.Writer, stream *pool.Stream) {
	writeLine := func(line []byte) {
		_, _ = w.Write(append(bytes.Clone(line), '\n')) // A disconnected client also cancels the request's context.
	}

	lines := bufio.NewScanner(stream)
	lines.Buffer(nil, maxSearchLineBytes)
	lines.Split(scanCompleteLines)
	for lines.Scan() {
		writeLine(lines.Bytes())
		if !bytes.HasPrefix(lines.Bytes(), progressPrefix) {
			return // Only the last line is not a progress report.
		}
	}

	failure := stream.Failure().Err
	writeLine(api.Encode(api.ErrorResponse{Error: api.ErrorDetail{Code: failure.Code, Message: failure.Message}}))
}

// scanCompleteLines is like [bufio.ScanLines], but it drops a last line that has no newline.
func scanCompleteLines(data []byte, _ bool) (advance int, line []byte, err error) {
	return bufio.ScanLines(data, false)
}
