/** East Asian characters and full-width punctuation, which are about twice as wide as a Latin letter. */
const WIDE_CHARACTER = /[\u2e80-\u9fff\uac00-\ud7af\uff01-\uff60]/g

/** Returns the approximate width of `text`, measured in Latin letters. */
export const countTextColumns = (text: string): number =>
  text.length + (text.match(WIDE_CHARACTER)?.length ?? 0)
