import { deflateRawSync } from 'node:zlib'
import * as fc from 'fast-check'
import { describe, expect, it, test } from 'vitest'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { sourceText } from '#dev/testing/source-text.ts'
import type { ServerId } from '../base/ids.ts'
import { micros } from '../base/ids.ts'
import { byTestSize } from '../base/testing/test-size.ts'
import { sanitizeDisplayName } from '../base/visible.ts'
import { BUG_IDS, BUG_TRAITS } from '../bugs/bugs.ts'
import type { Edit, Intervention } from '../simulation/model/script.ts'
import { BASIC_CLUSTER_SETTINGS, NETWORK_LINK_SETTING_KEYS } from '../simulation/model/settings.ts'
import {
  ALL_INTERVENTION_KINDS,
  buildIntervention,
  createSiteFieldFactories,
  type InterventionFieldFactories,
} from '../simulation/testing/observed-run.ts'
import { buildRandomEdit } from '../simulation/testing/random-edit.ts'
import { toBase64url } from './encoding/base64url.ts'
import { ByteWriter } from './encoding/bytes.ts'
import { crc32 } from './encoding/url-fragment.ts'
import {
  decodeScenarioLink,
  describeSharedReplayMismatch,
  encodeScenarioLink,
  fitsShareUrlLimit,
  MAX_SHARE_URL_LENGTH,
} from './link.ts'
import { ENGINE_VERSION, type Scenario } from './scenario.ts'
import { encodeScenarioBytes } from './scenario-codec.ts'
import { SETTING_DEFINITIONS } from './settings/all-definitions.ts'
import type { SettingDefinition } from './settings/definition.ts'
import { validateScenario } from './validate.ts'

const arbitraryWord = (minLength: number) =>
  fc
    .string({ unit: fc.constantFrom(...'abcxyz0189 -_é→'), maxLength: 16 })
    .filter((word) => word.trim().length >= minLength)
const commands = fc.oneof(
  fc.record({ kind: fc.constant('Put'), key: arbitraryWord(1), value: arbitraryWord(0) }),
  fc.record({ kind: fc.constant('Get'), key: arbitraryWord(1) }),
  fc.record({ kind: fc.constant('Delete'), key: arbitraryWord(1) }),
  fc.record({
    kind: fc.constant('CompareAndSet'),
    key: arbitraryWord(1),
    expected: arbitraryWord(0),
    value: arbitraryWord(0),
  }),
)

const settingValue = (row: SettingDefinition): fc.Arbitrary<unknown> =>
  row.kind === 'switch'
    ? fc.boolean()
    : row.kind === 'choice'
      ? fc.constantFrom(...row.choices.map((choice) => choice.value))
      : fc.integer({ min: row.min, max: row.max })
const settingValues = Object.fromEntries(SETTING_DEFINITIONS.map((row) => [row.key, settingValue(row)]))
const linkValues = Object.fromEntries(
  NETWORK_LINK_SETTING_KEYS.map((key) => [key, settingValues[key] as fc.Arbitrary<unknown>]),
)

const arbitraryNodeId = (servers: number) =>
  fc.oneof(fc.integer({ min: 1, max: servers }), fc.integer({ min: 11, max: 16 }))
const arbitraryMessageId = (servers: number) =>
  fc.record({
    from: arbitraryNodeId(servers),
    to: arbitraryNodeId(servers),
    n: fc.integer({ min: 1, max: 100_000 }),
    copy: fc.integer({ min: 0, max: 31 }),
  })
const times = fc.oneof(
  fc.integer({ min: 0, max: 1e12 }),
  fc.nat(5000).map((n) => n * 1000),
)

/** Generates interventions of one kind, or `undefined` if the cluster is too small for that kind. */
function arbitraryIntervention(
  kind: Intervention['kind'],
  servers: number,
): fc.Arbitrary<Intervention | undefined> {
  const all = Array.from({ length: servers }, (_, i) => i + 1)
  const values = fc.record({
    order: fc.shuffledSubarray(all, { minLength: servers }),
    client: fc.constantFrom(11, 12),
    serial: fc.integer({ min: 1, max: 1000 }),
    command: commands,
    message: arbitraryMessageId(servers),
    time: times,
    clockRate: fc.integer({ min: 100, max: 10_000 }),
    entryCount: fc.integer({ min: 1, max: 1000 }),
    stallDuration: fc.integer({ min: 0, max: 60_000_000 }),
    diskLatency: fc.option(fc.integer({ min: 0, max: 10_000_000 })),
    storage: fc.constantFrom('vote', 'disk'),
    settings: fc.record(settingValues, { requiredKeys: [] }),
    linkSettings: fc.option(fc.record(linkValues)),
  })
  return values.map(({ order, ...rest }) => {
    const left = [...order]
    const makers = {
      ...Object.fromEntries(Object.entries(rest).map(([type, value]) => [type, () => value])),
      ...createSiteFieldFactories(order[0] as ServerId, rest.serial, rest.clockRate),
      edit: (editKind: Edit['kind']) =>
        buildRandomEdit(editKind, {
          server: order[0] as ServerId,
          peer: order.at(-1) as ServerId,
          currentTerm: rest.serial,
          lastIndex: rest.entryCount,
          flight: { id: rest.message },
          choice: rest.stallDuration,
        }),
      server: () => left.pop(),
      anyServer: () => (order[0] === 1 ? null : left.pop()),
      servers: () => left.splice(0, 2),
      survivors: () => left.splice(0, 2),
      groups: () => [left.splice(0, 2), left.splice(0, 1), left.splice(0, servers - 4)],
    }
    return buildIntervention(kind, makers as unknown as InterventionFieldFactories)
  })
}

const arbitraryScript = (servers: number) => {
  const act = fc.oneof(...ALL_INTERVENTION_KINDS.map((kind) => arbitraryIntervention(kind, servers)))
  const item = fc.record({ at: times, skip: fc.oneof(fc.constant(0), fc.nat(40)), act })
  return fc
    .array(item, { maxLength: 40 })
    .map((items) => items.filter((scriptItem) => scriptItem.act !== undefined).sort((a, b) => a.at - b.at))
}

/** Generates logs as prefixes of one sequence, so they satisfy the Log Matching Property. */
const arbitraryDisks = (servers: number) =>
  fc
    .array(fc.record({ step: fc.nat(2), command: commands }), { maxLength: 12 })
    .map((steps) => {
      let term = 1
      return steps.map(({ step, command }) => {
        term += step
        return { term, command }
      })
    })
    .chain((log) => {
      const currentTerm = (log.at(-1)?.term ?? 1) + 3
      const votedFor = fc.option(fc.integer({ min: 1, max: servers }))
      const disk = fc.record({ votedFor, length: fc.nat(log.length) })
      const disks = fc.array(disk, { minLength: servers, maxLength: servers })
      return disks.map((all) =>
        all.map(({ votedFor: vote, length }) => ({ currentTerm, votedFor: vote, log: log.slice(0, length) })),
      )
    })

const arbitraryStep = (servers: number) =>
  fc.record({
    at: times,
    skip: fc.option(fc.nat(100)),
    text: fc.string({ unit: fc.constantFrom(...'Aé →*\n'), maxLength: 200 }).map(sanitizeDisplayName),
    targets: fc.array(
      fc.record({ kind: fc.constant('server'), server: fc.integer({ min: 1, max: servers }) }),
    ),
    shows: fc.subarray(['logs', 'timeline', 'ring']),
    question: fc.constantFrom(null, { kind: 'winners', text: 'Who can win?', reply: '' }),
    notes: fc.constant(''),
  })

const scenarios: fc.Arbitrary<Scenario> = fc.integer({ min: 1, max: 9 }).chain((servers) =>
  fc
    .record({
      engine: fc.constant(ENGINE_VERSION),
      name: fc.string({ unit: fc.constantFrom(...'Aé →z9'), maxLength: 80 }).map(sanitizeDisplayName),
      seed: fc.integer({ min: 0, max: 0xffff_ffff }),
      servers: fc.constant(servers),
      settings: fc
        .record(settingValues, { requiredKeys: [] })
        .map((changed) => ({ ...BASIC_CLUSTER_SETTINGS, ...changed })),
      initial: fc.option(arbitraryDisks(servers)),
      script: arbitraryScript(servers),
      steps: fc.array(arbitraryStep(servers), { maxLength: 5 }),
      view: fc.record({
        at: times,
        skip: fc.option(fc.nat(100)),
        selection: fc.option(
          fc.oneof(
            fc.record({ kind: fc.constant('server'), server: fc.integer({ min: 1, max: servers }) }),
            fc.record({ kind: fc.constant('message'), message: arbitraryMessageId(servers) }),
          ),
        ),
      }),
    })
    .map((value) => {
      const checked = validateScenario(value)
      if (!checked.ok) throw new Error(checked.sentence)
      return checked.scenario
    }),
)

const hashes = fc.option(fc.integer({ min: 0, max: 0xffff_ffff }))
const sample = await fc.sample(scenarios, { seed: 5, numRuns: 12 })

describe('a link', () => {
  it('round-trips any scenario', { tags: 'sized' }, async () => {
    await fc.assert(
      fc.property(scenarios, hashes, async (scenario, stateHash) => {
        const opened = await decodeScenarioLink(await encodeScenarioLink(scenario, stateHash))
        expect(opened).toEqual({ ok: true, scenario, stateHash })
      }),
      { seed: 1, numRuns: byTestSize({ quick: 40, full: 300 }) },
    )
  })

  it.each(ALL_INTERVENTION_KINDS)('round-trips the %s intervention', async (kind) => {
    const acts = await fc.sample(arbitraryIntervention(kind, 5), { seed: 1, numRuns: 20 })
    const script = acts.map((act, i) => ({ at: micros(i * 700), skip: i % 3, act }))
    const checked = validateScenario({ ...SCENARIO_LIBRARY[0]?.scenario, script })
    if (!checked.ok) throw new Error(checked.sentence)
    const opened = await decodeScenarioLink(await encodeScenarioLink(checked.scenario, null))
    expect(opened).toEqual({ ok: true, scenario: checked.scenario, stateHash: null })
  })

  it('tolerates punctuation and line breaks added by email or chat', async () => {
    const scenario = sample[0] as Scenario
    const link = await encodeScenarioLink(scenario, 7)
    const half = Math.floor(link.length / 2)
    const texts = [link.slice(1), `${link}).`, `${link}>`, `${link.slice(0, half)}\r\n ${link.slice(half)}`]
    for (const text of texts)
      expect(await decodeScenarioLink(text)).toEqual({ ok: true, scenario, stateHash: 7 })
  })
})

describe('a damaged link', () => {
  const links = [...SCENARIO_LIBRARY.map((entry) => entry.scenario), ...sample]

  it('is reported as truncated at any length', { tags: 'slow' }, async () => {
    for (const scenario of links) {
      const link = await encodeScenarioLink(scenario, 0xdead_beef)
      // A final underscore is restored.
      for (let length = 0; length < link.replace(/_$/, '').length; length++) {
        expect(await decodeScenarioLink(link.slice(0, length))).toMatchObject({ problem: 'cut short' })
      }
    }
  })

  it('is rejected if any single character is wrong', { tags: 'sized' }, async () => {
    let tried = 0
    const stride = byTestSize({ quick: 23, full: 1 })
    for (const { scenario } of SCENARIO_LIBRARY.filter((_, i) => i % stride === 0)) {
      const link = await encodeScenarioLink(scenario, 1)
      for (let i = 1; i < link.length; i++) {
        // Try only two substitutions per position; trying all of them would take minutes.
        for (const wrong of ['AQgw0'.charAt(i % 5), '19_-.'.charAt(i % 5)]) {
          // A final underscore is restored on purpose, and a period after a link is ignored.
          if (wrong === link[i] || (link.slice(i) === '_' && wrong === '.')) continue
          const opened = await decodeScenarioLink(link.slice(0, i) + wrong + link.slice(i + 1))
          expect(opened.ok && opened.scenario).toBe(false)
          tried++
        }
      }
    }
    expect(tried).toBeGreaterThan(5000 / stride)
  })

  it('is rejected if a character is missing or duplicated', async () => {
    const link = await encodeScenarioLink(sample[1] as Scenario, null)
    for (let i = 4; i < link.length - 1; i++) {
      const missing = await decodeScenarioLink(link.slice(0, i) + link.slice(i + 1))
      const doubled = await decodeScenarioLink(link.slice(0, i) + link[i] + link.slice(i))
      expect([missing.ok, doubled.ok]).toEqual([false, false])
    }
  })

  it.each([
    'hello',
    '#',
    '#settings',
    '#w1',
    '#w1.',
    '#w1.!!!!',
    '#w1.________________',
    '#w0.AAAAAAAA',
    '#w0.%00%00',
    `#w1.${'A'.repeat(20_000)}`,
    '#w١.abc',
  ])('is rejected with a readable message: %s', async (text) => {
    expect(await decodeScenarioLink(text)).toMatchObject({
      ok: false,
      sentence: expect.stringMatching(/^This link .*\.$/),
    })
  })

  it('is rejected if text follows a long run of punctuation', async () => {
    expect(await decodeScenarioLink(`#w1.${'!'.repeat(16_000)}a`)).toMatchObject({
      problem: 'not a scenario',
    })
  })

  it('is rejected for arbitrary text', async () => {
    await fc.assert(
      fc.property(fc.string(), fc.constantFrom('', '#', '#w0.', '#w1.'), async (text, tag) => {
        expect((await decodeScenarioLink(tag + text)).ok).toBe(false)
      }),
      { seed: 1 },
    )
  })
})

/** Wraps arbitrary bytes in a valid link envelope (codec tag, length and checksum). */
function forged(codec: number, body: Uint8Array): string {
  const to = new ByteWriter().varint(body.length).uint32(crc32(body, crc32(Uint8Array.of(codec))))
  for (const byte of body) to.byte(byte)
  return `#w${codec}.${toBase64url(to.toBytes())}`
}

describe('links from the first version', () => {
  const start = [2, 1, 0, 0, 0, 3, 9]
  it.each([
    ['Crash', [1, 4], { server: 4 }],
    ['Isolate', [10, 4], { server: 4 }],
    ['Drop', [15, 1, 12, 5, 0], { message: { from: 1, to: 12, n: 5, copy: 0 } }],
    ['Delay', [16, 1, 2, 5, 3, 14], { message: { from: 1, to: 2, n: 5, copy: 3 }, by: 7000 }],
    ['Duplicate', [17, 9, 8, 7, 31], { message: { from: 9, to: 8, n: 7, copy: 31 } }],
    ['Deliver', [18, 11, 3, 5, 0], { message: { from: 11, to: 3, n: 5, copy: 0 } }],
  ])('decode the %s intervention', async (kind, bytes, fields) => {
    const opened = await decodeScenarioLink(forged(0, Uint8Array.of(...start, 7, 1, 0, ...bytes)))
    const script = [{ at: 0, skip: 0, act: { kind, ...fields } }]
    expect(opened).toMatchObject({ ok: true, scenario: { script } })
  })

  it('decode with no bug', async () => {
    const opened = await decodeScenarioLink(forged(0, Uint8Array.of(...start, 5, 1, 16, 1)))
    if (!opened.ok) throw new Error(opened.sentence)
    expect(opened.scenario.settings).toEqual({ ...BASIC_CLUSTER_SETTINGS, noOp: true })
    for (const rule of BUG_IDS) expect(opened.scenario.settings[rule]).toBe(false)
  })

  it('decode a selected message', async () => {
    const opened = await decodeScenarioLink(forged(0, Uint8Array.of(...start, 8, 0, 0, 1, 2, 1, 12, 5, 0, 0)))
    const selection = { kind: 'message', message: { from: 1, to: 12, n: 5, copy: 0 } }
    expect(opened).toMatchObject({ ok: true, scenario: { view: { selection } } })
  })
})

describe('a forged link with a valid checksum', () => {
  it('cannot inflate to more than 1 MB', async () => {
    const bomb = deflateRawSync(new Uint8Array(8_000_000))
    expect(bomb.length).toBeLessThan(10_000)
    expect(await decodeScenarioLink(forged(1, bomb))).toMatchObject({ problem: 'not a scenario' })
  })

  it.each([
    ['what is not deflated', forged(1, Uint8Array.of(255, 1, 2, 3)), 'not a scenario'],
    ['an empty payload, without a seed', forged(0, Uint8Array.of()), 'not a scenario'],
    ['a list that claims to be endless', forged(0, Uint8Array.of(7, 255, 255, 255, 127)), 'not a scenario'],
    ['a later engine', forged(0, Uint8Array.of(1, ENGINE_VERSION + 1)), 'newer version'],
    ['an unknown field', forged(0, Uint8Array.of(99)), 'newer version'],
    ['an unknown setting', forged(0, Uint8Array.of(5, 1, 99, 1)), 'newer version'],
    ['an unknown choice', forged(0, Uint8Array.of(5, 1, 15, 9)), 'newer version'],
    ['an unknown intervention', forged(0, Uint8Array.of(7, 1, 0, 99)), 'newer version'],
    ['a server that is not there', forged(0, Uint8Array.of(2, 1, 0, 0, 0, 7, 1, 0, 1, 7)), 'not a scenario'],
    ['a later tag', '#w2.AAAA', 'newer version'],
  ])('is rejected if it contains %s', async (_, link, problem) => {
    expect(await decodeScenarioLink(link)).toMatchObject({ ok: false, problem })
  })

  it('loads or fails with a readable message for any payload', async () => {
    const payloads = SCENARIO_LIBRARY.map(({ scenario }) => encodeScenarioBytes(scenario, 7))
    const change = fc.tuple(fc.nat(), fc.constantFrom(0, 1, 2, 99, 127, 128, 255))
    const damaged = fc
      .tuple(fc.constantFrom(...payloads), fc.array(change, { minLength: 1, maxLength: 4 }))
      .map(([payload, changes]) => {
        const bytes = Uint8Array.from(payload)
        for (const [i, byte] of changes) bytes[i % bytes.length] = byte
        return bytes
      })
    await fc.assert(
      fc.property(fc.oneof(damaged, fc.uint8Array()), fc.boolean(), async (bytes, deflated) => {
        const opened = await decodeScenarioLink(
          deflated ? forged(1, deflateRawSync(bytes)) : forged(0, bytes),
        )
        if (!opened.ok) expect(opened.sentence).toMatch(/^This link [^\p{C}]{10,250}\.$/u)
      }),
      { seed: 1, numRuns: 500 },
    )
  })

  it('reports the scenario’s validation error', async () => {
    const link = forged(0, Uint8Array.of(2, 1, 0, 0, 0, 7, 1, 0, 1, 7))
    expect(await decodeScenarioLink(link)).toMatchObject({
      sentence: `This link does not contain a valid scenario. Script line 1: ${sourceText('noSuchServer', { server: 'S7', servers: 5 })}`,
    })
  })
})

describe('link length in characters', () => {
  /** Links use the platform's compressor. They are up to 1.5% longer with stock zlib than with the fork that Node bundles. */
  const COMPRESSOR_TOLERANCE = 1.015

  it.each(SCENARIO_LIBRARY.map(({ id, scenario }) => [id, scenario] as const))(
    '%s: at most 300 unless its script is long, and about 800 with its steps',
    { tags: 'slow' },
    async (_, scenario) => {
      const bare = await encodeScenarioLink({ ...scenario, steps: [] }, 0xdead_beef)
      expect(bare.length).toBeLessThanOrEqual(Math.max(300, 100 + 10 * scenario.script.length))
      const withSteps = await encodeScenarioLink(scenario, 0xdead_beef)
      expect(withSteps.length).toBeLessThanOrEqual(800 * COMPRESSOR_TOLERANCE)
    },
  )

  it('50 mixed interventions: at most 500', async () => {
    const kinds = [
      'Crash',
      'Restart',
      'TimeOut',
      'Isolate',
      'Heal',
      'Command',
      'Drop',
      'Pause',
      'Cut',
      'Delay',
    ]
    const script = Array.from({ length: 50 }, (_, i) => {
      const kind = kinds[i % kinds.length] as string
      const server = 1 + ((i * 3) % 5)
      const to = 1 + (server % 5)
      const message = { from: server, to, n: 1 + i, copy: 0 }
      const fields: Record<string, object> = {
        Heal: {},
        Command: { server: null, command: { kind: 'Put', key: 'xyz'[i % 3], value: `${i % 10}` } },
        Drop: { message },
        Cut: { from: server, to },
        Delay: { message, by: 20_000 },
      }
      return { at: i * 83_121 + ((i * 7919) % 1000), skip: 0, act: { kind, ...(fields[kind] ?? { server }) } }
    })
    const checked = validateScenario({ ...SCENARIO_LIBRARY[0]?.scenario, script })
    if (!checked.ok) throw new Error(checked.sentence)
    const link = await encodeScenarioLink(checked.scenario, 0xdead_beef)
    expect(link.length).toBeLessThanOrEqual(500)
  })

  it.each(BUG_IDS)(
    'breaking the rule %s adds at most 6, or 8 with a two-byte number',
    { tags: 'slow' },
    async (rule) => {
      const limit = BUG_TRAITS[rule].number < 128 ? 6 : 8
      for (const entry of SCENARIO_LIBRARY) {
        // Drop the steps, because how well their text compresses depends on the preceding bytes.
        const scenario = { ...entry.scenario, steps: [] }
        const broken = { ...scenario, settings: { ...scenario.settings, [rule]: true } }
        const link = await encodeScenarioLink(broken, 1)
        expect(link.length - (await encodeScenarioLink(scenario, 1)).length).toBeLessThanOrEqual(limit)
        expect(await decodeScenarioLink(link)).toEqual({ ok: true, scenario: broken, stateHash: 1 })
      }
    },
  )

  it('fits up to the budget and no further', () => {
    expect([
      fitsShareUrlLimit('x'.repeat(MAX_SHARE_URL_LENGTH)),
      fitsShareUrlLimit('x'.repeat(MAX_SHARE_URL_LENGTH + 1)),
    ]).toEqual([true, false])
  })
})

test('the defaults that links omit never change (bump the link version instead)', () => {
  expect(BASIC_CLUSTER_SETTINGS).toEqual({
    electionTimeoutMin: 150_000,
    electionTimeoutMax: 300_000,
    heartbeatInterval: 50_000,
    rpcTimeout: 80_000,
    maxEntries: 10,
    backUp: 'term',
    latencyMin: 10_000,
    latencyMax: 20_000,
    loss: 0,
    duplicate: 0,
    reorder: 0,
    clientRate: 0,
    clientTimeout: 250_000,
    clientBackoff: 60_000,
    clientPatience: 10_000_000,
    noOp: false,
    preVote: false,
    checkQuorum: false,
    snapshotAt: 0,
    snapshotChunk: 0,
    membership: 'single',
    changeAfterOwnEntry: true,
    catchUp: true,
    sessions: false,
    mostSessions: 8,
    reads: 'log',
    followerReads: 'off',
    batchDelay: 0,
    pipeline: 0,
    parallelWrite: false,
    diskLatency: 0,
    heartbeatsBypassDisk: false,
    replyBeforeFsync: false,
    flushDelay: 1_000_000,
    retainedEntries: 0,
    ...Object.fromEntries(BUG_IDS.map((rule) => [rule, false])),
  })
})

test('the replay mismatch warning includes the time', () => {
  expect(describeSharedReplayMismatch(micros(1_234_500))).toContain('1234.5 ms')
})
