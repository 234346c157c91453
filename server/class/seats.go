package class

import (
	"time"

	"raftplay/server/api"
)

// Anyone who has the code can join a class, and one client that joins many times looks like a
// lecture hall behind one router. The class therefore rejects nobody while it has free seats.
// Instead, it limits how many students of one origin (a pseudonym for a client IP) are admitted
// without approval, and it gives unused seats to newcomers.

// minOriginShare is the number of students that can always be admitted from one origin.
const minOriginShare = 500

// A seat is unused if its student has never acted and has been offline for one of these durations.
const (
	firstConnectionGrace = 10 * time.Second // for a student who has not been seen online
	reconnectionGrace    = 10 * time.Minute // for any other student
)

// joinsPerSeat bounds the number of joins in the lifetime of a class, because each former student
// leaves a small record in memory and in the store.
const joinsPerSeat = 5

// maxJoins returns the number of joins in the lifetime of a class with maxStudents seats.
func maxJoins(maxStudents int) int { return joinsPerSeat * max(maxStudents, 2*minOriginShare) }

// seating holds what a loaded class knows about its students' attendance. It is not stored.
type seating struct {
	lastSeen map[int]attendance // by student ID
	joins    map[string]int     // number of joins by origin since the class was loaded
}

// attendance records when a student was last online. If online is false, the student has never been
// seen, and at is when this replica first noticed that the student had joined.
type attendance struct {
	at     time.Time
	online bool
}

// recordAttendance notes when each student in s was last online. A new student gets a record even while offline,
// which starts the grace period for their first connection.
func (t *seating) recordAttendance(s *State, online map[int]bool) {
	now := time.Now()
	for i := range s.Students {
		id := i + 1
		_, known := t.lastSeen[id]
		if s.Students[i].Removed {
			delete(t.lastSeen, id)
		} else if online[id] || !known {
			t.lastSeen[id] = attendance{at: now, online: online[id]}
		}
	}
}

// isAbsent reports whether a student has been offline for longer than the grace period.
func (t *seating) isAbsent(id int, now time.Time) bool {
	last, known := t.lastSeen[id]
	if last.online {
		return now.Sub(last.at) > reconnectionGrace
	}
	return known && now.Sub(last.at) > firstConnectionGrace
}

// checkJoinsLeft returns an error if origin has used up its part of the joins in the class's lifetime.
func (t *seating) checkJoinsLeft(s *State, origin string, maxStudents int) error {
	if left := maxJoins(maxStudents) - len(s.Students); left <= t.joins[origin] {
		return api.Errorf(api.LimitReached,
			"too many students have joined and left this class; try another network, or ask the teacher to create a new class")
	}
	return nil
}

// findSeat decides how a newcomer enters a class with maxStudents seats. origin is a pseudonym for the newcomer's IP
// address. Each origin may fill only a share of the seats without approval, except for "", which is the local user.
//
// reclaimed is the ID of a student who must give up their seat, or 0. overShare is true if the newcomer needs the
// teacher's approval.
func (t *seating) findSeat(s *State, origin string, maxStudents int) (reclaimed int, overShare bool, err error) {
	if err := t.checkJoinsLeft(s, origin, maxStudents); err != nil {
		return 0, false, err
	}
	seats, enrolled, admitted := s.countSeats(origin)

	// An origin that has its full share can still replace one of its own absent students without approval.
	share := max(minOriginShare, maxStudents/2)
	overShare = origin != "" && admitted >= share
	if overShare {
		isOwnAbsentee := func(p *Student, absent bool) bool { return absent && p.origin == origin && !p.Waiting }
		if id := t.findUnusedSeat(s, seats, isOwnAbsentee); id != 0 {
			return id, false, nil
		}
	}
	if enrolled < maxStudents {
		return 0, overShare, nil
	}

	// The class is full. An absent student yields to an origin that has no more seats than their own. A waiting
	// student yields if their origin exceeds its share, and has more seats than the newcomer's would have.
	reclaimed = t.findUnusedSeat(s, seats, func(p *Student, absent bool) bool {
		held := seats[p.origin]
		if absent && held >= seats[origin] {
			return true
		}
		return p.Waiting && held > max(share, seats[origin]+1)
	})
	if reclaimed == 0 {
		err = api.Errorf(api.LimitReached,
			"the class has reached its limit of %d students; try again in ten seconds, or ask the teacher to remove absent students",
			maxStudents)
	}
	return reclaimed, overShare, err
}

// countSeats returns the number of occupied seats by origin and in total, and the number of admitted students
// from the given origin.
func (s *State) countSeats(origin string) (byOrigin map[string]int, total, admitted int) {
	byOrigin = map[string]int{}
	for i := range s.Students {
		p := &s.Students[i]
		if p.Removed {
			continue
		}
		byOrigin[p.origin]++
		total++
		if p.origin == origin && !p.Waiting {
			admitted++
		}
	}
	return byOrigin, total, admitted
}

// findUnusedSeat returns the ID of an eligible student who has never acted, or 0 if there is none.
// It prefers the origin with the most seats, then students who were never online, and then the
// earliest to join.
func (t *seating) findUnusedSeat(s *State, seats map[string]int, eligible func(p *Student, absent bool) bool) int {
	now := time.Now()
	var best, bestSeats int
	var bestUnseen bool
	for i := range s.Students {
		id := i + 1
		p := &s.Students[i]
		if p.Removed || p.active || !eligible(p, t.isAbsent(id, now)) {
			continue
		}

		held := seats[p.origin]
		unseen := !t.lastSeen[id].online
		winsTie := held == bestSeats && unseen && !bestUnseen
		if held > bestSeats || winsTie {
			best, bestSeats, bestUnseen = id, held, unseen
		}
	}
	return best
}
