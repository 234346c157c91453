package render

import (
	"fmt"
	"math"
	"strconv"
	"strings"
)

// pathScanner tokenizes SVG path data into commands and numbers.
type pathScanner struct {
	rest string
	err  error // first error encountered
}

// argumentCounts maps each supported path command to its number of arguments. The lowercase forms
// take relative coordinates.
var argumentCounts = map[byte]int{'M': 2, 'L': 2, 'H': 1, 'V': 1, 'C': 6, 'Q': 4, 'A': 7, 'Z': 0}

// addPath adds SVG path data to the outline. It returns an error for invalid data or an unsupported
// command.
func (o *shapeOutline) addPath(data string) error {
	d := pathScanner{rest: data}
	for command := d.nextCommand(0); d.err == nil && command != 0; command = d.nextCommand(command) {
		upper := command &^ 0x20
		n, known := argumentCounts[upper]
		if !known || len(o.lines) == 0 && upper != 'M' {
			return fmt.Errorf("unexpected path command %q before %.20q", command, d.rest)
		}
		var v [7]float64
		for i := range n {
			if upper == 'A' && (i == 3 || i == 4) {
				v[i] = d.nextFlag()
			} else {
				v[i] = d.nextNumber()
			}
		}
		if d.err == nil {
			o.addCommand(upper, v, command != upper)
		}
	}
	return d.err
}

// addCommand adds one path command with arguments v. If relative is true, the coordinates are
// relative to the current point.
func (o *shapeOutline) addCommand(command byte, v [7]float64, relative bool) {
	from := point{}
	if relative {
		from = o.current
	}
	p := func(i int) point { return from.plus(point{v[i], v[i+1]}) }
	switch command {
	case 'M':
		o.moveTo(p(0))
	case 'L':
		o.lineTo(p(0))
	case 'H':
		o.lineTo(point{from.x + v[0], o.current.y})
	case 'V':
		o.lineTo(point{o.current.x, from.y + v[0]})
	case 'C':
		o.cubeTo(p(0), p(2), p(4))
	case 'Q':
		o.quadTo(p(0), p(2))
	case 'A':
		o.arcTo(point{v[0], v[1]}, v[2]*math.Pi/180, v[3] != 0, v[4] != 0, p(5))
	case 'Z':
		o.close()
	}
}

const pathSeparators = " ,\t\r\n"

// nextCommand returns the next path command letter, or 0 at the end of the data. If a number comes
// next, the previous command repeats implicitly, as SVG specifies.
func (d *pathScanner) nextCommand(previous byte) byte {
	d.rest = strings.TrimLeft(d.rest, pathSeparators)
	if d.rest == "" {
		return 0
	}
	if c := d.rest[0]; c >= 'A' || previous == 0 || previous&^0x20 == 'Z' {
		d.rest = d.rest[1:]
		return c
	}
	switch previous { // extra coordinates after a moveto are implicit lineto commands
	case 'M':
		return 'L'
	case 'm':
		return 'l'
	}
	return previous
}

// nextNumber scans a number. It stops at the first character that cannot continue the number, so
// separators are optional.
func (d *pathScanner) nextNumber() float64 {
	d.rest = strings.TrimLeft(d.rest, pathSeparators)
	end, sawDot, sawExponent := 0, false, false
scan:
	for ; end < len(d.rest); end++ {
		switch c := d.rest[end]; {
		case c >= '0' && c <= '9':
		case (c == '-' || c == '+') && (end == 0 || d.rest[end-1]|0x20 == 'e'):
		case c == '.' && !sawDot && !sawExponent:
			sawDot = true
		case c|0x20 == 'e' && !sawExponent && end > 0:
			sawExponent = true
		default:
			break scan
		}
	}
	v, err := strconv.ParseFloat(d.rest[:end], 64)
	if err != nil && d.err == nil {
		d.err = fmt.Errorf("expected a number in path data at %.20q", d.rest)
	}
	d.rest = d.rest[end:]
	return v
}

// nextFlag scans an arc flag, which is a single 0 or 1 that needs no separator after it.
func (d *pathScanner) nextFlag() float64 {
	d.rest = strings.TrimLeft(d.rest, pathSeparators)
	if d.rest == "" || d.rest[0] != '0' && d.rest[0] != '1' {
		if d.err == nil {
			d.err = fmt.Errorf("expected 0 or 1 in path data at %.20q", d.rest)
		}
		return 0
	}
	v := float64(d.rest[0] - '0')
	d.rest = d.rest[1:]
	return v
}
