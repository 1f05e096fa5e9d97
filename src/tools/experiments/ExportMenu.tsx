import { Download } from 'lucide-react'
import { useStore } from 'zustand'
import { t } from '#core/i18n/translate.ts'
import { labelSavedLesson, loadSavedLessons, savedLessonStore } from '#services/lessons/saved-lessons.ts'
import { Button } from '#ui/components/Button.tsx'
import { DropdownMenu } from '#ui/components/menu/DropdownMenu.tsx'
import type { MenuItems } from '#ui/components/menu/menu-item.ts'
import { addExperimentToLesson } from './add-to-lesson.ts'
import '#ui/workspace/header.css'

/** The formats in the menu. Each has a command, such as `experiment.svg`. */
export const EXPORT_FORMATS = ['svg', 'png', 'csv', 'file'] as const

/** The menu that saves the open experiment to a file, or adds it to a lesson. */
export function ExportMenu() {
  const lessons = useStore(savedLessonStore, ({ all }) => all) ?? []
  const trigger = (
    <Button aria-label={t('Export')}>
      <Download className="narrow-only" aria-hidden="true" /> <span className="wide-only">{t('Export')}</span>
    </Button>
  )
  const formatItems: MenuItems = EXPORT_FORMATS.map((format) => ({
    kind: 'command',
    command: `experiment.${format}`,
  }))
  const lessonItems: MenuItems = lessons.map((lesson) => ({
    kind: 'action',
    key: lesson.id,
    label: labelSavedLesson(lesson),
    onSelect: () => void addExperimentToLesson(lesson.id),
  }))
  const items: MenuItems = [
    ...formatItems,
    {
      kind: 'group',
      label: t('Add to a lesson'),
      items: [
        ...lessonItems,
        { kind: 'command', key: 'new', command: 'experiment.lesson', label: t('New lesson') },
      ],
    },
  ]
  return <DropdownMenu trigger={trigger} items={items} onOpen={() => void loadSavedLessons()} />
}
