package explore

// fact is what comes of a server and an input, as an expander knows it.
type fact struct {
	in   input
	rank uint32
	*step
	sums     []sum    // that it adds to those of a state; nil until it is asked for
	harmless bool     // it reaches no goal, and leaves the history as it is, in whichever state
	rests    bool     // the server stays as it was
	beyond   bool     // it is in no term any more that there may be, or has too long a log
	last     *verdict // nil until it is judged
}

// facts are those of one server. They are few, and lie together.
type facts struct {
	all []fact // as long as a power of two, and never full
	len int
}

// place returns where the fact of an input is, or would be.
func (f *facts) place(in input) int {
	last := len(f.all) - 1
	at := int(uint32(in)*0x9e3779b1>>16) & last
	for f.all[at].step != nil && f.all[at].in != in {
		at = (at + 1) & last
	}
	return at
}

// find returns the fact of an input, nil if it is not known. The next one that is added can move it.
func (f *facts) find(in input) *fact {
	if f.len == 0 {
		return nil
	}
	if one := &f.all[f.place(in)]; one.step != nil {
		return one
	}
	return nil
}

func (f *facts) add(one fact) *fact {
	if 4*f.len >= 3*len(f.all) {
		old := f.all
		f.all = make([]fact, max(4, 2*len(old)))
		for i := range old {
			if old[i].step != nil {
				f.all[f.place(old[i].in)] = old[i]
			}
		}
	}
	at := f.place(one.in)
	f.all[at] = one
	f.len++
	return &f.all[at]
}
