import { ChevronDown } from 'lucide-react'
import { t } from '#core/i18n/translate.ts'
import { fitsShareUrlLimit } from '#core/scenario/link.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import { BUILD_URL_FRAGMENT } from '#services/routing/routes.ts'
import { copyLink } from '#services/sharing/copy-link.ts'
import { buildPublicUrl } from '#services/sharing/public-address.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import { Button } from '#ui/components/Button.tsx'
import { CommandButton } from '#ui/components/CommandButton.tsx'
import { DropdownMenu, Menu } from '#ui/components/DropdownMenu.tsx'
import { SiteHeader } from '#ui/workspace/SiteHeader.tsx'
import { encodeBuildLink } from './build-link.ts'
import { BUGGY_PROGRAMS } from './model/stages/programs.ts'
import type { ProgramSession } from './state/program-session.ts'
import { useProgramSession } from './views/program-context.ts'

const PROGRAMS = [
  { path: '', label: t('My code') },
  { path: '/solution', label: t('Break the solution') },
  ...BUGGY_PROGRAMS.map((_, i) => ({
    path: `/bug-${i + 1}`,
    label: t('Find bug {number}', { number: i + 1 }),
  })),
]

/** The site header, with the programs to open and the links to share. */
export function BuildRaftHeader() {
  const session = useProgramSession()
  const programs = (
    <Button>
      {t('Programs')}
      <ChevronDown aria-hidden="true" />
    </Button>
  )
  return (
    <SiteHeader>
      <DropdownMenu trigger={programs}>
        {PROGRAMS.map(({ path, label }) => (
          <Menu.LinkItem key={path} className="menu-item" closeOnClick href={BUILD_URL_FRAGMENT + path}>
            {label}
          </Menu.LinkItem>
        ))}
      </DropdownMenu>
      <span className="wide-only">
        <CommandButton command="presentation.toggle" hideShortcut>
          {t('Present')}
        </CommandButton>
      </span>
      <DropdownMenu trigger={<Button variant="primary">{t('Share')}</Button>}>
        <Menu.Item className="menu-item" onClick={() => void copyProgramLink(session, null)}>
          {t('Copy link without the code')}
        </Menu.Item>
        <Menu.Item
          className="menu-item"
          onClick={() => void copyProgramLink(session, session.state.getState().source)}
        >
          {t('Copy link with the code')}
        </Menu.Item>
      </DropdownMenu>
    </SiteHeader>
  )
}

/** The link opens at the displayed moment only if it holds the code that led there. */
async function copyProgramLink({ run, state }: ProgramSession, source: string | null): Promise<void> {
  const { scenario, frame } = run.state.getState()
  const { stage, runningSource } = state.getState()
  const { at, skip } =
    frame !== null && source === runningSource ? run.player.currentPosition(frame) : FRESH_SCENARIO.view
  const url = encodeBuildLink({
    stage,
    source,
    scenario: { ...scenario, view: { ...scenario.view, at, skip } },
  }).then((encoded) =>
    encoded === null
      ? Promise.reject(new RangeError('too long'))
      : buildPublicUrl(`${BUILD_URL_FRAGMENT}/${encoded}`),
  )
  try {
    await copyLink(url, (copied) =>
      fitsShareUrlLimit(copied) ? '' : t('It is long, so some chat apps may cut it off.'),
    )
  } catch {
    showToast(t('This is too long for a link. Save the code to a file instead.'), 'bad')
  }
}
