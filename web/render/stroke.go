package render

import "math"

// miterLimit is SVG's: corners that would reach further than this many halves of
// the line's width are cut off.
const miterLimit = 4

// stroke is how a line is drawn. Lengths are pixels of the PNG.
type stroke struct {
	width  float64
	round  bool      // its ends, and those of its dashes
	dashes []float64 // dash and gap by turns, so an even number of them; none below 0
}

// along returns the areas that the line covers. All of them turn the same way, so
// that where they overlap they add up, and nowhere cancel out.
func (s stroke) along(l line) [][]point {
	var areas [][]point
	for _, part := range s.dashed(l) {
		areas = append(areas, s.solid(part)...)
	}
	return areas
}

// piece is a straight piece of a line, with a width.
type piece struct {
	from, to, way point // way has length 1
	side          point // half the width, square to the way: a turn from x to y leads there
	length        float64
}

// solid returns the areas of a line without gaps: of its pieces, its corners and
// its ends.
func (s stroke) solid(l line) [][]point {
	pieces := s.pieces(l)
	if len(pieces) == 0 { // a dot: its ends
		side := point{0, s.width / 2}
		return [][]point{s.end(l.points[0], side), s.end(l.points[0], side.times(-1))}
	}
	var areas [][]point
	for i, p := range pieces {
		areas = append(areas, []point{p.from.plus(p.side), p.from.minus(p.side), p.to.minus(p.side), p.to.plus(p.side)})
		if next := (i + 1) % len(pieces); next > 0 || l.closed {
			areas = append(areas, corner(p, pieces[next]))
		} else {
			areas = append(areas, s.end(pieces[0].from, pieces[0].side), s.end(p.to, p.side.times(-1)))
		}
	}
	return areas
}

// pieces returns a line's pieces, without those that lead nowhere.
func (s stroke) pieces(l line) []piece {
	var pieces []piece
	add := func(from, to point) {
		length := to.minus(from).length()
		if length < 1e-9 {
			return
		}
		way := to.minus(from).times(1 / length)
		pieces = append(pieces, piece{from, to, way, point{-way.y, way.x}.times(s.width / 2), length})
	}
	for i, p := range l.points[1:] {
		add(l.points[i], p)
	}
	if l.closed {
		add(l.points[len(l.points)-1], l.points[0])
	}
	return pieces
}

// corner returns what two pieces leave open outside, where they meet.
func corner(a, b piece) []point {
	first, last := a.side.times(-1), b.side.times(-1)
	if a.way.cross(b.way) < 0 { // it turns the other way: so does the area
		first, last = b.side, a.side
	}
	at := a.to
	if along := a.way.dot(b.way); along > -1+1e-9 { // it does not go straight back
		tip := first.plus(last).times(1 / (1 + along))
		if tip.length() <= miterLimit*first.length() {
			return []point{at, at.plus(first), at.plus(tip), at.plus(last)}
		}
	}
	return []point{at, at.plus(first), at.plus(last)}
}

// end returns half a circle beyond the end of a line, nothing if ends are not
// round: from side, turned from x to y, to the other side.
func (s stroke) end(at, side point) []point {
	if !s.round {
		return nil
	}
	pieces := max(2, math.Ceil(math.Pi/(2*math.Acos(1-min(1, flat/(s.width/2))))))
	var area []point
	for i := 0.; i <= pieces; i++ {
		area = append(area, at.plus(side.turned(math.Pi*i/pieces)))
	}
	return area
}

// dashed returns what a line's dashes cover of it.
func (s stroke) dashed(l line) []line {
	whole := 0.0
	for _, length := range s.dashes {
		whole += length
	}
	if whole <= 0 {
		return []line{l}
	}
	var parts []line
	dash, left := 0, s.dashes[0] // the even ones are drawn
	current := []point{l.points[0]}
	next := func() {
		if dash%2 == 0 {
			parts = append(parts, line{points: current})
		}
		dash++
		left = s.dashes[dash%len(s.dashes)]
	}
	pieces := s.pieces(l)
	for i, p := range pieces {
		for done := 0.0; done < p.length; {
			by := min(left, p.length-done)
			done, left = done+by, left-by
			at := p.from.plus(p.way.times(done))
			current = append(current, at)
			if left <= 0 && (i+1 < len(pieces) || done < p.length) {
				next()
				current = []point{at}
			}
		}
	}
	switch {
	case dash%2 == 1 || len(current) < 2:
	case !l.closed:
		next()
	case len(parts) == 0:
		return []line{l}
	default: // the last dash meets the first one
		parts[0].points = append(current, parts[0].points[1:]...)
	}
	return parts
}
