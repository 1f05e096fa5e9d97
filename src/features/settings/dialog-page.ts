import type { ReactNode } from 'react'
import type { SettingsWarning } from '#core/scenario/settings/warnings.ts'

/** What one page of the settings dialog puts in the dialog's tabs, body and footer. */
export interface DialogPage {
  /** The label of its tab, which also identifies the page. */
  readonly title: string
  readonly content: ReactNode
  /** The warnings that `content` shows. */
  readonly warnings: readonly SettingsWarning[]
  /** Whether anything on the page differs from its default. */
  readonly isChanged: boolean
  /** Restores the page's defaults, from the current time onward. */
  readonly reset: () => void
}
