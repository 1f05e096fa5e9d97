import { isOccurrence } from '#analysis/goals/occurrences.ts'
import { CLOSE_UP_IDS } from '#core/scenario/step.ts'
import { isSameMessageId } from '#core/simulation/model/script.ts'
import { type Box, boxesOverlap } from '../common/geometry.ts'
import { buildLogsScene } from '../logs/scene/logs-scene.ts'
import { estimateLogLength, measureInitialLength } from '../logs/scene/options.ts'
import { findEmptyBands, findProblemsAtRest } from '../logs/testing/scene-problems.ts'
import { listCards } from '../ring/scene/decision-cards.ts'
import { buildRingScene, type RingOptions } from '../ring/scene/ring-scene.ts'
import type { RingScene } from '../ring/scene/shapes.ts'
import type { RestingPicture } from './resting-pictures.ts'

type Pane = Pick<RingOptions, 'width' | 'height' | 'minFontSize'>

/** The sizes of the ring or the logs alone, and of the ring and the logs together. */
const SCREENS: Readonly<Record<string, { alone: Pane; ring: Pane; logs: Pane }>> = {
  laptop: {
    alone: { width: 935, height: 600 },
    ring: { width: 411, height: 600 },
    logs: { width: 524, height: 600 },
  },
  projector: {
    alone: { width: 1216, height: 490, minFontSize: 20 },
    ring: { width: 540, height: 490, minFontSize: 20 },
    logs: { width: 676, height: 490, minFontSize: 20 },
  },
  phone: {
    alone: { width: 390, height: 440 },
    ring: { width: 390, height: 215 },
    logs: { width: 390, height: 250 },
  },
}

/** The introduction must also fit a phone that is held sideways. Long logs have to be scrolled there. */
const SIDEWAYS_PHONE = {
  alone: { width: 523, height: 342 },
  ring: { width: 241, height: 342 },
  logs: { width: 282, height: 342 },
}

/** Lists what keeps a step of a lesson from resting on a finished picture of its subject, on any screen. */
export function findStepProblems(picture: RestingPicture, lessonId: string): string[] {
  const screens =
    lessonId === 'raft-in-ten-minutes' ? { ...SCREENS, 'sideways phone': SIDEWAYS_PHONE } : SCREENS
  return Object.entries(screens).flatMap(([screen, panes]) =>
    findProblems(picture, panes).map((problem) => `${picture.name}, on a ${screen}: ${problem}`),
  )
}

function findProblems(picture: RestingPicture, panes: (typeof SCREENS)[string]): string[] {
  const { scenario, step, moment, subject } = picture
  const hasCloseUp = CLOSE_UP_IDS.some((id) => step.shows.includes(id))
  if (hasCloseUp && !step.shows.includes('ring')) return []
  const isAlone = !hasCloseUp && !step.shows.includes('logs')
  const options = { subject, isAtRest: true }
  const ring = buildRingScene(moment, {
    ...options,
    ...(isAlone ? panes.alone : panes.ring),
    showsLogs: isAlone,
  })
  const isBoardAlone =
    panes.alone.minFontSize !== undefined &&
    step.question?.kind === 'decide' &&
    moment.frame.servers.some(({ lastIndex }) => lastIndex > 0)
  const hasRing = !step.omits?.includes('ring')
  const problems = hasRing && !isBoardAlone ? [...findMissingOnRing(picture, ring), ...findFaded(ring)] : []
  if (isAlone) problems.push(...findMissingLogs(picture, ring))
  if (hasCloseUp) return problems
  const logs = buildLogsScene(moment, {
    ...options,
    ...(hasRing ? panes.logs : panes.alone),
    initialLength: measureInitialLength(scenario),
    plannedLength: estimateLogLength(scenario, step),
    omitted: step.omits ?? [],
  })
  return [...problems, ...findProblemsAtRest(logs, subject), ...findEmptyBands(logs)]
}

/** Without a pane for the logs, only the ring can show the entries. */
const findMissingLogs = ({ moment }: RestingPicture, ring: RingScene): string[] =>
  moment.frame.servers
    .filter(({ lastIndex }) => lastIndex > 0)
    .filter(({ id }) => !ring.servers[id - 1]?.status?.label.rows.flat().some(({ kind }) => kind === 'log'))
    .map(({ id }) => `S${id} has no log beside it`)

function* findMissingOnRing(
  { step, subject, moment, isAnswered }: RestingPicture,
  ring: RingScene,
): Generator<string> {
  const labels = [
    ...ring.servers.map(({ status }) => status),
    ...ring.sides.map(({ placed }) => placed),
    ...ring.clients.flatMap((client) => [client, client.status]),
    ...ring.decisions,
    ...ring.messages.filter(({ label }) => label !== null),
  ].flatMap((placed) => placed?.box ?? [])
  const isCovered = (box: Box) => labels.some((other) => other !== box && boxesOverlap(box, other))
  if (labels.some(isCovered)) yield 'two labels overlap'

  for (const server of subject.servers)
    if (ring.servers[server - 1] === undefined) yield `S${server} is missing`
  for (const name of isAnswered ? [] : subject.messages) {
    const message = ring.messages.find(({ flight }) => isSameMessageId(flight.id, name))
    if (message?.label == null || isCovered(message.box)) yield 'the highlighted message cannot be seen'
  }

  const facts = moment.facts.map(({ fact }) => fact)
  for (const claim of subject.evidence) {
    const fact = facts.findLast((other) => isOccurrence(other, claim))
    const cards = fact === undefined ? [] : listCards(fact)
    if (cards.length > 0 && !ring.decisions.some(({ label }) => cards.includes(label)))
      yield `nothing shows ${claim.kind}`
  }

  if (step.question?.kind !== 'decide') return
  const { server } = step.question
  if (!isAnswered && subject.messages.length !== 1) yield 'the question has no message'
  if (ring.decisions.some((decision) => !isAnswered || decision.server !== server))
    yield 'a card shows another decision than the one that is asked for'
  // A run does not record a vote that is only repeated, so the board alone explains that one.
  const last = moment.facts.find(
    ({ event, fact }) =>
      event === moment.frame.lastEvent?.event && (fact.kind === 'VoteGranted' || fact.kind === 'VoteRefused'),
  )?.fact
  if (isAnswered && last !== undefined && !listCards(last).includes(ring.decisions[0]?.label as never))
    yield 'the vote has no card'
}

/** Finds any opacity in a scene that is neither 0 nor 1. */
function* findFaded(value: unknown, path = ''): Generator<string> {
  if (typeof value !== 'object' || value === null) return
  for (const [key, inner] of Object.entries(value)) {
    if (/opacity|prominence/i.test(key) && inner !== 0 && inner !== 1) yield `${path}.${key} is ${inner}`
    else yield* findFaded(inner, `${path}.${key}`)
  }
}
