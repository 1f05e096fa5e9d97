import { type CSSProperties, type PointerEvent, useLayoutEffect, useMemo, useRef, useState } from 'react'
import { formatMessageTitle } from '../../../content/narration/messages.ts'
import { requestRedraw } from '../../../engine/client/run/frame-loop.ts'
import type { Run } from '../../../engine/client/run/run.ts'
import { canEdit } from '../../../services/actions/edit.ts'
import { hold } from '../../../services/actions/hold.ts'
import { unsafeCount } from '../../../services/actions/unsafe.ts'
import { inspect, setSelection } from '../../../services/selection/selection.ts'
import { pointAt } from '../../../services/tour/stops.ts'
import { messageOf } from '../../../services/ui-state/faults.ts'
import { isPresenting, usePage } from '../../../services/ui-state/page.ts'
import { Failure } from '../../errors/Failure.tsx'
import { Guard } from '../../errors/Guard.tsx'
import { Part } from '../../errors/Part.tsx'
import { reducedMotionQuery } from '../../hooks/media-query.ts'
import { useRun, useRunState } from '../../hooks/run-context.ts'
import { useElementSize } from '../../hooks/use-element-size.ts'
import { majorityText } from '../selectors/members.ts'
import { FlightLayer } from './FlightLayer.tsx'
import { flightAt } from './flights.ts'
import { between, hallInsets, hallWords, insetsOf, type Layout, layOut, NARROW } from './geometry.ts'
import { LEAST_WORDS } from './glyph-size.ts'
import { Legend } from './Legend.tsx'
import { linkAt } from './LitLinks.tsx'
import { type Beside, Picture } from './Picture.tsx'
import { ServerActions } from './ServerActions.tsx'
import { Simulating } from './Simulating.tsx'
import { Tools } from './Tools.tsx'
import { Vitals } from './Vitals.tsx'
import './stage.css'

interface Props {
  /** In a lesson, servers are chosen as answers, and nothing else is done to them. */
  readonly isLesson?: boolean
  /** One of two stages side by side: there is less room. */
  readonly beside?: Beside | null
}

/** The cluster, or the ways on from where it fails. */
export function Stage({ isLesson = false, beside = null }: Props) {
  const failure = useRunState(({ status }) => (status.kind === 'failed' ? status.message : null))
  return (
    <>
      <Guard broken={(error) => <Failure message={messageOf(error)} />}>
        <Ring isLesson={isLesson} beside={beside} />
      </Guard>
      {failure !== null && <Failure message={failure} />}
    </>
  )
}

/** Servers on a ring, messages on their way between them, and the tools to act on both. */
function Ring({ isLesson, beside }: Required<Props>) {
  const run = useRun()
  const box = useRef<HTMLDivElement>(null)
  const size = useElementSize(box, {})
  const servers = useRunState(({ frame, scenario }) => frame?.servers.length ?? scenario.servers)
  const presenting = usePage(isPresenting)
  const hasSelected = useRunState(({ selection }) => selection?.kind === 'server')
  const hasEnded = useRunState(({ frame, strayed }) => (frame?.end ?? strayed) !== null)
  const narrow = size.width < NARROW
  const [vitalsHeight, setVitalsHeight] = useState(0)
  const rows = useRunState((state) => {
    const { frame } = state
    if (frame === null) return 0
    const isDisputed = majorityText(frame.servers) !== ''
    const isBroken = frame.end !== null || frame.safety.broken.length > 0
    const hasChips = isDisputed || isBroken || frame.cuts.length > 0 || unsafeCount(state) > 0
    // A row of chips is 2.5 em high, including the gap.
    if (presenting) return hasChips ? Math.max(1, Math.ceil(vitalsHeight / (2.5 * hallWords()))) : 0
    return Number((narrow ? frame.cuts.length > 0 : servers > 7) && isDisputed)
  })
  const [foot, setFoot] = useState(0)
  const isBeside = beside !== null
  const isOpen = beside?.isOpen !== false && canEdit(run)
  const isBare = hasEnded || isLesson || isBeside || !canEdit(run)
  // A phone has room for the servers of two runs, and for no more; before an audience, both rings are equally large.
  const hasVitals = !(isLesson && narrow) && !(isBeside && (narrow || presenting))
  const goal = useMemo(() => {
    if (presenting)
      return layOut(servers, size.width, size.height, {
        ...hallInsets(servers, hasVitals ? rows : 0, hallWords()),
        foot: isBeside ? Math.max(BARE_FOOT, foot) : foot,
      })
    const insets = insetsOf(size.width, rows)
    // Where a run ends, its end stands below the stage in place of the tools.
    const bare = { bottom: BARE_FOOT, help: 0 }
    // Beside another run there is only what a tool in hand needs.
    const below = isBeside ? { ...bare, foot } : isBare ? bare : { foot }
    // Of the vital signs a lesson shows only the majority: beside S1, and not at all on a phone.
    const above = isLesson || !hasVitals ? { top: BARE_FOOT, spare: 0 } : {}
    return layOut(servers, size.width, size.height, { ...insets, ...above, ...below })
  }, [servers, size, presenting, rows, isBare, isBeside, isLesson, hasVitals, foot])
  const layout = useGlide(goal, useInitial())
  return (
    <section
      className={servers > 5 ? 'stage full' : 'stage'}
      ref={box}
      style={{ '--chip-rows': rows } as CSSProperties}
      aria-label={beside?.label ?? 'Cluster'}
      // Where the focus goes if nothing else is left of what had it.
      tabIndex={-1}
      onPointerDown={(event) => pickFlight(run, event, layout)}
      onPointerMove={(event) => pointAtFlight(run, event, layout)}
    >
      {size.width > 0 && (
        <>
          <Picture
            layout={layout}
            words={presenting ? hallWords() : LEAST_WORDS}
            isLesson={isLesson}
            beside={beside}
          />
          <FlightLayer layout={layout} of={beside?.name} />
          {hasSelected && !isLesson && isOpen && (
            <Part>
              <ServerActions layout={layout} isBeside={isBeside} />
            </Part>
          )}
        </>
      )}
      {hasVitals && <Vitals isOpen={isOpen} onHeight={setVitalsHeight} />}
      {!isLesson && !isBeside && <Legend />}
      {!isLesson && isOpen && <Tools onHeight={setFoot} isBare={isBeside} />}
      <Simulating />
    </section>
  )
}

/** What must stay free below the servers where there are no tools. */
const BARE_FOOT = 22

/** How long servers take to make room for another, in real milliseconds. */
const GLIDE_MS = 320

/** How many servers the cluster on the stage began with. Until its first frame comes, a scenario is not on the stage. */
function useInitial(): number {
  const run = useRun()
  const epoch = useRunState(({ frame }) => frame?.epoch)
  const now = () => ({ epoch, initial: run.state.getState().scenario.servers })
  const [known, setKnown] = useState(now)
  if (known.epoch === epoch) return known.initial
  const next = now()
  setKnown(next)
  return next.initial
}

/** Servers move over for others, or for what stands below them; with another stage or another cluster, nothing glides. */
function useGlide(goal: Layout, initial: number): Layout {
  const run = useRun()
  const [shown, setShown] = useState(goal)
  const last = useRef(goal)
  const lastInitial = useRef(initial)
  useLayoutEffect(() => {
    const from = last.current
    const put = (layout: Layout) => {
      last.current = layout
      setShown(layout)
    }
    const isCalm = reducedMotionQuery().matches
    const isSame = from.width === goal.width && from.height === goal.height && lastInitial.current === initial
    lastInitial.current = initial
    if (isAlike(from, goal)) return
    if (isCalm || !isSame) return put(goal)
    const begun = performance.now()
    return run.player.onTick(() => {
      const share = Math.min(1, (performance.now() - begun) / GLIDE_MS)
      put(share === 1 ? goal : between(from, goal, share * share * (3 - 2 * share)))
      return share === 1 ? 'done' : requestRedraw()
    })
  }, [goal, initial, run.player.onTick])
  return shown.width === goal.width && shown.height === goal.height ? shown : goal
}

const isAlike = (a: Layout, b: Layout): boolean => JSON.stringify(a) === JSON.stringify(b)

/** Whether the pointer is over the bare stage or its picture, where messages can be: a button's icon is no part of it. */
const isOnPicture = ({ target, currentTarget }: PointerEvent) =>
  target === currentTarget || (target instanceof Element && target.closest('.stage-picture') !== null)

function flightUnder(run: Run, event: PointerEvent, layout: Layout) {
  const { frame } = run.state.getState()
  if (frame === null || !isOnPicture(event)) return null
  const area = event.currentTarget.getBoundingClientRect()
  const reach = event.pointerType === 'mouse' ? 16 : 26
  const [x, y] = [event.clientX - area.left, event.clientY - area.top]
  const reducedMotion = reducedMotionQuery().matches
  return flightAt(
    frame.flights,
    layout,
    run.player.now,
    x,
    y,
    reach * Math.max(0.8, layout.scale),
    reducedMotion,
  )
}

function linkUnder(event: PointerEvent, layout: Layout) {
  const area = event.currentTarget.getBoundingClientRect()
  return linkAt(layout, event.clientX - area.left, event.clientY - area.top)
}

function pickFlight(run: Run, event: PointerEvent, layout: Layout): void {
  const flight = flightUnder(run, event, layout)
  const onServer = event.target instanceof Element && event.target.closest('[role=button]') !== null
  if (flight !== null && !onServer) {
    // Before an audience there is no panel in which it could be found again.
    if (isPresenting()) hold(run)
    inspect(run, { kind: 'message', message: flight.name })
  } else if (isOnPicture(event) && !onServer) {
    const link = run.state.getState().tool === 'point' ? linkUnder(event, layout) : null
    if (link === null) setSelection(run, null)
    else pointAt(run, link)
  }
}

function pointAtFlight(run: Run, event: PointerEvent<HTMLElement>, layout: Layout): void {
  const flight = flightUnder(run, event, layout)
  event.currentTarget.style.cursor = flight === null ? '' : 'pointer'
  const { from, to, kind } = flight?.message ?? {}
  const name = (id = 0) => (id <= 9 ? `S${id}` : `C${id - 10}`)
  event.currentTarget.title =
    kind === undefined ? '' : `${formatMessageTitle(kind)}, ${name(from)} to ${name(to)}`
}
