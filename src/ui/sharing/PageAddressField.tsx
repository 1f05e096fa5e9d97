import { useRef, useState } from 'react'
import { t, tInContext } from '#core/i18n/translate.ts'
import { getPageDocument } from '#services/routing/page-document.ts'
import { parsePageAddress } from '#services/sharing/hosted-address.ts'
import { buildPublicUrl } from '#services/sharing/public-address.ts'
import { AddressForm } from './AddressForm.tsx'
import { shortenAddress } from './LocalLinkNotice.tsx'
import './local-link-notice.css'

interface Props {
  /** The address that is in use, or an empty string. */
  readonly address: string
  /** Receives the new address, or an empty string if the user removes it. */
  readonly onSave: (address: string) => void
}

/**
 * Parses the address, and rejects that of the app itself, which holds no lesson. If the app is running from a saved web
 * page, its address is accepted, because the author may upload the new page in that page's place.
 */
function parse(text: string) {
  const isRunningFromSavedPage = getPageDocument() !== null
  return isRunningFromSavedPage ? parsePageAddress(text) : parsePageAddress(text, buildPublicUrl(''))
}

/**
 * One line that says where a lesson's saved web page is hosted. A click on it shows the field for that address. Once
 * the author enters it, the lesson's links and QR codes lead there.
 */
export function PageAddressField({ address, onSave }: Props) {
  const [isOpen, setOpen] = useState(false)
  const summary = useRef<HTMLElement>(null)
  const save = (entered: string) => {
    onSave(entered)
    setOpen(false)
    summary.current?.focus()
  }
  return (
    <details
      className="local-link-notice"
      open={isOpen}
      onToggle={(event) => setOpen(event.currentTarget.open)}
    >
      <summary ref={summary}>
        {address === ''
          ? t('Once it is uploaded, links and QR codes can be short.')
          : t('Links lead to {address}', { address: shortenAddress(address) })}{' '}
        <span className="local-link-action">
          {address === '' ? t('Enter its address') : tInContext('address', 'Change')}
        </span>
      </summary>
      {isOpen && (
        <AddressForm
          label={t('Address of the web page')}
          placeholder="https://example.edu/raft/lecture.html"
          address={address}
          parse={parse}
          onSave={save}
        />
      )}
    </details>
  )
}
