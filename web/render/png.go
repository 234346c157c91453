package render

import (
	"bytes"
	"encoding/xml"
	"errors"
	"fmt"
	"image"
	"image/png"
	"io"

	"golang.org/x/image/font"
)

// maxPixels limits the size of a PNG. Each pixel takes 4 bytes of memory.
const maxPixels = 48 << 20

// PNG rasterizes a document produced by [SVG]. It renders at twice the SVG's size, or at the
// original size if the image is large. It returns an error if the image is too large or uses
// unsupported SVG features. The missing result lists the characters that the fonts lack, in order
// of first use. The image shows them as empty boxes.
func PNG(svg []byte) (picture []byte, missing []rune, err error) {
	decoder := xml.NewDecoder(bytes.NewReader(svg))
	var p *painter
	for {
		token, err := decoder.Token()
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			return nil, nil, fmt.Errorf("invalid SVG: %w", err)
		}
		switch t := token.(type) {
		case xml.StartElement:
			e := element{name: t.Name.Local, attributes: t.Attr}
			if p == nil {
				if p, err = newPainter(e); err != nil {
					return nil, nil, err
				}
			}
			if err := p.startElement(e); err != nil {
				return nil, nil, fmt.Errorf("cannot draw <%s>: %w", e.name, err)
			}
		case xml.CharData:
			if p != nil {
				p.appendText(string(t))
			}
		case xml.EndElement:
			if err := p.endElement(); err != nil {
				return nil, nil, fmt.Errorf("cannot draw <%s>: %w", t.Name.Local, err)
			}
		}
	}
	if p == nil {
		return nil, nil, errors.New("invalid SVG: the document is empty")
	}
	var out bytes.Buffer
	err = png.Encode(&out, p.filler.dst)
	return out.Bytes(), p.textDrawer.missing, err
}

// newPainter returns a painter with an image sized for the root element e.
func newPainter(e element) (*painter, error) {
	w, h := e.numberAttr("width"), e.numberAttr("height")
	if e.name != "svg" || !(w >= 1 && h >= 1) {
		return nil, fmt.Errorf("invalid SVG: expected <svg> with a width and height, found <%s>", e.name)
	}
	scale := 2.0
	if w*h*scale*scale > maxPixels {
		scale = 1
	}
	if w*h > maxPixels {
		return nil, fmt.Errorf("the image is too large for PNG (%.0f × %.0f pixels): export a single section or use SVG", w, h)
	}
	to := image.NewRGBA(image.Rect(0, 0, int(w*scale), int(h*scale)))
	return &painter{
		filler: polygonFiller{dst: to}, textDrawer: textDrawer{dst: to, faces: map[faceKey]font.Face{}},
		stack: []element{{transform: transform{scale: scale}}},
	}, nil
}
