import { useEffect, useRef, useState } from 'react'
import { listenForFileDrops } from '#services/persistence/files.ts'
import './drop-zone.css'

interface Props {
  /** The message shown while a file is dragged over the page. */
  readonly text: string
  readonly onFile: (file: File, ...others: File[]) => void
}

/** Accepts files dropped anywhere on the page, and shows an overlay during the drag. */
export function FileDropZone({ text, onFile }: Props) {
  const [isDragging, setDragging] = useState(false)
  // The listeners are added only once, so they reach the current callback through a ref.
  const latestOnFile = useRef(onFile)
  latestOnFile.current = onFile
  useEffect(() => listenForFileDrops((...files) => latestOnFile.current(...files), setDragging), [])
  if (!isDragging) return null
  return (
    <div className="drop-zone">
      <p>{text}</p>
    </div>
  )
}
