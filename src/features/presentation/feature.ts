import { stopPresenting } from '#services/ui-state/ui-store.ts'
import type { FeatureModule } from '#ui/components/extensions/registry.ts'
import { lazyComponent, lazyDialog } from '#ui/components/lazy/lazy-component.tsx'
import { PRESENTATION_COMMANDS } from './commands.ts'

/** Registers present mode. Its views are downloaded on first use. */
export const presentationFeatureModule: FeatureModule = {
  commands: PRESENTATION_COMMANDS,
  dialogs: {
    outline: lazyDialog(() => import('./OutlineDialog.tsx').then((module) => module.OutlineDialog)),
  },
  slots: {
    presentationView: lazyComponent(
      () => import('./PresentationView.tsx').then((module) => module.PresentationView),
      { onCancel: stopPresenting },
    ),
    // The What if comparison replaces the slides. It mounts this, so that the clicker and the speaker window still
    // control it.
    remoteControl: lazyComponent(() =>
      import('./speaker/connection.ts').then((module) => module.SpeakerWindowConnection),
    ),
  },
}
