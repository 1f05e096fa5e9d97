import { useEffect, useState } from 'react'
import { Run } from '../../engine/client/run/run.ts'
import { pausePlayback } from '../../services/actions/navigate.ts'
import { startTour } from '../../services/tour/tour.ts'
import { type EmbedContent, loadEmbedContent } from './find-told.ts'
import type { EmbedOptions } from './options.ts'

export interface EmbeddedRun {
  readonly run: Run
  readonly content: EmbedContent
}

/**
 * Creates a paused run for the content at a URL fragment. Returns `null` while loading and an error message
 * on failure.
 */
export function useEmbeddedRun(fragment: string, options: EmbedOptions): EmbeddedRun | string | null {
  const [result, setResult] = useState<EmbeddedRun | string | null>(null)
  useEffect(() => {
    let run: Run | null = null
    let isCanceled = false
    void loadEmbedContent(fragment, options)
      .catch(() => 'This could not be loaded. Check the connection, then reload the page.')
      .then((content) => {
        if (isCanceled) return
        if (typeof content === 'string') return setResult(content)
        run = createRun(content)
        setResult({ run, content })
      })
    return () => {
      isCanceled = true
      setResult(null)
      run?.close()
    }
  }, [fragment, options])
  return result
}

function createRun({ scenario, lesson }: EmbedContent): Run {
  const run = new Run(scenario)
  pausePlayback(run)
  run.player.start()
  run.start()
  if (lesson !== null) void startTour(run, lesson.acts, lesson.stop)
  return run
}
