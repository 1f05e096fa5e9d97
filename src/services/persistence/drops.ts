/** Opens files that are dropped onto the page; `hover` is told whether one is above it. Returns how to end that. */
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
    // Nothing related: the pointer has left the window, not just one element for another.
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
