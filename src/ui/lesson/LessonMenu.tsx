import { ChevronDown, Ellipsis } from 'lucide-react'
import { isDemonstration } from '#content/lessons/lesson.ts'
import { t } from '#core/i18n/translate.ts'
import { openPrintPage } from '#services/lessons/print-navigation.ts'
import { navigate } from '#services/routing/navigation.ts'
import { lessonEditorUrlFragment, lessonUrlFragment } from '#services/routing/routes.ts'
import { Button } from '../components/Button.tsx'
import { useIsSmallScreen } from '../components/hooks/browser.ts'
import { useCurrentStep, useLessonState } from '../components/hooks/use-lesson-state.ts'
import { DropdownMenu } from '../components/menu/DropdownMenu.tsx'
import type { MenuItems } from '../components/menu/menu-item.ts'
import { useDebuggerMenuItem } from '../debugger/DebuggerPane.tsx'
import type { LessonPermissions } from './lesson-mode.ts'
import './layout/lesson.css'

/** Opens a step's cluster or experiment on its own page. */
export interface OpenAction {
  readonly label: string
  readonly onSelect: () => void
}

interface Props {
  readonly permissions: LessonPermissions
  /** `null` for a step that has only text. On a large screen, this action is a button instead of a menu item. */
  readonly open: OpenAction | null
}

/** Lists the tools for the current step's cluster, and the ways to share, print and edit the lesson, as far as permitted. */
export function LessonMenu({ permissions: { canCopy, canPresent }, open }: Props) {
  const hasCluster = useCurrentStep()?.scene !== null
  const isSmallScreen = useIsSmallScreen()
  const lessonId = useLessonState((state) => state.lesson.savedId ?? state.lesson.id)
  const isSavedLesson = useLessonState((state) => state.lesson.savedId !== undefined)
  const debuggerItem = useDebuggerMenuItem()
  const hasItems = hasCluster || canPresent || (isSmallScreen && open !== null)
  if (!hasItems) return null
  const trigger = (
    <button type="button" className="button quiet lesson-menu" aria-label={t('More')}>
      {!isSmallScreen && t('More')}
      {isSmallScreen ? <Ellipsis aria-hidden="true" /> : <ChevronDown aria-hidden="true" />}
    </button>
  )
  // The editor opens a lesson by its ID, which is empty if the lesson merely narrates the simulator's open scenario.
  // A demonstration has no Markdown to copy.
  const isEditable = canCopy && lessonId !== '' && !isDemonstration(lessonId)
  const hasEditButton = isSavedLesson && !isSmallScreen
  const offersEditing = isEditable && !hasEditButton
  const items: MenuItems = [
    isSmallScreen && open !== null && { kind: 'action', ...open },
    hasCluster && { kind: 'command', command: 'time.why', label: t('Why?') },
    hasCluster && debuggerItem,
    hasCluster && { kind: 'command', command: 'dialog.ask' },
    hasCluster && { kind: 'command', command: 'whatIf.start', label: t('What if…') },
    hasCluster && canPresent && { kind: 'separator' },
    canCopy && { kind: 'command', command: 'dialog.shareLesson', label: t('Share…') },
    canPresent && { kind: 'command', command: 'dialog.qrCode', label: t('Show a QR code') },
    hasCluster && canCopy && { kind: 'command', command: 'dialog.export' },
    canCopy &&
      lessonId !== '' && {
        kind: 'action',
        label: t('Print / PDF'),
        onSelect: () => openPrintPage(lessonUrlFragment(lessonId)),
      },
    offersEditing && {
      kind: 'action',
      label: isSavedLesson ? t('Edit') : t('Edit a copy'),
      onSelect: () => navigate(lessonEditorUrlFragment(lessonId)),
    },
  ]
  return <DropdownMenu trigger={trigger} items={items} />
}

/** Opens a lesson that is saved in this browser in the editor. A small screen has this in the menu instead. */
export function EditLessonButton() {
  const savedId = useLessonState((state) => state.lesson.savedId)
  if (savedId === undefined) return null
  return (
    <Button variant="quiet" onClick={() => navigate(lessonEditorUrlFragment(savedId))}>
      {t('Edit')}
    </Button>
  )
}
