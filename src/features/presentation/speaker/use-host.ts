import { useEffect, useState } from 'react'
import { useRun } from '../../../ui/hooks/run-context.ts'
import { hostSpeaker } from './host.ts'

/** Lets the speaker's window steer what is shown here. Returns whether there is one. */
export function useHost(): boolean {
  const run = useRun()
  const [hasSpeaker, setHasSpeaker] = useState(false)
  useEffect(() => hostSpeaker(run, () => setHasSpeaker(true)), [run])
  return hasSpeaker
}

/** Connects another feature's view to the speaker window while it is mounted. */
export function SpeakerConnection(): null {
  useHost()
  return null
}
