// What two kinds of lesson question add to the ring:
// - In a `decide` question, the learner plays one server, which is tagged "You".
// - In a `majorities` question, the learner picks two majorities. Each is outlined, and the servers that they share are
//   tagged "In both". If the question is about a log entry, the first majority is shown storing it.

import { splitPicks } from '#analysis/decisions/majority-picks.ts'
import { SHARED_ENTRY } from '#content/decisions/shared-voter.ts'
import { t, tInContext } from '#core/i18n/translate.ts'
import { DECORATIVE } from '../../../components/button-props.ts'
import { useRunState } from '../../../components/hooks/run-context.ts'
import { useCurrentStep, useLessonState, useShowsStep } from '../../../components/hooks/use-lesson-state.ts'
import { EntryGlyph } from '../../common/EntryGlyph.tsx'
import type { Point } from '../../common/geometry.ts'
import {
  boxAround,
  centerOf,
  directionTo,
  enclose,
  estimateLabelWidth,
  moveBy,
} from '../../common/geometry.ts'
import { formatEntryLabel } from '../../logs/scene/shapes.ts'
import { cornerAt } from '../layout/polygon.ts'
import { formatSvgTransform, getNodePosition, type RingLayout } from '../layout/ring-layout.ts'
import './step-marks.css'

/** How far each majority's outline is from its servers' centers, in radii. They differ so that both stay visible. */
const OUTLINE_RADII = { first: 1.24, second: 1.46 } as const

/** Draws the marks for the question of the lesson's current step. */
export function StepMarks({ layout }: { readonly layout: RingLayout }) {
  const question = useCurrentStep()?.question
  const picks = useLessonState((state) => state.chosenAnswers)
  const serverCount = useRunState(({ scenario }) => scenario.servers)
  if (!useShowsStep()) return null
  if (question?.kind === 'decide')
    return <ServerTag layout={layout} server={question.server} text={tInContext('marks a server', 'You')} />
  const { first, second, shared } = splitPicks(picks, serverCount)
  return (
    <>
      <path className="majority-group first" d={outlineServers(layout, first, OUTLINE_RADII.first)} />
      <path className="majority-group second" d={outlineServers(layout, second, OUTLINE_RADII.second)} />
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
/** How far below a server's center the top of its copy is, in radii. */
const ENTRY_DROP_RADII = 0.4

/**
 * Draws the entry on the lower edge of each server that stores it. Until a server is picked, a single copy lies in the
 * middle of the ring.
 */
function EntryCopies({ layout, holders }: { layout: RingLayout; holders: readonly number[] }) {
  const { fontSize, radius, servers } = layout
  const size = { width: ENTRY_EM.width * fontSize, height: ENTRY_EM.height * fontSize }
  const middle = centerOf(enclose(servers.map((at) => boxAround(at, size))))
  const onServers = holders.map((id) =>
    moveBy(getNodePosition(layout, id), { x: 0, y: 1 }, ENTRY_DROP_RADII * radius + size.height / 2),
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

/** Returns the SVG path of a rubber band around some servers, at `margin` times their radius from their centers. */
function outlineServers(layout: RingLayout, servers: readonly number[], margin: number): string {
  const radius = margin * layout.radius
  const centers = layout.ring.filter((id) => servers.includes(id)).map((id) => getNodePosition(layout, id))
  const arcTo = ({ x, y }: Point) => `A${radius} ${radius} 0 0 1 ${x} ${y}`
  const [firstCenter] = centers
  if (firstCenter === undefined) return ''
  if (centers.length === 1) {
    // A circle, drawn as two halves.
    const left = { ...firstCenter, x: firstCenter.x - radius }
    const right = { ...firstCenter, x: firstCenter.x + radius }
    return `M${left.x} ${left.y}${arcTo(right)}${arcTo(left)}`
  }
  // Shift each edge between two centers outward, and join the edges with arcs. The centers are the clockwise corners
  // of a convex polygon, so outward is to the left of each edge.
  const edges = centers.map((from, i) => {
    const to = cornerAt(centers, i + 1)
    const along = directionTo(from, to)
    const outward = { x: along.y, y: -along.x }
    return { start: moveBy(from, outward, radius), end: moveBy(to, outward, radius) }
  })
  const { x, y } = edges.at(-1)?.end ?? firstCenter
  return `M${x} ${y}${edges.map(({ start, end }) => `${arcTo(start)}L${end.x} ${end.y}`).join('')}z`
}

/** A tag's dimensions. It lies above its server's center by `raiseRadii` or `raiseEm`, whichever is more. */
const TAG = { heightEm: 1.3, baselineEm: 0.35, raiseRadii: 0.95, raiseEm: 1.9 } as const

/** A label on the upper edge of a server's disc, below any crown. */
export function ServerTag({ layout, server, text }: { layout: RingLayout; server: number; text: string }) {
  if (server > layout.servers.length) return null
  const { fontSize, radius } = layout
  const { x, y } = getNodePosition(layout, server)
  const width = estimateLabelWidth(text, fontSize) + fontSize
  const height = TAG.heightEm * fontSize
  const raise = Math.max(TAG.raiseRadii * radius, TAG.raiseEm * fontSize)
  return (
    <g className="server-tag" transform={formatSvgTransform({ x, y: y - raise })} {...DECORATIVE}>
      <rect x={-width / 2} y={-height / 2} width={width} height={height} rx={height / 2} />
      <text y={TAG.baselineEm * fontSize} fontSize={fontSize}>
        {text}
      </text>
    </g>
  )
}
