// What surrounds a page's own content: the full-page views that can replace it, the open dialog, and the drop zone for
// files. Feature modules supply those views and dialogs through the registry, so this file does not import them.

import { type ComponentType, type PropsWithChildren, useContext } from 'react'
import { t } from '#core/i18n/translate.ts'
import {
  activeComparison,
  closeDialog,
  type DialogId,
  endComparison,
  isPresenting,
  stopPresenting,
  useUiState,
} from '#services/ui-state/ui-store.ts'
import { ToastErrorBoundary } from '../components/errors/boundaries.tsx'
import { FeatureSlot, type FeatureSlotProps, listFeatureModules } from '../components/extensions/registry.ts'
import { FileDropZone } from '../components/FileDropZone.tsx'
import { useRun } from '../components/hooks/run-context.ts'
import { FileOpenerContext } from '../components/hooks/use-file-picker.ts'

type Props = FeatureSlotProps['presentationView'] & Omit<FeatureSlotProps['comparisonView'], 'whatIf'>

/** Renders the comparison view or the presentation view if either is active, and `children` otherwise. */
export function DisplayModeRouter({ endAction, children, ...comparisonProps }: PropsWithChildren<Props>) {
  const comparison = useUiState(activeComparison)
  const isInPresentMode = useUiState(isPresenting)

  if (comparison !== null)
    return (
      <ToastErrorBoundary key="comparison" onError={endComparison}>
        <FeatureSlot name="comparisonView" whatIf={comparison} {...comparisonProps} />
      </ToastErrorBoundary>
    )
  if (!isInPresentMode) return children
  return (
    <ToastErrorBoundary key="presentation" onError={stopPresenting}>
      <FeatureSlot name="presentationView" endAction={endAction} />
    </ToastErrorBoundary>
  )
}

/** Renders the active dialog and the page-wide drop zone that opens files. */
export function DialogAndFileDropOverlays() {
  const run = useRun()
  const openFile = useContext(FileOpenerContext)
  return (
    <>
      <ActiveDialog />
      <FileDropZone
        text={t('Drop the file to open it')}
        onFile={(...files) => void openFile?.(run, ...files)}
      />
    </>
  )
}

/** Renders the component that a feature registered for the open dialog, if any. Closes the dialog if it throws. */
export function ActiveDialog() {
  const dialog = useUiState((state) => state.dialog)
  const Component = dialog && findDialogComponent(dialog)
  return (
    <ToastErrorBoundary key={dialog} onError={closeDialog}>
      {Component && <Component />}
    </ToastErrorBoundary>
  )
}

function findDialogComponent(id: NonNullable<DialogId>): ComponentType | undefined {
  const owner = listFeatureModules().find(({ dialogs }) => dialogs?.[id])
  return owner?.dialogs?.[id]
}
