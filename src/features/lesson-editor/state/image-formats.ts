// Looks inside the image files that an author adds to a lesson: detects animation, and removes an SVG's dark mode. A
// file is given as `bytes`: a string with one character for each byte, as `atob` returns it.

/** The block before each frame of a GIF (GIF89a §23), followed by the start of the frame or of another extension. */
const GIF_FRAME_CONTROL = /!\xF9.{5}\0[,!]/gs
/** Captures the byte of flags in WebP's extended header (the VP8X chunk). */
const WEBP_FLAGS = /^RIFF.{4}WEBPVP8X.{4}(.)/s
const WEBP_ANIMATION_FLAG = 0b10
/** An AVIF file starts with a 4-byte length and its file type, which is `avis` for an image sequence. */
const AVIF_FILE_TYPE_OFFSET = 4

/** Whether a file is an animated GIF, PNG, WebP or AVIF. */
export function isAnimated(bytes: string): boolean {
  if (bytes.startsWith('GIF')) return (bytes.match(GIF_FRAME_CONTROL)?.length ?? 0) > 1
  // An APNG's animation control chunk (acTL) comes before its image data (IDAT).
  if (bytes.startsWith('\x89PNG')) return bytes.slice(0, bytes.indexOf('IDAT')).includes('acTL')
  const webpFlags = WEBP_FLAGS.exec(bytes)?.[1]?.charCodeAt(0) ?? 0
  return (webpFlags & WEBP_ANIMATION_FLAG) !== 0 || bytes.startsWith('ftypavis', AVIF_FILE_TYPE_OFFSET)
}

const SCHEME_QUERY = /\(\s*prefers-color-scheme\s*:\s*(light|dark)\s*\)/gi
const SCHEME_PROPERTY = /\bcolor-scheme\s*:(?:\s*(?:only|light|dark)\b)+/gi

/**
 * Returns an SVG file that looks as it would on a light system. Its text is changed, because not every browser lets a
 * page choose the color scheme of an image.
 */
export const toLightSvg = (bytes: string): string =>
  bytes
    // Replace a query for the light scheme with one that always matches, and for the dark with one that never does.
    .replace(SCHEME_QUERY, (_, scheme: string) =>
      /light/i.test(scheme) ? '(min-width: 0)' : '(max-width: 0)',
    )
    .replace(SCHEME_PROPERTY, 'color-scheme: light')
