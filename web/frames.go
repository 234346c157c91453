package web

import (
	"bytes"
	"context"
	"encoding/json"
	"math"
	"strconv"

	"raftplay/server/api"
	"raftplay/server/session"
)

// envelope is what can be read of any frame.
type envelope struct {
	Do string `json:"do"`
	ID any    `json:"id"`
}

// number returns the page's number for the frame, 0 if it has none.
func (e envelope) number() int64 {
	if n, is := e.ID.(float64); is && n == math.Trunc(n) && math.Abs(n) < 1<<53 {
		return int64(n)
	}
	return 0
}

// readEnvelope reads what any frame has. The error tells what is wrong with the
// frame as a whole.
func readEnvelope(text []byte) (envelope, error) {
	var e envelope
	if err := json.Unmarshal(text, &e); err != nil {
		return envelope{}, badRequest("the frame cannot be read: %s", wrongJSON(err))
	}
	return e, nil
}

// readFrame reads a frame whose envelope was read. Unknown keys are errors.
func readFrame[F any](text []byte) (frame F, err error) {
	d := json.NewDecoder(bytes.NewReader(text))
	d.DisallowUnknownFields()
	if err := d.Decode(&frame); err != nil {
		return frame, badRequest("the frame cannot be read: %s", wrongJSON(err))
	}
	return frame, nil
}

// hello is the first frame of a connection.
type hello struct {
	api.FrameHead
	Version int            `json:"v"`
	Key     string         `json:"key"`
	Have    map[string]int `json:"have"` // events of each branch
}

// readHello reads the first frame of a connection.
func readHello(text []byte) (key string, have map[int]int, err error) {
	e, err := readEnvelope(text)
	if err != nil {
		return "", nil, err
	}
	if e.Do != "hello" {
		return "", nil, badRequest("the first frame must be hello, with the session's key")
	}
	h, err := readFrame[hello](text)
	if err != nil {
		return "", nil, err
	}
	if h.Version != api.Version {
		return "", nil, badRequest("the frames have version %d here, not %d: load the page again", api.Version, h.Version)
	}
	have = map[int]int{}
	for name, length := range h.Have {
		branch, err := strconv.Atoi(name)
		if err != nil {
			return "", nil, badRequest("have: %q is not the number of a branch", name)
		}
		have[branch] = length
	}
	return h.Key, have, nil
}

// handleFrame has the session do what a frame asks for, and returns the answer.
func (s *Server) handleFrame(p *session.Participant, who string, text []byte) any {
	var e envelope
	var r session.Request
	var done api.Done
	err := s.Hub.Work(context.Background(), who, func(*session.Work) (err error) { // a frame can be long
		if e, err = readEnvelope(text); err == nil {
			r, err = readRequest(e.Do, text)
		}
		return err
	})
	if err == nil {
		done, err = p.Do(r)
	}
	if err != nil {
		return rejected(e.number(), err)
	}
	done.ID = e.number()
	return done
}

// readRequest reads what a frame asks a session for.
func readRequest(do string, text []byte) (r session.Request, err error) {
	switch do {
	case "act":
		var act session.Act
		if act, err = readFrame[session.Act](text); err == nil {
			err = act.Check()
		}
		r = act
	case "script":
		r, err = readFrame[session.PlayScript](text)
	case "replay":
		r, err = readFrame[session.PlayAgain](text)
	case "name":
		r, err = readFrame[session.NameBranch](text)
	case "hello":
		err = badRequest("hello was said already: open a new connection to say it again")
	default:
		err = badRequest("do is %q: it must be act, script, replay or name", do)
	}
	return r, err
}

// rejected answers a frame, 0 for one without a number, that was not done.
func rejected(id int64, why error) api.Rejected {
	return api.Rejected{Is: "rejected", ID: id, Why: why.Error(), Code: api.CodeOf(why)}
}
