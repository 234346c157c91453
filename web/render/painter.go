package render

import (
	"encoding/xml"
	"errors"
	"fmt"
	"image/color"
	"math"
	"strconv"
	"strings"
)

// painter paints the elements of a picture one after the other. It knows what the
// page's pictures are made of: groups that are moved and scaled, rectangles,
// circles, paths and text. Whatever else it finds is an error, not a gap in the
// picture.
type painter struct {
	filler  filler
	letters letters
	open    []element // the elements that the next one is in
}

// element is one that is open.
type element struct {
	name       string
	attributes []xml.Attr
	words      string
	frame
}

// get returns an attribute's value, "" without one.
func (e *element) get(name string) string {
	for _, a := range e.attributes {
		if a.Name.Local == name {
			return a.Value
		}
	}
	return ""
}

// number returns an attribute's value, 0 without one.
func (e *element) number(name string) float64 {
	v, _ := strconv.ParseFloat(e.get(name), 64) // 0 if it is none
	return v
}

// point returns the place that two attributes tell.
func (e *element) point(x, y string) point { return point{e.number(x), e.number(y)} }

// begin opens an element.
func (p *painter) begin(e element) error {
	e.frame = p.open[len(p.open)-1].frame
	for rest := e.get("transform"); rest != ""; {
		call, after, closed := strings.Cut(rest, ")")
		var v point
		if n, _ := fmt.Sscanf(call, "translate(%g %g", &v.x, &v.y); closed && n == 2 {
			e.origin = e.place(v)
		} else if n, _ := fmt.Sscanf(call, "scale(%g", &v.x); closed && n == 1 && v.x > 0 {
			e.scale *= v.x
		} else {
			return fmt.Errorf("its transform has %q: only to translate by two numbers and to scale by one above 0 are known", rest)
		}
		rest = strings.TrimSpace(after)
	}
	p.open = append(p.open, e)
	return nil
}

// text adds words to the element that is open.
func (p *painter) text(words string) { p.open[len(p.open)-1].words += words }

// end paints the element that is open, and closes it.
func (p *painter) end() error {
	e := p.open[len(p.open)-1]
	p.open = p.open[:len(p.open)-1]
	o := outline{frame: e.frame}
	switch e.name {
	case "svg", "g", "title", "desc":
		return nil
	case "text":
		return p.write(e)
	case "rect":
		o.rectangle(e.point("x", "y"), e.point("width", "height"), e.number("rx"))
	case "circle":
		o.ellipse(e.point("cx", "cy"), e.point("r", "r"))
	case "path":
		if err := o.path(e.get("d")); err != nil {
			return err
		}
	default:
		return errors.New("pictures have no such element")
	}
	return p.paint(e, o.lines)
}

func (p *painter) write(e element) error {
	ink, _, err := e.colour("fill")
	if err != nil {
		return err
	}
	at := e.place(e.point("x", "y"))
	return p.letters.draw(e.words, at.x, at.y, e.get("text-anchor"), face{e.number("font-weight") > 500, e.number("font-size") * e.scale}, ink)
}

// paint fills a shape and draws its lines.
func (p *painter) paint(e element, lines []line) error {
	fill, filled, err := e.colour("fill")
	if err != nil {
		return err
	}
	ink, stroked, err := e.colour("stroke")
	if err != nil {
		return err
	}
	var areas [][]point
	if filled {
		for _, l := range lines {
			areas = append(areas, l.points)
		}
		p.filler.fill(areas, fill)
	}
	if !stroked {
		return nil
	}
	s, err := e.stroke()
	if err != nil {
		return err
	}
	areas = nil
	for _, l := range lines {
		areas = append(areas, s.along(l)...)
	}
	p.filler.fill(areas, ink)
	return nil
}

// stroke returns how an element's lines are drawn.
func (e *element) stroke() (stroke, error) {
	s := stroke{width: e.scale, round: e.get("stroke-linecap") == "round"}
	if e.get("stroke-width") != "" {
		s.width *= e.number("stroke-width")
	}
	for _, length := range strings.Fields(e.get("stroke-dasharray")) {
		v, err := strconv.ParseFloat(length, 64)
		if err != nil || !(v >= 0 && v <= math.MaxInt32) {
			return s, fmt.Errorf("its stroke-dasharray has %q, no length", length)
		}
		s.dashes = append(s.dashes, v*e.scale)
	}
	if len(s.dashes)%2 == 1 {
		s.dashes = append(s.dashes, s.dashes...)
	}
	return s, nil
}

// colour returns the colour of an element's fill or stroke, and whether it has
// one: pictures name every one that they have.
func (e *element) colour(name string) (color.NRGBA, bool, error) {
	value := e.get(name)
	if value == "" || value == "none" {
		return color.NRGBA{}, false, nil
	}
	c := color.NRGBA{A: 255}
	if n, err := fmt.Sscanf(value, "#%2x%2x%2x", &c.R, &c.G, &c.B); n != 3 {
		return c, false, fmt.Errorf("its %s is %q, no colour: %w", name, value, err)
	}
	if e.get(name+"-opacity") != "" {
		c.A = uint8(255*e.number(name+"-opacity") + 0.5)
	}
	return c, true, nil
}
