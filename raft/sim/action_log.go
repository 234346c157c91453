package sim

// actionsPerPage is the number of actions in one page of an actionLog. A full page fits in 4096
// bytes, including the allocator's header.
const actionsPerPage = 17

// actionLog stores the actions of a run. It is paged so that a long log grows without being copied,
// and so that [actionLog.prefix] can share pages with a fork.
type actionLog struct {
	// released is the number of actions that precede the first page. See [Run.ReleaseHistory].
	released int
	pages    [][]loggedAction // Every page except the last is full.
}

// loggedAction is an applied action and the sequence number of its last event.
type loggedAction struct {
	Action
	lastSeq int
}

func (p *actionLog) len() int {
	if len(p.pages) == 0 {
		return p.released
	}
	last := len(p.pages) - 1
	return p.released + last*actionsPerPage + len(p.pages[last])
}

// at returns the i-th action, counting from 1.
func (p *actionLog) at(i int) *loggedAction {
	index := i - 1 - p.released
	return &p.pages[index/actionsPerPage][index%actionsPerPage]
}

// add appends a copy of a and returns it. The caller must set its lastSeq.
func (p *actionLog) add(a *Action) *loggedAction {
	switch stored := p.len() - p.released; {
	case stored == 0:
		p.pages = append(p.pages, nil) // Grow the first page on demand, so that a short run stays small.
	case stored%actionsPerPage == 0: // The last page is full.
		p.pages = append(p.pages, make([]loggedAction, 0, actionsPerPage))
	}

	last := len(p.pages) - 1
	p.pages[last] = append(p.pages[last], loggedAction{Action: *a})
	page := p.pages[last]
	return &page[len(page)-1]
}

// prefix returns a log of the first n actions. Appending to the result does not affect p.
func (p *actionLog) prefix(n int) actionLog {
	full, rest := n/actionsPerPage, n%actionsPerPage
	q := actionLog{pages: p.pages[:full:full]}
	if rest > 0 {
		q.pages = append(q.pages, p.pages[full][:rest:rest])
	}
	return q
}

// all returns a copy of the actions in order.
func (p *actionLog) all() []Action {
	all := make([]Action, 0, p.len())
	for i := range p.len() {
		all = append(all, p.at(i+1).Action)
	}
	return all
}
