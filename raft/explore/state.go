package explore

import (
	"slices"

	"raftplay/raft"
)

// state is what tells one from others, in numbers: those of what the world has met.
type state struct {
	at      ref
	used    used
	past    uint32
	by      turn
	servers []uint32 // each plus one, and 0 for one that has not come yet
	letters []uint32 // under way, in the order in which they were sent
	lying   packed   // the same, where they were unpacked from
}

// packed is states as they lie in memory, one after the other. Most numbers are small, and take two bytes.
type packed []uint16

// put adds a number below 1<<31.
func (p packed) put(n uint32) packed {
	if n < 1<<15 {
		return append(p, uint16(n))
	}
	return append(p, uint16(n>>16)|1<<15, uint16(n))
}

// next takes a number.
func (p packed) next() (n uint32, rest packed) {
	if p[0] < 1<<15 {
		return uint32(p[0]), p[1:]
	}
	return uint32(p[0]&^(1<<15))<<16 | uint32(p[1]), p[2:]
}

// fix adds a word that always takes as much room.
func (p packed) fix(n uint32) packed { return append(p, uint16(n), uint16(n>>16)) }

// fixTwo adds two of them.
func (p packed) fixTwo(n uint64) packed {
	return append(p, uint16(n), uint16(n>>16), uint16(n>>32), uint16(n>>48))
}

// word returns the i-th of them.
func (p packed) word(i int) uint32 { return uint32(p[2*i]) | uint32(p[2*i+1])<<16 }

// two returns the i-th of them, and the next.
func (p packed) two(i int) uint64 { return uint64(p.word(i)) | uint64(p.word(i+1))<<32 }

// pack adds a state.
func (p packed) pack(s *state) packed {
	p = p.fix(uint32(s.at)).fixTwo(uint64(s.used)).turn(s.by).put(s.past)
	for _, n := range s.servers {
		p = p.put(n)
	}
	p = p.put(uint32(len(s.letters)))
	for _, n := range s.letters {
		p = p.put(n)
	}
	return p
}

func (p packed) turn(t turn) packed {
	return append(p.fix(t.rank), uint16(t.node)<<12|uint16(min(t.old, 1<<12-1)))
}

// unpack takes a state of so many servers, and returns those behind it.
func (s *state) unpack(p packed, servers int) (rest packed) {
	s.at, s.used = ref(p.word(0)), used(p.two(1))
	s.by = turn{p.word(3), raft.NodeID(p[8] >> 12), int(p[8] & (1<<12 - 1))}
	s.past, p = p[9:].next()
	s.servers, p = p.numbers(s.servers, servers)
	count, p := p.next()
	s.letters, rest = p.numbers(s.letters, int(count))
	s.lying = p[:len(p)-len(rest)]
	return rest
}

// numbers takes so many, and puts them into room that is there.
func (p packed) numbers(room []uint32, count int) (all []uint32, rest packed) {
	all = slices.Grow(room[:0], count)[:count]
	for i := range all {
		all[i], p = p.next()
	}
	return all, p
}

// lettersBut adds the state's letters without the one that is gone, if that is not negative, and without a set of others.
func (s *state) lettersBut(to packed, gone int, buried uint64) packed {
	if buried == 0 && len(s.lying) == len(s.letters) { // as most of the time
		return append(append(to, s.lying[:max(gone, 0)]...), s.lying[gone+1:]...)
	}
	for at, n := range s.letters {
		if at != gone && buried&(1<<at) == 0 {
			to = to.put(n)
		}
	}
	return to
}

// place notes where the first state stands among those visited.
func (p packed) place(at ref) { p[0], p[1] = uint16(at), uint16(at>>16) }

// pieces are room for states, to be used again.
type pieces []packed

const pieceLength = 1 << 13

func (p *pieces) get() (empty packed) {
	if last := len(*p) - 1; last >= 0 {
		empty, *p = (*p)[last][:0], (*p)[:last]
		return empty
	}
	return make(packed, 0, pieceLength)
}

// add adds a state behind others.
func (p *pieces) add(to *[]packed, is packed) {
	last := len(*to) - 1
	if last < 0 || len((*to)[last])+len(is) > cap((*to)[last]) {
		*to = append(*to, p.get())
		last++
	}
	(*to)[last] = append((*to)[last], is...)
}
