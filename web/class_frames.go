package web

import (
	"context"

	"raftplay/server/api"
	"raftplay/server/class"
	"raftplay/server/session"
)

// inClass is who takes part in a class.
type inClass struct {
	*class.Member
	server *Server
	who    string
}

// handle has the class do what a frame asks for.
func (p inClass) handle(text []byte) any {
	e, err := readEnvelope(text)
	var asked class.Request
	var verdict *class.Verdict
	if err == nil {
		asked, verdict, err = p.read(e.Do, text)
	}
	var done class.Done
	if err == nil {
		done, err = p.Do(context.Background(), asked)
	}
	if err != nil {
		return rejected(e.number(), err)
	}
	done.ID, done.Verdict = e.number(), verdict
	return done
}

// classRequests read the frames of a class, by what they do.
var classRequests = map[string]func(text []byte) (class.Request, error){
	"name": classFrame[class.Name], "hand": classFrame[class.Hand], "answer": classFrame[class.Answer], "work": classFrame[class.Work],
	"stage": classFrame[class.Stage], "show": classFrame[class.Show], "ask": classFrame[class.Ask], "reveal": classFrame[class.Reveal],
	"put-away": classFrame[class.PutAway], "assign": classFrame[class.Assign], "lock": classFrame[class.Lock], "door": classFrame[class.SetDoor],
	"title": classFrame[class.SetTitle], "admit": classFrame[class.Admit], "rename": classFrame[class.Rename], "remove": classFrame[class.Remove],
	"lower": classFrame[class.Lower], "leave": classFrame[class.Leave], "close": classFrame[class.Close],
}

func classFrame[R class.Request](text []byte) (class.Request, error) { return readFrame[R](text) }

// read reads what a frame asks a class for. A hand-in is judged.
func (p inClass) read(do string, text []byte) (asked class.Request, verdict *class.Verdict, err error) {
	if do == "hand-in" {
		return p.readHandIn(text)
	}
	read, known := classRequests[do]
	if !known {
		return nil, nil, badRequest("do is %q: web/CLASS.md lists what a class can be asked for", do)
	}
	if asked, err = read(text); err != nil {
		return nil, nil, err
	}
	if assign, is := asked.(class.Assign); is {
		if err = p.Check(asked); err == nil {
			err = p.server.areChallenges(assign.Challenges)
		}
	}
	return asked, nil, err
}

// handInFrame hands in a run.
type handInFrame struct {
	api.FrameHead
	sharedRun
	Challenge string `json:"challenge"`
}

func (p inClass) readHandIn(text []byte) (class.Request, *class.Verdict, error) {
	f, err := readFrame[handInFrame](text)
	if err == nil && given(f.Link != nil, f.Run != nil) != 1 {
		err = badRequest("give a link, or the id of a run: one of them")
	}
	var handIn class.HandIn
	if err == nil {
		err = p.Check(class.Hands{HandIn: class.HandIn{Challenge: f.Challenge}})
	}
	if err == nil {
		err = p.server.Hub.Work(context.Background(), p.who, func(work *session.Work) error {
			handIn, err = p.server.judge(work, f.Challenge, f.sharedRun)
			return err
		})
	}
	if err != nil {
		return nil, nil, err
	}
	return class.Hands{HandIn: handIn}, &class.Verdict{Solved: handIn.Solved, Stars: handIn.Stars, Actions: handIn.Actions, Why: handIn.Why}, nil
}
