import { Menu as MenuIcon, Moon, Search, Sun } from 'lucide-react'
import { type ReactNode, useId, useState } from 'react'
import { t, tInContext } from '#core/i18n/translate.ts'
import { currentRoute } from '#services/routing/navigation.ts'
import { getSiteSection, SITE_SECTIONS } from '#services/routing/routes.ts'
import { Button } from '../components/Button.tsx'
import { CommandButton } from '../components/CommandButton.tsx'
import { ToastRegion } from '../components/ToastRegion.tsx'
import { IS_APPLE_DEVICE } from '../hooks/browser.ts'
import { LanguageMenu } from './LanguageMenu.tsx'
import { tryLeaveComparison } from './leave-comparison.ts'
import './header.css'

interface Props {
  /** The page's main actions, such as Share, shown at the end of the header. */
  readonly children?: ReactNode
  /** The page's title and controls. They get a second row, except on a phone, where they replace the logo. */
  readonly toolbar?: ReactNode
}

/** The header of every page: the logo, links to the sections of the site, toasts and the search button. */
export function SiteHeader({ children, toolbar }: Props) {
  const navigationId = useId()
  const [isMenuOpen, setMenuOpen] = useState(false)
  const current = getSiteSection(currentRoute())
  return (
    <header className={toolbar === undefined ? 'header' : 'header with-toolbar'}>
      <div className="header-site">
        <span className="header-logo">
          <svg width="24" height="24" viewBox="0 0 24 24" aria-hidden="true">
            <path d="M2 17c2.5 0 2.5-1.7 5-1.7S9.5 17 12 17s2.5-1.7 5-1.7 2.5 1.7 5 1.7" />
            <path d="M5 11.5h14M7 7h10" />
          </svg>
          <span>Whitewater</span>
        </span>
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
          {SITE_SECTIONS.map((section) => (
            <a
              key={section.fragment}
              href={section.fragment}
              aria-current={section === current ? 'page' : undefined}
              onClick={(event) => {
                setMenuOpen(false)
                if (!tryLeaveComparison()) event.preventDefault()
              }}
            >
              {section.label}
            </a>
          ))}
          <LanguageMenu className="header-nav-language" />
        </nav>
        <ToastRegion />
        <LanguageMenu className="header-language icon" />
        <CommandButton command="page.theme" variant="quiet" className="header-theme" iconOnly>
          <Sun className="header-sun" aria-hidden="true" />
          <Moon className="header-moon" aria-hidden="true" />
        </CommandButton>
        <CommandButton command="dialog.palette" className="header-search" aria-label={t('Search')}>
          <Search aria-hidden="true" />
          <span className="wide-only">{t('Search')}</span>
          <span className="key" aria-hidden="true">
            {IS_APPLE_DEVICE ? '⌘K' : 'Ctrl K'}
          </span>
        </CommandButton>
        {children}
      </div>
      {toolbar !== undefined && <div className="header-toolbar">{toolbar}</div>}
    </header>
  )
}
