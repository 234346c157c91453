package trace

import (
	"slices"
	"sort"

	"raftplay/raft"
	"raftplay/raft/monitor"
)

// eventsPerPage is the number of event headers in one page.
const eventsPerPage = 128

// eventStorage stores a journal's events compactly. The fixed-size part of each event is a header
// in a page. The variable-size parts are consecutive ranges of lists that all events share.
type eventStorage struct {
	released int // released is the number of events that precede the first page. See [Journal.ReleaseEvents].

	pages   []*eventPage // Every page except the last is full.
	changes chunkedList[Change]
	notes   chunkedList[uint64]  // notes holds the packed words of every event's [Notes].
	texts   []string             // texts holds the strings of free-text notes.
	created chunkedList[Message] // created holds every message, in ID order.
	writes  chunkedList[Write]
	entries chunkedList[[]raft.Entry] // entries has one element for each event that appends log entries.
	extras  []eventExtra              // extras holds the rarely used parts of events, sorted by event number.
}

// These are the maximum chunk lengths of the shared lists. Each full chunk fits in about 8192
// bytes, including the allocator's header.
const (
	changesPerChunk   = 512
	noteWordsPerChunk = 1024
	messagesPerChunk  = 511
	writesPerChunk    = 204
	entriesPerChunk   = 341
)

// eventPage holds the headers of up to eventsPerPage consecutive events.
type eventPage struct {
	headers    []eventHeader
	start      listOffsets // start holds the length of each list before the page's first event.
	chunkHints listOffsets // chunkHints holds the index of each list's last chunk when the page was created.
}

// eventHeader holds the fixed-size fields of an event. For each list in eventStorage, it also holds
// the offset at which the event's elements end. They start where the previous event's elements end.
type eventHeader struct {
	time                 int64
	message              MessageID
	cause, action, move  uint32
	kind                 Kind
	node                 raft.NodeID
	unrecorded, hasExtra bool
	listOffsets
}

// listOffsets holds an offset into each of the lists in eventStorage.
type listOffsets struct{ changes, notes, created, writes, entries uint32 }

// eventExtra holds the link changes, the text, the debug output and the problems, which few events have.
type eventExtra struct {
	seq      int
	links    []Link
	text     string
	debug    []string
	problems []monitor.Problem
}

// add appends an event. It copies the contents of the event's slices, except for Entries, Debug and Problems,
// which it shares.
func (r *eventStorage) add(e *Event) {
	// A new page notes where the lists end, so it must be created before they grow.
	page := r.pageFor(e.Seq - r.released)

	if len(e.Changes) > 0 {
		r.changes.add(e.Changes, changesPerChunk)
	}
	if !e.Notes.Empty() {
		r.addNotes(e.Notes)
	}
	if len(e.NewMessages) > 0 {
		r.created.add(e.NewMessages, messagesPerChunk)
	}
	if len(e.Writes) > 0 {
		r.writes.add(e.Writes, writesPerChunk)
	}
	if len(e.Entries) > 0 {
		r.entries.add([][]raft.Entry{e.Entries}, entriesPerChunk)
	}

	hasExtra := e.Text != "" || len(e.Links)+len(e.Debug)+len(e.Problems) > 0
	if hasExtra {
		r.extras = append(r.extras, eventExtra{
			seq:      e.Seq,
			links:    append([]Link(nil), e.Links...),
			text:     e.Text,
			debug:    e.Debug,
			problems: e.Problems,
		})
	}

	page.headers = append(page.headers, eventHeader{
		time:        e.Time,
		message:     e.Message,
		cause:       uint32(e.Cause),
		action:      uint32(e.Action),
		move:        uint32(e.Move),
		kind:        e.Kind,
		node:        e.Node,
		unrecorded:  e.Unrecorded,
		hasExtra:    hasExtra,
		listOffsets: r.listLengths(),
	})
}

// addNotes appends an event's notes and rewrites their text indexes to refer to r.texts.
func (r *eventStorage) addNotes(notes Notes) {
	if len(notes.texts) > 0 {
		notes = notes.withTextTable(r.texts)
		r.texts = notes.texts
	}
	r.notes.add(notes.words, noteWordsPerChunk)
}

// pageFor returns the page for the next event, which is the n-th stored event. It starts a new page
// if the last one is full.
func (r *eventStorage) pageFor(n int) *eventPage {
	if (n-1)%eventsPerPage == 0 {
		p := &eventPage{
			start: r.listLengths(),
			chunkHints: listOffsets{
				changes: r.changes.lastChunk(),
				notes:   r.notes.lastChunk(),
				created: r.created.lastChunk(),
				writes:  r.writes.lastChunk(),
				entries: r.entries.lastChunk(),
			},
		}
		if n > 1 { // The first page grows on demand, so that a short journal stays small.
			p.headers = make([]eventHeader, 0, eventsPerPage)
		}
		r.pages = append(r.pages, p)
	}
	return r.pages[len(r.pages)-1]
}

func (r *eventStorage) listLengths() listOffsets {
	return listOffsets{r.changes.length, r.notes.length, r.created.length, r.writes.length, r.entries.length}
}

// readEvent fills in the fields of the event whose sequence number is e.Seq. The event's slices
// share memory with the storage.
func (r *eventStorage) readEvent(e *Event) {
	index := e.Seq - 1 - r.released
	page := r.pages[index/eventsPerPage]
	slot := index % eventsPerPage
	header := &page.headers[slot]

	e.Time = header.time
	e.Kind = header.kind
	e.Node = header.node
	e.Message = header.message
	e.Cause = int(header.cause)
	e.Action = int(header.action)
	e.Move = int(header.move)
	e.Unrecorded = header.unrecorded

	// In each shared list, the event's elements start where those of the previous event end.
	start, end := &page.start, &header.listOffsets
	if slot > 0 {
		start = &page.headers[slot-1].listOffsets
	}
	hints := &page.chunkHints
	e.Changes = r.changes.slice(start.changes, end.changes, hints.changes)
	e.Notes = Notes{words: r.notes.slice(start.notes, end.notes, hints.notes), texts: r.texts}
	e.NewMessages = r.created.slice(start.created, end.created, hints.created)
	e.Writes = r.writes.slice(start.writes, end.writes, hints.writes)
	if end.entries > start.entries { // One element holds all of an event's entries.
		e.Entries = r.entries.slice(start.entries, end.entries, hints.entries)[0]
	}

	if header.hasExtra {
		extra := &r.extras[r.countExtras(e.Seq)-1]
		e.Links = extra.links
		e.Text = extra.text
		e.Debug = extra.debug
		e.Problems = extra.problems
	}
}

// countExtras returns the number of events through seq that have an eventExtra.
func (r *eventStorage) countExtras(seq int) int {
	return sort.Search(len(r.extras), func(k int) bool { return r.extras[k].seq > seq })
}

// message returns the message with the given ID, which must exist.
func (r *eventStorage) message(id MessageID) Message {
	at := uint32(id - 1)
	k := sort.Search(len(r.created.offsets), func(k int) bool { return r.created.offsets[k] > at }) - 1
	return r.created.chunks[k][at-r.created.offsets[k]]
}

// prefix returns a storage of the first n events. Appending to the result does not affect r.
func (r *eventStorage) prefix(n int) eventStorage {
	if n == 0 {
		return eventStorage{}
	}

	numPages := (n + eventsPerPage - 1) / eventsPerPage
	pages := slices.Clone(r.pages[:numPages])

	// Copy the last page, because the branch appends different events to it.
	lastPage := *pages[numPages-1]
	lastLen := n - (numPages-1)*eventsPerPage
	lastPage.headers = slices.Clip(lastPage.headers[:lastLen])
	pages[numPages-1] = &lastPage

	end := &lastPage.headers[lastLen-1].listOffsets
	return eventStorage{
		pages:   pages,
		changes: r.changes.prefix(end.changes),
		notes:   r.notes.prefix(end.notes),
		texts:   slices.Clip(r.texts),
		created: r.created.prefix(end.created),
		writes:  r.writes.prefix(end.writes),
		entries: r.entries.prefix(end.entries),
		extras:  slices.Clip(r.extras[:r.countExtras(n)]),
	}
}
