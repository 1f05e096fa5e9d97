import { ChevronDown, Ellipsis, Pause, Play, Redo2, Undo2 } from 'lucide-react'
import { type ReactNode, useRef } from 'react'
import { t } from '#core/i18n/translate.ts'
import { AUTO_RATES, CONSTANT_RATES } from '#engine/client/run/state.ts'
import { canEditRun } from '#services/actions/edit.ts'
import { setConstantSpeed, setPlaybackSpeed } from '#services/actions/playback.ts'
import { Button } from '../../components/Button.tsx'
import { CommandButton } from '../../components/CommandButton.tsx'
import { formatPlaybackSpeed } from '../../components/format.ts'
import { useElementSize } from '../../components/hooks/browser.ts'
import { useIsDebuggerOpen } from '../../components/hooks/debugger-context.ts'
import { useRun, useRunState } from '../../components/hooks/run-context.ts'
import { useLessonState } from '../../components/hooks/use-lesson-state.ts'
import { lazyComponent } from '../../components/lazy/lazy-component.tsx'
import { DropdownMenu } from '../../components/menu/DropdownMenu.tsx'
import type { MenuItems } from '../../components/menu/menu-item.ts'
import { SeekBar } from './SeekBar.tsx'
import { StepButton } from './StepButton.tsx'
import './playback-bar.css'

/** The width below which the bar shortens its labels and moves Redo into its menu. */
const NARROW_BAR_WIDTH_PX = 680

/**
 * One row of playback controls: ‹, Play, ›, the clock if `hasClock`, the speed, the seek bar, and Undo and Redo once
 * there are edits. An open debugger adds a menu of places to jump to, and so do edits on a narrow bar, where that menu
 * holds Redo. `children` end the row.
 */
export function PlaybackBar({
  hasClock,
  children,
}: {
  readonly hasClock: boolean
  readonly children?: ReactNode
}) {
  const run = useRun()
  const hasEdits = useRunState(({ undoable, redoable }) => undoable.length + redoable.length > 0)
  const isDebuggerOpen = useIsDebuggerOpen()
  const bar = useRef<HTMLElement>(null)
  // Until the bar has been measured, it counts as wide.
  const isNarrow = useElementSize(bar, { width: Infinity }).width < NARROW_BAR_WIDTH_PX
  return (
    <section className="transport playback-bar" aria-label={t('Playback')} data-narrow={isNarrow} ref={bar}>
      <StepButtons />
      {hasClock && <EditableClock />}
      <SpeedMenu />
      <SeekBar />
      {isNarrow && hasEdits && <UndoButton />}
      {(isDebuggerOpen || (isNarrow && hasEdits)) && <JumpMenu isNarrow={isNarrow} />}
      {canEditRun(run) && !isNarrow && (
        <span className="playback-history">
          <UndoButton />
          <CommandButton command="page.redo" variant="quiet" iconOnly>
            <Redo2 />
          </CommandButton>
        </span>
      )}
      {children}
    </section>
  )
}

const UndoButton = () => (
  <CommandButton command="page.undo" variant="quiet" iconOnly>
    <Undo2 />
  </CommandButton>
)

const EditableClock = lazyComponent(() =>
  import('./EditableClock.tsx').then((module) => module.EditableClock),
)

function StepButtons() {
  const playing = useRunState((state) => state.playing)
  const hasEnded = useRunState(({ frame }) => frame === null || frame.end !== null)
  // In a lesson, the buttons' shortcut keys move through the lesson instead, unless the debugger is open. The
  // tooltips then leave the keys out.
  const isDebuggerOpen = useIsDebuggerOpen()
  const hasLesson = useLessonState(({ lesson }) => lesson.steps.length > 0)
  const hideShortcut = hasLesson && !isDebuggerOpen
  return (
    <>
      <StepButton direction={-1} hideShortcut={hideShortcut} />
      <CommandButton
        command="time.play"
        className="transport-play"
        hideShortcut={hideShortcut}
        label={playing ? t('Pause') : t('Play')}
        disabled={hasEnded && !playing}
      >
        {playing ? <Pause fill="currentColor" strokeWidth={0} /> : <Play fill="currentColor" />}
      </CommandButton>
      <StepButton direction={1} hideShortcut={hideShortcut} />
    </>
  )
}

function SpeedMenu() {
  const run = useRun()
  const autoRate = useRunState((state) => state.autoRate)
  const constantRate = useRunState((state) => state.constantRate)
  const name = constantRate === null ? formatPlaybackSpeed(autoRate) : formatConstantSpeed(constantRate)
  const trigger = (
    <Button
      className="playback-speed"
      aria-label={t('Speed {speed}', { speed: name })}
      title={t('Slower ([), faster (])')}
    >
      <span>{t('Speed')}</span> <b>{name}</b>
      <ChevronDown aria-hidden="true" />
    </Button>
  )
  const options = AUTO_RATES.map((rate) => ({
    label: formatPlaybackSpeed(rate),
    detail: rate === 1 ? t('Waits at key events') : null,
    checked: rate === autoRate && constantRate === null,
    onSelect: () => setPlaybackSpeed(run, rate),
  }))
  const constantOptions = CONSTANT_RATES.map((rate) => ({
    label: rate === 1 ? t('Real time') : t('1/{divisor} of real time', { divisor: 1 / rate }),
    checked: rate === constantRate,
    onSelect: () => setConstantSpeed(run, rate),
  }))
  const items: MenuItems = [
    { kind: 'radioGroup', options },
    { kind: 'separator' },
    { kind: 'group', label: t('Constant speed'), items: [{ kind: 'radioGroup', options: constantOptions }] },
  ]
  return <DropdownMenu trigger={trigger} items={items} side="top" />
}

const formatConstantSpeed = (rate: number): string => (rate === 1 ? t('Real time') : `1/${1 / rate}`)

/**
 * The menu that jumps to an election, a commit or an intervention. In a recorded trace, the items for interventions are
 * labeled as crashes.
 */
function JumpMenu({ isNarrow }: { isNarrow: boolean }) {
  const run = useRun()
  const trigger = isNarrow ? (
    <Button variant="quiet" label={t('More playback controls')}>
      <Ellipsis aria-hidden="true" />
    </Button>
  ) : (
    <Button variant="quiet">
      {t('Jump to')}
      <ChevronDown aria-hidden="true" />
    </Button>
  )
  const hasRedo = isNarrow && canEditRun(run)
  const items: MenuItems = [
    { kind: 'command', command: 'time.start' },
    { kind: 'command', command: 'time.end' },
    { kind: 'command', command: 'time.goTo' },
    { kind: 'separator' },
    { kind: 'command', command: 'time.previousElection' },
    { kind: 'command', command: 'time.nextElection' },
    { kind: 'command', command: 'time.previousCommit' },
    { kind: 'command', command: 'time.nextCommit' },
    {
      kind: 'command',
      command: 'time.previousIntervention',
      ...(!run.capabilities.canEdit && { label: t('Previous crash') }),
    },
    {
      kind: 'command',
      command: 'time.nextIntervention',
      ...(!run.capabilities.canEdit && { label: t('Next crash') }),
    },
    hasRedo && { kind: 'separator' },
    hasRedo && { kind: 'command', command: 'page.redo' },
  ]
  return <DropdownMenu trigger={trigger} items={items} side="top" />
}
