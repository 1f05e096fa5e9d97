import { useEffect, useRef, useState } from 'react'
import type { SlotProps } from '../../../ui/extensions/registry.ts'
import { useRun } from '../../../ui/hooks/run-context.ts'
import { type Host, hostSpeaker } from './host.ts'

/** Lets the speaker's window steer what is shown here. Returns whether there is one. */
export function useHost(ways: Pick<Host, 'onNext' | 'onBack'>): boolean {
  const run = useRun()
  const [hasSpeaker, setHasSpeaker] = useState(false)
  const latest = useRef(ways)
  useEffect(() => {
    latest.current = ways
  })
  useEffect(
    () =>
      hostSpeaker(run, {
        onSpeaker: () => setHasSpeaker(true),
        onNext: () => latest.current.onNext(),
        onBack: () => latest.current.onBack(),
      }),
    [run],
  )
  return hasSpeaker
}

/** Connects another feature's view to the speaker window while it is mounted. */
export function SpeakerConnection(handlers: SlotProps['remoteControl']): null {
  useHost(handlers)
  return null
}
