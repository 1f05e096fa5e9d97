/**
 * Parses a non-negative number that a user typed, or returns `null`. Commas or spaces may group thousands, as
 * they do wherever the app shows a number. Any other single comma is a decimal comma. Full-width digits are accepted.
 * @param scale How many stored units make one typed unit, such as 1000 to get microseconds from milliseconds.
 * @returns A whole number of stored units. Input that would have to be rounded is rejected.
 */
export function parseTypedNumber(text: string, scale = 1): number | null {
  const typed = text.normalize('NFKC').trim()
  const isGrouped = /^[1-9]\d{0,2}(?:[, ]\d{3})+(?:\.\d*)?$/.test(typed)
  const plain = isGrouped ? typed.replace(/[, ]/g, '') : typed.replace(',', '.')
  if (!/^(?:\d+\.?\d*|\.\d+)$/.test(plain)) return null
  const value = Math.round(Number(plain) * scale)
  return value / scale === Number(plain) ? value : null
}
