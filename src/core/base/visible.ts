/** Control characters, halves of characters, line ends, and marks that turn the direction of the text around them. */
const CONTROLS = /[\p{Cc}\p{Cs}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu
/**
 * `DI` are the characters that take up no room. After one that does, they may be a part of it, as in 👩‍🚀, ❤️ or Persian;
 * nothing in ASCII has such parts.
 */
const INVISIBLE = /[\p{Cc}\p{Cs}\p{Zl}\p{Zp}\p{Bidi_Control}\u2800]|(?<!\P{ASCII})\p{DI}/gu
const BLANK = /^[\s\p{DI}\u2800]*$/u

/** The text with a � for each character that shows nothing or turns the text around it; the same text if it has none. */
export const revealInvisibleChars = (text: string): string => text.replace(INVISIBLE, '\ufffd')

/** A name without control characters and needless space; '' if nothing of it would show. */
export function sanitizeName(text: string): string {
  const name = text.replace(CONTROLS, ' ').replace(/\s+/g, ' ').trim()
  return BLANK.test(name) ? '' : name
}

/** Replaces control characters, line breaks and bidi marks with `\uXXXX`. One-line JSON keeps its value. */
export const escapeControlChars = (text: string): string =>
  text.replace(CONTROLS, (control) => `\\u${control.charCodeAt(0).toString(16).padStart(4, '0')}`)
