package render

import "math"

// curveTolerance is the maximum distance, in PNG pixels, between a curve and the line segments that
// approximate it.
const curveTolerance = 0.02

// point is a position or a vector in two dimensions.
type point struct{ x, y float64 }

func (p point) plus(q point) point     { return point{p.x + q.x, p.y + q.y} }
func (p point) minus(q point) point    { return point{p.x - q.x, p.y - q.y} }
func (p point) times(by float64) point { return point{p.x * by, p.y * by} }
func (p point) dot(q point) float64    { return p.x*q.x + p.y*q.y }
func (p point) cross(q point) float64  { return p.x*q.y - p.y*q.x } // positive if q points clockwise from p on screen
func (p point) length() float64        { return math.Hypot(p.x, p.y) }
func (p point) rotate(by float64) point {
	s, c := math.Sincos(by)
	return point{p.x*c - p.y*s, p.x*s + p.y*c}
}
func (p point) lerp(q point, t float64) point { return p.plus(q.minus(p).times(t)) }

// transform maps an element's coordinates to PNG pixels by scaling and then translating them.
type transform struct {
	origin point
	scale  float64 // scale factor, which is always positive
}

func (f transform) apply(p point) point { return f.origin.plus(p.times(f.scale)) }

// polyline is a sequence of connected points. If it is closed, the last point connects back to the
// first.
type polyline struct {
	points []point
	closed bool
}

// shapeOutline approximates an SVG shape with polylines in pixel coordinates. Its methods take
// points in the SVG element's own coordinates.
type shapeOutline struct {
	transform
	lines          []polyline
	start, current point // start of the subpath and current point, in the element's coordinates
}

func (o *shapeOutline) moveTo(p point) {
	o.start, o.current = p, p
	o.lines = append(o.lines, polyline{points: []point{o.apply(p)}})
}

func (o *shapeOutline) lineTo(p point) {
	last := &o.lines[len(o.lines)-1]
	if last.closed { // a segment after a closed subpath starts a new subpath at the same start point
		o.moveTo(o.current)
		last = &o.lines[len(o.lines)-1]
	}
	last.points = append(last.points, o.apply(p))
	o.current = p
}

func (o *shapeOutline) close() {
	o.lines[len(o.lines)-1].closed = true
	o.current = o.start
}

// quadTo adds a quadratic Bézier curve by converting it to a cubic one.
func (o *shapeOutline) quadTo(b, c point) { o.cubeTo(o.current.lerp(b, 2./3), c.lerp(b, 2./3), c) }

// cubeTo adds a cubic Bézier curve. Wang's formula gives the number of segments needed to stay
// within [curveTolerance].
func (o *shapeOutline) cubeTo(b, c, d point) {
	a := o.current
	bend := max(a.plus(c).minus(b.times(2)).length(), b.plus(d).minus(c.times(2)).length()) * o.scale
	segments := max(1, math.Ceil(math.Sqrt(0.75*bend/curveTolerance)))
	for i := 1.; i < segments; i++ {
		t := i / segments
		ab, bc, cd := a.lerp(b, t), b.lerp(c, t), c.lerp(d, t)
		o.lineTo(ab.lerp(bc, t).lerp(bc.lerp(cd, t), t))
	}
	o.lineTo(d)
}

// addArc adds an elliptical arc with the given center and radii r, rotated by tilt. The from and
// sweep arguments are its start angle and its extent, in radians and clockwise on screen.
func (o *shapeOutline) addArc(center, r point, tilt, from, sweep float64) {
	step := 2 * math.Acos(1-min(1, curveTolerance/(max(r.x, r.y)*o.scale)))
	segments := max(1, math.Ceil(math.Abs(sweep)/step))
	for i := 1.; i <= segments; i++ {
		s, c := math.Sincos(from + sweep*i/segments)
		o.lineTo(center.plus(point{r.x * c, r.y * s}.rotate(tilt)))
	}
}

// arcTo adds an arc given by its radii and end point, as in SVG path data (SVG 2, §B.2.4).
func (o *shapeOutline) arcTo(r point, tilt float64, large, clockwise bool, end point) {
	r = point{math.Abs(r.x), math.Abs(r.y)}
	if r.x == 0 || r.y == 0 || end == o.current {
		o.lineTo(end)
		return
	}
	half := o.current.minus(end).times(0.5).rotate(-tilt) // vector from the chord's midpoint to the start
	unit := point{half.x / r.x, half.y / r.y}             // the same vector with the ellipse scaled to a unit circle
	if distance := unit.length(); distance > 1 {          // the radii are too small to reach the end point, so scale them up
		r, unit = r.times(distance), unit.times(1/distance)
	}
	offset := math.Sqrt(max(0, 1/unit.dot(unit)-1))
	if large == clockwise {
		offset = -offset
	}
	middle := point{unit.y, -unit.x}.times(offset)
	first, last := unit.minus(middle), unit.times(-1).minus(middle)
	sweep := math.Atan2(first.cross(last), first.dot(last))
	if clockwise && sweep < 0 {
		sweep += 2 * math.Pi
	} else if !clockwise && sweep > 0 {
		sweep -= 2 * math.Pi
	}
	center := o.current.lerp(end, 0.5).plus(point{middle.x * r.x, middle.y * r.y}.rotate(tilt))
	o.addArc(center, r, tilt, math.Atan2(first.y, first.x), sweep)
}

// addEllipse adds a full ellipse, starting at its rightmost point.
func (o *shapeOutline) addEllipse(center, r point) {
	o.moveTo(center.plus(point{r.x, 0}))
	o.addArc(center, r, 0, 0, 2*math.Pi)
	o.close()
}

// addRectangle adds a rectangle with corner radius r, starting at the top left.
func (o *shapeOutline) addRectangle(corner, size point, r float64) {
	round := point{min(r, size.x/2), min(r, size.y/2)}
	lo, hi := corner.plus(round), corner.plus(size).minus(round)
	o.moveTo(point{lo.x, corner.y})
	for i, center := range []point{{hi.x, lo.y}, hi, {lo.x, hi.y}, lo} {
		from := float64(i-1) * math.Pi / 2
		s, c := math.Sincos(from)
		o.lineTo(center.plus(point{round.x * c, round.y * s}))
		o.addArc(center, round, 0, from, math.Pi/2)
	}
	o.close()
}
