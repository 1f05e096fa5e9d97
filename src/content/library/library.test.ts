import { describe, expect, it, test } from 'vitest'
import { type Micros, micros } from '#core/base/ids.ts'
import type { NonFatalCheckerFinding } from '#core/check/properties.ts'
import { RunChecker } from '#core/check/run-checker.ts'
import { lastTerm } from '#core/raft/model/log.ts'
import { encodeScenarioLink } from '#core/scenario/link.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { SettingKey } from '#core/scenario/settings/definition.ts'
import { findSettingsWarnings } from '#core/scenario/settings/warnings.ts'
import { validateScenario } from '#core/scenario/validate.ts'
import { hashWorldState } from '#core/simulation/cluster/state-hash.ts'
import { advanceWorldTo } from '#core/simulation/history/position.ts'
import type { Fact, FactKind } from '#core/simulation/model/facts.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import { World } from '#core/simulation/world.ts'
import { SCENARIO_LIBRARY_CHAPTERS } from './entry.ts'
import { SCENARIO_LIBRARY } from './library.ts'

type TimedFact = Fact & { readonly at: Micros }

function play(scenario: Scenario, until: number): { world: World; facts: readonly TimedFact[] } {
  const world = new World(scenario)
  const facts: TimedFact[] = []
  world.observer = {
    fact: (fact) => facts.push({ ...fact, at: world.now }),
  }
  advanceWorldTo(world, micros(until * 1000))
  return { world, facts }
}

const get = (id: string): Scenario => {
  const entry = SCENARIO_LIBRARY.find((example) => example.id === id)
  if (entry === undefined) throw new Error(`no ${id}`)
  return entry.scenario
}

/**
 * Returns facts of the given kinds in the first `within` milliseconds after the scenario's opening position.
 */
function factsAfterOpening<K extends FactKind>(id: string, within: number, ...kinds: K[]) {
  const { at } = get(id).view
  const { facts } = play(get(id), at / 1000 + within)
  return facts.filter(
    (fact): fact is TimedFact & Extract<Fact, { kind: K }> =>
      fact.at > at && kinds.some((kind) => kind === fact.kind),
  )
}

/** Returns each server's log as a string of terms. */
const logs = (world: World): string[] =>
  world.hosts.map(({ server }) =>
    server.log.buffer
      .slice(0, server.log.length)
      .map((entry) => entry.term)
      .join(''),
  )
const commits = (world: World): number[] => world.hosts.map(({ server }) => server.commitIndex)
const leaders = (world: World): number[] =>
  world.hosts.filter(({ up, server }) => up && server.role === 'leader').map(({ id }) => id)

/** Runs until the first safety violation, or until `until` microseconds. */
function playChecked(scenario: Scenario, until: number) {
  const world = new World(scenario)
  const checker = new RunChecker(world)
  const facts: Fact[] = []
  const ignore = () => {}
  const fact = (recorded: Fact) => facts.push(recorded)
  world.observer = { fact, event: ignore, sent: ignore, ended: ignore, redirected: ignore }
  const notes: NonFatalCheckerFinding[] = []
  let violation = checker.initialViolation
  while (violation === null && world.nextAt() <= until && world.eventCount < 20_000 && world.advance()) {
    violation = checker.afterEvent(world)
    notes.push(...checker.findings)
  }
  return { world, violation, notes, facts }
}

describe.each(SCENARIO_LIBRARY.map((entry) => [entry.id, entry] as const))('%s', (_, entry) => {
  const { title, description, violatesSafety, scenario } = entry

  it('runs for ten seconds, and violates safety only if it is meant to', { tags: 'slow' }, () => {
    const { world, violation, notes } = playChecked(scenario, 10_000_000)
    expect(world.eventCount).toBeLessThan(20_000)
    expect(world.halted).toBeNull()
    expect(violation !== null || notes.length > 0).toBe(violatesSafety)
    expect(notes.map(({ kind }) => kind)).not.toContain('UndecidedKey')
    if (violation === null) expect(leaders(world).length).toBe(1)
  })

  it('opens before any violation', () => {
    const { violation, notes } = playChecked(scenario, scenario.view.at)
    expect(violation).toBeNull()
    expect(notes).toEqual([])
  })

  it('is deterministic', { tags: 'slow' }, () => {
    expect(hashWorldState(playChecked(scenario, 3_000_000).world)).toBe(
      hashWorldState(playChecked(scenario, 3_000_000).world),
    )
  })

  it('has no intervention without an effect', () => {
    const { facts } = playChecked(scenario, 3_000_000)
    expect(facts.filter(({ kind }) => kind === 'NothingToDo')).toEqual([])
  })

  it('has a name and a description of two or three sentences', () => {
    expect([title, scenario.name].every((name) => name.length > 0)).toBe(true)
    const sentences = description.replace(/ \([^)]*\)\.$/, '.').split(/(?<=\.) /)
    expect(sentences.length).toBeGreaterThanOrEqual(2)
    expect(sentences.length).toBeLessThanOrEqual(3)
    for (const sentence of sentences) {
      expect(sentence).toMatch(/^[A-Z].*\.$/)
    }
  })

  it('is valid and fits in a short link', async () => {
    expect(validateScenario(scenario)).toEqual({ ok: true, scenario })
    expect((await encodeScenarioLink(scenario, 0x9e3779b1)).length).toBeLessThanOrEqual(800)
  })

  it('has no settings warnings, except for the settings it demonstrates', () => {
    const about: readonly SettingKey[] = ['sessions', ...(entry.variantGroup?.settings ?? [])]
    const unexpected = findSettingsWarnings(scenario.settings).filter(
      ({ keys }) => !keys.every((key) => about.includes(key)),
    )
    expect(unexpected).toEqual([])
  })
})

test('entries are sorted by chapter, and no chapter is empty', () => {
  const order = SCENARIO_LIBRARY.map(({ chapter }) => SCENARIO_LIBRARY_CHAPTERS.indexOf(chapter))
  expect(order).toEqual(order.toSorted((a, b) => a - b))
  expect(new Set(order).size).toBe(SCENARIO_LIBRARY_CHAPTERS.length)
})

describe('variant groups', () => {
  const paired = SCENARIO_LIBRARY.flatMap((entry) =>
    entry.variantGroup === null || entry.variantGroup.baselineId === entry.id
      ? []
      : [[entry.id, entry, entry.variantGroup] as const],
  )

  it('exist', () => {
    expect(paired.length).toBeGreaterThan(15)
  })

  it.each(paired)(
    '%s differs from its baseline only in its script and the listed settings',
    (_, { scenario }, group) => {
      const first = SCENARIO_LIBRARY.find(({ id }) => id === group.baselineId)
      if (first === undefined) throw new Error(`no ${group.baselineId}`)
      expect(first.variantGroup).toEqual(group)
      // Ignore the steps, which differ for every variant.
      const baseline = { ...first.scenario, steps: scenario.steps }
      expect({ ...scenario.settings, ...pick(baseline.settings, group.settings) }).toEqual(baseline.settings)
      expect({ ...scenario, name: baseline.name }).not.toEqual(baseline)
      expect({
        ...scenario,
        name: baseline.name,
        settings: baseline.settings,
        script: baseline.script,
      }).toEqual(baseline)
    },
  )
})

const pick = (settings: Settings, keys: readonly SettingKey[]): Partial<Settings> =>
  Object.fromEntries(Object.entries(settings).filter(([key]) => keys.includes(key as SettingKey)))

test('ids are unique', () => {
  expect(new Set(SCENARIO_LIBRARY.map(({ id }) => id)).size).toBe(SCENARIO_LIBRARY.length)
})

test('fresh: a single candidate wins within 190 ms and remains leader', () => {
  const { facts } = play(get('fresh'), 5000)
  expect(facts.filter(({ kind }) => kind === 'BecameCandidate')).toHaveLength(1)
  const elected = facts.filter(({ kind }) => kind === 'BecameLeader')
  expect(elected).toHaveLength(1)
  expect(elected[0]?.at).toBeLessThan(190_000)
})

test('first-election: S4 wins right after the opening position', () => {
  expect(factsAfterOpening('first-election', 50, 'BecameCandidate', 'BecameLeader')).toMatchObject([
    { kind: 'BecameCandidate', server: 4 },
    { kind: 'BecameLeader', server: 4, term: 1 },
  ])
})

test('split-vote: three candidates split the vote, then a single candidate wins', () => {
  const elections = factsAfterOpening('split-vote', 200, 'BecameCandidate', 'BecameLeader')
  expect(elections.map(({ kind, term }) => `${kind} ${term}`)).toEqual([
    'BecameCandidate 1',
    'BecameCandidate 1',
    'BecameCandidate 1',
    'BecameCandidate 2',
    'BecameLeader 2',
  ])
  expect((elections[2]?.at ?? NaN) - (elections[0]?.at ?? 0)).toBeLessThan(2000)
})

test('leader-crash: a new leader takes over, and the old one catches up', () => {
  expect(
    factsAfterOpening(
      'leader-crash',
      500,
      'ServerCrashed',
      'BecameCandidate',
      'BecameLeader',
      'ServerRestarted',
    ),
  ).toMatchObject([
    { kind: 'ServerCrashed', server: 3 },
    { kind: 'BecameCandidate', server: 1, term: 2 },
    { kind: 'BecameLeader', server: 1, term: 2 },
    { kind: 'ServerRestarted', server: 3 },
  ])
  const { world } = play(get('leader-crash'), 1500)
  expect([logs(world), commits(world)]).toEqual([Array(5).fill('12'), Array(5).fill(2)])
})

describe('minority-leader', () => {
  it('opens with two leaders, and the minority leader has uncommitted entries', () => {
    const { world } = play(get('minority-leader'), get('minority-leader').view.at / 1000)
    expect(leaders(world)).toEqual([1, 5])
    expect(logs(world)).toEqual(['111', '111', '12', '12', '12'])
    expect(commits(world)).toEqual([1, 1, 2, 2, 2])
  })

  it('erases the uncommitted entries when the partition heals', () => {
    expect(factsAfterOpening('minority-leader', 50, 'Healed', 'EntriesErased')).toMatchObject([
      { kind: 'Healed' },
      { kind: 'EntriesErased', server: 2, leader: 5, first: 2, last: 3 },
      { kind: 'EntriesErased', server: 1, leader: 5, first: 2, last: 3 },
    ])
    expect(logs(play(get('minority-leader'), 1000).world)).toEqual(Array(5).fill('12'))
  })
})

describe('figure-7', () => {
  it('starts with the logs of the figure', () => {
    expect(logs(new World(get('figure-7')))).toEqual([
      '1114455666',
      '111445566',
      '1114',
      '11144556666',
      '111445566677',
      '1114444',
      '11122233333',
    ])
  })

  it('elects S1 for term 8 with the votes of those whose logs are no newer', () => {
    const votes = factsAfterOpening('figure-7', 20, 'BecameLeader')
    expect(votes).toMatchObject([{ server: 1, term: 8 }])
    const { facts } = play(get('figure-7'), 100)
    const refused = facts.filter(({ kind }) => kind === 'VoteRefused')
    expect(refused).toMatchObject([
      { server: 5, why: { kind: 'LogBehind' } },
      { server: 4, why: { kind: 'LogBehind' } },
    ])
  })

  it('makes every log match the leader’s', () => {
    const { world } = play(get('figure-7'), 300)
    expect([logs(world), commits(world)]).toEqual([Array(7).fill('11144556668'), Array(7).fill(11)])
  })
})

test.for(['figure-8', 'figure-8-overwritten'])('%s cuts no link, as in the paper', (id) => {
  const kinds = new Set(get(id).script.map(({ act }) => act.kind))
  expect([...kinds].sort()).toEqual(['Command', 'Crash', 'Drop', 'Restart', 'TimeOut'])
})

describe('figure-8', () => {
  it('(a), (b): S1 and S5 have different entries at index 2', () => {
    const { world } = play(get('figure-8'), 208)
    expect(logs(world)).toEqual(['12', '12', '1', '1', '13'])
    expect(world.hosts.map(({ up }) => up)).toEqual([false, true, true, true, false])
  })

  it('(c): the term 2 entry reaches a majority but is not committed', () => {
    const held = factsAfterOpening('figure-8', 250, 'CommitHeld', 'Committed')
    expect(held).toMatchObject([{ kind: 'CommitHeld', server: 1, index: 2, entryTerm: 2, term: 4 }])
    const { world } = play(get('figure-8'), 355)
    expect(logs(world)).toEqual(['12', '12', '12', '1', '13'])
    expect(commits(world)).toEqual([0, 0, 0, 0, 0])
  })

  it('(e): an entry of term 4 on a majority commits both', () => {
    expect(factsAfterOpening('figure-8', 310, 'Committed')).toMatchObject([
      { server: 1, first: 1, last: 3, storedOn: [1, 2, 3], oldTermEntryCount: 2 },
    ])
    expect(logs(play(get('figure-8'), 420).world)).toEqual(['124', '124', '124', '1', '13'])
    const { world } = play(get('figure-8'), 700)
    expect([logs(world), commits(world)]).toEqual([Array(5).fill('124'), Array(5).fill(3)])
  })
})

describe('figure-8-overwritten', () => {
  it('(d): the entry of term 2 was on a majority, and S5 erases it', () => {
    expect(logs(play(get('figure-8-overwritten'), 379).world)).toEqual(['124', '12', '12', '1', '13'])
    expect(factsAfterOpening('figure-8-overwritten', 395, 'EntriesErased')).toMatchObject([
      { server: 3, leader: 5, first: 2, last: 2, ownTerm: 2, leaderTerm: 3 },
      { server: 2, leader: 5, first: 2, last: 2, ownTerm: 2, leaderTerm: 3 },
    ])
    const { world } = play(get('figure-8-overwritten'), 555)
    expect([logs(world), commits(world)]).toEqual([Array(5).fill('13'), Array(5).fill(0)])
  })

  it('ends with its own entry committed', () => {
    const { world } = play(get('figure-8-overwritten'), 800)
    expect([logs(world), commits(world)]).toEqual([Array(5).fill('135'), Array(5).fill(3)])
  })
})

test('lossy-network: entries are lost, sent again, and committed', () => {
  const lost = factsAfterOpening('lossy-network', 20, 'MessageLost')
  expect(lost.filter(({ message }) => message === 'AppendEntries').length).toBeGreaterThanOrEqual(2)
  const { world, facts } = play(get('lossy-network'), 5000)
  const kinds = new Set(facts.map(({ kind }) => kind))
  expect(kinds.has('MessageDuplicated') && kinds.has('EntriesKnown')).toBe(true)
  expect(Math.min(...commits(world))).toBeGreaterThan(25)
  for (const { server } of world.hosts) expect(lastTerm(server.log)).toBe(server.currentTerm)
})
