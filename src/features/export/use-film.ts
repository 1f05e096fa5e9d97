import { useCallback, useEffect, useRef, useState } from 'react'
import type { Run } from '../../engine/client/run/run.ts'
import { downloadFile } from '../../services/persistence/files.ts'
import { showToast } from '../../services/ui-state/page.ts'
import { renderVideo, type VideoExportOptions } from './film.ts'

export interface VideoExportProgress {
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
export function useVideoExport(run: Run, columns: number) {
  const [progress, setProgress] = useState<VideoExportProgress | null>(null)
  const activeController = useRef<AbortController | null>(null)
  useEffect(() => () => activeController.current?.abort(), [])
  const exportVideo = useCallback(
    async (options: VideoExportOptions, name: string) => {
      const controller = new AbortController()
      const { signal } = controller
      activeController.current = controller
      const cancel = () => controller.abort()
      const canvas = document.createElement('canvas')
      const onProgress = (done: number) => !signal.aborted && setProgress({ done, canvas, cancel })
      onProgress(0)
      try {
        const file = await renderVideo(run, options, { columns, canvas, signal, onProgress })
        if (file === null) return
        downloadFile(name + file.extension, file.blob, file.blob.type)
        showToast(`Saved as ${name}${file.extension}`)
      } catch {
        if (!signal.aborted) showToast('The film could not be made. Try a GIF, or less time.', 'bad')
      } finally {
        setProgress(null)
      }
    },
    [run, columns],
  )
  return { progress, exportVideo }
}
