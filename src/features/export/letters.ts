import OUTLINES from '../../ui/fonts/outlines.json'
import { number } from './numbers.ts'

/** CSS font properties. `size` is in pixels. */
export interface Type {
  readonly family: string
  readonly weight: number
  readonly size: number
}

export interface Written {
  /** SVG path data in font units, with the origin at the left end of the baseline. */
  readonly path: string
  /** Advance width in font units. */
  readonly width: number
}

export const UNITS = 1000

type Outline = readonly (number | string)[]
const FACES: Readonly<Record<string, Readonly<Record<string, Outline>>>> = OUTLINES as never

const written = new Map<string, Written | null>()

/**
 * Converts text to glyph outlines, so that it looks the same without our fonts. Returns `null` if a glyph is
 * missing.
 */
export function write(text: string, { family, weight }: Omit<Type, 'size'>): Written | null {
  const name = family.includes('Mono') ? 'JetBrains Mono' : 'Inter'
  // Outlines exist only for these weights (see src/tooling/fonts/outline-fonts.mjs).
  const drawn = name === 'Inter' ? (weight < 575 ? 500 : 650) : weight < 600 ? 500 : 700
  const key = `${drawn} ${name} ${text}`
  const known = written.get(key)
  if (known !== undefined) return known
  const made = draw(text, `${drawn} 100px "${name}"`, FACES[`${name} ${drawn}`] ?? {})
  written.set(key, made)
  return made
}

function draw(text: string, font: string, letters: (typeof FACES)[string]): Written | null {
  const pen = measuring()
  pen.font = font
  const widthOf = (part: string) => pen.measureText(part).width * (UNITS / 100)
  let path = ''
  let before = ''
  for (const letter of text) {
    before += letter
    if (letter.trim() === '') continue
    const outline = letters[letter]
    if (outline === undefined) return null
    // Measure together with the preceding text to include kerning.
    const left = widthOf(before) - widthOf(letter)
    for (let i = 0; i < outline.length; i += 3)
      path += `M${number(Number(outline[i]) + left, 0)} ${outline[i + 1]}${outline[i + 2]}`
  }
  return { path, width: widthOf(text) }
}

let pen: CanvasRenderingContext2D | null = null

function measuring(): CanvasRenderingContext2D {
  pen ??= document.createElement('canvas').getContext('2d')
  if (pen === null) throw new Error('the browser measures no text')
  return pen
}

/** Loads the fonts needed to measure text in exported images. Await it before rendering one. */
export const fontsAreHere = (): Promise<unknown> =>
  Promise.all(
    ['500 9px Inter', '650 9px Inter', '500 9px "JetBrains Mono"'].map((font) => document.fonts.load(font)),
  )
