package render

import (
	"image"
	"image/color"
	"math"

	"golang.org/x/image/vector"
)

// polygonFiller fills polygons in an image. It rasterizes only their bounding box.
type polygonFiller struct {
	dst        *image.RGBA
	rasterizer vector.Rasterizer
}

// fill paints the union of the polygons in one color. Overlapping regions are painted only once.
func (f *polygonFiller) fill(polygons [][]point, paint color.Color) {
	lo, hi := point{math.Inf(1), math.Inf(1)}, point{math.Inf(-1), math.Inf(-1)}
	for _, polygon := range polygons {
		for _, p := range polygon {
			lo = point{min(lo.x, p.x), min(lo.y, p.y)}
			hi = point{max(hi.x, p.x), max(hi.y, p.y)}
		}
	}
	bounds := image.Rect(clampedFloor(lo.x), clampedFloor(lo.y), clampedFloor(hi.x)+1, clampedFloor(hi.y)+1).Intersect(f.dst.Bounds())
	if bounds.Empty() {
		return
	}
	f.rasterizer.Reset(bounds.Dx(), bounds.Dy())
	for _, polygon := range polygons {
		for i, p := range polygon {
			x, y := float32(p.x-float64(bounds.Min.X)), float32(p.y-float64(bounds.Min.Y))
			if i == 0 {
				f.rasterizer.MoveTo(x, y)
			} else {
				f.rasterizer.LineTo(x, y)
			}
		}
		f.rasterizer.ClosePath()
	}
	f.rasterizer.Draw(f.dst, bounds, image.NewUniform(paint), image.Point{})
}

// maxCoordinate is larger than any image dimension and still fits in a 32-bit int.
const maxCoordinate = 1 << 30

func clampedFloor(v float64) int {
	return int(math.Floor(max(-maxCoordinate, min(maxCoordinate-1, v))))
}
