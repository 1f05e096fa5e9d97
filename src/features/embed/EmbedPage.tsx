import { useEffect, useMemo, useState } from 'react'
import { currentFragment } from '../../services/routing/navigation.ts'
import { getErrorMessage } from '../../services/ui-state/faults.ts'
import { preferencesStore } from '../../services/ui-state/preferences.ts'
import { FatalErrorScreen } from '../../ui/errors/Failure.tsx'
import { RunErrorBoundary } from '../../ui/errors/Guard.tsx'
import { ReloadButton } from '../../ui/errors/ReloadButton.tsx'
import { RunContext } from '../../ui/hooks/run-context.ts'
import { EmbeddedPlayer } from './Embedded.tsx'
import { connectToHostPage } from './host.ts'
import { type EmbedOptions, parseEmbedOptions } from './options.ts'
import { executeHostPageCommand, forwardEventsToHostPage } from './talk.ts'
import { useEmbeddedRun } from './use-embedded-run.ts'
import { useIsVisible } from './use-is-seen.ts'
import { usePlayWhileVisible } from './use-play-while-seen.ts'
import './embed.css'

/** Root component of the embed iframe. The simulation starts only when the iframe first becomes visible. */
export function EmbedPage() {
  const options = useMemo(() => parseEmbedOptions(location.search), [])
  const { theme } = options
  const isVisible = useIsVisible(options)
  const [wasVisible, setWasVisible] = useState(false)
  if (isVisible && !wasVisible) setWasVisible(true)
  useEffect(() => {
    // Applies to this iframe only and is not saved.
    if (theme !== null) preferencesStore.setState({ theme })
  }, [theme])
  return wasVisible ? <ActiveEmbed options={options} isVisible={isVisible} /> : null
}

function ActiveEmbed({ options, isVisible }: { options: EmbedOptions; isVisible: boolean }) {
  const [fragment, setFragment] = useState(() => currentFragment())
  const loaded = useEmbeddedRun(fragment, options)
  const run = loaded === null || typeof loaded === 'string' ? null : loaded.run
  const loadError = typeof loaded === 'string' ? loaded : null
  usePlayWhileVisible(run, isVisible, options)
  useEffect(() => {
    const host = connectToHostPage(options.host)
    if (host === null) return
    const cleanups = [
      host.onCommand((command) => {
        const { src } = command
        const isLoading = command.whitewater === 'load'
        if (isLoading && typeof src === 'string') return setFragment(src.replace(/^[^#]*/, ''))
        const commandError = isLoading
          ? '“load” needs “src”: the address of a scenario.'
          : run && executeHostPageCommand(run, command, host.post)
        if (commandError !== null) host.post('error', { sentence: commandError })
      }),
    ]
    if (run !== null) cleanups.push(forwardEventsToHostPage(run, host.post))
    if (loadError !== null) host.post('error', { sentence: loadError })
    return () => {
      for (const cleanup of cleanups) cleanup()
    }
  }, [options, run, loadError])
  if (loadError !== null)
    return (
      <p className="embed-error">
        {loadError} <ReloadButton />
      </p>
    )
  if (run === null || loaded === null || typeof loaded === 'string')
    return <div className="embed" aria-busy="true" />
  return (
    <RunContext value={run}>
      <RunErrorBoundary fallback={(error) => <FatalErrorScreen message={getErrorMessage(error)} />}>
        <EmbeddedPlayer content={loaded.content} options={options} fullAppUrl={`./${fragment}`} />
      </RunErrorBoundary>
    </RunContext>
  )
}
