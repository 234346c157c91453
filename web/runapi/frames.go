package runapi

import (
	"context"
	"errors"

	"raftplay/raft/spelling"
	"raftplay/server/api"
	"raftplay/server/session"
	"raftplay/web/backend"
	"raftplay/web/httpio"
)

// Join implements [backend.Backend]. It loads the session if necessary, and adds the client as a participant.
func (a *API) Join(
	ctx context.Context, call backend.Call, hello backend.Hello,
) (conn backend.Connection, welcome []byte, err error) {
	defer a.recoverPanic("join", &err)

	err = a.withSession(ctx, call, func(sess *session.Session) error {
		if err := sess.CheckHistory(hello.History); err != nil {
			return err
		}

		participant, frame, err := sess.Join(ctx, call.Owner, call.Key, hello.Have)
		if err != nil {
			return err
		}
		if hello.WantsHistory {
			participant.EnableHistoryFrames()
		}
		conn = connection{Participant: participant, api: a, ctx: ctx, call: call, session: sess}
		welcome = frame
		return nil
	})

	if failure, ok := errors.AsType[loadError](err); ok {
		return nil, nil, backend.LoadFailure(failure.error)
	}
	return conn, welcome, err
}

// connection is a [backend.Connection] to a session in this process.
type connection struct {
	*session.Participant
	api     *API
	ctx     context.Context // ends when the client disconnects
	call    backend.Call
	session *session.Session
}

// Execute implements [backend.Connection].
// If lockReason is not empty, the client may only ask for explanations.
func (c connection) Execute(frame []byte, lockReason string) backend.Response {
	return c.api.respond(frame, func(id int64, request any) (any, error) {
		if r, ok := request.(session.ExplainRequest); ok {
			return c.api.explain(c.ctx, c.call, c.session, id, r)
		}

		// A read-only client gets the session's error instead, which still applies after the class is unlocked.
		if lockReason != "" && c.MayAct() {
			return nil, lockError(lockReason)
		}

		if r, ok := request.(session.LookaheadRequest); ok {
			events, err := c.Lookahead(r)
			events.ID = id
			return events, err
		}

		// This is the only other type that decodeRequest returns.
		done, err := c.ExecuteRequest(request.(session.Request))
		done.ID = id
		return done, err
	})
}

// lockError returns the error for a change that a class does not allow at the moment.
func lockError(reason string) error { return api.Errorf(api.Refused, "%s", reason) }

// Ask answers a request frame of a read-only client without joining call.Session.
func (a *API) Ask(ctx context.Context, call backend.Call, frame []byte) backend.Response {
	return a.respond(frame, func(id int64, request any) (answer any, err error) {
		r, ok := request.(session.ExplainRequest)
		if !ok {
			return nil, api.Errorf(api.Forbidden, "this link is view-only; start your own session to make changes")
		}

		err = a.withSession(ctx, call, func(sess *session.Session) (err error) {
			answer, err = a.explain(ctx, call, sess, id, r)
			return err
		})
		return answer, err
	})
}

// explain returns the response to the explain request r, which has the given ID.
func (a *API) explain(
	ctx context.Context, call backend.Call, sess *session.Session, id int64, r session.ExplainRequest,
) (frame api.ExplanationsFrame, err error) {
	err = a.hub.RunJob(ctx, call.Owner, func(job *session.Job) (err error) {
		frame, err = sess.Explain(job, call.Key, r)
		return err
	})
	frame.ID = id
	return frame, err
}

// respond decodes a request frame, passes its ID and the result of [decodeRequest] to execute, and encodes the result.
func (a *API) respond(frame []byte, execute func(id int64, request any) (any, error)) backend.Response {
	e, err := httpio.DecodeEnvelope(frame)
	if err != nil {
		return e.Reject(err)
	}

	answer, err := func() (_ any, err error) {
		defer a.recoverPanic("frame", &err)
		request, err := decodeRequest(e.Do, frame)
		if err != nil {
			return nil, err
		}
		return execute(e.RequestID(), request)
	}()
	if err != nil {
		return e.Reject(err)
	}
	return backend.Response{Frame: api.Encode(answer)}
}

// decodeRequest decodes a request whose kind is given by the frame's "do" value. The result is a
// [session.ExplainRequest], a [session.LookaheadRequest] or a [session.Request].
func decodeRequest(do string, text []byte) (any, error) {
	switch do {
	case "explain":
		return httpio.DecodeFrame[session.ExplainRequest](text)
	case "lookahead":
		return httpio.DecodeFrame[session.LookaheadRequest](text)
	case "act":
		act, err := httpio.DecodeFrame[session.ApplyAction](text)
		if err != nil {
			return nil, err
		}
		return act, act.Validate()
	case "task":
		return httpio.DecodeFrame[session.ActOnTask](text)
	case "script":
		return httpio.DecodeFrame[session.PlayScript](text)
	case "replay":
		return httpio.DecodeFrame[session.Rerun](text)
	case "discard":
		return httpio.DecodeFrame[session.DiscardWhatIf](text)
	case "name":
		return httpio.DecodeFrame[session.RenameBranch](text)
	case "hello":
		return nil, httpio.BadRequest(
			"hello was already sent on this connection: open a new connection to send it again")
	}

	known := []string{"act", "task", "lookahead", "script", "replay", "discard", "name", "explain"}
	return nil, httpio.BadRequest("unknown request %.40q%s", do, spelling.SuggestOrList(do, known))
}
