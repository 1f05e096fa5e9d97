import { Trash2, TriangleAlert } from 'lucide-react'
import type { ReactNode } from 'react'
import { t } from '#core/i18n/translate.ts'
import { Button } from '#ui/components/Button.tsx'
import './teach.css'

interface Props {
  readonly title: string
  /** The URL fragment that the title links to. */
  readonly fragment: string
  readonly details: string
  /** Something that needs the teacher's attention, or an empty string. */
  readonly warning?: string
  /** Whether the details are still being worked out. */
  readonly isBusy?: boolean
  readonly isDeleted: boolean
  readonly onDelete: () => void
  readonly onRestore: () => void
  /** The buttons before Delete. */
  readonly children: ReactNode
}

/**
 * A row for a saved lesson or assignment on the Teach page. A deleted one keeps its row, with an Undo button, so that
 * the next row's Delete button does not move under the pointer.
 */
export function SavedRow({
  title,
  fragment,
  details,
  warning = '',
  isBusy = false,
  isDeleted,
  onDelete,
  onRestore,
  children,
}: Props) {
  return (
    <li className="teach-row" aria-busy={isBusy}>
      <div>
        <h3>{isDeleted ? <s>{title}</s> : <a href={fragment}>{title}</a>}</h3>
        <p className="teach-details">{isDeleted ? t('Deleted') : details}</p>
      </div>
      <fieldset className="button-row" aria-label={title}>
        {!isDeleted && children}
        {/* React reuses one element for Delete and Undo, so the keyboard focus stays on it. */}
        {isDeleted ? (
          <Button singleClick onClick={onRestore}>
            {t('Undo')}
          </Button>
        ) : (
          <Button singleClick variant="quiet" label={t('Delete “{title}”', { title })} onClick={onDelete}>
            <Trash2 aria-hidden="true" />
          </Button>
        )}
      </fieldset>
      {warning !== '' && <Warning>{warning}</Warning>}
    </li>
  )
}

/** A message about something that needs the teacher's attention. */
export const Warning = ({ children }: { readonly children: ReactNode }) => (
  <p className="teach-warning">
    <TriangleAlert aria-hidden="true" />
    <span>{children}</span>
  </p>
)
