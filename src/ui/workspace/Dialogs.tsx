import { useContext } from 'react'
import { closeDialog, useUiState } from '../../services/ui-state/page.ts'
import { FileDropZone } from '../components/DropZone.tsx'
import { ToastErrorBoundary } from '../errors/Part.tsx'
import { registeredFeatures } from '../extensions/registry.ts'
import { useRun } from '../hooks/run-context.ts'
import { FileOpenerContext } from '../hooks/use-file-picker.ts'

/** Renders the active dialog and the page-wide drop zone that opens files. */
export function WorkspaceOverlays() {
  const run = useRun()
  const openFile = useContext(FileOpenerContext)
  return (
    <>
      <ActiveDialog />
      <FileDropZone text="Drop the file to open it" onFile={(file) => void openFile?.(run, file)} />
    </>
  )
}

/**
 * Renders the component that a feature registered for the open dialog, if any. Closes the dialog if it
 * throws.
 */
export function ActiveDialog() {
  const dialog = useUiState((state) => state.dialog)
  const Component = dialog && registeredFeatures().find(({ dialogs }) => dialogs?.[dialog])?.dialogs?.[dialog]
  return (
    <ToastErrorBoundary key={dialog} onError={closeDialog}>
      {Component && <Component />}
    </ToastErrorBoundary>
  )
}
