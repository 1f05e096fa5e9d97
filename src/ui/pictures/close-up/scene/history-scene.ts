// A lesson's picture of the clients' commands as bars from request to reply, the usual diagram of linearizability (§8).
// Sizes are in pixels unless their name says ems.
//
//   C1: request  ███████ reply
//   C2: request  ·····█████████ reply
//                ─────────────────> time

import { clamp } from '#core/base/clamp.ts'
import { formatNodeName } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { formatCommandAsInLog } from '#core/raft/model/format-command.ts'
import { formatCommandResult } from '#core/raft/model/format-result.ts'
import type { ClientOperation } from '#core/simulation/cluster/clients.ts'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import { estimateLabelWidth, lerp, truncateLabel } from '../../common/geometry.ts'
import { pathShape, rectShape, type Shape, textShape } from '../../logs/scene/shapes.ts'
import type { CloseUpScene } from './scene.ts'
import { type CloseUpOptions, combineScenes, fitFontSize, MARGIN_EM } from './scene.ts'

const MAX_OPERATIONS = 6
const ROW_EM = 2.4
const AXIS_EM = 1.8
/** The width to reserve for the bars when choosing the font size. */
const MIN_BARS_EM = 8
/** The limits of a label column's width, and the gap that is added to it. */
const LABEL_EM = { min: 5, max: 10, gap: 0.6 } as const
const MAX_WIDTH_EM = 40

/** The size of an operation's bar, in ems. */
const BAR_EM = { minWidth: 0.3, height: 0.8 } as const

/** The gap before a reply, and before the word “time”. */
const TEXT_GAP_EM = 0.5
/** The gap between the last row and the time axis. */
const AXIS_GAP_EM = 0.6
/** An answered command's bar is filled. Any other has a dashed outline, like a log entry that is not on disk yet. */
const BAR_STYLES = { answered: 'solid', unanswered: 'unwritten' } as const

/** One client command. */
interface Row {
  readonly operation: ClientOperation
  readonly request: string
  readonly reply: string
  /** When the command was answered or given up, or else the present, in µs. */
  readonly endTime: number
}

/**
 * Builds one row for each of the latest commands: what was asked, for how long it was open, and the reply.
 * @param until The time at the right end of the axis, in µs. The axis stretches if playback goes beyond it.
 */
export function buildHistoryScene(
  options: CloseUpOptions,
  moment: PlaybackMoment,
  until: number,
): CloseUpScene {
  const rows = listRows(moment)
  const requestEm = measureLabels(rows.map(({ request }) => request))
  const replyEm = measureLabels(rows.map(({ reply }) => reply))
  const fontSize = fitFontSize(options, requestEm + replyEm + MIN_BARS_EM, rows.length * ROW_EM + AXIS_EM)

  // Center the picture. The bars get the width between the requests and the replies.
  const width = Math.min(options.width - 2 * MARGIN_EM * fontSize, MAX_WIDTH_EM * fontSize)
  const requestsLeft = (options.width - width) / 2
  const barsLeft = requestsLeft + requestEm * fontSize
  const barsRight = requestsLeft + width - replyEm * fontSize
  const rowHeight = Math.min(
    ROW_EM * fontSize,
    (options.height - AXIS_EM * fontSize) / Math.max(1, rows.length),
  )
  const top = (options.height - rows.length * rowHeight - AXIS_EM * fontSize) / 2

  const startTime = rows[0]?.operation.issuedAt ?? 0
  const timeSpan = Math.max(1, Math.max(until, moment.now) - startTime)
  const xOf = (time: number) => lerp(barsLeft, barsRight, clamp((time - startTime) / timeSpan, 0, 1))
  const parts = rows.map(({ operation, request, reply, endTime }, i) => {
    const y = top + (i + 0.5) * rowHeight
    const barX = xOf(operation.issuedAt)
    const bar = {
      x: barX,
      y: y - (BAR_EM.height / 2) * fontSize,
      width: Math.max(BAR_EM.minWidth * fontSize, xOf(endTime) - barX),
      height: BAR_EM.height * fontSize,
    }
    const isAnswered = operation.result !== null
    const label = (text: string, labelX: number, style: 'strong' | 'note') =>
      textShape(
        truncateLabel(text, fontSize, LABEL_EM.max * fontSize),
        { x: labelX, y, align: 'left' },
        { fontSize, style },
      )
    const shapes: Shape[] = [
      label(request, requestsLeft, 'strong'),
      pathShape('guide', `M${barsLeft} ${y}H${barX}`),
      rectShape(isAnswered ? BAR_STYLES.answered : BAR_STYLES.unanswered, bar),
      label(reply, bar.x + bar.width + TEXT_GAP_EM * fontSize, isAnswered ? 'strong' : 'note'),
    ]
    return { shapes, description: [`${request} → ${reply}`] }
  })

  const arrowhead = 'm-6 -5l6 5l-6 5'
  const y = top + rows.length * rowHeight + AXIS_GAP_EM * fontSize
  const axis = [
    pathShape('route', `M${barsLeft} ${y}H${barsRight}${arrowhead}`),
    textShape(
      t('time'),
      { x: barsRight + TEXT_GAP_EM * fontSize, y, align: 'left' },
      { fontSize, style: 'note' },
    ),
  ]
  return combineScenes({ shapes: axis }, ...parts)
}

/** Lists the latest commands of all clients, ordered by `issuedIn`, the index of the event that issued each. */
function listRows({ frame, facts, now }: PlaybackMoment): Row[] {
  return frame.clients
    .flatMap(({ id, pending, done }) => [...done, ...pending].map((operation) => ({ id, operation })))
    .sort((a, b) => a.operation.issuedIn - b.operation.issuedIn)
    .slice(-MAX_OPERATIONS)
    .map(({ id, operation }) => {
      const endTime = findEndTime(operation, facts, now)
      const request = `${formatNodeName(id)}: ${formatCommandAsInLog(operation.command)}`
      return { operation, request, reply: describeReply(operation), endTime }
    })
}

/** Returns when a command was answered or given up, or `now` if it is still open. */
function findEndTime(operation: ClientOperation, facts: PlaybackMoment['facts'], now: number): number {
  const isOver = operation.state === 'answered' || operation.state === 'given up'
  if (!isOver) return now
  // `cause` is the index of the event that put the operation in its current state, which here is its final one.
  const endingEvent = operation.cause
  const endingRecord = facts.find(({ event }) => event === endingEvent)
  // If the run's records lack that event, end the bar when the command was last sent.
  return endingRecord?.at ?? operation.sentAt
}

/** Returns the width of a column of labels, in ems. */
function measureLabels(texts: readonly string[]): number {
  const widest = Math.max(LABEL_EM.min, ...texts.map((text) => estimateLabelWidth(text, 1)))
  return Math.min(LABEL_EM.max, widest) + LABEL_EM.gap
}

function describeReply({ command, result, state }: ClientOperation): string {
  if (result !== null) return formatCommandResult(command, result)
  return state === 'given up' ? t('gave up') : t('no reply')
}
