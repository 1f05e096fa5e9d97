// The clients' commands as bars from request to reply, the usual picture of linearizability (§8).

import { formatNodeName } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { formatCommandAsInLog, formatCommandResult } from '#core/raft/model/format-command.ts'
import type { ClientOperation } from '#core/simulation/cluster/clients.ts'
import type { PlaybackMoment } from '#engine/client/run/moment.ts'
import { pathShape, rectShape, type Shape, textShape } from '../../cluster/logs/scene/shapes.ts'
import { clamp, estimateLabelWidth, lerp, truncateLabel } from '../../cluster/scene/geometry.ts'
import type { CloseUpScene } from './scene.ts'
import { type CloseUpOptions, combineScenes, fitFontSize, MARGIN_EM } from './scene.ts'

const MAX_OPERATIONS = 6
const ROW_EM = 2.4
const AXIS_EM = 1.8
const MIN_BARS_EM = 8
const MAX_LABEL_EM = 10

/** The size of an operation's bar, in ems. */
const BAR_EM = { minWidth: 0.3, height: 0.8 } as const

/**
 * Builds one row for each of the latest commands: what was asked, for how long it was open, and the reply.
 * @param until The time at the right end of the axis, in µs.
 */
export function buildHistoryScene(
  options: CloseUpOptions,
  { frame, facts, now }: PlaybackMoment,
  until: number,
): CloseUpScene {
  const rows = frame.clients
    .flatMap(({ id, open, done }) => [...done, ...open].map((operation) => ({ id, operation })))
    .sort((a, b) => a.operation.issuedIn - b.operation.issuedIn)
    .slice(-MAX_OPERATIONS)
    .map(({ id, operation }) => {
      const isOver = operation.state === 'answered' || operation.state === 'given up'
      const end = isOver ? facts.find(({ event }) => event === operation.cause)?.at : now
      const request = `${formatNodeName(id)}: ${formatCommandAsInLog(operation.command)}`
      return { operation, request, reply: describeReply(operation), end: end ?? operation.sentAt }
    })
  const measure = (texts: string[]) =>
    Math.min(MAX_LABEL_EM, Math.max(5, ...texts.map((text) => estimateLabelWidth(text, 1)))) + 0.6
  const [requestEm, replyEm] = [
    measure(rows.map(({ request }) => request)),
    measure(rows.map(({ reply }) => reply)),
  ]
  const fontSize = fitFontSize(options, requestEm + replyEm + MIN_BARS_EM, rows.length * ROW_EM + AXIS_EM)
  const width = Math.min(options.width - 2 * MARGIN_EM * fontSize, 40 * fontSize)
  const x = (options.width - width) / 2
  const [left, right] = [x + requestEm * fontSize, x + width - replyEm * fontSize]
  const pitch = Math.min(ROW_EM * fontSize, (options.height - AXIS_EM * fontSize) / Math.max(1, rows.length))
  const top = (options.height - rows.length * pitch - AXIS_EM * fontSize) / 2
  const start = rows[0]?.operation.issuedAt ?? 0
  const xOf = (time: number) =>
    lerp(left, right, clamp((time - start) / Math.max(1, Math.max(until, now) - start), 0, 1))
  const parts = rows.map(({ operation, request, reply, end }, i) => {
    const y = top + (i + 0.5) * pitch
    const from = xOf(operation.issuedAt)
    const bar = {
      x: from,
      y: y - (BAR_EM.height / 2) * fontSize,
      width: Math.max(BAR_EM.minWidth * fontSize, xOf(end) - from),
      height: BAR_EM.height * fontSize,
    }
    const isAnswered = operation.result !== null
    const label = (text: string, at: number, style: 'strong' | 'note') =>
      textShape(
        truncateLabel(text, fontSize, MAX_LABEL_EM * fontSize),
        { x: at, y, align: 'left' },
        { fontSize, style },
      )
    const shapes: Shape[] = [
      label(request, x, 'strong'),
      pathShape('guide', `M${left} ${y}H${from}`),
      rectShape(isAnswered ? 'solid' : 'unwritten', bar),
      label(reply, bar.x + bar.width + 0.5 * fontSize, isAnswered ? 'strong' : 'note'),
    ]
    return { shapes, description: [`${request} → ${reply}`] }
  })
  const y = top + rows.length * pitch + 0.6 * fontSize
  const axis = [
    pathShape('route', `M${left} ${y}H${right}m-6 -5l6 5l-6 5`),
    textShape(t('time'), { x: right + 0.5 * fontSize, y, align: 'left' }, { fontSize, style: 'note' }),
  ]
  return combineScenes({ shapes: axis }, ...parts)
}

function describeReply({ command, result, state }: ClientOperation): string {
  if (result !== null) return formatCommandResult(command, result)
  return state === 'given up' ? t('gave up') : t('no reply')
}
