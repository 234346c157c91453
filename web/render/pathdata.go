package render

import (
	"fmt"
	"math"
	"strconv"
	"strings"
)

// pathData reads a path's data: commands, each with its numbers.
type pathData struct {
	rest string
	err  error // the first thing that was wrong
}

// arguments are how many numbers the commands take that pictures use; small
// letters take theirs from where the path is.
var arguments = map[byte]int{'M': 2, 'L': 2, 'H': 1, 'V': 1, 'C': 6, 'Q': 4, 'A': 7, 'Z': 0}

// path draws path data. The error names what cannot be read, or drawn.
func (o *outline) path(data string) error {
	d := pathData{rest: data}
	for command := d.command(0); d.err == nil && command != 0; command = d.command(command) {
		upper := command &^ 0x20
		n, known := arguments[upper]
		if !known || len(o.lines) == 0 && upper != 'M' {
			return fmt.Errorf("its path has %q where %.20q begins: it is no command there", command, d.rest)
		}
		var v [7]float64
		for i := range n {
			if upper == 'A' && (i == 3 || i == 4) {
				v[i] = d.flag()
			} else {
				v[i] = d.number()
			}
		}
		if d.err == nil {
			o.draw(upper, v, command != upper)
		}
	}
	return d.err
}

// draw draws one command; a relative one counts from where the path is.
func (o *outline) draw(command byte, v [7]float64, relative bool) {
	from := point{}
	if relative {
		from = o.at
	}
	p := func(i int) point { return from.plus(point{v[i], v[i+1]}) }
	switch command {
	case 'M':
		o.moveTo(p(0))
	case 'L':
		o.lineTo(p(0))
	case 'H':
		o.lineTo(point{from.x + v[0], o.at.y})
	case 'V':
		o.lineTo(point{o.at.x, from.y + v[0]})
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

const between = " ,\t\r\n"

// command returns the next command: a letter, or the one before where only more
// numbers follow. 0 is the end.
func (d *pathData) command(before byte) byte {
	d.rest = strings.TrimLeft(d.rest, between)
	if d.rest == "" {
		return 0
	}
	if c := d.rest[0]; c >= 'A' || before == 0 || before&^0x20 == 'Z' {
		d.rest = d.rest[1:]
		return c
	}
	switch before { // a move that goes on is a line
	case 'M':
		return 'L'
	case 'm':
		return 'l'
	}
	return before
}

// number takes a number: it ends where the next one cannot belong to it.
func (d *pathData) number() float64 {
	d.rest = strings.TrimLeft(d.rest, between)
	end, point, power := 0, false, false
scan:
	for ; end < len(d.rest); end++ {
		switch c := d.rest[end]; {
		case c >= '0' && c <= '9':
		case (c == '-' || c == '+') && (end == 0 || d.rest[end-1]|0x20 == 'e'):
		case c == '.' && !point && !power:
			point = true
		case c|0x20 == 'e' && !power && end > 0:
			power = true
		default:
			break scan
		}
	}
	v, err := strconv.ParseFloat(d.rest[:end], 64)
	if err != nil && d.err == nil {
		d.err = fmt.Errorf("its path has no number where %.20q begins", d.rest)
	}
	d.rest = d.rest[end:]
	return v
}

// flag takes a 0 or a 1, which needs nothing between it and what follows.
func (d *pathData) flag() float64 {
	d.rest = strings.TrimLeft(d.rest, between)
	if d.rest == "" || d.rest[0] != '0' && d.rest[0] != '1' {
		if d.err == nil {
			d.err = fmt.Errorf("its path has no 0 or 1 where %.20q begins", d.rest)
		}
		return 0
	}
	v := float64(d.rest[0] - '0')
	d.rest = d.rest[1:]
	return v
}
