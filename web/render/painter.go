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

// painter rasterizes SVG elements in document order. It supports only the subset that the diagram
// uses: translated and scaled groups, rectangles, circles, paths and text. Other elements cause an
// error instead of being skipped.
type painter struct {
	filler     polygonFiller
	textDrawer textDrawer
	stack      []element // open elements, outermost first
}

// element is an SVG element whose end tag has not been read yet.
type element struct {
	name       string
	attributes []xml.Attr
	content    string
	transform
}

// attr returns the value of an attribute, or "" if it is missing.
func (e *element) attr(name string) string {
	for _, a := range e.attributes {
		if a.Name.Local == name {
			return a.Value
		}
	}
	return ""
}

// numberAttr returns the numeric value of an attribute, or 0 if it is missing.
func (e *element) numberAttr(name string) float64 {
	v, _ := strconv.ParseFloat(e.attr(name), 64) // an invalid number is treated as 0
	return v
}

// pointAttr returns the point whose coordinates are in the attributes named x and y.
func (e *element) pointAttr(x, y string) point { return point{e.numberAttr(x), e.numberAttr(y)} }

// startElement applies the transform attribute of e and pushes e onto the stack.
func (p *painter) startElement(e element) error {
	e.transform = p.stack[len(p.stack)-1].transform
	for rest := e.attr("transform"); rest != ""; {
		call, after, closed := strings.Cut(rest, ")")
		var v point
		if n, _ := fmt.Sscanf(call, "translate(%g %g", &v.x, &v.y); closed && n == 2 {
			e.origin = e.apply(v)
		} else if n, _ := fmt.Sscanf(call, "scale(%g", &v.x); closed && n == 1 && v.x > 0 {
			e.scale *= v.x
		} else {
			return fmt.Errorf("unsupported transform %q: expected translate(x y) or scale(s) with s > 0", rest)
		}
		rest = strings.TrimSpace(after)
	}
	p.stack = append(p.stack, e)
	return nil
}

// appendText adds character data to the innermost open element.
func (p *painter) appendText(content string) { p.stack[len(p.stack)-1].content += content }

// endElement pops the innermost open element and paints it.
func (p *painter) endElement() error {
	e := p.stack[len(p.stack)-1]
	p.stack = p.stack[:len(p.stack)-1]
	o := shapeOutline{transform: e.transform}
	switch e.name {
	case "svg", "g", "title", "desc":
		return nil
	case "text":
		return p.paintText(e)
	case "rect":
		o.addRectangle(e.pointAttr("x", "y"), e.pointAttr("width", "height"), e.numberAttr("rx"))
	case "circle":
		o.addEllipse(e.pointAttr("cx", "cy"), e.pointAttr("r", "r"))
	case "path":
		if err := o.addPath(e.attr("d")); err != nil {
			return err
		}
	default:
		return errors.New("unsupported element")
	}
	return p.paintShape(e, o.lines)
}

func (p *painter) paintText(e element) error {
	paint, _, err := e.colorAttr("fill")
	if err != nil {
		return err
	}
	at := e.apply(e.pointAttr("x", "y"))
	return p.textDrawer.draw(e.content, at.x, at.y, e.attr("text-anchor"), faceKey{e.numberAttr("font-weight") > 500, e.numberAttr("font-size") * e.scale}, paint)
}

// paintShape fills and strokes the polylines of element e.
func (p *painter) paintShape(e element, lines []polyline) error {
	fill, filled, err := e.colorAttr("fill")
	if err != nil {
		return err
	}
	paint, stroked, err := e.colorAttr("stroke")
	if err != nil {
		return err
	}
	var polygons [][]point
	if filled {
		for _, l := range lines {
			polygons = append(polygons, l.points)
		}
		p.filler.fill(polygons, fill)
	}
	if !stroked {
		return nil
	}
	s, err := e.strokeStyle()
	if err != nil {
		return err
	}
	if declared := e.numberAttr("pathLength"); declared > 0 {
		// The dash lengths are in units of pathLength rather than in user units.
		for i := range s.dashes {
			s.dashes[i] *= totalLength(lines) / (declared * e.scale)
		}
	}
	polygons = nil
	for _, l := range lines {
		polygons = append(polygons, s.toPolygons(l)...)
	}
	p.filler.fill(polygons, paint)
	return nil
}

// totalLength returns the length of the polylines in pixels.
func totalLength(lines []polyline) (length float64) {
	for _, l := range lines {
		for i := 1; i < len(l.points); i++ {
			length += math.Hypot(l.points[i].x-l.points[i-1].x, l.points[i].y-l.points[i-1].y)
		}
	}
	return length
}

// strokeStyle returns the element's stroke width, line cap and dash pattern in pixels.
func (e *element) strokeStyle() (stroke, error) {
	s := stroke{width: e.scale, roundCaps: e.attr("stroke-linecap") == "round"}
	if e.attr("stroke-width") != "" {
		s.width *= e.numberAttr("stroke-width")
	}
	for _, length := range strings.Fields(e.attr("stroke-dasharray")) {
		v, err := strconv.ParseFloat(length, 64)
		if err != nil || !(v >= 0 && v <= math.MaxInt32) {
			return s, fmt.Errorf("invalid length %q in stroke-dasharray", length)
		}
		s.dashes = append(s.dashes, v*e.scale)
	}
	if len(s.dashes)%2 == 1 {
		s.dashes = append(s.dashes, s.dashes...)
	}
	return s, nil
}

// colorAttr parses the element's fill or stroke attribute and reports whether it is set. Colors are
// not inherited, because the diagram sets them on every element.
func (e *element) colorAttr(name string) (color.NRGBA, bool, error) {
	value := e.attr(name)
	if value == "" || value == "none" {
		return color.NRGBA{}, false, nil
	}
	c := color.NRGBA{A: 255}
	if n, err := fmt.Sscanf(value, "#%2x%2x%2x", &c.R, &c.G, &c.B); n != 3 {
		return c, false, fmt.Errorf("invalid %s color %q: %w", name, value, err)
	}
	if e.attr(name+"-opacity") != "" {
		c.A = uint8(255*e.numberAttr(name+"-opacity") + 0.5)
	}
	return c, true, nil
}
