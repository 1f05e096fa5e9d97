import { useEffect, useRef, useState } from 'react'
import { acceptDrops } from '../../services/persistence/drops.ts'
import './drop-zone.css'

interface Props {
  /** Said while a file is above the page. */
  readonly text: string
  readonly onFile: (file: File) => void
}

/** The whole page takes a file. */
export function DropZone({ text, onFile }: Props) {
  const [above, setAbove] = useState(false)
  const open = useRef(onFile)
  open.current = onFile
  useEffect(() => acceptDrops((file) => open.current(file), setAbove), [])
  if (!above) return null
  return (
    <div className="drop-zone">
      <p>{text}</p>
    </div>
  )
}
