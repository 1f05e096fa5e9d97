import { formatMessageTitle } from '../../../content/narration/messages.ts'
import type { EventSentence } from '../../../content/narration/sentence.ts'
import type { Micros } from '../../../core/base/ids.ts'
import type { MessageRecord } from '../../../core/simulation/columns.ts'
import type { ServerFrame, TraceSourceLine } from '../../../engine/protocol/protocol.ts'
import { formatServerName } from '../../../ui/components/format.ts'
import type { LocatedTraceProblem, TraceCheckResult } from '../worker/trace-messages.ts'

export interface ReportData {
  readonly name: string
  readonly result: TraceCheckResult
  readonly problem: LocatedTraceProblem
  /** The events that led to the problem, oldest first. */
  readonly steps: readonly ReportStep[]
  /** The servers' state immediately after the problem. */
  readonly servers: readonly ServerFrame[]
  readonly messages: readonly MessageRecord[]
}

export interface ReportStep {
  readonly event: number
  readonly at: Micros
  readonly sentences: readonly EventSentence[]
  readonly line: TraceSourceLine | null
}

const DIAGRAM_WIDTH_PX = 900
const LABEL_WIDTH_PX = 60
const LANE_HEIGHT_PX = 64
const MARGIN_PX = 30
/** Above this many messages, heartbeats are omitted and only the latest messages are drawn. */
const MAX_ARROWS = 40

/** Draws the steps and messages on one lane per server, with time running from left to right. */
export function SequenceDiagram({ data: { steps, servers, messages, problem } }: { data: ReportData }) {
  const from = steps[0]?.at ?? problem.at
  const to = Math.max(problem.at, from + 1)
  const margin = (to - from) / 20
  const xOf = (time: number) =>
    LABEL_WIDTH_PX + ((time - from + margin) / (to - from + 2 * margin)) * (DIAGRAM_WIDTH_PX - LABEL_WIDTH_PX)
  const yOf = (server: number) => MARGIN_PX + LANE_HEIGHT_PX * (server - 1)
  const between = messages.filter(({ sentAt, endsAt }) => sentAt >= from && endsAt <= to)
  const shown =
    between.length > MAX_ARROWS ? between.filter(({ routine }) => !routine).slice(-MAX_ARROWS) : between
  const height = yOf(servers.length) + MARGIN_PX
  return (
    <svg
      viewBox={`0 0 ${DIAGRAM_WIDTH_PX} ${height}`}
      role="img"
      aria-label="The steps below, on a line for each server"
    >
      {servers.map(({ id }) => (
        <g key={id}>
          <text x={0} y={yOf(id) + 5}>
            {formatServerName(id)}
          </text>
          <line className="lane" x1={LABEL_WIDTH_PX} x2={DIAGRAM_WIDTH_PX} y1={yOf(id)} y2={yOf(id)} />
        </g>
      ))}
      {shown.map((message) => (
        <Arrow key={message.serial} message={message} xOf={xOf} yOf={yOf} />
      ))}
      {steps.map(({ event, at, line }, i) =>
        line?.server == null ? null : (
          <g key={event} className={event === problem.events - 1 ? 'wrong' : 'step'}>
            <circle cx={xOf(at)} cy={yOf(line.server)} r={11} />
            <text x={xOf(at)} y={yOf(line.server) + 5}>
              {i + 1}
            </text>
          </g>
        ),
      )}
    </svg>
  )
}

interface ArrowProps {
  readonly message: MessageRecord
  readonly xOf: (time: number) => number
  readonly yOf: (server: number) => number
}

/** Draws a message, or only its known half if the trace lacks its send or receive line. */
function Arrow({ message, xOf, yOf }: ArrowProps) {
  const { from, to, sentAt, endsAt, kind, unseen } = message
  const half = (yOf(from) + yOf(to)) / 2
  return (
    <line
      className={unseen === undefined ? 'message' : 'message unobserved'}
      x1={xOf(sentAt)}
      y1={unseen === 'sending' ? half : yOf(from)}
      x2={xOf(endsAt)}
      y2={unseen === 'arrival' ? half : yOf(to)}
    >
      <title>{formatMessageTitle(kind)}</title>
    </line>
  )
}
