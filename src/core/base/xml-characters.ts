/** Removes what XML cannot hold even when it is escaped: most control characters, lone surrogates, U+FFFE and U+FFFF. */
export const removeInvalidXmlCharacters = (text: string): string =>
  text.replace(/(?![\t\n\r])[\p{Cc}\p{Cs}\ufffe\uffff]/gu, '')
