package render

import (
	"image"
	"image/color"
	"slices"
	"strings"
	"sync"

	"golang.org/x/image/font"
	"golang.org/x/image/font/gofont/gobold"
	"golang.org/x/image/font/gofont/goregular"
	"golang.org/x/image/font/opentype"
	"golang.org/x/image/font/sfnt"
	"golang.org/x/image/math/fixed"
)

// The PNG fonts cover Latin, Greek and Cyrillic. Any other character is drawn as an empty box
// unless glyphFallbacks replaces it.
var (
	regularFont = sync.OnceValues(func() (*sfnt.Font, error) { return opentype.Parse(goregular.TTF) })
	boldFont    = sync.OnceValues(func() (*sfnt.Font, error) { return opentype.Parse(gobold.TTF) })
)

// glyphFallbacks replaces the diagram symbols that the fonts lack with similar characters.
var glyphFallbacks = strings.NewReplacer("✓", "√", "✗", "×", "✕", "×", "✂", "×", "↪", "→", "↻", "○", "◷", "○", "♛", "♦", "◇", "◊",
	"∅", "ø", "⊘", "ø", "✎", "*", "▸", "►", "‖", "||")

// faceKey identifies a font face by weight and size in pixels.
type faceKey struct {
	bold bool
	size float64
}

// textDrawer draws text into an image and caches font faces.
type textDrawer struct {
	dst     *image.RGBA
	faces   map[faceKey]font.Face
	missing []rune // missing lists the characters drawn so far that the fonts lack.
}

// draw draws text with its baseline at y. The anchor is an SVG text-anchor value, which determines
// whether the text starts at, is centered on or ends at x.
func (l *textDrawer) draw(text string, x, y float64, anchor string, f faceKey, paint color.Color) error {
	fontFace, err := l.loadFace(f)
	if err != nil {
		return err
	}
	text = glyphFallbacks.Replace(text)
	for _, r := range text {
		if _, found := fontFace.GlyphAdvance(r); !found && !slices.Contains(l.missing, r) {
			l.missing = append(l.missing, r)
		}
	}
	d := font.Drawer{Dst: l.dst, Src: image.NewUniform(paint), Face: fontFace, Dot: fixed.Point26_6{X: toFixed(x), Y: toFixed(y)}}
	switch anchor {
	case "middle":
		d.Dot.X -= d.MeasureString(text) / 2
	case "end":
		d.Dot.X -= d.MeasureString(text)
	}
	d.DrawString(text)
	return nil
}

func (l *textDrawer) loadFace(f faceKey) (font.Face, error) {
	if fontFace, known := l.faces[f]; known {
		return fontFace, nil
	}
	parsed, err := regularFont()
	if f.bold {
		parsed, err = boldFont()
	}
	if err != nil {
		return nil, err
	}
	fontFace, err := opentype.NewFace(parsed, &opentype.FaceOptions{Size: f.size, DPI: 72, Hinting: font.HintingNone})
	if err == nil {
		l.faces[f] = fontFace
	}
	return fontFace, err
}

func toFixed(v float64) fixed.Int26_6 { return fixed.Int26_6(v * 64) }
