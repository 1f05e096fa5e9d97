import { type ReactNode, useId } from 'react'
import { t } from '#core/i18n/translate.ts'
import { LocalLinkNotice } from './LocalLinkNotice.tsx'
import './link-field.css'

interface Props {
  /** Undefined while the link is being created, and empty if there is none yet. */
  readonly url: string | undefined
  /** Shown above the field. A Share dialog needs none. */
  readonly label?: string
  /** An option of the link, shown below it. */
  readonly detail?: ReactNode
  /** Called when the user copies the link out of the field. */
  readonly onCopy?: () => void
  /** Says where the link works. Defaults to a collapsed `LocalLinkNotice`. */
  readonly notice?: ReactNode
  /** The buttons. */
  readonly children: ReactNode
}

/** Shows a link to share, and says where it works. */
export function LinkField({ url, label, detail, onCopy, notice = <LocalLinkNotice />, children }: Props) {
  const id = useId()
  return (
    <div className="share-link">
      <label htmlFor={id} className={label === undefined ? 'visually-hidden' : undefined}>
        {label ?? t('Link')}
      </label>
      <div className="button-row">
        <input
          id={id}
          className="field mono"
          readOnly
          value={url ?? t('Creating link…')}
          onFocus={({ currentTarget }) => currentTarget.select()}
          onCopy={onCopy}
        />
        {children}
      </div>
      {detail}
      {notice}
    </div>
  )
}
