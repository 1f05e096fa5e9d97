// Asks about every subject of a run, and checks the answers.

import type { AboutClaimId } from '#content/narration/facts/about-claims.ts'
import { type Claim, type ClaimValues, formatClaim } from '#content/narration/facts/claim.ts'
import { logIndex, micros, millis } from '#core/base/ids.ts'
import type { WhySubject } from '#core/scenario/why-subject.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { explainSubject, type SubjectAnswer } from '../../about/explain-subject.ts'
import { getPlayedRun } from '../played-runs.ts'
import { COHERENCE_CHECKS } from './coherence.ts'
import { searchFutures } from './futures.ts'
import { ABOUT_ORACLES, Evidence } from './oracles.ts'
import { RecordedRun, type State } from './recorded-run.ts'

/** Returns the answer that the panel shows once its search of the futures is done. */
export function answerWithFutures(
  run: RecordedRun,
  moment: PlaybackMoment,
  subject: WhySubject,
): SubjectAnswer | null {
  const { uncommitted } = explainSubject(moment, subject) ?? {}
  if (uncommitted === undefined) return explainSubject(moment, subject)
  const { loss, commit } = searchFutures(run, run.states[moment.frame.eventCount] as State, uncommitted)
  return explainSubject(moment, subject, undefined, { overwriter: loss?.leader ?? null, canCommit: !!commit })
}

/** Lists everything that can be pointed at: the cells of the logs, what has just left them, and the latest messages. */
export function listSubjects({ frame, facts, messages }: PlaybackMoment): WhySubject[] {
  const indexes = [
    ...new Set(frame.servers.flatMap(({ entries }) => entries.slice(-4).map(({ index }) => index))),
    logIndex(Math.max(...frame.servers.map(({ lastIndex }) => lastIndex)) + 1),
  ]
  const removed = facts
    .slice(-20)
    .flatMap(({ fact }): WhySubject[] =>
      'removed' in fact
        ? (fact.removed
            ?.slice(0, 3)
            .map(({ index, term }) => ({ kind: 'entry', server: fact.server, index, term })) ?? [])
        : [],
    )
  const ids = [...frame.inFlightMessages.slice(0, 8).map(({ id }) => id), ...messages.slice(-6)]
  return [
    ...frame.servers.flatMap(({ id: server }): WhySubject[] => [
      { kind: 'server', server },
      { kind: 'server', server, part: 'stateMachine' },
      ...indexes.map((index): WhySubject => ({ kind: 'entry', server, index })),
    ]),
    ...removed,
    ...ids.map(({ from, to, n, copy }): WhySubject => ({ kind: 'message', message: { from, to, n, copy } })),
    ...frame.clients.map(({ id }): WhySubject => ({ kind: 'client', client: id })),
  ]
}

export interface CheckedClaim {
  readonly id: AboutClaimId
  readonly values: ClaimValues
  readonly evidence: Evidence
}

export const isTrue = ({ id, values, evidence }: CheckedClaim): boolean =>
  ABOUT_ORACLES[id](values as Required<ClaimValues>, evidence) === true

/**
 * Checks the answers at the rests of a run. Returns one problem for each kind of sentence that was false, and an example
 * of each that was true.
 */
export function checkRun(setup: SimulationConfig, { maxRests = 60, searches = false } = {}) {
  const until = micros((setup.script.at(-1)?.at ?? 0) + millis(400))
  const { playback, beats: allBeats } = getPlayedRun(setup, 'detail')
  const beats = allBeats.filter(({ rest }) => rest.at <= until)
  const rests = beats.filter((_, i) => i % Math.ceil(beats.length / maxRests) === 0).map(({ rest }) => rest)
  const run = new RecordedRun(setup, rests.at(-1)?.at ?? 0)
  const problems = new Map<string, string>()
  const examples = new Map<AboutClaimId, CheckedClaim>()
  for (const rest of rests) {
    const moment = playback.momentAt(playback.schedule.viewingTimeOf(rest))
    const { eventCount } = moment.frame
    if (run.states[eventCount] === undefined) continue
    for (const subject of listSubjects(moment)) {
      const answer = searches ? answerWithFutures(run, moment, subject) : explainSubject(moment, subject)
      const where = `${JSON.stringify(subject)} after ${eventCount} events, ${moment.position.stage ?? 'whole'}`
      if (answer === null) problems.set('no answer', `No answer about ${where}`)
      const evidences = [new Evidence(run, eventCount, subject), ...listStagedEvidence(run, moment, subject)]
      for (const [flaw, isAbsent] of Object.entries(COHERENCE_CHECKS))
        if (answer && !evidences.some((evidence) => isAbsent(answer, evidence)))
          problems.set(
            flaw,
            `${flaw}: “${answer.claims.map(formatClaim).join(' ')}” (${answer.reason}), ${where}`,
          )
      for (const claim of answer ? listClaims(answer) : []) {
        const { id, values } = claim
        if (id === null || !(id in ABOUT_ORACLES)) continue
        const checks = evidences.map((evidence) => ({ id: id as AboutClaimId, values, evidence }))
        const example = checks.find((check) => isTrue(check) && countsRightly(values))
        if (example) examples.set(example.id, example)
        else problems.set(id, `${id}: “${formatClaim(claim)}” about ${where}`)
      }
    }
  }
  return { problems: [...problems.values()], examples }
}

/** In the middle of an event, a sentence may also be about the state before it, or the one that the picture shows. */
function listStagedEvidence(
  run: RecordedRun,
  { frame, position }: PlaybackMoment,
  subject: WhySubject,
): Evidence[] {
  const count = frame.eventCount - 1
  const [before, after] = run.states.slice(count)
  if (position.stage === undefined || !before || !after) return []
  const servers = after.servers.map((server, i) => {
    const { role, currentTerm, votedFor, commitIndex, lastApplied, lastIndex, lastTerm } = frame.servers[
      i
    ] as ServerViewModel
    const isOld = before.servers[i]?.log[lastIndex - 1]?.term === lastTerm
    const { log } = (isOld && before.servers[i]) || server
    return {
      ...server,
      role,
      term: currentTerm,
      votedFor,
      commitIndex,
      lastApplied,
      log: log.slice(0, lastIndex),
    }
  })
  const shown = {
    ...after,
    servers,
    committed: position.stage === 'append' ? before.committed : after.committed,
  }
  return [new Evidence(run, count, subject), new Evidence(run, count, subject, shown)]
}

export const listClaims = ({ claims, rows, diagram }: SubjectAnswer): Claim[] => [
  ...claims,
  ...rows.flatMap(({ attempts }) => attempts).flatMap(({ told, fate }) => (fate ? [told, fate] : told)),
  ...(diagram?.groups.map(({ label }) => label) ?? []),
]

const countsRightly = ({ servers, count }: ClaimValues): boolean =>
  !servers || count === undefined || count === servers.length
