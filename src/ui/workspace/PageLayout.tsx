import type { ReactNode } from 'react'
import { useFocusRecovery } from '../keyboard/focus.ts'
import { SiteHeader } from './SiteHeader.tsx'
import './page-layout.css'

interface Props {
  readonly title: string
  /** Links to the other pages of the same section, shown beside the title. */
  readonly tabs?: ReactNode
  readonly children: ReactNode
}

/** The layout of a page that scrolls like a document: the site header, a title and the content. */
export function PageLayout({ title, tabs, children }: Props) {
  useFocusRecovery()
  return (
    <div className="page">
      <SiteHeader />
      <main>
        <div className="page-top">
          <h1>{title}</h1>
          {tabs}
        </div>
        {children}
      </main>
    </div>
  )
}
