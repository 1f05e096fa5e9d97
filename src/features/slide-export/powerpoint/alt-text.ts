/**
 * Returns a picture's alternative text, one phrase per line, from the accessible labels and text of the HTML and SVG
 * that it was taken of. It reveals no more than a screen reader gets on the page.
 */
export const describePicture = (picture: Element): string => listPhrases(picture).join('\n')

/**
 * Parts that would repeat what other labels say. The logs' column headers are indexes, which each entry states. The
 * status chips sum up the cluster, whose servers each state their term and role.
 */
const REDUNDANT_PARTS = '[role=columnheader], .status-chips'
/** Elements that are described by their contents, even if they have a label. */
const CONTAINERS = 'section, [role=group], [role=grid], [role=row], table'

/** Describes an element by its label, or else by its own text, or else by its children. A table row is one phrase. */
function listPhrases(element: Element): string[] {
  if (isHidden(element) || element.matches(REDUNDANT_PARTS)) return []
  const label = element.getAttribute('aria-label')
  if (label !== null && !element.matches(CONTAINERS)) return [label]
  const hasOwnText = [...element.childNodes].some((node) => node instanceof Text && node.data.trim() !== '')
  // Skip text in an SVG drawing, which makes no sense without its position.
  if (hasOwnText) return element instanceof SVGElement ? [] : [element.textContent.trim()]
  const phrases = [...element.children].flatMap(listPhrases)
  return element.matches('[role=row], tr') && phrases.length > 0 ? [phrases.join('; ')] : phrases
}

function isHidden(element: Element): boolean {
  const { display, visibility } = getComputedStyle(element)
  return display === 'none' || visibility === 'hidden' || element.matches('[aria-hidden=true]')
}
