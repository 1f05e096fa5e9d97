import { findRunDifferences } from '#analysis/compare/run-diff.ts'
import { diffClusterStates } from '#analysis/compare/state-diff.ts'
import { logIndex, type Micros } from '#core/base/ids.ts'
import { createSafetyCheckedHistory } from '#core/check/checked-history.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import type { RunRecordsDelta } from '#engine/protocol/protocol.ts'
import { buildFrame } from '#engine/worker/frame.ts'
import { describeChanges } from '../changes.ts'
import { type ComparedRun, toComparedRun } from '../compared-run.ts'
import { describeOutcomes } from '../outcome.ts'
import { type ComparisonClaim, formatComparisonClaims } from '../sentences.ts'
import { type Evidence, hasEnded, MAX_DELAY, ORACLES } from './oracles.ts'
import { Replay } from './replay.ts'

export type Pair = readonly [original: SimulationConfig, variant: SimulationConfig]

/** Changes what a comparison knows about a run, to plant a fault or to drop old records. */
export type Tamper = (run: ComparedRun) => ComparedRun

/** Returns a function that shows two runs at a time (µs), as the page does. */
function openComparison(pair: Pair, until: number, tamper: Tamper = (run) => run) {
  const found = findRunDifferences(...pair, (until + MAX_DELAY) as Micros)
  const histories = pair.map((setup) => createSafetyCheckedHistory(setup))
  return (now: number) => {
    const at = now as Micros
    const [original, variant] = histories.map((history) => {
      history.goTo({ kind: 'time', at })
      const frame = buildFrame(
        history,
        0,
        at,
        true,
        { first: logIndex(1), columns: 1000 },
        {} as RunRecordsDelta,
      )
      return tamper(toComparedRun(history.world.setup, frame, history.recording))
    }) as [ComparedRun, ComparedRun]
    const differences = { ...found, stateDiff: diffClusterStates(original.frame, variant.frame) }
    const isOver = original.frame.end !== null && variant.frame.end !== null
    return { outcomes: describeOutcomes(original, variant, differences, now), differences, isOver }
  }
}

interface Options {
  readonly tamper?: Tamper | undefined
  /** Checks only the time `until`. */
  readonly skipsToEnd?: boolean
}

/**
 * Checks all that a comparison says up to a time (µs). Returns the IDs of the sentences, those that were false, and the
 * last captions.
 */
export function checkComparison(pair: Pair, until: number, { tamper, skipsToEnd }: Options = {}) {
  const [original, variant] = pair.map((setup) => new Replay(setup, until + MAX_DELAY)) as [Replay, Replay]
  const sides = [
    { run: original, other: variant },
    { run: variant, other: original },
  ] as const
  const reached = new Set<string>()
  const failures = new Map<string, string>()
  const fail = (id: string, side: number, claims: readonly ComparisonClaim[]) =>
    failures.has(id) ||
    failures.set(id, `${id}, side ${side} at ${original.now}: ${formatComparisonClaims(...claims)}`)
  function check(side: 0 | 1, claims: readonly ComparisonClaim[]) {
    for (const [i, claim] of claims.entries()) {
      const evidence: Evidence = { ...sides[side], before: claims.slice(0, i) }
      reached.add(claim.id)
      if (!ORACLES[claim.id](claim as never, evidence)) fail(claim.id, side, claims)
    }
  }

  const { headers, question, seed } = describeChanges(...pair)
  check(0, headers[0])
  check(1, [...headers[1], ...[question, seed].filter((claim) => claim !== null)])
  const showAt = openComparison(pair, until, tamper)
  const captions: (readonly ComparisonClaim[])[] = []
  for (const now of skipsToEnd ? [until] : listTimes(original, variant, until)) {
    original.goTo(now)
    variant.goTo(now)
    const { outcomes, differences, isOver } = showAt(now)
    for (const side of [0, 1] as const) {
      const claims = [...outcomes[side].headline, ...outcomes[side].detail]
      check(side, claims)
      captions[side] = claims
      const omitsEnd = hasEnded(sides[side].run) && !claims.some(({ id }) => id === 'hasEnded')
      if (omitsEnd || claims.length === 0) fail('omission', side, claims)
    }
    const { servers, links } = differences.stateDiff
    for (const server of servers) check(1, [{ id: 'serverDiffers', ...server }])
    for (const link of links) check(1, [{ id: 'linkDiffers', link }])
    if (isOver) check(1, [{ id: 'bothHaveEnded' }])
    else if (!differences.times.some((at) => at > now)) check(1, [{ id: 'noFurtherDifferences' }])
  }
  return { reached, failures: [...failures.values()], captions }
}

const STEP_MICROS = 40_000

/** A run that never settles would take most of a sweep's time. */
const MAX_TIMES = 120

/** Lists every time at which either run's outcome or script changes, and some in between. */
function listTimes(original: Replay, variant: Replay, until: number): number[] {
  const changes = [original, variant].flatMap(({ moments, setup }) =>
    [...moments, ...setup.script].map(({ at }) => at),
  )
  const steps = Array.from({ length: until / STEP_MICROS + 1 }, (_, i) => i * STEP_MICROS)
  const times = [...new Set([...changes, ...steps])].filter((at) => at <= until).sort((a, b) => a - b)
  return times.filter((_, i) => i % Math.ceil(times.length / MAX_TIMES) === 0)
}
