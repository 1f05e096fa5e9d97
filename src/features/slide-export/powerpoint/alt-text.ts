/** Describes a drawn picture in the words that a screen reader gets from it, so it reveals no more than they do. */
export const describePicture = (picture: Element): string => listPhrases(picture).join('\n')

function listPhrases(element: Element): string[] {
  const { display, visibility } = getComputedStyle(element)
  // The entries state their indexes, and the servers their terms and roles.
  if (
    display === 'none' ||
    visibility === 'hidden' ||
    element.matches('[aria-hidden=true], [role=columnheader], .status-chips')
  )
    return []
  const label = element.getAttribute('aria-label')
  if (label !== null && !element.matches('section, [role=group], [role=grid], [role=row], table'))
    return [label]
  const hasOwnText = [...element.childNodes].some((node) => node instanceof Text && node.data.trim() !== '')
  // Text in a drawing makes sense only where it stands.
  if (hasOwnText) return element instanceof SVGElement ? [] : [element.textContent.trim()]
  const phrases = [...element.children].flatMap(listPhrases)
  return element.matches('[role=row], tr') && phrases.length > 0 ? [phrases.join('; ')] : phrases
}
