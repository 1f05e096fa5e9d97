import { useEffect, useState } from 'react'
import { Run } from '../../engine/client/run/run.ts'
import { pausePlayback } from '../../services/actions/navigate.ts'
import { startTour } from '../../services/tour/tour.ts'
import { findTold, type Told } from './find-told.ts'
import type { EmbedOptions } from './options.ts'

export interface Shown {
  readonly run: Run
  readonly told: Told
}

/**
 * Creates a paused run for the content at a URL fragment. Returns `null` while loading and an error message
 * on failure.
 */
export function useEmbeddedRun(fragment: string, options: EmbedOptions): Shown | string | null {
  const [shown, setShown] = useState<Shown | string | null>(null)
  useEffect(() => {
    let run: Run | null = null
    let gone = false
    void findTold(fragment, options)
      .catch(() => 'This could not be loaded. Check the connection, then reload the page.')
      .then((told) => {
        if (gone) return
        if (typeof told === 'string') return setShown(told)
        run = begin(told)
        setShown({ run, told })
      })
    return () => {
      gone = true
      setShown(null)
      run?.close()
    }
  }, [fragment, options])
  return shown
}

function begin({ scenario, lesson }: Told): Run {
  const run = new Run(scenario)
  pausePlayback(run)
  run.player.start()
  run.start()
  if (lesson !== null) void startTour(run, lesson.acts, lesson.stop)
  return run
}
