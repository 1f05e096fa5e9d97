/** Sets an element's text outside React. Reuses its text node, which is cheaper, unless a translator replaced it. */
export function setElementText(element: Element, text: string): void {
  const node = element.firstChild
  if (node instanceof Text && node === element.lastChild) node.data = text
  else element.textContent = text
}
