package render

import (
	"bytes"
	"fmt"
	"image"
	"math"
	"strings"
	"testing"
)

// coveredArea rasterizes SVG elements and returns the black area in square SVG units.
func coveredArea(t *testing.T, elements string) float64 {
	t.Helper()
	sum := 0
	for pixels := rasterize(t, elements).(*image.RGBA).Pix; len(pixels) > 0; pixels = pixels[4:] {
		sum += 255 - int(pixels[0])
	}
	return float64(sum) / 255 / 4
}

func TestStrokesCoverExpectedArea(t *testing.T) {
	turn := 160 * math.Pi / 180 // a 160-degree turn makes a 20-degree corner
	s, c := math.Sincos(math.Pi - turn)
	sharp := fmt.Sprintf("M35 20H5L%g %g", 5+30*c, 20-30*s)
	for _, c := range []struct {
		name, element string
		want          float64
	}{
		{"butt caps", `<path d="M5 10H35" stroke-width="3"`, 30 * 3},
		{"diagonal line", `<path d="M5 5L29 37" stroke-width="3"`, 40 * 3},
		{"round caps", `<path d="M5 10H35" stroke-width="6" stroke-linecap="round"`, 30*6 + math.Pi*9},
		{"zero-length line with round caps", `<path d="M20 20h0" stroke-width="8" stroke-linecap="round"`, math.Pi * 16},
		{"zero-length line with butt caps", `<path d="M20 20h0" stroke-width="8"`, 0},
		{"right-angle miter", `<path d="M5 5H25V25" stroke-width="4"`, 2 * 20 * 4},
		{"45-degree miter", `<path d="M5 30H35L15 10" stroke-width="4"`, (30 + math.Hypot(20, 20)) * 4},
		{"20-degree corner is beveled", `<path d="` + sharp + `" stroke-width="2"`, 60*2 - math.Tan(turn/2) + math.Sin(turn)/2},
		{"closed path has all four miters", `<path d="M10 10h20v20h-20z" stroke-width="4"`, 24*24 - 16*16},
		{"rectangle", `<rect x="10" y="10" width="20" height="20" stroke-width="4"`, 24*24 - 16*16},
		{"rounded rectangle", `<rect x="10" y="10" width="20" height="20" rx="5" stroke-width="4"`, (4*10 + 10*math.Pi) * 4},
		{"corner radius larger than the rectangle", `<rect x="10" y="10" width="20" height="20" rx="50" stroke-width="4"`, 20 * math.Pi * 4},
		{"circle", `<circle cx="20" cy="20" r="12" stroke-width="3"`, 24 * math.Pi * 3},
		{"circle smaller than its stroke width", `<circle cx="20" cy="20" r="2" stroke-width="10"`, 49 * math.Pi},
		{"dashes", `<path d="M5 10H35" stroke-width="3" stroke-dasharray="4 2"`, 20 * 3},
		{"dash array of odd length", `<path d="M4 10H34" stroke-width="3" stroke-dasharray="5 3 2"`, 17 * 3},
		{"dashes with round caps", `<path d="M5 10H35" stroke-width="2" stroke-dasharray="1 9" stroke-linecap="round"`, 3 * (2 + math.Pi)},
		{"dashes along a curve", `<circle cx="20" cy="20" r="10" stroke-width="2" stroke-dasharray="3.14159265 3.14159265"`, 10 * math.Pi * 2},
		{"dashes that join where the path closes", `<path d="M10 10h20v20h-20z" stroke-width="4" stroke-dasharray="10 60"`, 20 * 4},
		{"dash longer than the path", `<path d="M10 10h20v20h-20z" stroke-width="4" stroke-dasharray="100 1"`, 24*24 - 16*16},
		{"dash array of zeros", `<path d="M5 10H35" stroke-width="3" stroke-dasharray="0 0"`, 30 * 3},
		{"default stroke width", `<path d="M5 10H35"`, 30},
	} {
		got := coveredArea(t, c.element+` fill="none" stroke="#000000"/>`)
		if math.Abs(got-c.want) > 0.01*c.want+0.05 {
			t.Errorf("%s: %.2f, want %.2f", c.name, got, c.want)
		}
	}
}

// A translucent stroke is painted only once where it overlaps itself.
func TestTranslucentStrokeHasUniformOpacity(t *testing.T) {
	for _, shape := range []string{
		`<path d="M5 5L35 35H5L35 5"`, `<circle cx="20" cy="20" r="3" stroke-linecap="round"`,
		`<path d="M10 30C10 0 30 0 12 30"`, `<path d="M5 20H35" stroke-linecap="round" stroke-dasharray="3 2"`,
	} {
		picture := rasterize(t, shape+` fill="none" stroke="#000000" stroke-width="8" stroke-opacity="0.5"/>`)
		darkest := byte(255)
		for pixels := picture.(*image.RGBA).Pix; len(pixels) > 0; pixels = pixels[4:] {
			darkest = min(darkest, pixels[0])
		}
		if darkest != 127 {
			t.Errorf("%s: the darkest pixel is %d, want 127", shape, darkest)
		}
	}
}

func TestFillsCoverExpectedArea(t *testing.T) {
	for _, c := range []struct {
		element string
		want    float64
	}{
		{`<rect x="3.25" y="4.5" width="20.5" height="10"`, 205},
		{`<rect x="5" y="5" width="20" height="10" rx="4"`, 200 - 16*(4-math.Pi)},
		{`<circle cx="20" cy="20" r="15"`, 225 * math.Pi},
		{`<path d="M5 5H35V35z"`, 450},
		{`<path d="M5 5H35V35H5zM10 10V30H30V10z"`, 900 - 400}, // a subpath with opposite winding is a hole
		{`<path d="M5 30Q20 0 35 30z"`, 300},                   // a parabolic segment covers two thirds of its control triangle
		{`<path d="M5 25C5 5 35 5 35 25"`, 360},
		{`<path d="M10 20A10 10 0 0 1 30 20z"`, 50 * math.Pi},
		{`<path d="M10 20a10 5 0 1 0 20 0z"`, 25 * math.Pi},
		{`<path d="M10 20A10 5 90 0 1 20 20z"`, 25 * math.Pi}, // ellipse rotated by 90 degrees
		{`<path d="M15 20a1 1 0 0 1 10 0z"`, 12.5 * math.Pi},
	} {
		if got := coveredArea(t, c.element+` fill="#000000"/>`); math.Abs(got-c.want) > 0.005*c.want+0.05 {
			t.Errorf("%s: %.2f, want %.2f", c.element, got, c.want)
		}
	}
}

// Different spellings of the same path data produce identical images.
func TestEquivalentPathDataRendersIdentically(t *testing.T) {
	for _, same := range [][]string{
		{"M5 5L25 5L25 25L5 25Z", "M5,5 25,5 25,25 5,25z", "m5 5 20 0 0 20-20 0z", "M5 5h20v20H5z", "M5 5H25V25H5Z", "\n M 5 5\tl 20 0 l0 20 l-20,0 Z "},
		{"M5.5 5.5L20.25 10L.5 30z", "M5.5 5.5L20.25 10 .5 30z", "M5.5.55e1L2025e-2 1.E1L+.5 30z"},
		{"M5 5C10 0 20 30 30 10C40 5 20 20 5 30", "M5 5c5-5 15 25 25 5 10-5-10 10-25 20"},
		{"M5 5Q30 0 30 30", "M5 5q25-5 25 25"},
		{"M10 20A8 8 0 1 1 18 28", "M10 20a8 8 0 1 1 8 8", "M10 20a8 8 0 118 8", "M10 20A-8 8 0 1 1 18 28"},
		{"M10 20A8 8 0 0 0 18 28", "M10 20a8 8 0 008 8"},
		{"M5 5H20V20zM5 5L5 30", "M5 5H20V20zL5 30", "M5 5H20V20zv25"},
		{"M5 5L30 30", "M5 5A0 9 0 0 1 30 30"},
	} {
		draw := func(data string) []byte {
			return rasterize(t, `<path d="`+data+`" fill="none" stroke="#000000"/>`).(*image.RGBA).Pix
		}
		first := draw(same[0])
		for _, data := range same[1:] {
			if !bytes.Equal(draw(data), first) {
				t.Errorf("%q renders differently from %q", data, same[0])
			}
		}
	}
}

// Unsupported SVG features cause an error instead of being skipped.
func TestPNGRejectsUnsupportedFeatures(t *testing.T) {
	for element, want := range map[string]string{
		`<polygon points="0,0 1,1 1,0" fill="#000000"/>`:              "cannot draw <polygon>: unsupported element",
		`<g transform="rotate(45)"/>`:                                 `cannot draw <g>: unsupported transform "rotate(45)"`,
		`<g transform="translate(1 2) skewX(3)"/>`:                    `unsupported transform "skewX(3)"`,
		`<g transform="scale(-1)"/>`:                                  `unsupported transform "scale(-1)"`,
		`<path d="L1 1"/>`:                                            `unexpected path command 'L' before "1 1"`,
		`<path d="M1 1T2 2"/>`:                                        `unexpected path command 'T' before "2 2"`,
		`<path d="M1 1L2"/>`:                                          `expected a number in path data at ""`,
		`<path d="M1 1L2 x"/>`:                                        `expected a number in path data at "x"`,
		`<path d="M1 1L2 1e999"/>`:                                    `expected a number in path data at "1e999"`,
		`<path d="M1 1A2 2 0 2 1 3 3"/>`:                              `expected 0 or 1 in path data at "2 1 3 3"`,
		`<path d="M1 1z5"/>`:                                          `unexpected path command '5' before ""`,
		`<path d="M1 1H5" stroke="#000000" stroke-dasharray="1 -1"/>`: `invalid length "-1" in stroke-dasharray`,
	} {
		if _, _, err := PNG([]byte(`<svg width="9" height="9">` + element + `</svg>`)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %q", element, err, want)
		}
	}
}
