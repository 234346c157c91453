package class

import (
	"cmp"
	"crypto/rand"
	"slices"

	"raftplay/server/api"
)

// Merging and moving both end one member ID and continue its row under another, its successor. After
// a merge, the former member's key and sessions stand for the successor. After a move they stand for
// nobody, so the former devices lose access in the same way as a removed student.

var (
	errMoved = api.Errorf(api.Forbidden,
		"the teacher has moved your place in the class to another device; if you still need access, ask the teacher for your personal link")
	// errMerged has the code of a temporary error, so that the client sends its request again.
	errMerged = api.Errorf(api.LimitReached, "this device is reconnecting to the class; try again in a moment")
)

// followMerges returns the member ID that id stands for. It is id itself unless that member was merged.
func (s *State) followMerges(id int) int {
	for id > teacherID && id <= len(s.Students) && s.Students[id-1].mergedInto != 0 {
		id = s.Students[id-1].mergedInto
	}
	return id
}

// wasMoved reports whether the teacher has taken the row away from the member with the given ID.
func (s *State) wasMoved(id int) bool {
	return id > teacherID && id <= len(s.Students) && s.Students[id-1].isMoved
}

// MergeStudents is the teacher's request to merge the row StudentID into the row Into, which keeps
// its name and school ID unless the other row is on the roster. The devices of both rows can use the result.
type MergeStudents struct {
	teacherOnly
	StudentID int `json:"studentId"`
	Into      int `json:"into"`
}

// buildEntry returns the entry that merges the rows. If devices have asked for both, the result is contested.
func (r MergeStudents) buildEntry(s *State, _ int) (Entry, error) {
	_, errFrom := findStudent(s, r.StudentID)
	_, errInto := findStudent(s, r.Into)
	if err := cmp.Or(errFrom, errInto); err != nil {
		return Entry{}, err
	}
	if r.StudentID == r.Into {
		return Entry{}, api.Errorf(api.Refused, "a student cannot be merged with themselves; choose another student")
	}
	if s.Student(r.StudentID).OnRoster && s.Student(r.Into).OnRoster {
		return Entry{}, api.Errorf(api.Refused,
			"the roster lists both students, so each needs a row; choose another student, or import a corrected roster")
	}
	e := Entry{Do: entryMerge, StudentID: r.StudentID, Into: r.Into}
	if len(s.requestsFor(r.StudentID)) > 0 && len(s.requestsFor(r.Into)) > 0 {
		e.prelude = []Entry{{Do: entryContest, StudentID: r.Into, On: true}}
	}
	return e, nil
}

// MoveStudent is the teacher's request to give a row to one of its pending devices or, if Device is
// 0, to a new key. All devices that have used the row lose access.
type MoveStudent struct {
	teacherOnly
	StudentID   int  `json:"studentId"`
	Device      int  `json:"device"`
	DiscardWork bool `json:"discardWork"`
}

// buildEntry returns the entry that moves the student's row to a new member. That member uses the key of the pending
// device r.Device, or a new key if r.Device is 0. The teacher receives Entry.Key, so that field holds only a new key.
func (r MoveStudent) buildEntry(s *State, _ int) (Entry, error) {
	p, err := findStudent(s, r.StudentID)
	if err != nil {
		return Entry{}, err
	}

	// The entry repeats the name and the school ID, because discarding the work erases the entries
	// that first recorded them.
	e := Entry{Do: entryMove, StudentID: r.StudentID, Name: p.Name, SchoolID: p.SchoolID, On: r.DiscardWork}
	e.Into = len(s.Students) + 1
	join := Entry{Do: entryJoin, StudentID: e.Into, On: true} // The new member waits until the move admits them.
	if r.Device == 0 {
		e.Key = rand.Text()
		join.Key = e.Key
		e.prelude = []Entry{join}
		return e, nil
	}

	request := s.findRequest(r.Device)
	if request == nil || request.row != r.StudentID {
		return Entry{}, api.Errorf(api.NotFound, "that device is not waiting for this student's approval")
	}
	if r.DiscardWork && !p.NamedByTeacher { // An impostor chose the current name.
		e.Name = s.uniqueName(request.name, r.StudentID)
	}
	join.Key = request.key
	e.prelude = append(s.buildDecisionEntries(request, teacherID), join)
	return e, nil
}

// applySuccession applies an entry that merges or moves a student's row. The member e.Into takes over the row, and the
// member e.StudentID becomes a former member.
func (s *State) applySuccession(e *Entry) {
	from, into := s.Student(e.StudentID), s.Student(e.Into)
	if from == nil || into == nil || from == into {
		return
	}

	// The former member keeps its keys, so that its devices follow a merge or learn about a move.
	former := Student{Removed: true, Key: from.Key, deviceKeys: from.deviceKeys, revision: from.revision + 1}
	if e.Do == entryMove {
		into.Name = e.Name
		into.skeletons = nameSkeletons(e.Name)
		into.NamedByTeacher = from.NamedByTeacher
		into.SchoolID = e.SchoolID
		into.Waiting = false
		into.active = true // The seat must remain until the owner opens the link.
		former.isMoved = true
	} else {
		into.SchoolID = cmp.Or(into.SchoolID, from.SchoolID)
		into.Waiting = into.Waiting && from.Waiting
		former.mergedInto = e.Into
	}

	into.absorbRosterLine(from)
	s.redirectRequests(e)
	into.absorbAdjustments(from) // They concern the person, so they outlast an impostor's work.
	if e.discardsWork() {
		s.unerasedBytes += from.stored.total()
		s.eraseStudent(e.StudentID)
	} else {
		s.absorbWork(into, from)
		s.absorbActiveAnswer(e.Into, e.StudentID)
	}

	into.revision++
	*from = former
}

// redirectRequests makes the devices that wait for the row that e merges or moves wait for its successor.
func (s *State) redirectRequests(e *Entry) {
	into := s.Student(e.Into)
	into.isContested = into.isContested || s.Student(e.StudentID).isContested
	for i := range s.requests {
		if r := &s.requests[i]; r.row == e.StudentID {
			r.row = e.Into
			r.isRejected = r.isRejected && !e.discardsWork() // An impostor's rejections are erased with the work.
		}
	}
}

// discardsWork reports whether e moves a row without its work.
func (e *Entry) discardsWork() bool { return e.Do == entryMove && e.On }

// absorbWork adds the work of the student "from" to the student "into", and keeps the better result where both
// have one.
func (s *State) absorbWork(into, from *Student) {
	into.answers = slices.Clone(into.answers) // Earlier states share the array.
	for _, given := range from.answers {
		isSameQuestion := func(own recordedAnswer) bool { return own.question.Number == given.question.Number }
		i := slices.IndexFunc(into.answers, isSameQuestion)
		if i < 0 {
			into.answers = append(into.answers, given)
		} else if s.isCorrect(given) {
			into.answers[i] = given
		}
	}

	for name, progress := range from.lessons {
		into.addLessonProgress(s.assignment(name), *progress)
	}
	for _, submission := range from.Submissions {
		into.absorbSubmission(submission)
	}

	into.sessionIDs = slices.Concat(into.sessionIDs, from.sessionIDs)
	into.active = into.active || from.active
	into.stored.firstAnswers += from.stored.firstAnswers
	into.stored.answers += from.stored.answers
	into.stored.other += from.stored.other
}

// isCorrect reports whether an answer matches its question's current correct answer.
func (s *State) isCorrect(given recordedAnswer) bool {
	correct, isGraded := s.Questions[given.question.Number-1].correctAnswer()
	return isGraded && given.value == correct
}

// absorbActiveAnswer moves an answer to the current question from one student to another. While the
// question is open, an existing answer stays, because choosing the better one would reveal it.
func (s *State) absorbActiveAnswer(intoID, fromID int) {
	given, hasAnswer := s.activeAnswer(fromID)
	if !hasAnswer {
		return
	}
	q := s.ActiveQuestion
	_, hasOwn := q.Answers[intoID]
	if !hasOwn || (q.Closed && s.isCorrect(given)) {
		q.Answers[intoID] = given.value
	}
	delete(q.Answers, fromID)
}

// absorbSubmission keeps the better of other and the student's own submission for that challenge.
func (p *Student) absorbSubmission(other *Submission) {
	p.Submissions = slices.Clone(p.Submissions) // Earlier states share the array.
	own := p.submission(other.Challenge)
	if own == nil {
		p.Submissions = append(p.Submissions, other)
		return
	}

	better, worse := own, other
	if other.isBetterThan(own) {
		better, worse = other, own
	}

	// Each number of stars keeps its earlier time, so that a merge cannot make work late.
	merged := *better
	for stars := 0; stars <= worse.Stars; stars++ {
		if worse.reached[stars].Before(merged.reached[stars]) {
			merged.reached[stars] = worse.reached[stars]
		}
	}
	p.Submissions[slices.Index(p.Submissions, own)] = &merged
}

// erasePredecessors prepares journal for [eraseFormerStudents], and reports whether it changed
// anything. It marks the members that were merged or moved into a removed student as removed too,
// and it erases the work that a move has discarded.
func erasePredecessors(journal [][]Entry) (erased bool) {
	removed, discarded := map[int]bool{}, map[int]bool{}

	// Read backward, so that at each merge or move it is known what later happened to the successor, e.Into.
	for _, entries := range slices.Backward(journal) {
		for i := range slices.Backward(entries) {
			e := &entries[i]
			switch {
			case e.Do == entryRemove:
				removed[e.StudentID] = true
			case e.isSuccession() && removed[e.Into]:
				*e = Entry{Do: entryRemove, StudentID: e.StudentID}
				removed[e.StudentID] = true
				erased = true
			case e.isSuccession():
				discarded[e.StudentID] = e.discardsWork() || discarded[e.Into]
			}
		}
	}

	erasedWork := eraseDiscardedWork(journal, discarded)
	return erased || erasedWork
}

// isSuccession reports whether e merges or moves a row.
func (e *Entry) isSuccession() bool { return e.Do == entryMerge || e.Do == entryMove }

// eraseDiscardedWork erases the names and the work of the given members, and reports whether it found
// any. Their keys remain, so that their devices learn why they have lost access.
func eraseDiscardedWork(journal [][]Entry, discarded map[int]bool) (erased bool) {
	sessions := map[string]bool{} // IDs of the discarded members' sessions
	for n, entries := range journal {
		kept := entries[:0]
		for _, e := range entries {
			isDiscardedJoin := e.Do == entryJoin && discarded[e.StudentID]
			isMoveToDiscarded := e.Do == entryMove && discarded[e.Into]
			switch {
			case isDiscardedJoin || isMoveToDiscarded:
				// The entry gives the member a row, so it stays, but without the name and the origin.
				if e.Name != "" {
					erased = true
				}
				e.Name, e.Origin = "", ""
			case e.presentsAny(sessions):
				e.Run = e.Run.withoutOwner()
			case discarded[e.StudentID] && !e.outlastsDiscardedWork():
				// Drop the entry, but remember its session, which the teacher may present in a later entry.
				if e.Run != nil {
					sessions[e.Run.Session] = true
				}
				erased = true
				continue
			}
			kept = append(kept, e)
		}
		journal[n] = kept
	}
	return erased
}

// outlastsDiscardedWork reports whether e still affects a row after its student's work was discarded.
func (e *Entry) outlastsDiscardedWork() bool {
	isTeachersName := e.Do == entryRename && e.On
	kinds := []entryKind{entryAdjust, entryRosterLine, entryClaim, entryRelease, entryAddDevice, entryContest}
	return slices.Contains(kinds, e.Do) || e.isSuccession() || isTeachersName
}
