import { Bug, ChevronDown, CircleHelp, Menu as MenuIcon, Search } from 'lucide-react'
import { type MouseEvent, type ReactNode, useId, useState } from 'react'
import { t, tInContext } from '#core/i18n/translate.ts'
import { currentRoute } from '#services/routing/navigation.ts'
import { getSiteSection, SITE_SECTIONS, type SiteSection } from '#services/routing/routes.ts'
import { Button } from '../components/Button.tsx'
import { CommandButton } from '../components/CommandButton.tsx'
import { IS_APPLE_DEVICE, useIsSmallScreen, useMediaQuery } from '../components/hooks/browser.ts'
import { useIsDebuggerOpen } from '../components/hooks/debugger-context.ts'
import { DropdownMenu } from '../components/menu/DropdownMenu.tsx'
import type { MenuItems } from '../components/menu/menu-item.ts'
import { ToastRegion } from '../components/ToastRegion.tsx'
import { AppearanceMenu } from './AppearanceMenu.tsx'
import { KeyHint } from './KeyHint.tsx'
import { tryLeaveComparison } from './leave-comparison.ts'
import './header.css'

export const SEARCH_HOTKEY = IS_APPLE_DEVICE ? '⌘K' : 'Ctrl+K'

interface Props {
  /** The page's main actions, such as Share, shown at the end of the header. */
  readonly children?: ReactNode
  /**
   * Names the scenario or trace that is open, in the middle of the header. On a phone, it displaces the logo. A header
   * with a subject also gets the Debugger button.
   */
  readonly subject?: ReactNode
  /** An action that precedes `children`, and moves into the menu when a phone needs the space for `subject`. */
  readonly secondaryAction?: ReactNode
  /** The page's title and controls. They get a second row, except on a small screen, where they replace the logo. */
  readonly toolbar?: ReactNode
}

/** Whether a header with a subject is so narrow that its `secondaryAction` is in the menu. */
export const useIsHeaderCrowded = (): boolean => useMediaQuery('(max-width: 560px)')

/** The header of every page: the logo, links to the sections of the site, Search, Help and toasts. */
export function SiteHeader({ children, subject, secondaryAction, toolbar }: Props) {
  const isSmallScreen = useIsSmallScreen()
  const hasSubject = subject !== undefined
  const hasToolbar = toolbar !== undefined
  const isCrowded = useIsHeaderCrowded() && hasSubject
  const classWithoutSubject = hasToolbar ? 'header with-toolbar' : 'header'
  return (
    <header className={hasSubject ? 'header with-subject' : classWithoutSubject}>
      {hasSubject && <KeyHint />}
      <div className="header-site">
        <div className="header-start">
          <Logo />
          <SiteNavigation extraAction={isCrowded && secondaryAction} />
        </div>
        <ToastRegion />
        {hasSubject && <div className="header-subject">{subject}</div>}
        <div className="header-end">
          {!isSmallScreen && <AppearanceMenu />}
          {hasSubject && <DebuggerToggle />}
          {!isCrowded && secondaryAction}
          {children}
        </div>
      </div>
      {hasToolbar && <div className="header-toolbar">{toolbar}</div>}
    </header>
  )
}

/**
 * The links to the sections of the site. A large screen shows them in a row, except for those marked `isTool`, which
 * go in the Tools menu. A small screen puts all of them behind a menu button, together with `extraAction`, the
 * appearance menu, Search and Help.
 */
function SiteNavigation({ extraAction }: { readonly extraAction: ReactNode }) {
  const navigationId = useId()
  const [isMenuOpen, setMenuOpen] = useState(false)
  const isSmallScreen = useIsSmallScreen()
  const getLinkProps = (section: SiteSection) => ({
    href: section.fragment,
    'aria-current': section === getSiteSection(currentRoute()) ? ('page' as const) : undefined,
    onClick(event: MouseEvent) {
      setMenuOpen(false)
      // Stay on the page if leaving would discard the edits made in a side-by-side comparison.
      if (!tryLeaveComparison()) event.preventDefault()
    },
  })
  const toolLinks: MenuItems = SITE_SECTIONS.filter(({ isTool }) => isTool).map((section) => ({
    kind: 'link',
    label: section.label,
    ...getLinkProps(section),
  }))
  return (
    <>
      <Button
        variant="quiet"
        className="header-menu-button"
        label={t('Menu')}
        aria-expanded={isMenuOpen}
        aria-controls={navigationId}
        onClick={() => setMenuOpen(!isMenuOpen)}
      >
        <MenuIcon aria-hidden="true" />
      </Button>
      <nav
        id={navigationId}
        className="header-nav"
        aria-label={tInContext('website', 'Site')}
        data-open={isMenuOpen || undefined}
      >
        {SITE_SECTIONS.filter(({ isTool }) => isSmallScreen || !isTool).map((section) => (
          <a key={section.fragment} {...getLinkProps(section)}>
            {section.label}
          </a>
        ))}
        {isSmallScreen ? <AppearanceMenu /> : <ToolsMenu links={toolLinks} />}
        {isSmallScreen && (
          <div onClickCapture={() => setMenuOpen(false)}>
            {extraAction}
            <CommandButton command="dialog.palette" hideShortcut>
              <Search aria-hidden="true" /> {t('Search')}
            </CommandButton>
            <CommandButton command="dialog.help">
              <CircleHelp aria-hidden="true" /> {t('Help')}
            </CommandButton>
          </div>
        )}
      </nav>
    </>
  )
}

const Logo = () => (
  <span className="header-logo">
    <svg width="24" height="24" viewBox="0 0 24 24" aria-hidden="true">
      <path d="M2 17c2.5 0 2.5-1.7 5-1.7S9.5 17 12 17s2.5-1.7 5-1.7 2.5 1.7 5 1.7" />
      <path d="M5 11.5h14M7 7h10" />
    </svg>
    <span>Whitewater</span>
  </span>
)

/** Lists the links to the tools, then Search and Help. */
function ToolsMenu({ links }: { readonly links: MenuItems }) {
  const trigger = (
    <button type="button" className="header-tools" aria-current={getSiteSection(currentRoute())?.isTool}>
      {t('Tools')} <ChevronDown aria-hidden="true" />
    </button>
  )
  const items: MenuItems = [
    ...links,
    { kind: 'separator' },
    { kind: 'command', command: 'dialog.palette', label: t('Search'), hotkey: SEARCH_HOTKEY },
    { kind: 'command', command: 'dialog.help' },
  ]
  return <DropdownMenu trigger={trigger} items={items} />
}

const DebuggerToggle = () => (
  <CommandButton
    command="pane.side"
    hideShortcut
    className="header-debugger"
    aria-label={t('Debugger')}
    aria-pressed={useIsDebuggerOpen()}
    title={t('Show or hide the algorithm, the variables and the events')}
  >
    <Bug className="narrow-only" aria-hidden="true" />
    <span className="wide-only">{t('Debugger')}</span>
  </CommandButton>
)
