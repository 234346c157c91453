package classapi

import (
	"context"
	"maps"
	"slices"
	"time"

	"raftplay/raft/spelling"
	"raftplay/server/api"
	"raftplay/server/class"
	"raftplay/web/backend"
	"raftplay/web/httpio"
)

// participant is a class member's connection.
type participant struct {
	*class.Member
	grade func(backend.Attempt) (backend.Grade, error)
}

// Handle implements [socket.Participant]. It decodes and executes a request, and returns a done or rejected frame.
func (p participant) Handle(text []byte) backend.Response {
	e, err := httpio.DecodeEnvelope(text)
	if err != nil {
		return e.Reject(err)
	}
	req, verdict, err := p.decodeRequest(e.Do, text)
	if err != nil {
		return e.Reject(err)
	}

	done, err := p.ExecuteRequest(context.Background(), req)
	if err != nil {
		return e.Reject(err)
	}
	done.ID = e.RequestID()
	done.Verdict = verdict
	return backend.Response{Frame: api.Encode(done)}
}

// classRequestDecoders maps the "do" value of a class frame to its decoder.
var classRequestDecoders = map[string]func(text []byte) (class.Request, error){
	"name":              decodeClassFrame[class.SetNickname],
	"raise-hand":        decodeClassFrame[class.RaiseHand],
	"answer":            decodeClassFrame[class.Answer],
	"own-run":           decodeClassFrame[class.SetOwnRun],
	"teacher-view":      decodeClassFrame[class.SetTeacherView],
	"show":              decodeClassFrame[class.ShowStudentRun],
	"ask":               decodeClassFrame[class.AskQuestion],
	"reveal":            decodeClassFrame[class.RevealAnswer],
	"close-question":    decodeClassFrame[class.CloseQuestion],
	"assign":            decodeClassFrame[class.Assign],
	"unassign":          decodeClassFrame[class.Unassign],
	"lesson-progress":   decodeClassFrame[class.RecordExercises],
	"count":             decodeClassFrame[class.CountColumn],
	"adjust":            decodeClassFrame[class.AdjustScore],
	"lecture-rule":      decodeClassFrame[class.SetLectureRule],
	"correct-answer":    decodeClassFrame[class.SetCorrectAnswer],
	"require-school-id": decodeClassFrame[class.RequireSchoolID],
	"school-id":         decodeClassFrame[class.SupplySchoolID],
	"set-school-id":     decodeClassFrame[class.SetSchoolID],
	"remove-roster":     decodeClassFrame[class.RemoveRoster],
	"student-key":       decodeClassFrame[class.GetStudentKey],
	"preview":           decodeClassFrame[class.StartPreview],
	"link-saved":        decodeClassFrame[class.ConfirmLinkSaved],
	"approve-device":    decodeClassFrame[class.ApproveDevice],
	"approve-devices":   decodeClassFrame[class.ApproveUncontested],
	"reject-device":     decodeClassFrame[class.RejectDevice],
	"reject-mismatches": decodeClassFrame[class.RejectMismatches],
	"move":              decodeClassFrame[class.MoveStudent],
	"merge":             decodeClassFrame[class.MergeStudents],
	"lock":              decodeClassFrame[class.LockControls],
	"join-policy":       decodeClassFrame[class.SetJoinPolicy],
	"title":             decodeClassFrame[class.SetTitle],
	"admit":             decodeClassFrame[class.AdmitStudent],
	"rename":            decodeClassFrame[class.RenameStudent],
	"remove":            decodeClassFrame[class.RemoveStudent],
	"lower-hand":        decodeClassFrame[class.LowerHand],
	"leave":             decodeClassFrame[class.Leave],
	"close":             decodeClassFrame[class.DeleteClass],
}

func decodeClassFrame[R class.Request](text []byte) (class.Request, error) {
	return httpio.DecodeFrame[R](text)
}

// maxStudentFrameBytes limits every request of a student other than a submission. It also bounds what the
// request can add to the stored class, even if nothing else checks the length of a field.
const maxStudentFrameBytes = 4 << 10

// decodeRequest decodes a class request, whose kind is given by the frame's "do" value. For a
// submission, it also grades the run and returns the verdict.
func (p participant) decodeRequest(do string, text []byte) (req class.Request, verdict *class.Verdict, err error) {
	if do == "submit" {
		return p.decodeSubmission(text)
	}
	if len(text) > maxStudentFrameBytes && !p.Owner().IsTeacher() {
		return nil, nil, httpio.BadRequest("the request has %d bytes, but the limit for a student is %d",
			len(text), maxStudentFrameBytes)
	}

	decode, known := classRequestDecoders[do]
	if !known {
		names := append(slices.Sorted(maps.Keys(classRequestDecoders)), "submit")
		return nil, nil, httpio.BadRequest("unknown class request %.40q%s", do, spelling.SuggestOrList(do, names))
	}
	req, err = decode(text)
	return req, nil, err
}

// submissionFrame is the "submit" request, which submits a run as a solution to a challenge.
type submissionFrame struct {
	api.FrameHead
	Link      *string `json:"link"`
	Run       *string `json:"run"`
	Challenge string  `json:"challenge"`
}

// decodeSubmission decodes a "submit" frame and grades its run. It returns the request that records the result, and the
// verdict for the student.
func (p participant) decodeSubmission(text []byte) (class.Request, *class.Verdict, error) {
	frame, err := httpio.DecodeFrame[submissionFrame](text)
	if err != nil {
		return nil, nil, err
	}
	if (frame.Link == nil) == (frame.Run == nil) {
		return nil, nil, httpio.BadRequest("specify exactly one of link and run")
	}

	// Grading replays the run, so first check that the class would accept a submission for this challenge.
	ungraded := class.Submission{Challenge: frame.Challenge}
	if err := p.ValidateRequest(class.RecordSubmission{Submission: ungraded}); err != nil {
		return nil, nil, err
	}
	grade, err := p.grade(backend.Attempt{Challenge: frame.Challenge, Link: frame.Link, Run: frame.Run})
	if err != nil {
		return nil, nil, err
	}

	submission := class.Submission{
		Challenge:   frame.Challenge,
		Link:        grade.Link,
		Time:        time.Now().UTC().Truncate(time.Second),
		Solved:      grade.Solved,
		Stars:       grade.Stars,
		Actions:     grade.Actions,
		Explanation: grade.Explanation,
	}
	verdict := &class.Verdict{
		Solved:      grade.Solved,
		Stars:       grade.Stars,
		Actions:     grade.Actions,
		Explanation: grade.Explanation,
	}
	return class.RecordSubmission{Submission: submission}, verdict, nil
}
