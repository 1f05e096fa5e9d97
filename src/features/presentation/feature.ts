import type { FeatureModule } from '#ui/extensions/registry.ts'
import { PRESENTATION_COMMANDS } from './commands.ts'
import { PresentationView } from './PresentationView.tsx'
import { SpeakerWindowConnection } from './speaker/connection.ts'

/** Registers presentation mode (the projector view) and its remote control from the speaker-notes window. */
export const presentationFeatureModule: FeatureModule = {
  commands: PRESENTATION_COMMANDS,
  slots: { presentationView: PresentationView, remoteControl: SpeakerWindowConnection },
}
