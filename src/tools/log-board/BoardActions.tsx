import { ChevronDown, Presentation } from 'lucide-react'
import type { LogBoardState } from '#analysis/logs/board.ts'
import { t } from '#core/i18n/translate.ts'
import { navigate } from '#services/routing/navigation.ts'
import {
  EXERCISES_URL_FRAGMENT,
  LOG_BOARD_URL_FRAGMENT,
  puzzleUrlFragment,
} from '#services/routing/routes.ts'
import { copyLink } from '#services/sharing/copy-link.ts'
import { buildPublicUrl } from '#services/sharing/public-address.ts'
import { openDialog, togglePresenting } from '#services/ui-state/ui-store.ts'
import { Button } from '#ui/components/Button.tsx'
import { DropdownMenu } from '#ui/components/menu/DropdownMenu.tsx'
import type { MenuItem, MenuItems } from '#ui/components/menu/menu-item.ts'
import { LOG_BOARD_EXAMPLES } from './examples.ts'
import { encodeClusterLogsForUrl } from './model/notation/board-url.ts'
import '#ui/workspace/header.css'

const EXAMPLE_ITEMS: MenuItems = [
  ...LOG_BOARD_EXAMPLES.map(
    ({ name, about, logs }): MenuItem => ({
      kind: 'action',
      label: name,
      detail: about,
      onSelect: () => navigate(`${LOG_BOARD_URL_FRAGMENT}/${logs}`),
    }),
  ),
  { kind: 'separator' },
  { kind: 'link', label: t('All exercises'), href: EXERCISES_URL_FRAGMENT },
]

/** The log board's buttons in the site header: Examples, Present and Share. */
export function BoardActions({ board }: { board: LogBoardState }) {
  const logs = encodeClusterLogsForUrl(board)
  const shareItems: MenuItems = [
    {
      kind: 'action',
      label: t('Copy link'),
      onSelect: () => void copyLink(buildPublicUrl(`${LOG_BOARD_URL_FRAGMENT}/${logs}`)),
    },
    { kind: 'command', command: 'dialog.qrCode', label: t('Show a QR code') },
    { kind: 'action', label: t('Export image'), onSelect: () => openDialog('exportLogs') },
    { kind: 'link', label: t('Open as an exercise'), href: puzzleUrlFragment(logs) },
  ]
  return (
    <>
      <DropdownMenu
        trigger={
          <Button>
            {t('Examples')} <ChevronDown className="wide-only" aria-hidden="true" />
          </Button>
        }
        items={EXAMPLE_ITEMS}
      />
      <Button aria-label={t('Present')} onClick={togglePresenting}>
        <Presentation className="narrow-only" aria-hidden="true" />
        <span className="wide-only">{t('Present')}</span>
      </Button>
      <DropdownMenu trigger={<Button>{t('Share')}</Button>} items={shareItems} />
    </>
  )
}
