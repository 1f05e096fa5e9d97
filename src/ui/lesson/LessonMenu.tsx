import { ChevronDown, Ellipsis } from 'lucide-react'
import { t } from '#core/i18n/translate.ts'
import { navigate } from '#services/routing/navigation.ts'
import { lessonEditorUrlFragment } from '#services/routing/routes.ts'
import { Button } from '../components/Button.tsx'
import { CommandMenuItem, DropdownMenu, Menu } from '../components/DropdownMenu.tsx'
import { DebuggerMenuItem } from '../debugger/DebuggerPane.tsx'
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
  if (!hasCluster && !canPresent && !(isSmallScreen && open)) return null
  const trigger = (
    <button type="button" className="button quiet lesson-menu" aria-label={t('More')}>
      {!isSmallScreen && t('More')}
      {isSmallScreen ? <Ellipsis aria-hidden="true" /> : <ChevronDown aria-hidden="true" />}
    </button>
  )
  return (
    <DropdownMenu trigger={trigger}>
      {isSmallScreen && open && (
        <Menu.Item className="menu-item" onClick={open.onSelect}>
          {open.label}
        </Menu.Item>
      )}
      {hasCluster && (
        <>
          <DebuggerMenuItem />
          <CommandMenuItem command="dialog.ask" />
          <CommandMenuItem command="whatIf.start" label={t('What if…')} />
          {canPresent && <Menu.Separator className="menu-separator" />}
        </>
      )}
      {canCopy && <CommandMenuItem command="dialog.shareLesson" label={t('Share…')} />}
      {canPresent && <CommandMenuItem command="dialog.qrCode" label={t('Show a QR code')} />}
      {hasCluster && canCopy && <CommandMenuItem command="dialog.export" />}
      {canCopy && lessonId !== '' && (isSmallScreen || !isOwn) && (
        <Menu.Item className="menu-item" onClick={() => navigate(lessonEditorUrlFragment(lessonId))}>
          {isOwn ? t('Edit') : t('Edit a copy')}
        </Menu.Item>
      )}
    </DropdownMenu>
  )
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
