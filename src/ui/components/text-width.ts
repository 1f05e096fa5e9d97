/** Chinese, Japanese and Korean characters and their punctuation, which are all one em wide. */
const FULL_WIDTH = /[\u2e80-\u9fff\uac00-\ud7af\uf900-\ufaff\uff00-\uff60\u{20000}-\u{3ffff}]/gu

/**
 * Estimates the width of a line of text in ems, for layout code that cannot measure it.
 * @param letterWidthEm The average width of a Latin letter or digit in the font.
 */
export function estimateTextWidthEm(text: string, letterWidthEm: number): number {
  const fullWidthCount = text.match(FULL_WIDTH)?.length ?? 0
  const otherCount = [...text].length - fullWidthCount
  return fullWidthCount + letterWidthEm * otherCount
}
