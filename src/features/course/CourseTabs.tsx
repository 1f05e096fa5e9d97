import { t } from '#core/i18n/translate.ts'
import {
  BUILD_URL_FRAGMENT,
  COURSE_URL_FRAGMENT,
  EXERCISES_URL_FRAGMENT,
  OUTAGES_URL_FRAGMENT,
} from '#services/routing/routes.ts'
import './course.css'
import '#ui/components/tabs.css'

const TABS = [
  { part: 'lessons', label: t('Lessons'), fragment: COURSE_URL_FRAGMENT },
  { part: 'exercises', label: t('Exercises'), fragment: EXERCISES_URL_FRAGMENT },
  { part: 'outages', label: t('Outages'), fragment: OUTAGES_URL_FRAGMENT },
  { part: 'build', label: t('Build Raft'), fragment: BUILD_URL_FRAGMENT },
] as const

/** The links between the pages of the Learn section. */
export const CourseTabs = ({ current }: { current: (typeof TABS)[number]['part'] }) => (
  <nav className="course-tabs" aria-label={t('Course')}>
    {TABS.map(({ part, label, fragment }) => (
      <a key={part} className="tabs-tab" href={fragment} aria-current={part === current ? 'page' : undefined}>
        {label}
      </a>
    ))}
  </nav>
)
