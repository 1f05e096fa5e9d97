import { t } from '#core/i18n/translate.ts'
import type { UiCommand } from '#services/commands/command.ts'
import { togglePresenting } from '#services/ui-state/ui-store.ts'

const group = 'presentation'

/**
 * The commands of present mode, with their keys and their labels in the shortcut help. A command without `run` gets its
 * handler from the view that is being presented.
 */
export const PRESENTATION_COMMANDS: readonly UiCommand[] = [
  {
    id: 'presentation.toggle',
    label: t('Enter or leave present mode'),
    keys: ['p'],
    group: 'page',
    order: 30,
    enabled: (run) => run.capabilities.canEdit,
    run: togglePresenting,
  },
  {
    id: 'presentation.next',
    label: t('Show the answer, or go to the next slide'),
    keys: ['PageDown'],
    helpKeys: ['PageDown', 'Space'],
    group,
  },
  { id: 'presentation.back', label: t('Go back, or return to the lecture'), keys: ['PageUp'], group },
  { id: 'dialog.outline', label: t('Show the outline'), keys: ['o'], group },
  {
    id: 'presentation.goToStep',
    // The presenter types any slide's number and then Enter. The help shows 12 as an example.
    label: t('Go to slide 12'),
    keys: [...'0123456789'],
    helpKeys: ['12+Enter'],
    keyboardOnly: true,
    group,
  },
  {
    id: 'presentation.blank',
    label: t('Blank the screen until the next key press'),
    keys: ['b', '.'],
    group,
  },
  { id: 'presentation.speakerWindow', label: t('Open the speaker window') },
]
