package api

import (
	"raftplay/raft"
	"raftplay/raft/trace"
)

// Definitions holds the event kinds, message types and notes that occur in a run, so that a client can describe
// the run without the complete tables.
type Definitions struct {
	Events   map[string]EventDefinition   `json:"events,omitempty"`   // keyed by the kind's name
	Messages map[string]MessageDefinition `json:"messages,omitempty"` // keyed by the type's name
	Notes    map[string]NoteDefinition    `json:"notes,omitempty"`    // keyed by the note's name
}

// Add adds the definitions of e's kind, of the messages that it creates and of its notes.
func (d *Definitions) Add(e *trace.Event) {
	if d.Messages == nil {
		d.Events = map[string]EventDefinition{}
		d.Messages = map[string]MessageDefinition{}
		d.Notes = map[string]NoteDefinition{}
	}

	info := e.Kind.Info()
	d.Events[info.Name] = NewEventDefinition(info)

	for _, m := range e.NewMessages {
		kind := m.Type.Kind()
		if _, known := d.Messages[kind.Name]; known {
			continue
		}
		definition := NewMessageDefinition(kind)
		for i := range definition.Forms {
			definition.Forms[i].Row = nil // An embed has no trace table.
		}
		d.Messages[kind.Name] = definition
	}

	for note := range e.Notes.All() {
		kind := note.Code.Kind()
		d.Notes[kind.Name] = NewNoteDefinition(kind)
	}
}

// EventDefinition is the JSON form of a [trace.KindInfo].
type EventDefinition struct {
	Row      string `json:"row"`
	Sentence string `json:"sentence"`
}

// NewEventDefinition returns the JSON form of k.
func NewEventDefinition(k *trace.KindInfo) EventDefinition { return EventDefinition{k.Row, k.Sentence} }

// MessageDefinition is the JSON form of a [raft.MessageKind].
type MessageDefinition struct {
	Name    string        `json:"name"`
	Section string        `json:"section"`
	Family  string        `json:"family"`
	Reply   bool          `json:"reply,omitempty"`
	Fields  [][]string    `json:"fields"` // the key, the name and the optional condition of each field
	Forms   []messageForm `json:"forms"`
}

type messageForm struct {
	When       string        `json:"when,omitempty"`
	SpokenName string        `json:"spokenName"`
	Sentence   string        `json:"sentence"`
	Summary    string        `json:"summary"`
	Labels     []string      `json:"labels"`
	Detail     string        `json:"detail,omitempty"`
	Row        *rowTemplates `json:"row,omitempty"`
}

type rowTemplates struct {
	Sent     string `json:"sent"`
	Handled  string `json:"handled"`
	AtSender bool   `json:"atSender,omitempty"`
}

// NewMessageDefinition returns the JSON form of k.
func NewMessageDefinition(k *raft.MessageKind) MessageDefinition {
	d := MessageDefinition{Name: k.Name, Section: k.Section, Family: k.Family, Reply: k.Reply}
	for _, f := range k.Fields {
		field := []string{f.Key, f.Name}
		if f.When != "" {
			field = append(field, f.When)
		}
		d.Fields = append(d.Fields, field)
	}

	for _, f := range k.Forms {
		form := messageForm{
			When:       f.When,
			SpokenName: f.SpokenName,
			Sentence:   messageMarker.Replace(f.Sentence),
			Summary:    messageMarker.Replace(f.Summary),
			Detail:     messageMarker.Replace(f.Detail),
			Row:        new(rowTemplates(f.Row)),
		}
		for _, label := range f.Labels {
			form.Labels = append(form.Labels, messageMarker.Replace(label))
		}
		d.Forms = append(d.Forms, form)
	}
	return d
}

// NoteDefinition is the JSON form of a [raft.NoteKind].
type NoteDefinition struct {
	Text     string `json:"text"`
	Section  string `json:"section,omitempty"`
	NoEffect bool   `json:"noEffect,omitempty"`
	Deviates bool   `json:"deviates,omitempty"`
	Forced   bool   `json:"forced,omitempty"`
	Routine  bool   `json:"routine,omitempty"`
}

// NewNoteDefinition returns the JSON form of k.
func NewNoteDefinition(k *raft.NoteKind) NoteDefinition {
	return NoteDefinition{
		Text:     markNote(k),
		Section:  k.Section,
		NoEffect: k.Flags&raft.NoEffect != 0,
		Deviates: k.Flags&raft.Deviates != 0,
		Forced:   k.Flags&raft.ForcedElection != 0,
		Routine:  k.Flags&raft.Routine != 0,
	}
}
