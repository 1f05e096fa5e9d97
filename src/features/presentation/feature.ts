import type { Feature } from '../../ui/extensions/registry.ts'
import { Hall } from './Hall.tsx'
import { SpeakerConnection } from './speaker/use-host.ts'

/** Present mode and its connection to the speaker window. */
export const presentationFeature: Feature = {
  slots: { presentationView: Hall, remoteControl: SpeakerConnection },
}
