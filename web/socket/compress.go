package socket

import "raftplay/web/httpio"

// minGzipBytes is the size from which a frame is compressed. The frames of a backlog reach it. The small
// frames of a playing run do not, so a class that follows its teacher costs no extra CPU time.
const minGzipBytes = 16 << 10

// maxCompressions limits the frames that are compressed at once, because a gzip writer uses about a
// megabyte of memory and a whole class can reconnect at the same moment.
const maxCompressions = 4

// encodeMessage returns the opcode and the content of the message that carries frame.
func (c *Conn) encodeMessage(frame []byte) (kind int, message []byte) {
	if !c.acceptsGzip || len(frame) < minGzipBytes {
		return textMessage, frame
	}
	c.server.compressions <- struct{}{}
	defer func() { <-c.server.compressions }()
	return binaryMessage, httpio.Gzip(frame)
}
