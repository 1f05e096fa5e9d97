import { lazy } from 'react'
import { type Dialog, page, usePage } from '../services/ui-state/page.ts'
import { DropZone } from '../ui/components/DropZone.tsx'
import { Part } from '../ui/errors/Part.tsx'
import { useRun } from '../ui/hooks/run-context.ts'
import { openFile } from './open-file.ts'

/** Each is loaded when it is first opened. */
const DIALOGS = {
  ask: lazy(() => import('../features/ask/AskDialog.tsx').then((it) => ({ default: it.AskDialog }))),
  scenarios: lazy(() =>
    import('../features/scenarios/ScenariosDialog.tsx').then((it) => ({ default: it.ScenariosDialog })),
  ),
  settings: lazy(() =>
    import('../features/settings/SettingsDialog.tsx').then((it) => ({ default: it.SettingsDialog })),
  ),
  rules: lazy(() =>
    import('../features/settings/RulesDialog.tsx').then((it) => ({ default: it.RulesDialog })),
  ),
  share: lazy(() => import('../features/share/ShareDialog.tsx').then((it) => ({ default: it.ShareDialog }))),
  picture: lazy(() =>
    import('../features/export/PictureDialog.tsx').then((it) => ({ default: it.PictureDialog })),
  ),
  join: lazy(() => import('../features/join/JoinDialog.tsx').then((it) => ({ default: it.JoinDialog }))),
  keys: lazy(() => import('../features/help/KeysDialog.tsx').then((it) => ({ default: it.KeysDialog }))),
  find: lazy(() =>
    import('../features/counterexample/FindDialog.tsx').then((it) => ({ default: it.FindDialog })),
  ),
  stops: lazy(() =>
    import('../features/tour-editor/StopsDialog.tsx').then((it) => ({ default: it.StopsDialog })),
  ),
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
    <Part key={dialog} onMissing={() => page.setState({ dialog: null })}>
      {Shown !== null && <Shown />}
    </Part>
  )
}
