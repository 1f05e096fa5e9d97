import { useEffect, useMemo, useState } from 'react'
import { currentFragment } from '../../services/routing/navigation.ts'
import { getErrorMessage } from '../../services/ui-state/faults.ts'
import { preferencesStore } from '../../services/ui-state/preferences.ts'
import { Failure } from '../../ui/errors/Failure.tsx'
import { Guard } from '../../ui/errors/Guard.tsx'
import { ReloadButton } from '../../ui/errors/ReloadButton.tsx'
import { RunContext } from '../../ui/hooks/run-context.ts'
import { Embedded } from './Embedded.tsx'
import { hostAt } from './host.ts'
import { type EmbedOptions, embedOptions } from './options.ts'
import { obey, report } from './talk.ts'
import { useEmbeddedRun } from './use-embedded-run.ts'
import { useIsSeen } from './use-is-seen.ts'
import { usePlayWhileSeen } from './use-play-while-seen.ts'
import './embed.css'

/** Root component of the embed iframe. The simulation starts only when the iframe first becomes visible. */
export function EmbedPage() {
  const options = useMemo(() => embedOptions(location.search), [])
  const { theme } = options
  const isSeen = useIsSeen(options)
  const [wasSeen, setWasSeen] = useState(false)
  if (isSeen && !wasSeen) setWasSeen(true)
  useEffect(() => {
    // Applies to this iframe only and is not saved.
    if (theme !== null) preferencesStore.setState({ theme })
  }, [theme])
  return wasSeen ? <Open options={options} isSeen={isSeen} /> : null
}

function Open({ options, isSeen }: { options: EmbedOptions; isSeen: boolean }) {
  const [fragment, setFragment] = useState(() => currentFragment())
  const shown = useEmbeddedRun(fragment, options)
  const run = shown === null || typeof shown === 'string' ? null : shown.run
  const problem = typeof shown === 'string' ? shown : null
  usePlayWhileSeen(run, isSeen, options)
  useEffect(() => {
    const host = hostAt(options.host)
    if (host === null) return
    const stops = [
      host.onOrder((order) => {
        const { src } = order
        const isLoading = order.whitewater === 'load'
        if (isLoading && typeof src === 'string') return setFragment(src.replace(/^[^#]*/, ''))
        const fault = isLoading
          ? '“load” needs “src”: the address of a scenario.'
          : run && obey(run, order, host.tell)
        if (fault !== null) host.tell('error', { sentence: fault })
      }),
    ]
    if (run !== null) stops.push(report(run, host.tell))
    if (problem !== null) host.tell('error', { sentence: problem })
    return () => {
      for (const stop of stops) stop()
    }
  }, [options, run, problem])
  if (problem !== null)
    return (
      <p className="embed-problem">
        {problem} <ReloadButton />
      </p>
    )
  if (run === null || shown === null || typeof shown === 'string')
    return <div className="embed" aria-busy="true" />
  return (
    <RunContext value={run}>
      <Guard broken={(error) => <Failure message={getErrorMessage(error)} />}>
        <Embedded told={shown.told} options={options} address={`./${fragment}`} />
      </Guard>
    </RunContext>
  )
}
