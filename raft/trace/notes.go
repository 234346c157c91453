package trace

import (
	"iter"

	"raftplay/raft"
)

// Notes is a packed list of the notes that explain a node's decisions during one event.
type Notes struct {
	// Each note is a header word (code, argument count, 1-based index into texts) followed by its arguments.
	words []uint64
	texts []string
}

// These constants give the layout of a note's header word, whose lowest bits hold the code.
const (
	noteArgCountShift = 16
	noteArgCountMask  = 0xff
	noteTextShift     = 24
)

// NotesOf packs the given notes.
func NotesOf(notes ...raft.Note) Notes {
	return Notes{}.Reset(notes)
}

// Reset packs notes into n's buffers, overwriting their previous contents, and returns the result.
func (n Notes) Reset(notes []raft.Note) Notes {
	n.words, n.texts = n.words[:0], n.texts[:0]
	for i := range notes {
		n.add(&notes[i])
	}
	return n
}

// add appends a note, omitting its trailing zero arguments. The text of a free-text note is
// sanitized to a single line.
func (n *Notes) add(note *raft.Note) {
	numArgs := len(note.Args)
	for numArgs > 0 && note.Args[numArgs-1] == 0 {
		numArgs--
	}

	header := uint64(note.Code) | uint64(numArgs)<<noteArgCountShift
	if note.Code == raft.NoteFreeText {
		n.texts = append(n.texts, raft.FreeTextNote(note.Text).Text)
		header |= uint64(len(n.texts)) << noteTextShift // Texts are numbered from 1, so that 0 means no text.
	}

	n.words = append(n.words, header)
	n.words = append(n.words, note.Args[:numArgs]...)
}

// withTextTable returns a copy of the notes that stores its free-text strings at the end of texts.
func (n Notes) withTextTable(texts []string) Notes {
	moved := Notes{texts: texts}
	for note := range n.All() {
		moved.add(&note)
	}
	return moved
}

// All returns an iterator over the notes in order.
func (n Notes) All() iter.Seq[raft.Note] {
	return func(yield func(raft.Note) bool) {
		for words := n.words; len(words) > 0; {
			// Each note is a header, whose lowest bits hold the code, followed by its arguments.
			header := words[0]
			numArgs := int((header >> noteArgCountShift) & noteArgCountMask)
			note := raft.Note{Code: raft.NoteCode(header)}
			copy(note.Args[:], words[1:1+numArgs])
			if textNumber := header >> noteTextShift; textNumber != 0 {
				note.Text = n.texts[textNumber-1]
			}

			words = words[1+numArgs:]
			if !yield(note) {
				return
			}
		}
	}
}

// Empty reports whether the list contains no notes.
func (n Notes) Empty() bool { return len(n.words) == 0 }
