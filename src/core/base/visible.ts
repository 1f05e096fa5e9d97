// Makes untrusted text safe to display. Unicode has characters that draw nothing or that reorder the text around them
// (bidirectional controls), with which one text can pass for another.

/** Control characters, lone surrogates, line separators and bidirectional controls. */
const CONTROLS = /[\p{Cc}\p{Cs}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu
/**
 * Matches control and invisible characters. These include U+2800, the blank Braille pattern, which draws nothing
 * although Unicode classifies it as a symbol. Default-ignorable code points (`DI`) are allowed after a non-ASCII
 * character, because emoji sequences and Persian text need them.
 */
const INVISIBLE = /[\p{Cc}\p{Cs}\p{Zl}\p{Zp}\p{Bidi_Control}\u2800]|(?<!\P{ASCII})\p{DI}/gu
/** Matches a text that draws nothing: only whitespace, default-ignorable code points and blank Braille patterns. */
const BLANK = /^[\s\p{DI}\u2800]*$/u

/** Replaces invisible, control and bidirectional characters with U+FFFD so that they cannot disguise text. */
export const revealInvisibleChars = (text: string): string => text.replace(INVISIBLE, '\ufffd')

/** Turns control characters into spaces, collapses whitespace and trims. Returns '' if nothing visible remains. */
export function sanitizeDisplayName(text: string): string {
  const name = text.replace(CONTROLS, ' ').replace(/\s+/g, ' ').trim()
  return BLANK.test(name) ? '' : name
}

/** Replaces control characters, line breaks and bidi marks with `\uXXXX` escapes. Safe to apply to single-line JSON. */
export const escapeControlChars = (text: string): string =>
  text.replace(CONTROLS, (control) => `\\u${control.charCodeAt(0).toString(16).padStart(4, '0')}`)
