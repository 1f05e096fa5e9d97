import {
  ChevronLeft,
  ChevronRight,
  Minus,
  Pause,
  Play,
  Plus,
  Redo2,
  SkipBack,
  SkipForward,
  Undo2,
} from 'lucide-react'
import type { CSSProperties } from 'react'
import { PLAYBACK_SLOWDOWNS } from '../../../core/scenario/scenario.ts'
import type { Landmark } from '../../../engine/protocol/protocol.ts'
import { canEditRun } from '../../../services/actions/edit.ts'
import { seekToAdjacentEventOfKind, setPlaybackSlowdown } from '../../../services/actions/playback.ts'
import { CommandButton } from '../../components/CommandButton.tsx'
import { formatPlaybackSpeed } from '../../components/format.ts'
import { SimulationClock } from '../../components/SimulationClock.tsx'
import { FeatureSlot } from '../../extensions/registry.ts'
import { useRun, useRunState } from '../../hooks/run-context.ts'
import { zoomTimelineIn, zoomTimelineOut } from '../timeline/camera.ts'
import './playback-bar.css'

/** The playback controls: play, step, speed, jump, undo and timeline zoom. */
export function PlaybackBar() {
  const run = useRun()
  return (
    <section className="transport" aria-label="Playback">
      <div className="transport-main">
        <StepButtons />
        <SimulationClock run={run} />
      </div>
      <div className="transport-more">
        <SpeedSlider />
        <span className="transport-gap" />
        {canEditRun(run) && <FeatureSlot name="playbackToolbar" />}
        <JumpButtons landmark="election" name="Election" />
        <JumpButtons landmark="commit" name="Commit" />
        <JumpButtons landmark="act" name={run.isRecorded ? 'Crash' : 'Intervention'} />
        {canEditRun(run) && <UndoRedoButtons />}
        <ZoomButtons />
      </div>
    </section>
  )
}

function StepButtons() {
  const atStart = useRunState(({ frame }) => frame === null || (frame.events === 0 && frame.time === 0))
  const beforeFirst = useRunState(({ frame }) => frame === null || frame.events === 0)
  const nothingNext = useRunState(
    ({ frame }) => frame === null || frame.end !== null || frame.until === Infinity,
  )
  const isWaiting = useRunState(({ frame }) => frame === null)
  return (
    <>
      <CommandButton command="time.start" hideShortcut variant="quiet" iconOnly disabled={atStart}>
        <SkipBack />
      </CommandButton>
      <CommandButton command="time.previousEvent" variant="quiet" iconOnly disabled={beforeFirst}>
        <ChevronLeft />
      </CommandButton>
      <PlayButton />
      <CommandButton command="time.nextEvent" variant="quiet" iconOnly disabled={nothingNext}>
        <ChevronRight />
      </CommandButton>
      <CommandButton command="time.end" hideShortcut variant="quiet" iconOnly disabled={isWaiting}>
        <SkipForward />
      </CommandButton>
    </>
  )
}

function PlayButton() {
  const playing = useRunState((state) => state.playing)
  const hasEnded = useRunState(({ frame }) => frame === null || frame.end !== null)
  return (
    <CommandButton
      command="time.play"
      className="transport-play"
      label={playing ? 'Pause' : 'Play'}
      disabled={hasEnded && !playing}
    >
      {playing ? <Pause fill="currentColor" strokeWidth={0} /> : <Play fill="currentColor" />}
    </CommandButton>
  )
}

function SpeedSlider() {
  const run = useRun()
  const slowdown = useRunState((state) => state.slowdown)
  const step = slowdownToSliderStep(slowdown)
  const last = PLAYBACK_SLOWDOWNS.length - 1
  const filled = { '--transport-filled': step / last } as CSSProperties
  return (
    <label className="transport-speed" title="Slower ([), faster (])">
      <span>Speed</span>
      <b>{formatPlaybackSpeed(slowdown)}</b>
      <input
        type="range"
        min={0}
        max={last}
        value={step}
        aria-label="Speed"
        aria-valuetext={slowdown === 1 ? 'real time' : `1/${slowdown} of real time`}
        style={filled}
        onChange={(event) =>
          setPlaybackSlowdown(run, sliderStepToSlowdown(event.currentTarget.valueAsNumber))
        }
      />
    </label>
  )
}

function JumpButtons({ landmark, name }: { landmark: Landmark; name: string }) {
  const run = useRun()
  const lower = name.toLowerCase()
  return (
    <fieldset className="transport-jump">
      <legend className="visually-hidden">{name}</legend>
      <button
        type="button"
        aria-label={`Previous ${lower}`}
        title={`Previous ${lower}`}
        onClick={() => void seekToAdjacentEventOfKind(run, landmark, -1)}
      >
        <ChevronLeft />
      </button>
      <span aria-hidden="true">{name}</span>
      <button
        type="button"
        aria-label={`Next ${lower}`}
        title={`Next ${lower}`}
        onClick={() => void seekToAdjacentEventOfKind(run, landmark, 1)}
      >
        <ChevronRight />
      </button>
    </fieldset>
  )
}

function UndoRedoButtons() {
  return (
    <div className="transport-pair">
      <CommandButton command="page.undo" variant="quiet" iconOnly>
        <Undo2 />
      </CommandButton>
      <CommandButton command="page.redo" variant="quiet" iconOnly>
        <Redo2 />
      </CommandButton>
    </div>
  )
}

function ZoomButtons() {
  return (
    <fieldset className="transport-jump">
      <legend className="visually-hidden">Zoom of the timeline</legend>
      <button type="button" aria-label="Zoom out" title="Zoom out" onClick={zoomTimelineOut}>
        <Minus />
      </button>
      <span aria-hidden="true">Zoom</span>
      <button type="button" aria-label="Zoom in" title="Zoom in" onClick={zoomTimelineIn}>
        <Plus />
      </button>
    </fieldset>
  )
}

/** Returns the speed slider step nearest to `slowdown` on a logarithmic scale. Higher steps are faster. */
export function slowdownToSliderStep(slowdown: number): number {
  let nearest = 0
  PLAYBACK_SLOWDOWNS.forEach((candidate, i) => {
    const ratio = Math.abs(Math.log(candidate / slowdown))
    if (ratio < Math.abs(Math.log((PLAYBACK_SLOWDOWNS[nearest] ?? 1) / slowdown))) nearest = i
  })
  return PLAYBACK_SLOWDOWNS.length - 1 - nearest
}

/** Returns the slowdown factor for a step of the speed slider. */
export const sliderStepToSlowdown = (step: number): number =>
  PLAYBACK_SLOWDOWNS[PLAYBACK_SLOWDOWNS.length - 1 - step] ?? 1
