import { ChevronDown } from 'lucide-react'
import { t } from '#core/i18n/translate.ts'
import { BUILD_URL_FRAGMENT } from '#services/routing/routes.ts'
import { Button } from '#ui/components/Button.tsx'
import { CommandButton } from '#ui/components/CommandButton.tsx'
import { DropdownMenu } from '#ui/components/menu/DropdownMenu.tsx'
import type { MenuItems } from '#ui/components/menu/menu-item.ts'
import { SiteHeader } from '#ui/workspace/SiteHeader.tsx'
import { copyProgramLink } from './copy-program-link.ts'
import { BUGGY_PROGRAMS } from './model/stages/programs.ts'
import { useProgramSession } from './views/program-context.ts'
import '#ui/workspace/header.css'

/** The programs that the menu offers. Each `path` is appended to the address of Build Raft. */
const PROGRAMS = [
  { path: '', label: t('My code') },
  { path: '/solution', label: t('Break the solution') },
  ...BUGGY_PROGRAMS.map((_, i) => ({
    path: `/bug-${i + 1}`,
    label: t('Find bug {number}', { number: i + 1 }),
  })),
]

const PROGRAM_LINKS: MenuItems = PROGRAMS.map(({ path, label }) => ({
  kind: 'link',
  label,
  href: BUILD_URL_FRAGMENT + path,
}))

/** The header of Build Raft. Its menus open programs and share links. */
export function BuildRaftHeader() {
  const session = useProgramSession()
  const programsButton = (
    <Button>
      {t('Programs')}
      <ChevronDown aria-hidden="true" />
    </Button>
  )
  const shareItems: MenuItems = [
    {
      kind: 'action',
      label: t('Copy link without the code'),
      onSelect: () => void copyProgramLink(session, { includesCode: false }),
    },
    {
      kind: 'action',
      label: t('Copy link with the code'),
      onSelect: () => void copyProgramLink(session, { includesCode: true }),
    },
  ]
  return (
    <SiteHeader>
      <DropdownMenu trigger={programsButton} items={PROGRAM_LINKS} />
      <span className="wide-only">
        <CommandButton command="presentation.toggle" hideShortcut>
          {t('Present')}
        </CommandButton>
      </span>
      <DropdownMenu trigger={<Button>{t('Share')}</Button>} items={shareItems} />
    </SiteHeader>
  )
}
