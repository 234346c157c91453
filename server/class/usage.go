package class

import (
	"raftplay/server/api"
)

// This file accounts for the storage that a class uses.

// storageUsage is the number of stored bytes that one student has caused. First answers are exempt
// from the student's quota, because the teacher's questions bound them and a grade depends on them.
// Progress in lessons is exempt for the same reasons.
// Changed answers are counted separately, so that large submissions cannot use their space.
type storageUsage struct{ firstAnswers, answers, other, lessons int64 }

// with returns u plus the stored size of e, which has not been applied to s yet.
func (u storageUsage) with(s *State, e *Entry) storageUsage {
	size := int64(len(api.Encode(e)) + len("[]")) // An entry is stored in a JSON array.
	switch _, hasAnswered := s.activeAnswer(e.StudentID); {
	case e.Do == entryLessonProgress:
		u.lessons += size
	case e.Do == entryAnswer && !hasAnswered:
		u.firstAnswers += size
	case e.Do == entryAnswer:
		u.answers += size
	default:
		u.other += size
	}
	return u
}

func (u storageUsage) total() int64 { return u.firstAnswers + u.answers + u.other + u.lessons }

// beyond returns the part of u that exceeds reserve bytes of each kind.
func (u storageUsage) beyond(reserve int64) int64 {
	return max(0, u.answers-reserve) + max(0, u.other-reserve)
}

// storagePlan divides the storage limit of a class, in bytes. Three eighths are reserved for
// individual students, a quarter is shared by them, and an eighth holds former students' data until
// it is erased. The last quarter remains for the teacher, first answers and progress in lessons.
type storagePlan struct {
	reserve    int64 // space that each student has for answers, and again for other changes
	perStudent int64 // maximum that one student may use for each of those two kinds
	shared     int64 // space for all use beyond the reserves
	unerased   int64 // amount by which former students' data may overfill the shared space
}

func planStorage(limits *api.Limits) storagePlan {
	total := limits.SessionBytes
	return storagePlan{
		reserve:    total * 3 / 16 / int64(limits.Students),
		perStudent: total / 64,
		shared:     total / 4,
		unerased:   total / 8,
	}
}

// sharedStorageUsed returns the bytes that students use beyond their reserves, plus the bytes of
// former students that have not been erased yet.
func (s *State) sharedStorageUsed(plan storagePlan) int64 {
	used := s.unerasedBytes
	for i := range s.Students {
		used += s.Students[i].stored.beyond(plan.reserve)
	}
	return used
}

// checkStudentStorage returns an error if the student p has no storage left for e. Each student has some reserved
// space, and any use beyond it comes from space that the whole class shares.
func (s *State) checkStudentStorage(plan storagePlan, p *Student, e *Entry) error {
	after := p.stored.with(s, e)
	growth := after.beyond(plan.reserve) - p.stored.beyond(plan.reserve)
	switch {
	case growth == 0: // The entry needs no shared space.
		return nil
	case max(after.answers, after.other) > plan.perStudent:
		return api.Errorf(api.LimitReached,
			"this would exceed your %d KB of the class's storage; submit a shorter run, or send its link to the teacher",
			plan.perStudent>>10)
	case s.sharedStorageUsed(plan)+growth > plan.shared:
		return api.Errorf(api.LimitReached,
			"this does not fit in your part of the class's storage, and the shared part is full; submit a shorter run, or tell the teacher")
	}
	return nil
}

// recordUsage charges the size of e to the student whom it concerns, and records whether that student has become
// active. It must be called before e is applied.
func (s *State) recordUsage(e *Entry) {
	p := s.Student(e.StudentID)
	if p == nil || e.Do == entryContest { // Other people's devices cause a contest, so the student is not charged.
		return
	}
	if e.Do == entryRemove {
		if isErased := p.Key == ""; !isErased {
			s.unerasedBytes += p.stored.total()
		}
		return
	}

	p.stored = p.stored.with(s, e)
	isRosterEntry := e.Do == entryRosterLine || e.Do == entryClaim || e.Do == entryRelease
	if !isRosterEntry {
		p.hasOtherEntries = true
	}

	// An active student never loses their seat to a newcomer.
	raisesHand := e.Do == entryHand && e.On
	hasWork := p.stored.firstAnswers+p.stored.lessons > 0
	addsWork := e.Do == entrySubmission || e.Do == entryOwnRun || e.Do == entryAdjust
	if raisesHand || hasWork || addsWork {
		p.active = true
	}
}

// recordOverheadBytes is the fixed cost of reading or writing one record. It costs as much as this
// many bytes of content.
const recordOverheadBytes = 256

// logCost returns the cost of reading or rewriting a log, in bytes.
func logCost(records int, bytes int64) int64 { return bytes + recordOverheadBytes*int64(records) }
