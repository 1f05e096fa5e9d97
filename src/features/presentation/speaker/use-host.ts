import { useEffect, useState } from 'react'
import { useRun } from '../../../ui/hooks/run-context.ts'
import { connectSpeakerWindow } from './host.ts'

/** Lets the speaker window control the current run. Returns whether one has connected. */
export function useSpeakerConnection(): boolean {
  const run = useRun()
  const [hasSpeaker, setHasSpeaker] = useState(false)
  useEffect(() => connectSpeakerWindow(run, () => setHasSpeaker(true)), [run])
  return hasSpeaker
}

/** Connects another feature's view to the speaker window while it is mounted. */
export function SpeakerWindowConnection(): null {
  useSpeakerConnection()
  return null
}
