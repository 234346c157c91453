package render

import "math"

// miterLimit is SVG's default miter limit. A corner that would extend more than this many half
// widths from its vertex is beveled.
const miterLimit = 4

// stroke is the style of a line. All lengths are in PNG pixels.
type stroke struct {
	width     float64
	roundCaps bool      // whether the line and its dashes have round caps
	dashes    []float64 // alternating non-negative dash and gap lengths; the count is even
}

// toPolygons returns the polygons that the stroked line covers. They all have the same winding
// direction, so overlaps never cancel out.
func (s stroke) toPolygons(l polyline) [][]point {
	var polygons [][]point
	for _, part := range s.splitDashes(l) {
		polygons = append(polygons, s.solidPolygons(part)...)
	}
	return polygons
}

// segment is a straight part of a stroked line.
type segment struct {
	from, to, direction point // direction is the unit vector from the start to the end.
	normal              point // normal is perpendicular to direction (clockwise) and half the stroke width long.
	length              float64
}

// solidPolygons returns the polygons for the segments, joins and caps of an undashed line.
func (s stroke) solidPolygons(l polyline) [][]point {
	segments := s.segments(l)
	if len(segments) == 0 { // a zero-length line consists of its two caps
		side := point{0, s.width / 2}
		return [][]point{s.capPolygon(l.points[0], side), s.capPolygon(l.points[0], side.times(-1))}
	}
	var polygons [][]point
	for i, p := range segments {
		polygons = append(polygons, []point{p.from.plus(p.normal), p.from.minus(p.normal), p.to.minus(p.normal), p.to.plus(p.normal)})
		if next := (i + 1) % len(segments); next > 0 || l.closed {
			polygons = append(polygons, joinPolygon(p, segments[next]))
		} else {
			polygons = append(polygons, s.capPolygon(segments[0].from, segments[0].normal), s.capPolygon(p.to, p.normal.times(-1)))
		}
	}
	return polygons
}

// segments splits l into segments and omits those of zero length.
func (s stroke) segments(l polyline) []segment {
	var segments []segment
	add := func(from, to point) {
		length := to.minus(from).length()
		if length < 1e-9 {
			return
		}
		direction := to.minus(from).times(1 / length)
		segments = append(segments, segment{from, to, direction, point{-direction.y, direction.x}.times(s.width / 2), length})
	}
	for i, p := range l.points[1:] {
		add(l.points[i], p)
	}
	if l.closed {
		add(l.points[len(l.points)-1], l.points[0])
	}
	return segments
}

// joinPolygon returns the miter or bevel that fills the outer corner between two segments.
func joinPolygon(a, b segment) []point {
	first, last := a.normal.times(-1), b.normal.times(-1)
	if a.direction.cross(b.direction) < 0 { // for a counterclockwise turn, use the other side and keep the winding direction
		first, last = b.normal, a.normal
	}
	at := a.to
	if cosine := a.direction.dot(b.direction); cosine > -1+1e-9 { // a full reversal has no miter
		tip := first.plus(last).times(1 / (1 + cosine))
		if tip.length() <= miterLimit*first.length() {
			return []point{at, at.plus(first), at.plus(tip), at.plus(last)}
		}
	}
	return []point{at, at.plus(first), at.plus(last)}
}

// capPolygon returns the semicircle that caps a line end, or nil if caps are not round. The first
// point is the center of the cap, and the second is the offset from there to one edge of the line.
func (s stroke) capPolygon(at, side point) []point {
	if !s.roundCaps {
		return nil
	}
	segments := max(2, math.Ceil(math.Pi/(2*math.Acos(1-min(1, curveTolerance/(s.width/2))))))
	var polygon []point
	for i := 0.; i <= segments; i++ {
		polygon = append(polygon, at.plus(side.rotate(math.Pi*i/segments)))
	}
	return polygon
}

// splitDashes splits l into one polyline per dash.
func (s stroke) splitDashes(l polyline) []polyline {
	patternLength := 0.0
	for _, length := range s.dashes {
		patternLength += length
	}
	if patternLength <= 0 {
		return []polyline{l}
	}
	var parts []polyline
	dash, left := 0, s.dashes[0] // even indexes are dashes and odd indexes are gaps
	current := []point{l.points[0]}
	next := func() {
		if dash%2 == 0 {
			parts = append(parts, polyline{points: current})
		}
		dash++
		left = s.dashes[dash%len(s.dashes)]
	}
	segments := s.segments(l)
	for i, p := range segments {
		for done := 0.0; done < p.length; {
			by := min(left, p.length-done)
			done, left = done+by, left-by
			at := p.from.plus(p.direction.times(done))
			current = append(current, at)
			if left <= 0 && (i+1 < len(segments) || done < p.length) {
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
		return []polyline{l}
	default: // on a closed line, the last dash continues into the first
		parts[0].points = append(current, parts[0].points[1:]...)
	}
	return parts
}
