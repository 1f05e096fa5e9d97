export const PANEL_GAP_PX = 10
/** A panel's padding and border. */
export const PANEL_INSET_PX = 12

/** The smallest size of a picture's text. Present mode zooms it to its own minimum. */
export const MIN_FONT_SIZE_PX = 12
/** A narrower panel would break its sentences after every few words. */
const MIN_PANEL_WIDTH_PX = 220
/** A panel is wider only for its picture's sake. */
const MAX_TEXT_WIDTH_PX = 440

/** In CSS pixels. */
interface Arrangement {
  readonly columnCount: number
  readonly panelWidth: number
  readonly fontSize: number
}

/**
 * Lays out equally wide panels in as few rows as fit into `width`, and fills those rows evenly. Room that is left
 * enlarges the pictures.
 * @param measure Returns the width of the widest picture at a font size.
 */
export function arrangePanels(
  count: number,
  width: number,
  maxFontSize: number,
  measure: (fontSize: number) => number,
): Arrangement {
  const getNeededWidth = (fontSize: number) => measure(fontSize) + 2 * PANEL_INSET_PX
  const leastWidth = Math.max(MIN_PANEL_WIDTH_PX, getNeededWidth(MIN_FONT_SIZE_PX))
  const maxColumnCount = Math.max(1, Math.floor((width + PANEL_GAP_PX) / (leastWidth + PANEL_GAP_PX)))
  const columnCount = Math.ceil(count / Math.ceil(count / maxColumnCount))
  const room = Math.floor((width + PANEL_GAP_PX) / columnCount - PANEL_GAP_PX)
  let fontSize = maxFontSize
  while (fontSize > MIN_FONT_SIZE_PX && getNeededWidth(fontSize) > room) fontSize--
  const panelWidth = Math.min(room, Math.max(MAX_TEXT_WIDTH_PX, Math.ceil(getNeededWidth(fontSize))))
  return { columnCount, panelWidth, fontSize }
}
