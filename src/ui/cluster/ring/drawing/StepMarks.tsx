import { splitPicks } from '#analysis/decisions/majority-picks.ts'
import { SHARED_ENTRY } from '#content/decisions/shared-voter.ts'
import { t, tInContext } from '#core/i18n/translate.ts'
import { useRunState } from '../../../hooks/run-context.ts'
import { useCurrentStep, useLessonState, useShowsStep } from '../../../hooks/use-lesson-state.ts'
import { formatEntryLabel } from '../../logs/scene/shapes.ts'
import { EntryGlyph } from '../../scene/EntryGlyph.tsx'
import type { Point } from '../../scene/geometry.ts'
import {
  boxAround,
  centerOf,
  directionTo,
  enclose,
  estimateLabelWidth,
  moveBy,
} from '../../scene/geometry.ts'
import { cornerAt } from '../layout/polygon.ts'
import { formatSvgTransform, getNodePosition, type RingLayout } from '../layout/ring-layout.ts'
import { DECORATIVE } from './button-props.ts'
import './step-marks.css'

/** Marks the server that the user is in the current step, or the two majorities that the user is picking. */
export function StepMarks({ layout }: { readonly layout: RingLayout }) {
  const question = useCurrentStep()?.question
  const picks = useLessonState((state) => state.chosenAnswers)
  const count = useRunState(({ scenario }) => scenario.servers)
  if (!useShowsStep()) return null
  if (question?.kind === 'decide')
    return <ServerTag layout={layout} server={question.server} text={tInContext('marks a server', 'You')} />
  const { first, second, shared } = splitPicks(picks, count)
  return (
    <>
      <path className="majority-group first" d={outlineServers(layout, first, 1.24)} />
      <path className="majority-group second" d={outlineServers(layout, second, 1.46)} />
      {question?.kind === 'majorities' && question.subject === 'entry' && (
        <EntryCopies layout={layout} holders={first} />
      )}
      {shared.map((server) => (
        <ServerTag key={server} layout={layout} server={server} text={t('In both')} />
      ))}
    </>
  )
}

/** The size of a copy of the entry, in ems. */
const ENTRY_EM = { width: 3.4, height: 1.9 } as const

/** Draws the entry on the lower edge of each server that stores it. Until one is picked, the entry lies amid the servers. */
function EntryCopies({ layout, holders }: { layout: RingLayout; holders: readonly number[] }) {
  const { fontSize, radius, servers } = layout
  const size = { width: ENTRY_EM.width * fontSize, height: ENTRY_EM.height * fontSize }
  const middle = centerOf(enclose(servers.map((at) => boxAround(at, size))))
  const onServers = holders.map((id) =>
    moveBy(getNodePosition(layout, id), { x: 0, y: 1 }, 0.4 * radius + size.height / 2),
  )
  return (holders.length === 0 ? [middle] : onServers).map((at, i) => (
    <g key={i} className="majority-entry" transform={formatSvgTransform(boxAround(at, size))} {...DECORATIVE}>
      <EntryGlyph
        {...size}
        look="stored"
        term={SHARED_ENTRY.term}
        label={formatEntryLabel(SHARED_ENTRY.command)}
        hasTerm={false}
        minFontSize={fontSize}
      />
    </g>
  ))
}

/** Returns the path of a band stretched around some servers, at `margin` times their radius from their centers. */
function outlineServers(layout: RingLayout, servers: readonly number[], margin: number): string {
  const radius = margin * layout.radius
  const centers = layout.ring.filter((id) => servers.includes(id)).map((id) => getNodePosition(layout, id))
  const arcTo = ({ x, y }: Point) => `A${radius} ${radius} 0 0 1 ${x} ${y}`
  const [only] = centers
  if (only === undefined) return ''
  if (centers.length === 1) {
    const [left, right] = [
      { ...only, x: only.x - radius },
      { ...only, x: only.x + radius },
    ]
    return `M${left.x} ${left.y}${arcTo(right)}${arcTo(left)}`
  }
  // The ring is convex and clockwise, so each side moves outward to its left.
  const sides = centers.map((from, i) => {
    const to = cornerAt(centers, i + 1)
    const along = directionTo(from, to)
    const outward = { x: along.y, y: -along.x }
    return { start: moveBy(from, outward, radius), end: moveBy(to, outward, radius) }
  })
  const { x, y } = sides.at(-1)?.end ?? only
  return `M${x} ${y}${sides.map(({ start, end }) => `${arcTo(start)}L${end.x} ${end.y}`).join('')}z`
}

/** A label on the upper edge of a server's disc, below any crown. */
function ServerTag({ layout, server, text }: { layout: RingLayout; server: number; text: string }) {
  if (server > layout.servers.length) return null
  const { fontSize, radius } = layout
  const { x, y } = getNodePosition(layout, server)
  const [width, height] = [estimateLabelWidth(text, fontSize) + fontSize, 1.3 * fontSize]
  return (
    <g
      className="server-tag"
      transform={formatSvgTransform({ x, y: y - Math.max(0.95 * radius, 1.9 * fontSize) })}
      {...DECORATIVE}
    >
      <rect x={-width / 2} y={-height / 2} width={width} height={height} rx={height / 2} />
      <text y={0.35 * fontSize} fontSize={fontSize}>
        {text}
      </text>
    </g>
  )
}
