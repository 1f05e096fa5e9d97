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
import { SLOWDOWNS } from '../../../core/scenario/scenario.ts'
import type { Landmark } from '../../../engine/protocol/protocol.ts'
import { redo, undo } from '../../../services/actions/edit.ts'
import {
  goToEnd,
  goToStart,
  jump,
  setSlowdown,
  stepEvent,
  togglePlay,
} from '../../../services/actions/navigate.ts'
import { Button } from '../../components/Button.tsx'
import { Clock } from '../../components/Clock.tsx'
import { speedText } from '../../components/format.ts'
import { Slot } from '../../extensions/registry.ts'
import { useRun, useRunState } from '../../hooks/run-context.ts'
import { zoomIn, zoomOut } from '../timeline/camera.ts'
import { speedIn, stepOf } from './speed.ts'
import './Transport.css'

/** The row of controls that moves time: play, step, speed, jumps, undo and the timeline's zoom. */
export function Transport() {
  // Nothing can be tried in a run that another program has written down.
  const run = useRun()
  const { isRecorded } = run
  return (
    <section className="transport" aria-label="Playback">
      <div className="transport-main">
        <Steps />
        <Clock run={run} />
      </div>
      <div className="transport-more">
        <Speed />
        <span className="transport-gap" />
        {!isRecorded && <Slot name="playbackToolbar" />}
        <Jump what="election" name="Election" />
        <Jump what="commit" name="Commit" />
        <Jump what="act" name={isRecorded ? 'Crash' : 'Intervention'} />
        {!isRecorded && <Edits />}
        <Zoom />
      </div>
    </section>
  )
}

function Steps() {
  const run = useRun()
  const atStart = useRunState(({ frame }) => frame === null || (frame.events === 0 && frame.time === 0))
  const beforeFirst = useRunState(({ frame }) => frame === null || frame.events === 0)
  const nothingNext = useRunState(
    ({ frame }) => frame === null || frame.end !== null || frame.until === Infinity,
  )
  const isWaiting = useRunState(({ frame }) => frame === null)
  return (
    <>
      <Button look="quiet" label="Go to the start" disabled={atStart} onClick={() => goToStart(run)}>
        <SkipBack />
      </Button>
      <Button
        look="quiet"
        label="Previous event"
        hotkey="←"
        disabled={beforeFirst}
        onClick={() => stepEvent(run, -1)}
      >
        <ChevronLeft />
      </Button>
      <PlayButton />
      <Button
        look="quiet"
        label="Next event"
        hotkey="→"
        disabled={nothingNext}
        onClick={() => stepEvent(run, 1)}
      >
        <ChevronRight />
      </Button>
      <Button
        look="quiet"
        label="Go to the latest moment"
        disabled={isWaiting}
        onClick={() => goToEnd(run, run.records.knownTo)}
      >
        <SkipForward />
      </Button>
    </>
  )
}

function PlayButton() {
  const run = useRun()
  const playing = useRunState((state) => state.playing)
  const hasEnded = useRunState(({ frame }) => frame === null || frame.end !== null)
  return (
    <Button
      className="transport-play"
      label={playing ? 'Pause' : 'Play'}
      hotkey="Space"
      disabled={hasEnded && !playing}
      onClick={() => togglePlay(run)}
    >
      {playing ? <Pause fill="currentColor" strokeWidth={0} /> : <Play fill="currentColor" />}
    </Button>
  )
}

function Speed() {
  const run = useRun()
  const slowdown = useRunState((state) => state.slowdown)
  const step = stepOf(slowdown)
  const last = SLOWDOWNS.length - 1
  const filled = { '--transport-filled': step / last } as CSSProperties
  return (
    <label className="transport-speed" title="Slower ([), faster (])">
      <span>Speed</span>
      <b>{speedText(slowdown)}</b>
      <input
        type="range"
        min={0}
        max={last}
        value={step}
        aria-label="Speed"
        aria-valuetext={slowdown === 1 ? 'real time' : `1/${slowdown} of real time`}
        style={filled}
        onChange={(event) => setSlowdown(run, speedIn(event.currentTarget.valueAsNumber))}
      />
    </label>
  )
}

function Jump({ what, name }: { what: Landmark; name: string }) {
  const run = useRun()
  const lower = name.toLowerCase()
  return (
    <fieldset className="transport-jump">
      <legend className="unseen">{name}</legend>
      <button
        type="button"
        aria-label={`Previous ${lower}`}
        title={`Previous ${lower}`}
        onClick={() => void jump(run, what, -1)}
      >
        <ChevronLeft />
      </button>
      <span aria-hidden="true">{name}</span>
      <button
        type="button"
        aria-label={`Next ${lower}`}
        title={`Next ${lower}`}
        onClick={() => void jump(run, what, 1)}
      >
        <ChevronRight />
      </button>
    </fieldset>
  )
}

function Edits() {
  const run = useRun()
  const canUndo = useRunState((state) => state.undoable.length > 0)
  const canRedo = useRunState((state) => state.redoable.length > 0)
  return (
    <div className="transport-pair">
      <Button look="quiet" label="Undo" hotkey="Ctrl+Z" disabled={!canUndo} onClick={() => undo(run)}>
        <Undo2 />
      </Button>
      <Button look="quiet" label="Redo" hotkey="Ctrl+Shift+Z" disabled={!canRedo} onClick={() => redo(run)}>
        <Redo2 />
      </Button>
    </div>
  )
}

function Zoom() {
  return (
    <fieldset className="transport-jump">
      <legend className="unseen">Zoom of the timeline</legend>
      <button type="button" aria-label="Zoom out" title="Zoom out" onClick={zoomOut}>
        <Minus />
      </button>
      <span aria-hidden="true">Zoom</span>
      <button type="button" aria-label="Zoom in" title="Zoom in" onClick={zoomIn}>
        <Plus />
      </button>
    </fieldset>
  )
}
