import { Link } from 'lucide-react'
import { useEffect } from 'react'
import { useStore } from 'zustand'
import { t } from '#core/i18n/translate.ts'
import { onNavigation } from '#services/routing/navigation.ts'
import { copiedLinkStore, copyLink } from '#services/sharing/copy-link.ts'
import { buildPublicUrl } from '#services/sharing/public-address.ts'
import { closeDialog } from '#services/ui-state/ui-store.ts'
import { Button } from '#ui/components/Button.tsx'
import { DialogFrame } from '#ui/components/DialogFrame.tsx'
import { useLinkReach } from '#ui/components/hooks/use-link-reach.ts'
import { LinkField } from '#ui/sharing/LinkField.tsx'
import { LocalLinkNotice } from '#ui/sharing/LocalLinkNotice.tsx'

/**
 * Shows the link of a one-click "Copy link" button, which normally needs no dialog. It opens if the browser refused to
 * copy the link, so that the user can do so by hand. If the link works only on this computer, the toast that confirms
 * the copy also offers this dialog, which explains how to reach others.
 */
export function CopiedLinkDialog() {
  useEffect(() => onNavigation(closeDialog), [])
  const isLocalOnly = useLinkReach().kind === 'local'
  const url = buildPublicUrl(useStore(copiedLinkStore))
  const notice = <LocalLinkNotice startsOpen={isLocalOnly} offersWebPage={false} />
  return (
    <DialogFrame title={t('Share')} shape="small">
      <LinkField url={url} notice={notice}>
        <Button variant="primary" onClick={() => void copyLink(url)}>
          <Link aria-hidden="true" /> {t('Copy link')}
        </Button>
      </LinkField>
    </DialogFrame>
  )
}
