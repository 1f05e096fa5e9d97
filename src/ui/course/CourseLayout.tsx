import type { ReactNode } from 'react'
import { SiteHeader } from '../workspace/SiteHeader.tsx'
import './course.css'

interface Props {
  readonly title: string
  /** Links to the other pages of the same section, shown beside the title. */
  readonly tabs?: ReactNode
  readonly children: ReactNode
}

/** The layout of a page that scrolls like a document: the site header, a title and the content. */
export function CourseLayout({ title, tabs, children }: Props) {
  return (
    <div className="learn">
      <SiteHeader />
      <main>
        <div className="learn-top">
          <h1>{title}</h1>
          {tabs}
        </div>
        {children}
      </main>
    </div>
  )
}
