package render

import "math"

// flat is how far a straight piece may lie from the curve that it stands for, in
// pixels of the PNG.
const flat = 0.02

// point is a place, or a way.
type point struct{ x, y float64 }

func (p point) plus(q point) point     { return point{p.x + q.x, p.y + q.y} }
func (p point) minus(q point) point    { return point{p.x - q.x, p.y - q.y} }
func (p point) times(by float64) point { return point{p.x * by, p.y * by} }
func (p point) dot(q point) float64    { return p.x*q.x + p.y*q.y }
func (p point) cross(q point) float64  { return p.x*q.y - p.y*q.x } // above 0 if q turns from x to y
func (p point) length() float64        { return math.Hypot(p.x, p.y) }
func (p point) turned(by float64) point {
	s, c := math.Sincos(by)
	return point{p.x*c - p.y*s, p.x*s + p.y*c}
}
func (p point) to(q point, part float64) point { return p.plus(q.minus(p).times(part)) }

// frame puts an element's coordinates on the PNG: scaled, then moved.
type frame struct {
	origin point
	scale  float64 // above 0
}

func (f frame) place(p point) point { return f.origin.plus(p.times(f.scale)) }

// line is a row of straight pieces, from point to point; a closed one goes on from
// its last point to its first.
type line struct {
	points []point
	closed bool
}

// outline collects a shape's lines, in pixels: it is told of the shape in the
// element's coordinates.
type outline struct {
	frame
	lines     []line
	start, at point // where the line began, and where it is: the element's coordinates
}

func (o *outline) moveTo(p point) {
	o.start, o.at = p, p
	o.lines = append(o.lines, line{points: []point{o.place(p)}})
}

func (o *outline) lineTo(p point) {
	last := &o.lines[len(o.lines)-1]
	if last.closed { // what follows begins where the closed one began
		o.moveTo(o.at)
		last = &o.lines[len(o.lines)-1]
	}
	last.points = append(last.points, o.place(p))
	o.at = p
}

func (o *outline) close() {
	o.lines[len(o.lines)-1].closed = true
	o.at = o.start
}

// quadTo draws a quadratic curve, which is a cubic one too.
func (o *outline) quadTo(b, c point) { o.cubeTo(o.at.to(b, 2./3), c.to(b, 2./3), c) }

// cubeTo draws a cubic curve: as many pieces, by Wang's formula, as keep to [flat].
func (o *outline) cubeTo(b, c, d point) {
	a := o.at
	bend := max(a.plus(c).minus(b.times(2)).length(), b.plus(d).minus(c.times(2)).length()) * o.scale
	pieces := max(1, math.Ceil(math.Sqrt(0.75*bend/flat)))
	for i := 1.; i < pieces; i++ {
		t := i / pieces
		ab, bc, cd := a.to(b, t), b.to(c, t), c.to(d, t)
		o.lineTo(ab.to(bc, t).to(bc.to(cd, t), t))
	}
	o.lineTo(d)
}

// arc draws a part of an ellipse around the centre, from where the outline is: its
// radii are r, turned by tilt; angles are radians, from x to y.
func (o *outline) arc(centre, r point, tilt, from, sweep float64) {
	step := 2 * math.Acos(1-min(1, flat/(max(r.x, r.y)*o.scale)))
	pieces := max(1, math.Ceil(math.Abs(sweep)/step))
	for i := 1.; i <= pieces; i++ {
		s, c := math.Sincos(from + sweep*i/pieces)
		o.lineTo(centre.plus(point{r.x * c, r.y * s}.turned(tilt)))
	}
}

// arcTo draws an arc as path data tell it, by its end and its radii: SVG 2, B.2.4.
func (o *outline) arcTo(r point, tilt float64, large, clockwise bool, end point) {
	r = point{math.Abs(r.x), math.Abs(r.y)}
	if r.x == 0 || r.y == 0 || end == o.at {
		o.lineTo(end)
		return
	}
	half := o.at.minus(end).times(0.5).turned(-tilt) // from the middle to the start
	unit := point{half.x / r.x, half.y / r.y}        // in the ellipse as a circle of radius 1
	if far := unit.length(); far > 1 {               // it does not reach: it grows
		r, unit = r.times(far), unit.times(1/far)
	}
	aside := math.Sqrt(max(0, 1/unit.dot(unit)-1))
	if large == clockwise {
		aside = -aside
	}
	middle := point{unit.y, -unit.x}.times(aside)
	first, last := unit.minus(middle), unit.times(-1).minus(middle)
	sweep := math.Atan2(first.cross(last), first.dot(last))
	if clockwise && sweep < 0 {
		sweep += 2 * math.Pi
	} else if !clockwise && sweep > 0 {
		sweep -= 2 * math.Pi
	}
	centre := o.at.to(end, 0.5).plus(point{middle.x * r.x, middle.y * r.y}.turned(tilt))
	o.arc(centre, r, tilt, math.Atan2(first.y, first.x), sweep)
}

// ellipse is a whole one, from its right.
func (o *outline) ellipse(centre, r point) {
	o.moveTo(centre.plus(point{r.x, 0}))
	o.arc(centre, r, 0, 0, 2*math.Pi)
	o.close()
}

// rectangle is one with corners of radius r, from its upper left.
func (o *outline) rectangle(corner, size point, r float64) {
	round := point{min(r, size.x/2), min(r, size.y/2)}
	least, most := corner.plus(round), corner.plus(size).minus(round)
	o.moveTo(point{least.x, corner.y})
	for i, centre := range []point{{most.x, least.y}, most, {least.x, most.y}, least} {
		from := float64(i-1) * math.Pi / 2
		s, c := math.Sincos(from)
		o.lineTo(centre.plus(point{round.x * c, round.y * s}))
		o.arc(centre, round, 0, from, math.Pi/2)
	}
	o.close()
}
