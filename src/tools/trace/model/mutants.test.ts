// @module-tag long/mutants

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import * as fc from 'fast-check'
import { rolldown } from 'rolldown'
import { expect, test } from 'vitest'
import type { Micros } from '#core/base/ids.ts'
import { byTestSize } from '#core/base/testing/test-size.ts'
import { type BugId, SAFETY_BUG_IDS } from '#core/bugs/bugs.ts'
import { safeFuzzPlans } from '#core/check/testing/fuzz-plans.ts'
import { type FuzzPlan, runFuzzPlan } from '#core/check/testing/fuzz-run.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import { checkTrace } from './checks/checker.ts'
import { parseTraceLines } from './testing/helpers.ts'
import { RAFT_MUTANTS, type RaftMutant } from './testing/mutants.ts'
import { MutationTestOracle } from './testing/oracle.ts'

const SRC = fileURLToPath(new URL('../../..', import.meta.url))
const CACHE = join(SRC, '../node_modules/.cache/whitewater/mutants')

/** Bundles and returns a fuzz runner whose Raft core has the mutation applied. */
async function runnerWith({ name, file, from, to }: RaftMutant): Promise<typeof runFuzzPlan> {
  const replace = (code: string, id: string) => {
    if (!id.replaceAll('\\', '/').endsWith(`/raft/${file}`)) return null
    if (code.split(from).length !== 2) throw new Error(`${file} does not have this text once: ${from}`)
    return code.replace(from, () => to)
  }
  const build = await rolldown({
    input: join(SRC, 'core/check/testing/fuzz-run.ts'),
    platform: 'node',
    plugins: [{ name: 'bug', transform: replace }],
  })
  const { output } = await build.generate({ format: 'esm', codeSplitting: false })
  await build.close()
  mkdirSync(CACHE, { recursive: true })
  const path = join(CACHE, `${name.replaceAll(' ', '-')}.mjs`)
  writeFileSync(path, output[0].code)
  return (await import(pathToFileURL(path).href)).runFuzzPlan
}

/** Counts the runs in which a bug manifested, and those in which it was reported at the right event. */
interface Tally {
  readonly name: string
  shown: number
  named: number
  /** False positives: problems reported before the bug manifested, other than at a premature decision. */
  early: number
}

/** Runs fuzz plans until the bug has manifested `runs` times, or the sample is exhausted. */
async function tally(
  name: string,
  run: typeof runFuzzPlan,
  broken: Partial<Settings>,
  runs: number,
): Promise<Tally> {
  const result: Tally = { name, shown: 0, named: 0, early: 0 }
  for (const plan of await fc.sample(safeFuzzPlans, { numRuns: runs * 10, seed: 7 })) {
    if (result.shown === runs) break
    const { first, lines, prematureLines } = traceOf(plan, run, broken)
    const { findings } = checkTrace(parseTraceLines(lines))
    const start = first?.from ?? Number.POSITIVE_INFINITY
    if (
      findings.some(
        ({ line, severity }) => line < start && !prematureLines.has(line) && severity !== 'warning',
      )
    )
      result.early++
    if (first === null) continue
    result.shown++
    if (findings.some(({ line }) => line >= first.from && line <= first.to)) result.named++
  }
  return result
}

/** Excludes membership changes, which traces do not record, and slow disks, which the oracle does not model. */
const LEFT_OUT: readonly string[] = ['Change', 'ChangeMembers', 'SetDisk', 'StallDisk']

function traceOf(
  plan: FuzzPlan,
  run: typeof runFuzzPlan,
  broken: Partial<Settings>,
): Pick<MutationTestOracle, 'first' | 'lines' | 'prematureLines'> {
  const settings = { ...plan.settings, diskLatency: 0 as Micros, retainedEntries: 0, ...broken }
  const moves = plan.moves.filter(({ kind }) => !LEFT_OUT.includes(kind)).slice(0, 60)
  const oracles: MutationTestOracle[] = []
  const trace = (world: ConstructorParameters<typeof MutationTestOracle>[0]) => {
    const oracle = new MutationTestOracle(world)
    oracles.push(oracle)
    return oracle
  }
  try {
    run({ ...plan, settings, moves, before: 0, after: 100 }, { mayBreak: true, trace })
  } catch {
    // Some mutants make a server throw, which ends the trace.
  }
  const [oracle] = oracles
  oracle?.end()
  return oracle ?? { first: null, lines: [], prematureLines: new Set() }
}

/** Short logs, so that many snapshots are taken and sent. */
const SNAPSHOTS: Partial<Settings> = { snapshotAt: 2, clientRate: 60 }
const ofSnapshots = (place: string): Partial<Settings> =>
  /snapshot|compaction/i.test(place) ? SNAPSHOTS : {}

/** The bugs that look like correct Raft in a trace. */
const UNTRACEABLE: readonly BugId[] = [
  // A trace records the index and term of a snapshot, but neither its chunks nor its contents.
  'installPartialSnapshot',
  'snapshotWithoutSessions',
  'keepStateOnSnapshot',
  // It records no replies to clients, and so no reads.
  'replyBeforeCommit',
  'readBeforeOwnEntry',
  'readBeforeApplying',
  'reuseHeartbeatRound',
  // It records no leases, without which a server may vote or start an election at any time.
  'startLeaseOnReply',
  'keepLeaseDuringTransfer',
  'forgetLeaseOnRestart',
  'voteDespiteLeader',
  'obeyStaleTimeoutNow',
]

/** Every planted bug: the rules that a setting can break, and the source mutants. */
const BUGS = [
  ...SAFETY_BUG_IDS.filter((name) => !UNTRACEABLE.includes(name)).map((name) => ({
    name,
    measure: async (runs: number) => tally(name, runFuzzPlan, { ...ofSnapshots(name), [name]: true }, runs),
  })),
  ...RAFT_MUTANTS.map((mutant) => ({
    name: mutant.name,
    measure: async (runs: number) =>
      tally(mutant.name, await runnerWith(mutant), ofSnapshots(mutant.file), runs),
  })),
]

test.for(RAFT_MUTANTS)('the pattern of mutant $name occurs exactly once in $file', ({ file, from }) => {
  const source = readFileSync(join(SRC, 'core/raft', file), 'utf8')
  expect(source.split(from).length - 1).toBe(1)
})

test.for(['voteTwice', 'forgetVote', 'a vote compares only terms', 'a leader counts nextIndex'])(
  'the bug "%s" is reported where it first shows, in each of three runs',
  { tags: 'slow' },
  async (name) => {
    const result = await BUGS.find((bug) => bug.name === name)?.measure(3)
    expect(result).toEqual({ name, shown: 3, named: 3, early: 0 })
  },
)

// A detection rate needs every bug and hundreds of runs, so only the long suite claims one.
if (byTestSize({ full: false, long: true }))
  test('at least 95% of the bugs that show in a trace are reported where they first show', async () => {
    const tallies: Tally[] = []
    for (const { measure } of BUGS) tallies.push(await measure(10))
    const table = tallies
      .map(({ name, shown, named, early }) => `${named}/${shown} ${name} (${early} early)`)
      .join('\n')
    process.stdout.write(`${table}\n`)
    const sum = (key: 'shown' | 'named' | 'early') => tallies.reduce((total, one) => total + one[key], 0)
    expect(sum('shown')).toBeGreaterThanOrEqual(400)
    expect(sum('early'), table).toBe(0)
    expect(sum('named') / sum('shown'), table).toBeGreaterThanOrEqual(0.95)
  })
