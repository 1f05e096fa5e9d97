import { ChevronDown, Ellipsis } from 'lucide-react'
import { t } from '#core/i18n/translate.ts'
import { currentUrlFragment, navigate } from '#services/routing/navigation.ts'
import { handoutUrlFragment, lessonEditorUrlFragment } from '#services/routing/routes.ts'
import { getCurrentTourPart } from '#services/tour/tour.ts'
import { CommandMenuItem, DropdownMenu, Menu } from '../components/DropdownMenu.tsx'
import { DebuggerMenuItem } from '../debugger/DebuggerPane.tsx'
import { useIsSmallScreen } from '../hooks/browser.ts'
import { useTour } from '../hooks/use-tour.ts'

interface Props {
  /** Whether the step shows a cluster rather than an experiment. */
  readonly hasCluster: boolean
  /** Whether to offer what would show the solutions, such as a handout. */
  readonly allowsSolutions: boolean
  /** Opens the step's subject on its own page. A large screen has a button for this instead. */
  readonly open: { readonly label: string; readonly onSelect: () => void }
}

/** The menu with everything that a lesson offers besides its steps. */
export function LessonMenu({ hasCluster, allowsSolutions, open }: Props) {
  const isSmallScreen = useIsSmallScreen()
  const lessonId = useTour((tour) => getCurrentTourPart(tour).lesson?.id)
  const trigger = (
    <button type="button" className="button quiet lesson-menu" aria-label={t('More')}>
      {!isSmallScreen && t('More')}
      {isSmallScreen ? <Ellipsis aria-hidden="true" /> : <ChevronDown aria-hidden="true" />}
    </button>
  )
  return (
    <DropdownMenu trigger={trigger}>
      {isSmallScreen && (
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
          <CommandMenuItem command="dialog.qrCode" label={t('Show a QR code')} />
          {allowsSolutions && <CommandMenuItem command="dialog.export" />}
        </>
      )}
      {allowsSolutions && (
        <Menu.Item className="menu-item" onClick={() => navigate(handoutUrlFragment(currentUrlFragment()))}>
          {t('Print as a handout')}
        </Menu.Item>
      )}
      {allowsSolutions && lessonId !== undefined && (
        <Menu.Item className="menu-item" onClick={() => navigate(lessonEditorUrlFragment(lessonId))}>
          {t('Edit a copy')}
        </Menu.Item>
      )}
    </DropdownMenu>
  )
}
