import { Check, Copy } from 'lucide-react'
import { useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import { fitsShareUrlLimit } from '#core/scenario/link.ts'
import { copyLink } from '#services/sharing/copy-link.ts'
import { Button } from '../components/Button.tsx'

interface Props {
  /** Undefined while the link is being created. */
  readonly url: string | undefined
  readonly variant?: 'primary' | 'plain'
}

/** Copies a run's link, and says so. It is never the primary button if the link is too long to send. */
export function CopyLinkButton({ url, variant = 'primary' }: Props) {
  const [copiedUrl, setCopiedUrl] = useState<string | null>(null)
  const isCopied = url === copiedUrl
  const fits = fitsShareUrlLimit(url ?? '')
  const copy = async () => {
    if (url !== undefined && (await copyLink(url))) setCopiedUrl(url)
  }
  const getLabel = () => {
    if (isCopied) return t('Copied')
    return fits ? t('Copy link') : t('Copy anyway')
  }
  return (
    <Button variant={fits ? variant : 'plain'} disabled={url === undefined} onClick={() => void copy()}>
      {isCopied ? <Check aria-hidden="true" /> : <Copy aria-hidden="true" />}
      {getLabel()}
    </Button>
  )
}
