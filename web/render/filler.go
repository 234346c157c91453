package render

import (
	"image"
	"image/color"
	"math"

	"golang.org/x/image/vector"
)

// filler fills areas: with the Go team's rasterizer, over the areas' part of the
// picture only.
type filler struct {
	to         *image.RGBA
	rasterizer vector.Rasterizer
}

// fill fills areas with one colour, as one: where they overlap, the colour lies
// there once.
func (f *filler) fill(areas [][]point, ink color.Color) {
	least, most := point{math.Inf(1), math.Inf(1)}, point{math.Inf(-1), math.Inf(-1)}
	for _, area := range areas {
		for _, p := range area {
			least = point{min(least.x, p.x), min(least.y, p.y)}
			most = point{max(most.x, p.x), max(most.y, p.y)}
		}
	}
	part := image.Rect(floor(least.x), floor(least.y), floor(most.x)+1, floor(most.y)+1).Intersect(f.to.Bounds())
	if part.Empty() {
		return
	}
	f.rasterizer.Reset(part.Dx(), part.Dy())
	for _, area := range areas {
		for i, p := range area {
			x, y := float32(p.x-float64(part.Min.X)), float32(p.y-float64(part.Min.Y))
			if i == 0 {
				f.rasterizer.MoveTo(x, y)
			} else {
				f.rasterizer.LineTo(x, y)
			}
		}
		f.rasterizer.ClosePath()
	}
	f.rasterizer.Draw(f.to, part, image.NewUniform(ink), image.Point{})
}

// farthest is beyond every picture, and within every int.
const farthest = 1 << 30

func floor(v float64) int { return int(math.Floor(max(-farthest, min(farthest-1, v)))) }
