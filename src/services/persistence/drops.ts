/**
 * Calls `onDrop` with the first file dropped on the window, and `onHover` as a dragged file enters or leaves
 * it. Returns a function that removes the listeners.
 */
export function listenForFileDrops(
  onDrop: (file: File) => void,
  onHover: (above: boolean) => void,
): () => void {
  const holdsFile = ({ dataTransfer }: DragEvent) => dataTransfer?.types.includes('Files') === true
  const over = (event: DragEvent) => {
    if (!holdsFile(event)) return
    event.preventDefault()
    onHover(true)
  }
  const leave = (event: DragEvent) => {
    // A null `relatedTarget` means that the pointer left the window, not just an element.
    if (event.relatedTarget === null) onHover(false)
  }
  const drop = (event: DragEvent) => {
    if (!holdsFile(event)) return
    event.preventDefault()
    onHover(false)
    const file = event.dataTransfer?.files[0]
    if (file !== undefined) onDrop(file)
  }
  addEventListener('dragover', over)
  addEventListener('dragleave', leave)
  addEventListener('drop', drop)
  return () => {
    removeEventListener('dragover', over)
    removeEventListener('dragleave', leave)
    removeEventListener('drop', drop)
  }
}
