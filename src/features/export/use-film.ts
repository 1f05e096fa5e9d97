import { useCallback, useEffect, useRef, useState } from 'react'
import type { Run } from '../../engine/client/run/run.ts'
import { downloadFile } from '../../services/persistence/files.ts'
import { showToast } from '../../services/ui-state/page.ts'
import { type Film, makeFilm } from './film.ts'

export interface InTheMaking {
  /** The completed fraction, from 0 to 1. */
  readonly done: number
  /** Holds the frame that is being encoded. */
  readonly canvas: HTMLCanvasElement
  cancel(): void
}

/**
 * Returns a function that renders and downloads a video, and its progress (`null` when idle). Unmounting
 * cancels the export.
 */
export function useFilm(run: Run, columns: number) {
  const [making, setMaking] = useState<InTheMaking | null>(null)
  const control = useRef<AbortController | null>(null)
  useEffect(() => () => control.current?.abort(), [])
  const make = useCallback(
    async (film: Film, name: string) => {
      const controller = new AbortController()
      const { signal } = controller
      control.current = controller
      const cancel = () => controller.abort()
      const canvas = document.createElement('canvas')
      const onProgress = (done: number) => !signal.aborted && setMaking({ done, canvas, cancel })
      onProgress(0)
      try {
        const made = await makeFilm(run, film, { columns, canvas, signal, onProgress })
        if (made === null) return
        downloadFile(name + made.ending, made.blob, made.blob.type)
        showToast(`Saved as ${name}${made.ending}`)
      } catch {
        if (!signal.aborted) showToast('The film could not be made. Try a GIF, or less time.', 'bad')
      } finally {
        setMaking(null)
      }
    },
    [run, columns],
  )
  return { making, make }
}
