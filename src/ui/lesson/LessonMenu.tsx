import { ChevronDown, Ellipsis } from 'lucide-react'
import { t } from '#core/i18n/translate.ts'
import { navigate } from '#services/routing/navigation.ts'
import { lessonEditorUrlFragment } from '#services/routing/routes.ts'
import { CommandMenuItem, DropdownMenu, Menu } from '../components/DropdownMenu.tsx'
import { DebuggerMenuItem } from '../debugger/DebuggerPane.tsx'
import { useIsSmallScreen } from '../hooks/browser.ts'
import { useLessonState } from '../hooks/use-lesson-state.ts'

interface Props {
  /** Whether the step shows a cluster rather than an experiment or only text. */
  readonly hasCluster: boolean
  /** Whether to offer what would show the solutions, such as printing. */
  readonly allowsSolutions: boolean
  /** Opens the step's subject on its own page. A large screen has a button for this instead. */
  readonly open: { readonly label: string; readonly onSelect: () => void } | null
}

/** The menu with everything that a lesson offers besides its steps. */
export function LessonMenu({ hasCluster, allowsSolutions, open }: Props) {
  const isSmallScreen = useIsSmallScreen()
  const lessonId = useLessonState((state) => state.lesson.savedId ?? state.lesson.id)
  const isOwn = useLessonState((state) => state.lesson.savedId !== undefined)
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
          <Menu.Separator className="menu-separator" />
        </>
      )}
      {allowsSolutions && <CommandMenuItem command="dialog.shareLesson" label={t('Share…')} />}
      <CommandMenuItem command="dialog.qrCode" label={t('Show a QR code')} />
      {hasCluster && allowsSolutions && <CommandMenuItem command="dialog.export" />}
      {allowsSolutions && lessonId !== '' && (
        <Menu.Item className="menu-item" onClick={() => navigate(lessonEditorUrlFragment(lessonId))}>
          {isOwn ? t('Edit') : t('Edit a copy')}
        </Menu.Item>
      )}
    </DropdownMenu>
  )
}
