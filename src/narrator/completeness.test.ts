// @module-tag long/completeness

// The other tests check that what the captions say is true. These check that what matters is said at Auto speed.
// Stepping must also tell each change of a term, which `beats/new-terms.isolated.test.ts` and the sweeps beside it check.

import { describe, expect, test } from 'vitest'
import type { Claim } from '#content/narration/facts/claim.ts'
import { serverId } from '#core/base/ids.ts'
import { byTestSize, FUZZ_SEED, pairByTestSize, splitByTestSize } from '#core/base/testing/test-size.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import { scriptItemAtMs } from '#core/simulation/model/script-builders.ts'
import type { BarButton } from '#services/commands/bar-buttons.ts'
import { listChanges } from './testing/story/changes.ts'
import { listClusterStates } from './testing/story/cluster-state.ts'
import { formatOmission, listOmissions } from './testing/story/omissions.ts'
import { listHurriedCaptions } from './testing/story/reading-times.ts'
import {
  formatSequence,
  listSequences,
  type PressSequence,
  SERVER_COUNTS,
  TIMINGS,
  watchSequence,
} from './testing/story/sequences.ts'
import { makesStatement } from './testing/story/statements.ts'
import type { CaptionSample, Viewing } from './testing/story/viewer.ts'

const BREADTH = byTestSize({ full: 2, long: Infinity })
/** A sample leaves out the short sequences, with which its long ones begin, and tries only one last button. */
const isSampled = byTestSize<(sequence: PressSequence, index: number) => boolean>({
  full: ({ presses }, i) => presses.length === 4 && i % BREADTH === 0,
  long: () => true,
})
/** A few captions are rewritten before they can be read, as when a second server catches up. A viewing has about 17. */
const HURRIED_CAPTIONS = { perTest: 2, perViewing: 1 } as const

/** Commands in quick succession share a caption, and each rewrites it without waiting for the reader. */
const hasBurstOfCommands = ({ samples }: Viewing): boolean =>
  samples.some(({ claims }) =>
    claims.some(({ id }) => id === 'commandsSucceeded' || id === 'commandsWereAppended'),
  )

describe('the captions tell every change, explain the ending and can be read', () => {
  for (const [[i, [name, timing]], servers] of pairByTestSize(
    [...Object.entries(TIMINGS).entries()],
    SERVER_COUNTS,
  ))
    test(`with ${servers} servers, and these moments of the presses: ${name}`, { tags: 'slow' }, async () => {
      const failures: string[] = []
      const hurried: string[][] = []
      const sequences = await listSequences({ servers, timing, seed: FUZZ_SEED + i, breadth: BREADTH })
      for (const sequence of sequences.filter(isSampled)) {
        const viewing = await watchSequence(sequence)
        if (!hasBurstOfCommands(viewing)) hurried.push(listHurriedCaptions(viewing.samples))
        const omissions = listOmissions(viewing).map(formatOmission)
        if (omissions.length > 0) failures.push(`${formatSequence(sequence)} omits ${omissions.join(', ')}`)
      }
      expect(failures).toEqual([])
      const allowance = HURRIED_CAPTIONS.perTest + HURRIED_CAPTIONS.perViewing * hurried.length
      expect(hurried.flat().length, hurried.flat().join('\n')).toBeLessThanOrEqual(allowance)
    })
})

const SEND = { kind: 'send' } as const
const CRASH = { kind: 'crashLeader' } as const
const SPLIT = { kind: 'split' } as const
const HEAL = { kind: 'heal' } as const
const RETRY = { kind: 'retry', command: { kind: 'Put', key: 'x', value: '1' } } as const
const SEND_TO_S3 = { kind: 'sendTo', server: serverId(3) } as const
const RESTART_S3 = { kind: 'restart', server: serverId(3) } as const

const watch = (buttons: readonly BarButton[], servers = 5) =>
  watchSequence({ servers, presses: buttons.map((button) => ({ afterMs: 20_000, button })) })

/** Lists the kinds of omission in a viewing whose captions have been rewritten. */
function listOmittedKinds(
  { scenario, samples }: Viewing,
  rewrite: (sample: CaptionSample) => readonly Claim[],
) {
  const rewritten = samples.map((sample) => ({ ...sample, claims: rewrite(sample) }))
  return listOmissions({ scenario, samples: rewritten }).map(({ kind }) => kind)
}

test.each(
  splitByTestSize(
    [
      ['candidacy victory commit crash restart catchUp', 5, [CRASH, SEND, RESTART_S3]],
      ['stepDown erasure loss', 5, [SPLIT, SEND_TO_S3, HEAL, SEND]],
      ['duplicate', 3, [CRASH, SPLIT, SEND, RETRY, HEAL, SEND]],
      ['twoLeaders strayEntry noReply', 5, [SPLIT, SEND_TO_S3]],
      ['missingEntries uncommittedEntry noMajority repeatedElections', 3, [CRASH, SEND, SPLIT, SEND]],
    ] as const,
    3,
  ),
)('the captions tell: %s', { tags: 'sized' }, async (kinds, servers, buttons) => {
  const viewing = await watch(buttons, servers)
  expect(listOmissions(viewing).map(formatOmission)).toEqual([])
  expect(
    listOmittedKinds(viewing, () => []),
    'without captions',
  ).toEqual(expect.arrayContaining(kinds.split(' ')))
})

test.for<[string, number, [ms: number, BarButton][]]>([
  [
    'a commit that waited for the next, when a crash comes first',
    3,
    [
      [14_000, SEND],
      [4000, SEND],
      [4000, CRASH],
      [4000, RESTART_S3],
    ],
  ],
  [
    'a commit whose leader is deposed before the next',
    5,
    [
      [14_000, SPLIT],
      [2000, SEND_TO_S3],
      [3000, SEND_TO_S3],
      [1000, HEAL],
      [2400, SEND_TO_S3],
      [400, SEND_TO_S3],
    ],
  ],
  [
    'the withdrawal of a candidate that refuses its rival',
    5,
    [
      [14_000, SPLIT],
      [2744, SEND_TO_S3],
      [6742, HEAL],
      [18_476, SPLIT],
    ],
  ],
])('the captions tell %s', { tags: 'slow' }, async ([, servers, presses]) => {
  const viewing = await watchSequence({
    servers,
    presses: presses.map(([afterMs, button]) => ({ afterMs, button })),
  })
  expect(listOmissions(viewing).map(formatOmission)).toEqual([])
})

describe('the oracle', { tags: 'slow' }, () => {
  test('notices a caption that is removed, too brief, too late or about another server', async () => {
    const viewing = await watch([CRASH])
    const crash = { kind: 'crash', server: 'S3' } as const
    const told = viewing.samples.find(({ claims }) => makesStatement(claims, crash)) as CaptionSample
    const listOmittedIfShown = (fromMs: number, toMs: number, claims = told.claims) =>
      listOmittedKinds(viewing, ({ atMs }) =>
        atMs >= told.atMs + fromMs && atMs < told.atMs + toMs ? claims : [],
      )
    expect(listOmittedIfShown(0, 2000)).not.toContain('crash')
    expect(listOmittedIfShown(0, 2000, [])).toContain('crash')
    expect(listOmittedIfShown(0, 600)).toContain('crash')
    expect(listOmittedIfShown(6000, 8000)).toContain('crash')
    const aboutS1 = told.claims.map((claim) => ({ ...claim, values: { server: serverId(1) } }))
    expect(listOmittedIfShown(0, 2000, aboutS1)).toContain('crash')
  })

  test('wants a remedy with an explanation', async () => {
    const viewing = await watch([CRASH, SEND])
    const withoutRemedy = ({ claims }: CaptionSample) =>
      claims.filter(({ id }) => id !== 'bringBackToCatchUp')
    expect(listOmittedKinds(viewing, withoutRemedy)).toEqual(['suggestRestart'])
    expect(listOmittedKinds(viewing, ({ claims }) => claims)).toEqual([])
  })

  test('finds a split vote, and the candidates that give up after it', () => {
    const script = [1, 2, 3].map((id) => scriptItemAtMs(id, { kind: 'TimeOut', server: serverId(id) }))
    const states = listClusterStates({ ...FRESH_SCENARIO, servers: 3, script }, 100)
    const kinds = listChanges(states, FRESH_SCENARIO.settings.latencyMax).map(({ kind }) => kind)
    expect(kinds.slice(script.length)).toEqual([
      'splitVote',
      'candidacy',
      'withdrawal',
      'withdrawal',
      'victory',
    ])
  })
})
