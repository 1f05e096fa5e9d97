// Extracts glyph outlines from the app's fonts (`npm run fonts`). Exported SVGs draw text as paths, because
// few programs support embedded fonts.
import { readFile, writeFile } from 'node:fs/promises'
// @ts-expect-error The package has no type declarations.
import { convert } from 'fontverter'
import { Blob, Face, Font, Variation } from 'harfbuzzjs'

/** The 94 characters from `!` to `~`. */
const VISIBLE_ASCII = Array.from({ length: 94 }, (_, i) => String.fromCharCode(33 + i)).join('')
const CHARACTERS = `${VISIBLE_ASCII}←→↑↓§✓✗–—‘’“”×·…▲●≥≤≠µ±∞−«»`

/** The font faces whose outlines are extracted. Text in any other weight uses the nearest one. */
const FACES = [
  { name: 'Inter 500', files: ['inter'], weight: 500 },
  { name: 'Inter 650', files: ['inter'], weight: 650 },
  { name: 'JetBrains Mono 500', files: ['jetbrains-mono', 'jetbrains-mono-arrows'], weight: 500 },
  { name: 'JetBrains Mono 700', files: ['jetbrains-mono', 'jetbrains-mono-arrows'], weight: 700 },
]

/** The coordinate scale of the glyph outlines, fine enough for print after rounding to integers. */
const UNITS_PER_EM = 1000

const fonts = new URL('../../ui/components/fonts/', import.meta.url)
// The contours of each glyph, by the name of the face and then by character.
/** @type {Record<string, Record<string, (string | number)[]>>} */
const outlines = {}
for (const { name, files, weight } of FACES) {
  /** @type {Record<string, (string | number)[]>} */
  const glyphs = {}
  for (const file of files) {
    const face = new Face(new Blob(await convert(await readFile(new URL(`${file}.woff2`, fonts)), 'sfnt')))
    const font = new Font(face)
    font.setVariations([new Variation('wght', weight)])
    font.setScale(UNITS_PER_EM, UNITS_PER_EM)
    for (const character of CHARACTERS) {
      const glyph = font.nominalGlyph(character.codePointAt(0) ?? 0)
      if (glyph) glyphs[character] = parseContours(font.glyphToPath(glyph))
    }
  }
  // Neither font has the cross that marks a deletion, so the multiplication sign stands in for it.
  glyphs['✕'] = glyphs['×'] ?? []
  outlines[name] = glyphs
}
await writeFile(new URL('outlines.json', fonts), `${JSON.stringify(outlines)}\n`)

/**
 * Converts a glyph's SVG path to a flat list of `x, y, relativePath` triples, one per contour, with y pointing down.
 * Positioning the glyph then only requires offsetting each `x` and `y`.
 * @param {string} path
 */
function parseContours(path) {
  /** @type {(string | number)[]} */
  const contours = []
  let penX = 0
  let penY = 0
  for (const [, command = '', numbers = ''] of path.matchAll(/([MLQCZ])([^MLQCZ]*)/g)) {
    const coordinates = (numbers.match(/-?[\d.]+/g) ?? [])
      .map((number) => Math.round(Number(number)))
      .map((value, i) => (isYCoordinate(i) ? -value : value))
    if (command === 'M') {
      // A move starts a new contour, whose path is still empty.
      penX = coordinates[0] ?? 0
      penY = coordinates[1] ?? 0
      contours.push(penX, penY, '')
      continue
    }
    // Append the command to the current contour's path. In lowercase, its coordinates are relative to the pen.
    const deltas = coordinates.map((value, i) => value - (isYCoordinate(i) ? penY : penX))
    contours.push(`${contours.pop()}${command.toLowerCase()}${joinPathNumbers(deltas)}`)
    // The pen moves to the command's last point. `Z` has no points.
    penX = coordinates.at(-2) ?? penX
    penY = coordinates.at(-1) ?? penY
  }
  return contours
}

/**
 * Whether the number at this index of a path command is a y coordinate. The numbers alternate between x and y.
 * @param {number} index
 */
function isYCoordinate(index) {
  return index % 2 === 1
}

/**
 * Joins numbers as briefly as SVG allows: a minus sign needs no space before it.
 * @param {number[]} numbers
 */
function joinPathNumbers(numbers) {
  return numbers.map((value, i) => (i > 0 && value >= 0 ? ` ${value}` : `${value}`)).join('')
}
