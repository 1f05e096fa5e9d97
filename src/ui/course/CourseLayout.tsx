import type { ReactNode } from 'react'
import {
  COURSE_URL_FRAGMENT,
  LECTURES_URL_FRAGMENT,
  LOG_BOARD_URL_FRAGMENT,
  TRACE_CHECKER_URL_FRAGMENT,
} from '../../services/routing/routes.ts'
import { ToastRegion } from '../components/ToastRegion.tsx'
import './course.css'

const TABS = {
  Lessons: COURSE_URL_FRAGMENT,
  Challenges: `${COURSE_URL_FRAGMENT}/challenges`,
  Lectures: LECTURES_URL_FRAGMENT,
  'Log board': LOG_BOARD_URL_FRAGMENT,
  'Check your own Raft': TRACE_CHECKER_URL_FRAGMENT,
} as const

/**
 * Shared layout of the course pages: a header that links to the simulator, the title, and tabs for the other
 * pages.
 */
export function CourseLayout({
  activeTab,
  title,
  children,
}: {
  readonly activeTab: keyof typeof TABS
  readonly title: string
  readonly children: ReactNode
}) {
  return (
    <div className="learn">
      <header className="learn-header">
        <a href="#/" className="learn-home">
          Whitewater
        </a>
        <ToastRegion />
        <a href="#/">To the cluster</a>
      </header>
      <main>
        <div className="learn-top">
          <h1>{title}</h1>
          <nav aria-label="Course">
            {Object.entries(TABS).map(([name, href]) => (
              <a key={name} href={href} aria-current={activeTab === name ? 'page' : undefined}>
                {name}
              </a>
            ))}
          </nav>
        </div>
        {children}
      </main>
    </div>
  )
}
