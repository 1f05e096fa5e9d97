// @module-tag long/verdicts

// Checks what the ring claims against a second simulation of the same run. The oracle reads only the servers'
// state and the messages, never the facts that the scene is built from.

import { expect, test } from 'vitest'
import { DEMONSTRATION_RUNS } from '#content/algorithm/demonstrations/testing/demonstration-runs.ts'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { isServer, type ServerId } from '#core/base/ids.ts'
import { byTestSize } from '#core/base/testing/test-size.ts'
import { lastIndex, lastTerm } from '#core/raft/model/log.ts'
import type { Message, PreVote, RequestVote } from '#core/raft/model/messages.ts'
import { copyServer, currentConfiguration, type Server } from '#core/raft/model/server.ts'
import { ELECTION_BUG_TEXT } from '#core/scenario/bugs/elections.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import { isEditKind } from '#core/simulation/model/intervention-schemas.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import { World } from '#core/simulation/world.ts'
import {
  createEditedScenario,
  createRandomScenario,
  getLibraryScenario,
  stepThrough,
} from '../testing/ring-runs.ts'
import { listCards } from './decision-cards.ts'
import type { Label, LabelPart } from './label.ts'
import { listMessageLabels, listRoutineLabels } from './message-labels.ts'
import { buildRingScene } from './ring-scene.ts'
import type { RingScene } from './shapes.ts'

/** Large enough for every card to have its longest form, unless a partition confines it to a narrow side. */
const PANE = { width: 2400, height: 1800 }

/** Writes a label as text, with each entry's term in brackets. */
const read = (label: Label | undefined): string => readParts(label?.rows.flat() ?? [])

const readParts = (parts: readonly LabelPart[]): string =>
  parts
    .flatMap((part) =>
      'text' in part ? part.text : part.kind === 'entry' ? `[${part.term}]${part.label}` : [],
    )
    .join(' ')

const DIFFERENCES = {
  term: ['older last term', 'newer last term'],
  index: ['shorter log', 'longer log'],
} as const

/** Works out by Figure 2 how a voter answers, unless it still hears a leader. */
function decide(voter: Server, request: RequestVote | PreVote, { voteInOldTerm, voteTwice }: Settings) {
  const { term, from, lastLogIndex, lastLogTerm } = request
  const { currentTerm, votedFor, log } = voter
  if (term < currentTerm && !(voteInOldTerm && votedFor === null))
    return {
      kind: 'stale',
      card: `term [${term}] < [${currentTerm}]`,
      reply: `S${from}’s term is stale`,
    }
  const isTaken = term === currentTerm && votedFor !== null && votedFor !== from
  if (isTaken && voteTwice) return { kind: 'second vote', card: 'breaks a rule', reply: null }
  if (isTaken)
    return {
      kind: 'taken',
      card: `no vote for S${from} I voted for ${votedFor === voter.id ? 'myself' : `S${votedFor}`}`,
      reply: 'already voted',
    }
  const order = Math.sign(lastLogTerm - lastTerm(log)) || Math.sign(lastLogIndex - lastIndex(log))
  const isByTerm = lastLogTerm !== lastTerm(log) && lastLogIndex > 0 && lastIndex(log) > 0
  const kind = order === 0 ? 'as up-to-date' : DIFFERENCES[isByTerm ? 'term' : 'index'][order < 0 ? 0 : 1]
  const terms = `last term [${lastLogTerm}] ${isByTerm ? '<=>'[order + 1] : '='} [${lastTerm(log)}]`
  const lengths = `length ${lastLogIndex} ${'<=>'[order + 1]} ${lastIndex(log)}`
  const compared = `S${from}’s log vs. mine ${isByTerm ? terms : `${terms} ${lengths}`}`
  const reason =
    lastLogIndex === 0 ? `S${from}’s log is empty` : lastIndex(log) === 0 ? 'my log is empty' : compared
  const verdict = `S${from}’s log is ${order < 0 ? 'behind' : 'up-to-date'}`
  const card =
    lastLogIndex + lastIndex(log) === 0
      ? `no other vote in term ${Math.max(term, currentTerm)} can vote for S${from}`
      : `${reason} ${verdict}`
  return { kind, card, reply: order < 0 ? verdict : null }
}

/** Follows a run, and checks the scene after each event. */
class RingOracle {
  private readonly world: World
  private readonly seen: Set<string>
  /** The cards that the decisions so far called for. The ring may leave out one that it has just shown. */
  private readonly cards = new Set<string>()
  /** The reasons for which each voter has refused each candidate, by `voter candidate term`. */
  private readonly reasons = new Map<string, Set<string | null>>()
  /** The voters whose votes each candidate has received, by `candidate term`. */
  private readonly votes = new Map<string, Set<ServerId>>()

  constructor(scenario: Scenario, seen: Set<string>) {
    this.world = new World(scenario)
    this.seen = seen
  }

  step(scene: RingScene, labelsOf: (serial: number) => readonly Label[]): void {
    const { world } = this
    const before = world.hosts.map(({ server }) => copyServer(server))
    const [next, interventionCount] = [world.network.inFlight.peek(), world.interventionCount]
    world.advance()
    const hasLanded = next?.lossReason === null && !world.network.inFlight.all().includes(next)
    const host = next && isServer(next.message.to) ? world.hostOf(next.message.to) : undefined
    const wasHandled = hasLanded && interventionCount === world.interventionCount && host?.up && !host.paused
    const receiver = host && before[host.id - 1]
    // An edit can lower a term, so that a server stands in it again.
    for (const [i, { id, server }] of world.hosts.entries())
      if (server.currentTerm > (before[i]?.currentTerm ?? 0)) this.votes.delete(`${id} ${server.currentTerm}`)
    if (wasHandled && receiver) this.checkArrival(next.message, receiver, scene)
    for (const [i, { server, up }] of world.hosts.entries()) this.checkServer(server, up, before[i], scene)
    this.checkMessages(scene, labelsOf)
  }

  private checkArrival(message: Message, was: Server, scene: RingScene): void {
    const card = scene.decisions.find(({ server }) => server === was.id)?.label
    const { server } = this.world.hosts[was.id - 1] as World['hosts'][number]
    if (message.kind === 'RequestVoteReply' && message.voteGranted && message.term === was.currentTerm)
      addTo(this.votes, `${was.id} ${message.requestTerm}`, message.from)
    if (message.kind === 'RequestVoteReply' && message.voteGranted && this.world.settings.countLateVotes)
      addTo(this.votes, `${was.id} ${was.currentTerm}`, message.from)
    const stepsDown =
      was.role === 'leader' && server.currentTerm !== was.currentTerm && server.role === 'follower'
    if (stepsDown) {
      expect(read(card)).toBe(`term [${was.currentTerm}] < [${server.currentTerm}] steps down`)
      this.seen.add('steps down')
    }
    if (message.kind === 'PreVoteReply' && was.role === 'pre-candidate' && server.role === 'candidate')
      this.checkPreVoteWon(was, message.from, card)
    if (message.kind !== 'RequestVote' && message.kind !== 'PreVote') return
    const key = `${was.id} ${message.from} ${message.term}`
    const { preVote, checkQuorum, reads } = this.world.settings
    // A voter that disregards a request stays as it was, which a granted vote or a new term would not.
    const mayHearLeader =
      (preVote || checkQuorum || reads === 'lease') &&
      server.currentTerm === was.currentTerm &&
      server.votedFor === was.votedFor
    const expected = decide(was, message, this.world.settings)
    addTo(this.reasons, key, expected.reply)
    if (mayHearLeader) addTo(this.reasons, key, 'has a leader')
    const isRepeat = this.cards.has(expected.card)
    this.cards.add(expected.card)
    // Granting the same vote again decides nothing.
    if (stepsDown || (was.votedFor === message.from && was.currentTerm === message.term)) return
    if (card === undefined) return expect(isRepeat || mayHearLeader).toBe(true)
    if (mayHearLeader && was.role === 'leader' && read(card) === 'I am the leader refused') return
    expect(read(card)).not.toContain(`hears S${was.id}`)
    if (mayHearLeader && read(card).endsWith('has a leader')) return void this.seen.add('has a leader')
    if (read(card).endsWith('breaks a rule')) return
    if (read(card).endsWith('votes anyway')) return expect(expected.reply).not.toBeNull()
    expect(read(card)).toContain(expected.card)
    expect(card).toMatchObject({
      color: expected.reply === null ? 'granted' : 'refused',
      isHypothetical: message.kind === 'PreVote',
    })
    this.seen.add(expected.kind)
  }

  private checkPreVoteWon(was: Server, voter: ServerId, card: Label | undefined): void {
    const { voters, next } = currentConfiguration(was)
    const agrees = (id: ServerId) =>
      id === was.id || id === voter || was.peers.some((peer) => peer.id === id && peer.vote === 'granted')
    const isMajority = [voters, next ?? voters].every((set) => 2 * set.filter(agrees).length > set.length)
    if (!read(card).startsWith('a majority')) return
    expect(isMajority).toBe(true)
    this.seen.add('pre-vote won')
  }

  private checkServer(server: Server, isUp: boolean, was: Server | undefined, scene: RingScene): void {
    const { id, role, currentTerm, durableTerm } = server
    const { crown, status } = scene.servers[id - 1] as RingScene['servers'][number]
    const leads = isUp && role === 'leader'
    expect(crown?.kind === 'worn').toBe(leads)
    if (was?.role === 'leader' && !leads && crown?.kind !== 'offered') expect(crown?.kind).toBe('fallen')
    const tallies = status?.label.rows.flat().flatMap((part) => (part.kind === 'tally' ? part.tally : []))
    const { voters, next } = currentConfiguration(server)
    const expectTallies = (agrees: (voter: ServerId) => boolean, kind: string) => {
      const sets = next === null ? [voters] : [voters, next]
      expect(tallies).toMatchObject(
        sets.map((set) => ({
          voters: set.length,
          granted: set.filter(agrees).length,
          needed: (set.length >> 1) + 1,
        })),
      )
      this.seen.add(next === null ? kind : 'joint tally')
    }
    const hasVoted = (voter: ServerId) =>
      voter === id
        ? server.hasOwnVote && durableTerm === currentTerm
        : this.votes.get(`${id} ${currentTerm}`)?.has(voter) === true
    const pendingRead = leads ? server.reads.find(({ index }) => index !== null) : undefined
    const acked = (voter: ServerId) => server.peers.find((peer) => peer.id === voter)?.ackedRpc ?? Infinity
    if (isUp && role === 'candidate') expectTallies(hasVoted, 'votes')
    else if (pendingRead !== undefined)
      expectTallies((voter) => acked(voter) > pendingRead.afterRpcId, 'read')
    else if (leads && was?.role === 'candidate') expectTallies(hasVoted, 'victory')
    else if (leads && /votes? wins?/.test(read(status?.label))) expectTallies(hasVoted, 'victory')
    else if (role === 'follower') expect(tallies ?? []).toEqual([])
  }

  private checkMessages(scene: RingScene, labelsOf: (serial: number) => readonly Label[]): void {
    const flights = [...this.world.network.inFlight.all(), ...this.world.hosts.flatMap(({ inbox }) => inbox)]
    const serials = (list: readonly { serial: number }[]) => list.map(({ serial }) => serial).sort()
    expect(serials(scene.messages.map(({ flight }) => flight))).toEqual(serials(flights))
    const { setup, interventionCount } = this.world
    const delayed = setup.script
      .slice(0, interventionCount)
      .flatMap(({ act }) => (act.kind === 'Delay' ? act.message : []))
    const held = scene.messages.filter(({ isHeld }) => isHeld).map(({ flight }) => flight)
    expect(delayed).toEqual(expect.arrayContaining(held.map(({ id }) => id)))
    for (const { message, serial } of flights) {
      const labels = labelsOf(serial)
      const drawn = scene.messages.find(({ flight }) => flight.serial === serial)?.label
      const isQuestion = (part: LabelPart) => 'text' in part && part.text.endsWith('?')
      // The shortest form has no room to say what a question is about.
      expect(labels.at(-1)?.rows.flat().filter(isQuestion) ?? []).toEqual([])
      // A number without a word or a command beside it could be a term or an index.
      expect(
        labels.map(read).filter((text) => /^(\[\d+\] ?)+$/.test(text)),
        'bare numbers',
      ).toEqual([])
      // A routine message has a label only while it is held.
      const heldLabels = held.filter((flight) => flight.serial === serial).flatMap(listRoutineLabels)
      if (drawn != null) expect(labels.length > 0 ? labels : heldLabels).toContainEqual(drawn)
      if (message.kind === 'AppendEntries' && message.entries.length > 0) {
        const parts = labels[0]?.rows.flat() ?? []
        const terms = parts.flatMap((part) => ('term' in part ? part.term : []))
        const more = Number(parts.find((part) => part.kind === 'pill')?.text ?? 0)
        expect(terms).toEqual(message.entries.slice(0, message.entries.length - more).map(({ term }) => term))
        this.seen.add('entries')
      }
      // A reply that an edit has turned into a refusal has no reason.
      const hasReason =
        read(labels[0]) !== 'refused' || !this.world.setup.script.some(({ act }) => isEditKind(act.kind))
      if (
        (message.kind === 'RequestVoteReply' || message.kind === 'PreVoteReply') &&
        !message.voteGranted &&
        hasReason
      )
        expect(this.reasons.get(`${message.from} ${message.to} ${message.requestTerm}`)).toContain(
          read(labels[0]),
        )
      if (message.kind === 'AppendEntriesReply' && read(labels[0]).startsWith('has'))
        expect([message.success, read(labels[0])]).toEqual([true, `has #${message.lastNewEntryIndex}`])
    }
  }
}

function addTo<T>(map: Map<string, Set<T>>, key: string, value: T): void {
  map.set(key, (map.get(key) ?? new Set<T>()).add(value))
}

/** Rewrites an outcome without the sender's name, as a short card may. */
const abbreviate = (row: string): string =>
  row.replace(/^S\d’s term is stale$/, 'stale term').replace(/^S\d’s (log is up-to-date)$/, '$1')

/**
 * Checks that shortening a card keeps its meaning. Each form has the color of the longest, and ends in the same reason
 * and outcome. A form with a single row keeps the deciding comparison, or the outcome if nothing was compared.
 */
function checkShortForms([longest, ...shortForms]: readonly Label[]): void {
  if (longest === undefined) return
  const readRows = ({ rows }: Label) => rows.map((row) => abbreviate(readParts(row)))
  const allRows = readRows(longest)
  const [reason = '', outcome] = allRows.slice(-2)
  const essentialRow = /[<=>]/.test(reason) ? reason : outcome
  for (const form of shortForms) {
    const rows = readRows(form)
    expect(form).toMatchObject({ color: longest.color, isHypothetical: longest.isHypothetical })
    expect(allRows).toEqual(expect.arrayContaining(rows))
    expect(rows.slice(-2)).toEqual(rows.length === 1 ? [essentialRow] : [reason, outcome])
  }
}

/** Replaces each card of one of `facts` with its longest form for the oracle. `checkShortForms` covers the others. */
function withLongestCards(scene: RingScene, facts: readonly FactRecord[]): RingScene {
  const decisions = scene.decisions.map((decision) => {
    const record = facts.findLast(({ fact }) => listCards(fact).includes(decision.label))
    return { ...decision, label: (record && listCards(record.fact)[0]) ?? decision.label }
  })
  return { ...scene, decisions }
}

/** @param quickEvents How many events to check at the quick size. */
function check(scenario: Scenario, seen: Set<string>, quickEvents = 60): void {
  const oracle = new RingOracle(scenario, seen)
  for (const moment of stepThrough(scenario, byTestSize({ quick: quickEvents, full: 200, long: 500 }))) {
    const scene = buildRingScene(moment, PANE)
    const context = { servers: moment.frame.servers, facts: moment.facts }
    const isPartitioned = scene.sides.length > 0
    const facts = moment.frame.lastEvent?.facts ?? []
    for (const fact of facts) checkShortForms(listCards(fact))
    oracle.step(isPartitioned ? withLongestCards(scene, moment.facts) : scene, (serial) =>
      scene.messages.flatMap(({ flight }) =>
        flight.serial === serial ? listMessageLabels(flight, context) : [],
      ),
    )
  }
}

/** Between them, these show every common kind of decision and tally within their first `eventCount` events. */
const VARIED_SCENARIOS = [
  { id: 'split-vote', eventCount: 40, shows: ['taken', 'votes', 'victory'] },
  { id: 'figure-7', eventCount: 30, shows: ['newer last term', 'older last term', 'shorter log'] },
  { id: 'minority-leader', eventCount: 185, shows: ['steps down'] },
  { id: 'stale-read-read-index', eventCount: 130, shows: ['read'] },
  { id: 'maintenance-transfer', eventCount: 100, shows: ['steps down'] },
  { id: 'disruptive-rejoin-pre-vote', eventCount: 20, shows: ['pre-vote won'] },
]

const SHORT_SCENARIOS = VARIED_SCENARIOS.filter(({ eventCount }) => eventCount <= 100)

test.for(byTestSize({ quick: SHORT_SCENARIOS, full: VARIED_SCENARIOS }))(
  'in $id, tallies, comparisons, reasons and entries agree with the simulation',
  { tags: 'sized' },
  ({ id, eventCount, shows }) => {
    const seen = new Set<string>()
    check(getLibraryScenario(id), seen, eventCount)
    expect([...seen]).toEqual(expect.arrayContaining(shows))
  },
)

const OTHER_SCENARIOS = SCENARIO_LIBRARY.map(({ id }) => id).filter((id) =>
  VARIED_SCENARIOS.every((varied) => varied.id !== id),
)

test.for(OTHER_SCENARIOS)('they agree in %s', { tags: 'slow' }, (id) => {
  expect.hasAssertions()
  check(getLibraryScenario(id), new Set())
})

const ELECTION_RUNS = DEMONSTRATION_RUNS.filter(({ key }) => key in ELECTION_BUG_TEXT)

test.for(ELECTION_RUNS)('they agree in the demonstration of $id', { tags: 'slow' }, ({ scenario }) => {
  expect.hasAssertions()
  check(scenario, new Set())
})

test.for([
  ['stale-read', ['asks no one reads at once']],
  ['stale-read-slow-clock', ['lease is valid reads at once']],
  ['stale-read-read-index', []],
] as const)('in %s, a read that nobody confirmed says what it relied on', ([id, expected]) => {
  const cards = Array.from(stepThrough(getLibraryScenario(id), 250))
    .filter(({ frame }) => frame.lastEvent?.facts.some(({ kind }) => kind === 'ReadAnswered'))
    .map((moment) => read(buildRingScene(moment, PANE).decisions[0]?.label))
  expect(cards.length).toBeGreaterThan(0)
  expect([...new Set(cards.filter((card) => card.endsWith('at once')))]).toEqual(expected)
})

test('a leader that refuses a pre-vote does not claim to hear itself', () => {
  const cards = Array.from(stepThrough(getLibraryScenario('replace-two-joint'), 250)).flatMap(({ frame }) =>
    (frame.lastEvent?.facts ?? [])
      .filter((fact) => fact.kind === 'PreVoteRefused' && frame.servers[fact.server - 1]?.role === 'leader')
      .map((fact) => read(listCards(fact)[0])),
  )
  expect(new Set(cards)).toEqual(new Set(['I am the leader refused']))
})

test('a leader that is cut off is seen asking each follower once to confirm a read', () => {
  const receivers = new Map<number, number>()
  for (const { frame, facts } of stepThrough(getLibraryScenario('stale-read-read-index'), 200))
    for (const flight of frame.inFlightMessages) {
      const [label] = listMessageLabels(flight, { servers: frame.servers, facts })
      if (flight.lossReason === 'Cut' && flight.message.from === 1 && read(label) === 'Still leader?')
        receivers.set(flight.serial, flight.message.to)
    }
  expect([...receivers.values()].sort()).toEqual([2, 3, 4, 5])
})

test('in random runs, they agree too', { tags: 'slow' }, () => {
  const seen = new Set<string>()
  const upTo = (count: number) => Array.from({ length: count }, (_, i) => i + 1)
  for (const seed of byTestSize({ full: upTo(16), long: upTo(400) })) check(createRandomScenario(seed), seen)
  expect([...seen]).toEqual(
    expect.arrayContaining(['as up-to-date', 'has a leader', 'entries', 'joint tally']),
  )
})

const EDIT_SEEDS = Array.from({ length: byTestSize({ full: 8, long: 400 }) }, (_, i) => i + 1)

test.for(EDIT_SEEDS)('after random edits with seed %i, they agree too', { tags: 'slow' }, (seed) => {
  expect.hasAssertions()
  check(createEditedScenario(seed), new Set())
})
