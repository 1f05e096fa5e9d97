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
import { useLinkReach } from '#ui/hooks/use-link-reach.ts'
import { LinkField } from '#ui/sharing/LinkField.tsx'
import { LocalLinkNotice } from '#ui/sharing/LocalLinkNotice.tsx'

/** Shows a link that was copied with one click, if it works only on this computer or the browser refused to copy it. */
export function CopiedLinkDialog() {
  useEffect(() => onNavigation(closeDialog), [])
  const reach = useLinkReach()
  const url = buildPublicUrl(useStore(copiedLinkStore))
  const notice = <LocalLinkNotice startsOpen={reach.kind === 'local'} offersWebPage={false} />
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
