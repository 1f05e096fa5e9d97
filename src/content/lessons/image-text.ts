// Moves image data out of a lesson's Markdown file and back into it. A file uses reference-style images (CommonMark
// §6.4), and ends with their data:
//
//     ![A map of three sites][image-3fa9…]
//
//     [image-3fa9…]: data:image/png;base64,iVBOR…
//
// The label is the image's ID, a hash of its data. Inside the app, the text lacks these definitions, so that it stays
// small enough to be parsed, saved and compared at every key press.

import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'
import type { LessonImage } from './lesson.ts'

/** The maximum length of an image's data URL, in characters. That is an image of about 1 MB. */
export const MAX_IMAGE_URL_LENGTH = 1_400_000
/** The maximum number of different images in a lesson. */
export const MAX_LESSON_IMAGES = 50
/** The maximum size of a lesson's file, in bytes: all of its images, and one image's worth of space for the text. */
export const MAX_LESSON_FILE_BYTES = (MAX_LESSON_IMAGES + 1) * MAX_IMAGE_URL_LENGTH

const ID = 'image-[0-9a-z]{1,20}'
/** An image's description, in which brackets and backslashes are escaped. */
const ALT = String.raw`(?:[^\\[\]\n]|\\.){0,2000}`
/** Allows only image formats that cannot hold a script or load anything. */
const DATA_URL = 'data:image/(?:png|jpeg|gif);base64,[A-Za-z0-9+/=]+'

/** Matches `![description][id]`, and captures both parts. */
const IMAGE = new RegExp(String.raw`^!\[(${ALT})\]\[(${ID})\]$`)
/** Matches `[label]: data:…`, and captures the label and the URL. */
const DEFINITION = new RegExp(String.raw`^\[([\w -]{1,60})\]: *<?(${DATA_URL})>?\s*$`)
/** Matches the end of `![description](data:…)`, and captures the URL. */
const INLINE_IMAGE = new RegExp(String.raw`\]\((${DATA_URL})\)`, 'g')
/** Matches the label that follows an image's description. */
const LABEL = /\]\[([\w -]{1,60})\]/g
/** Matches `![label][]`, an image whose description is also its label. */
const COLLAPSED_IMAGE = /!\[([\w -]{1,60})\]\[\]/g
/** The end of the whole text. In a multiline pattern, `$` alone matches at the end of every line. */
const END_OF_TEXT = '$(?!.)'
/** Three or more backticks with no further backtick on their line, or three or more tildes. Captures the fence. */
const OPENING_FENCE = '(`{3,}(?![^`\\n]*`)|~{3,}(?!~))'
/** A line with only the captured opening fence, or a longer one. */
const CLOSING_FENCE = '^ {0,3}\\1[`~]* *$'
const FENCED_CODE = String.raw`${OPENING_FENCE}[^\n]*\n.*?(?:${CLOSING_FENCE}|${END_OF_TEXT})`
const HTML_COMMENT = `<!--.*?(?:-->|${END_OF_TEXT})`
/**
 * Matches fenced code or an HTML comment, up to the end of the text if it is never closed. A file with its images is
 * too large for the Markdown lexer. Importing the lexer here would also make every reader of a built-in lesson load it.
 */
const CODE_OR_COMMENT = new RegExp(`^ {0,3}(?:${FENCED_CODE}|${HTML_COMMENT})`, 'gms')
/** The number of bytes of the hash in an ID. */
const ID_BYTES = 10

/** Formats an image as one line of Markdown. */
export const formatImage = ({ id, alt }: LessonImage): string =>
  `![${alt.replaceAll('\n', ' ').replace(/[\\[\]]/g, '\\$&')}][${id}]`

/** Reverses `formatImage`. Returns `null` for any other text. */
export function parseImage(text: string): LessonImage | null {
  const [, alt = '', id] = IMAGE.exec(text.trim()) ?? []
  return id === undefined ? null : { id, alt: alt.replace(/\\(.)/g, '$1') }
}

/**
 * Returns the ID of the image with this data URL, which is the same in every lesson and browser. The hash is
 * cryptographic, so that nobody's file can replace another lesson's image. It comes from a library, because Web Crypto
 * is unavailable over plain HTTP.
 */
export const createImageId = (url: string): string =>
  `image-${bytesToHex(sha256(utf8ToBytes(url)).subarray(0, ID_BYTES))}`

/** Lists the IDs of the images that a lesson's text refers to, without parsing it. */
export const listImageIds = (text: string): string[] => [
  ...new Set(text.match(new RegExp(String.raw`(?<=\]\[)${ID}(?=\])`, 'g'))),
]

/**
 * Computes the IDs of the images in a lesson's file, by their data URLs. That is most of the work of `extractImages`.
 * @param onProgress Awaited before each image, with the fraction that is done.
 */
export async function identifyImages(
  file: string,
  onProgress: (done: number) => Promise<void>,
): Promise<ReadonlyMap<string, string>> {
  const ids = new Map<string, string>()
  for (const { 0: url, index } of file.matchAll(new RegExp(DATA_URL, 'g'))) {
    await onProgress(index / file.length)
    ids.set(url, createImageId(url))
  }
  return ids
}

/**
 * Takes the images out of a lesson's file, whether they are defined at its end or inline. One that is unused, too large
 * or in another format stays in the text, where the parser reports it.
 * @param knownIds The result of `identifyImages`, which only saves time.
 * @returns The text, which refers to each image by its ID, and the data URLs by ID.
 */
export function extractImages(
  file: string,
  knownIds?: ReadonlyMap<string, string>,
): { text: string; images: ReadonlyMap<string, string> } {
  if (!file.includes('data:image/')) return { text: file, images: new Map() }
  const images = new Map<string, string>()
  const addImage = (url: string): string => {
    const id = knownIds?.get(url) ?? createImageId(url)
    images.set(id, url)
    return id
  }
  const { remainingLines, idsByLabel } = removeDefinitions(splitLines(file), addImage)
  const referToIds = (text: string): string =>
    text
      .replace(LABEL, (_, label: string) => `][${idsByLabel.get(label.toLowerCase()) ?? label}]`)
      .replace(INLINE_IMAGE, (inline, url: string) =>
        url.length > MAX_IMAGE_URL_LENGTH ? inline : `][${addImage(url)}]`,
      )
  const text = remainingLines.map((line) => (line.isProse ? referToIds(line.text) : line.text)).join('\n')
  return { text, images }
}

interface Line {
  readonly text: string
  /** False for an empty line, and for one of fenced code or a comment, where image syntax is just text. */
  readonly isProse: boolean
}

/** Splits a file into lines, and expands each `![label][]` in its prose to `![label][label]`. */
function splitLines(file: string): Line[] {
  const proseLines = blankCodeAndComments(file).split('\n')
  return file.split('\n').map((text, i) => {
    const isProse = proseLines[i] !== ''
    return { text: isProse ? text.replace(COLLAPSED_IMAGE, '![$1][$1]') : text, isProse }
  })
}

/**
 * Removes the definitions of the images that are used and small enough, each with the blank line above it.
 * @param addImage Takes the data URL of each removed image, and returns its ID.
 * @returns The other lines, and the ID for each removed label, in lowercase.
 */
function removeDefinitions(lines: readonly Line[], addImage: (url: string) => string) {
  // Each of these is a label with the brackets around it, as in `][logo]`.
  const references = new Set(lines.flatMap(({ text }) => text.toLowerCase().match(LABEL) ?? []))
  const idsByLabel = new Map<string, string>()
  const remainingLines: Line[] = []
  for (const line of lines) {
    const definition = line.isProse ? DEFINITION.exec(line.text) : null
    const [, label = '', url = ''] = definition ?? []
    const isUsedDefinition = definition !== null && references.has(`][${label.toLowerCase()}]`)
    if (isUsedDefinition && url.length <= MAX_IMAGE_URL_LENGTH) {
      idsByLabel.set(label.toLowerCase(), addImage(url))
      if (remainingLines.at(-1)?.text === '') remainingLines.pop()
    } else remainingLines.push(line)
  }
  return { remainingLines, idsByLabel }
}

/** Empties the lines of a lesson's fenced code and comments. The other lines keep their numbers. */
const blankCodeAndComments = (text: string): string =>
  text.replace(CODE_OR_COMMENT, (match) => match.replace(/[^\n]+/g, ''))

/** Reverses `extractImages`. An image for which `findUrl` has no data stays a bare reference. */
export function embedImages(text: string, findUrl: (id: string) => string | null | undefined): string {
  const definitions = listImageIds(text).flatMap((id) => (findUrl(id) ? `[${id}]: ${findUrl(id)}` : []))
  // End with a line break only if the text does, so that `extractImages` returns exactly the same text.
  // The app compares texts to recognize a link to one of the user's own saved lessons.
  const ending = text.endsWith('\n') ? '\n' : ''
  return [text.replace(/\n$/, ''), ...definitions].join('\n\n') + ending
}
