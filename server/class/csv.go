package class

import (
	"encoding/csv"
	"io"
	"strconv"
	"time"

	"raftplay/raft/export"
)

// WriteSubmissionsCSV writes each student's best submissions to out as CSV. key must be the
// teacher's key. base is the URL prefix for the link to each submission.
func (c *Class) WriteSubmissionsCSV(out io.Writer, key, base string) error {
	if err := c.requireTeacher(key); err != nil {
		return err
	}
	return c.state.Load().writeSubmissionsCSV(out, base)
}

func (s *State) writeSubmissionsCSV(out io.Writer, base string) error {
	if _, err := io.WriteString(out, "\ufeff"); err != nil { // Without a byte order mark, Excel assumes another encoding and garbles names.
		return err
	}
	w := csv.NewWriter(out)
	row := func(cells ...string) {
		for i := range cells {
			cells[i] = export.EscapeCell(cells[i])
		}
		_ = w.Write(cells) // w.Error reports a failure below.
	}
	row("nickname", "challenge", "verdict", "actions", "time", "link", "note")
	groups := s.groupSolutions()
	for i := range s.Students {
		for _, h := range s.Students[i].Submissions {
			verdict := "not solved"
			if h.Solved {
				verdict = "solved, " + strconv.Itoa(h.Stars) + " of 3 stars"
			}
			row(s.Students[i].Name, h.Challenge, verdict, strconv.Itoa(h.Actions), h.Time.Format(time.RFC3339), base+h.Link, groups.describeMatches(h))
		}
	}
	w.Flush()
	return w.Error()
}
