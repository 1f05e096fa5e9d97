import type { Feature } from '../../ui/extensions/registry.ts'
import { PRESENTATION_COMMANDS } from './commands.ts'
import { Hall } from './Hall.tsx'
import { SpeakerConnection } from './speaker/use-host.ts'

/** Present mode and its connection to the speaker window. */
export const presentationFeature: Feature = {
  commands: PRESENTATION_COMMANDS,
  slots: { presentationView: Hall, remoteControl: SpeakerConnection },
}
