import { ChevronDown, Ellipsis } from 'lucide-react'
import { t } from '#core/i18n/translate.ts'
import { navigate } from '#services/routing/navigation.ts'
import { lessonEditorUrlFragment } from '#services/routing/routes.ts'
import { Button } from '../components/Button.tsx'
import { DropdownMenu } from '../components/menu/DropdownMenu.tsx'
import type { MenuItems } from '../components/menu/menu-item.ts'
import { useDebuggerMenuItem } from '../debugger/DebuggerPane.tsx'
import { useIsSmallScreen } from '../hooks/browser.ts'
import { useCurrentStep, useLessonState } from '../hooks/use-lesson-state.ts'
import type { LessonPermissions } from './lesson-mode.ts'

/** Opens a step's cluster or experiment on its own page. */
export interface OpenAction {
  readonly label: string
  readonly onSelect: () => void
}

interface Props {
  readonly permissions: LessonPermissions
  /** `null` for a text step. A large screen has a button for this instead. */
  readonly open: OpenAction | null
}

/** The menu with everything that a lesson offers besides its steps. */
export function LessonMenu({ permissions: { canCopy, canPresent }, open }: Props) {
  const hasCluster = useCurrentStep()?.scene !== null
  const isSmallScreen = useIsSmallScreen()
  const lessonId = useLessonState((state) => state.lesson.savedId ?? state.lesson.id)
  const isOwn = useLessonState((state) => state.lesson.savedId !== undefined)
  const debuggerItem = useDebuggerMenuItem()
  if (!hasCluster && !canPresent && !(isSmallScreen && open)) return null
  const trigger = (
    <button type="button" className="button quiet lesson-menu" aria-label={t('More')}>
      {!isSmallScreen && t('More')}
      {isSmallScreen ? <Ellipsis aria-hidden="true" /> : <ChevronDown aria-hidden="true" />}
    </button>
  )
  const offersEditing = canCopy && lessonId !== '' && (isSmallScreen || !isOwn)
  const items: MenuItems = [
    isSmallScreen && open !== null && { kind: 'action', ...open },
    hasCluster && debuggerItem,
    hasCluster && { kind: 'command', command: 'dialog.ask' },
    hasCluster && { kind: 'command', command: 'whatIf.start', label: t('What if…') },
    hasCluster && canPresent && { kind: 'separator' },
    canCopy && { kind: 'command', command: 'dialog.shareLesson', label: t('Share…') },
    canPresent && { kind: 'command', command: 'dialog.qrCode', label: t('Show a QR code') },
    hasCluster && canCopy && { kind: 'command', command: 'dialog.export' },
    offersEditing && {
      kind: 'action',
      label: isOwn ? t('Edit') : t('Edit a copy'),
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
