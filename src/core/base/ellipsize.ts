/** The most characters of a user's input that a message repeats. */
const MAX_QUOTED_LENGTH = 60

/** Shortens a user's input, such as an ID from a URL, for quoting in a message. An ellipsis marks the cut. */
export function ellipsize(text: string): string {
  // Split by code point, so that the cut cannot fall inside a surrogate pair.
  const characters = [...text]
  return characters.length > MAX_QUOTED_LENGTH ? `${characters.slice(0, MAX_QUOTED_LENGTH).join('')}…` : text
}
