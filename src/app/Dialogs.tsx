import { lazy } from 'react'
import { AskDialog } from '../features/ask/AskDialog.tsx'
import { FindDialog } from '../features/counterexample/FindDialog.tsx'
import { KeysDialog } from '../features/help/KeysDialog.tsx'
import { JoinDialog } from '../features/join/JoinDialog.tsx'
import { ScenariosDialog } from '../features/scenarios/ScenariosDialog.tsx'
import { RulesDialog } from '../features/settings/RulesDialog.tsx'
import { SettingsDialog } from '../features/settings/SettingsDialog.tsx'
import { ShareDialog } from '../features/share/ShareDialog.tsx'
import { StopsDialog } from '../features/tour-editor/StopsDialog.tsx'
import { closeDialog, type Dialog, usePage } from '../services/ui-state/page.ts'
import { DropZone } from '../ui/components/DropZone.tsx'
import { Part } from '../ui/errors/Part.tsx'
import { useRun } from '../ui/hooks/run-context.ts'
import { openFile } from './open-file.ts'

const DIALOGS = {
  ask: AskDialog,
  scenarios: ScenariosDialog,
  settings: SettingsDialog,
  rules: RulesDialog,
  share: ShareDialog,
  // Loaded on demand: the exporter includes the font outlines.
  picture: lazy(() =>
    import('../features/export/PictureDialog.tsx').then((it) => ({ default: it.PictureDialog })),
  ),
  join: JoinDialog,
  keys: KeysDialog,
  find: FindDialog,
  stops: StopsDialog,
} satisfies Record<Exclude<Dialog, null>, unknown>

/** Whichever dialog is open, and the place where files are dropped. */
export function Dialogs() {
  const run = useRun()
  return (
    <>
      <OpenDialog />
      <DropZone text="Drop the file to open it" onFile={(file) => void openFile(run, file)} />
    </>
  )
}

export function OpenDialog() {
  const dialog = usePage((state) => state.dialog)
  const Shown = dialog === null ? null : DIALOGS[dialog]
  return (
    <Part key={dialog} onMissing={closeDialog}>
      {Shown !== null && <Shown />}
    </Part>
  )
}
