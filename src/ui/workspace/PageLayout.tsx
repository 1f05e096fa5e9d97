import type { ReactNode } from 'react'
import { usePageTitle } from '../components/hooks/browser.ts'
import { useFocusRecovery } from '../components/keyboard/focus.ts'
import { SiteHeader } from './SiteHeader.tsx'
import './page-layout.css'

interface Props {
  /** The heading, which is also the title of the browser's tab. */
  readonly title: string
  /** Shown beside the title, such as links to the other pages of the same section. */
  readonly aside?: ReactNode
  /** The page's main actions, which go in the site header. */
  readonly actions?: ReactNode
  readonly children: ReactNode
}

/** The layout of a page that scrolls like a document: the site header, a title and the content. */
export function PageLayout({ title, aside, actions, children }: Props) {
  useFocusRecovery()
  usePageTitle(title)
  return (
    <div className="page">
      <SiteHeader>{actions}</SiteHeader>
      <main>
        <div className="page-top">
          <h1>{title}</h1>
          {aside}
        </div>
        {children}
      </main>
    </div>
  )
}
