package trace

import (
	"encoding/binary"
	"slices"

	"raftplay/raft"
)

// These tags identify the parts of an event in the canonical encoding. Stored hashes depend on
// them, so they must never change. Add a new tag for new data, so that events without that data
// hash as before.
const (
	tagEnd           = 0
	tagTime          = 1
	tagNode          = 2
	tagMessage       = 3  // The tag is followed by the message ID.
	tagChange        = 4  // The tag is followed by a field and its value.
	tagPeer          = 5  // The tag is followed by a field, a peer and the value.
	tagEntry         = 6  // The tag is followed by an entry's kind and acknowledgment, term, request ID and command.
	tagWrite         = 7  // The tag is followed by a key and its value.
	tagDelete        = 8  // The tag is followed by the deleted key.
	tagCreated       = 9  // The tag is followed by a message's ID, parent, type and numbered fields.
	tagLink          = 10 // The tag is followed by a link's source, destination and state.
	tagCacheResponse = 11 // The tag is followed by a request ID and its cached result.
	tagEvictResponse = 12 // The tag is followed by the ID of the request whose cached result was evicted.
)

// messageFields lists the message fields sorted by number. The canonical encoding uses this order,
// which may differ from the order in the JSON form.
var messageFields = slices.SortedFunc(slices.Values(raft.MessageFields), func(a, b raft.MessageField) int {
	return a.Number - b.Number
})

// canonicalEncoder appends varints and length-prefixed strings to a buffer.
type canonicalEncoder struct{ b []byte }

func (c *canonicalEncoder) uint(v uint64) { c.b = binary.AppendUvarint(c.b, v) }

func (c *canonicalEncoder) string(s string) {
	c.uint(uint64(len(s)))
	c.b = append(c.b, s...)
}

func (c *canonicalEncoder) taggedUint(tag, v uint64) {
	if v != 0 {
		c.uint(tag)
		c.uint(v)
	}
}

// AppendCanonical appends to b the binary encoding of the event that is used for hashing. The
// encoding covers the event's effects on messages and visible state. It ignores text, notes,
// causes and the order of changes.
func (e *Event) AppendCanonical(b []byte) []byte {
	c := &canonicalEncoder{b}
	c.uint(uint64(e.Kind))
	c.taggedUint(tagTime, uint64(e.Time))
	c.taggedUint(tagNode, uint64(e.Node))
	c.taggedUint(tagMessage, uint64(e.Message))

	c.writeChanges(e.Changes)
	for i := range e.Entries {
		c.writeEntry(tagEntry, &e.Entries[i])
	}
	for _, w := range e.Writes {
		if w.Request != 0 {
			c.writeCachedResponse(w)
		} else {
			c.writeKeyUpdate(&w)
		}
	}
	for i := range e.NewMessages {
		c.uint(tagCreated)
		c.writeMessage(&e.NewMessages[i])
	}
	for _, l := range e.Links {
		c.uint(tagLink)
		c.uint(uint64(l.From))
		c.uint(uint64(l.To))
		c.uint(uint64(l.State))
	}

	c.uint(tagEnd)
	return c.b
}

// writeKeyUpdate encodes the new value or the deletion of a state machine's key.
func (c *canonicalEncoder) writeKeyUpdate(w *Write) {
	if w.Deleted {
		c.uint(tagDelete)
		c.string(w.Key)
		return
	}
	c.uint(tagWrite)
	c.string(w.Key)
	c.string(w.Value)
}

// writeCachedResponse encodes an insertion into, or an eviction from, the response cache.
func (c *canonicalEncoder) writeCachedResponse(w Write) {
	if w.Deleted {
		c.uint(tagEvictResponse)
		c.uint(uint64(w.Request))
		return
	}
	c.uint(tagCacheResponse)
	c.uint(uint64(w.Request))
	c.string(w.Value)
}

// writeChanges encodes the state changes, sorted by field number and then by peer.
func (c *canonicalEncoder) writeChanges(changes []Change) {
	// The journal shares changes, so they are sorted into a copy. Most events have few changes, and an insertion sort
	// in a buffer on the stack then allocates nothing.
	var buf [16]Change
	sorted := buf[:0]
	for _, change := range changes {
		i := len(sorted)
		sorted = append(sorted, change)
		for ; i > 0 && sortsBefore(change, sorted[i-1]); i-- {
			sorted[i] = sorted[i-1]
		}
		sorted[i] = change
	}

	for _, change := range sorted {
		if change.Peer == raft.None {
			c.uint(tagChange)
			c.uint(uint64(change.Field))
		} else {
			c.uint(tagPeer)
			c.uint(uint64(change.Field))
			c.uint(uint64(change.Peer))
		}
		c.uint(change.Value)
	}
}

// sortsBefore reports whether a precedes b in the canonical order of changes.
func sortsBefore(a, b Change) bool {
	if a.Field != b.Field {
		return a.Field < b.Field
	}
	return a.Peer < b.Peer
}

func (c *canonicalEncoder) writeEntry(tag uint64, e *raft.Entry) {
	c.uint(tag)
	// The acknowledgment is usually zero, so it shares a number with the kind.
	c.uint(uint64(e.Ack)<<8 | uint64(e.Kind))
	c.uint(uint64(e.Term))
	c.uint(uint64(e.Serial))
	c.string(e.Command)
}

// writeMessage encodes a message's ID, parent, type and nonzero fields.
func (c *canonicalEncoder) writeMessage(m *Message) {
	c.uint(uint64(m.ID))
	c.uint(uint64(m.DuplicateOf))
	c.uint(uint64(m.Type))

	// Each field is tagged with its number. Omitting zero values keeps stored hashes valid when a field is added.
	for i := range messageFields {
		f := &messageFields[i]
		v := f.Value(m.Message)
		if v == 0 {
			continue
		}

		switch f.Unit {
		case raft.UnitEntries:
			entries := f.Entries(m.Message)
			for k := range entries {
				c.writeEntry(uint64(f.Number), &entries[k])
			}
		case raft.UnitText:
			c.uint(uint64(f.Number))
			c.string(f.Text(m.Message))
		default:
			c.taggedUint(uint64(f.Number), v)
		}
	}
	c.uint(tagEnd)
}
