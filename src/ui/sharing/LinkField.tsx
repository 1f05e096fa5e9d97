import { type ReactNode, useId } from 'react'
import { t } from '#core/i18n/translate.ts'
import { LocalLinkNotice } from './LocalLinkNotice.tsx'
import './link-field.css'

interface Props {
  /** Undefined while the link is being created, and empty if there is none yet. */
  readonly url: string | undefined
  readonly label?: string
  /** Shown opposite the label. */
  readonly detail?: ReactNode
  /** Called when the user copies the link out of the field. */
  readonly onCopy?: () => void
  /** Says where the link works. Defaults to a collapsed `LocalLinkNotice`. */
  readonly notice?: ReactNode
  /** The buttons. */
  readonly children: ReactNode
}

/** Shows a link to share, and says where it works. */
export function LinkField({
  url,
  label = t('Link'),
  detail,
  onCopy,
  notice = <LocalLinkNotice />,
  children,
}: Props) {
  const id = useId()
  return (
    <div className="share-link">
      <div className="share-label">
        <label htmlFor={id}>{label}</label>
        {detail}
      </div>
      <input
        id={id}
        className="field mono"
        readOnly
        value={url ?? t('Creating link…')}
        onFocus={({ currentTarget }) => currentTarget.select()}
        onCopy={onCopy}
      />
      {notice}
      <div className="button-row">{children}</div>
    </div>
  )
}
