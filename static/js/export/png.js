/** Converts exported SVG images to PNG in the browser. */

/** The canvas limits that all major browsers support: the total number of pixels and the length of a side. */
const MAX_PIXELS = 48 << 20
const MAX_SIDE = 16384

/**
 * @param {string} svg  An SVG document returned by drawPicture.
 * @returns {{width: number, height: number}}
 */
export function parseSvgSize(svg) {
  const match = /^<svg [^>]*?width="(\d+)" height="(\d+)"/.exec(svg)
  return { width: Number(match?.[1]), height: Number(match?.[2]) }
}

/**
 * @param {{width: number, height: number}} size
 * @returns {number} the scale factor for the PNG (2 or 1), or 0 if the image is too large to convert
 */
export function choosePngScale({ width, height }) {
  return (
    [2, 1].find(scale => width * height * scale ** 2 <= MAX_PIXELS && Math.max(width, height) * scale <= MAX_SIDE) ?? 0
  )
}

/**
 * Renders an SVG document as a PNG image that is `scale` times as large.
 * @param {string} svg  An SVG document returned by drawPicture.
 * @param {number} scale
 * @returns {Promise<Blob>}
 */
export async function convertToPng(svg, scale) {
  const { width, height } = parseSvgSize(svg)
  const url = URL.createObjectURL(new Blob([svg], { type: 'image/svg+xml' }))
  try {
    const image = new Image(width, height)
    image.src = url
    await image.decode()

    const canvas = document.createElement('canvas')
    canvas.width = width * scale
    canvas.height = height * scale
    canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height)

    /** @type {Blob | null} */
    const blob = await new Promise(resolve => canvas.toBlob(resolve))
    if (!blob) throw new Error('The browser could not create this PNG. Choose a shorter range, or use SVG.')
    return blob
  } finally {
    URL.revokeObjectURL(url)
  }
}
