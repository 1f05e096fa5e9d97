import { dequal } from 'dequal'
import { countLeadingMatches } from '../../base/count-while.ts'
import { NEVER } from '../../base/ids.ts'
import type { Host } from '../cluster/host.ts'
import type { InFlightMessage } from '../cluster/network.ts'
import { findSides, type Sides } from '../cluster/partition.ts'
import type { Fact, MessageLossReason, OutcomeFact } from '../model/facts.ts'
import { findMinority } from '../observations/minorities.ts'
import type { World } from '../world.ts'
import { noteErasedMajority } from './erasures.ts'
import { buildMessageOutcome, plannedMessageOutcome, toMessageRecord } from './message-records.ts'
import { recordMessage } from './message-significance.ts'
import { type ExecutedEvent, factImportance } from './notable-events.ts'
import { findArrival, findLostRequest } from './outcomes.ts'
import { type FactRecord, type MessageOutcome, RunRecords, type ServerStatusChange } from './records.ts'
import { noteOutdatedSnapshot, noteRetryAfterDrop, noteStartOfTransfer } from './retries.ts'

/**
 * Records the messages, facts and server status changes of a running simulation. The history calls it as events run. An
 * intervention can change what happens to a message that is already recorded.
 */
export class RunRecorder extends RunRecords {
  /** The index of the next event to record. */
  end: number
  /** The latest status of each server, indexed by ID. */
  private latestStatuses: (ServerStatusChange | undefined)[] = []
  /** The groups into which the network was partitioned after the last recorded event. */
  private sides: Sides
  /** The edits of election timers that have not been reset since. */
  private timerEdits: FactRecord[] = []
  /** Serial numbers of messages whose outcome changed after they were recorded. The consumer clears this set. */
  readonly changed = new Set<number>()

  /** Starts recording at the world's current event. `initialFacts` carries over facts from before that event. */
  constructor(world: World, initialFacts: readonly FactRecord[], minRetained: number) {
    super(minRetained)
    this.completeFromEvent = world.eventCount
    this.end = world.eventCount
    this.sides = findWorldSides(world)
    this.facts.push(...initialFacts)
    this.messages.push(...listUndeliveredMessages(world).map((flight) => recordMessage(flight, world)))
    this.recordStatusChanges(world)
  }

  /** Records a fact of the current event unless it is routine. First adds the details that need earlier records. */
  recordFact(reported: Fact, { event, at, cause, trigger }: ExecutedEvent, world: World): void {
    const fact = this.addDetailsFromHistory(reported, world)
    if (factImportance(fact) === 'quiet') return
    const record = noteMinority({ event, at, cause, fact }, world)
    if (fact.kind === 'TimerEdited' && !fact.wasDue) this.timerEdits.push(record)
    const isIntervention = trigger.kind === 'Act'
    this.facts.push(isIntervention ? this.noteChangeOfSides(record, world) : record)
  }

  /**
   * Marks the erasure of an entry that was stored on a majority, outdated snapshots, and the retries worth telling.
   * Any other fact is returned unchanged.
   */
  private addDetailsFromHistory(fact: Fact, world: World): Fact {
    if (fact.kind === 'EntriesErased') return noteErasedMajority(fact, this.facts, world)
    if (fact.kind === 'SnapshotSent') return noteStartOfTransfer(fact, this.messages, world)
    if (fact.kind === 'SnapshotInstalled') return noteOutdatedSnapshot(fact, world)
    return noteRetryAfterDrop(fact, this.messages, world)
  }

  /** Adds `sidesBefore` to the record of an intervention that has begun, changed or ended a partition. */
  private noteChangeOfSides(record: FactRecord, world: World): FactRecord {
    const sidesBefore = this.sides
    this.sides = findWorldSides(world)
    return dequal(this.sides, sidesBefore) ? record : { ...record, sidesBefore }
  }

  /** Records a message that has just been sent, with the outcome that is planned for it. */
  recordSentMessage(flight: InFlightMessage, world: World): void {
    this.messages.push(recordMessage(flight, world))
  }

  /** Records a message's actual outcome. `lossReason` is `null` if it was delivered. */
  recordMessageOutcome(flight: InFlightMessage, lossReason: MessageLossReason | null, world: World): void {
    this.updateOutcome(flight, buildMessageOutcome(flight, world.now, lossReason))
    if (lossReason !== null) this.recordOutcome(findLostRequest(flight, lossReason, world), flight, world)
  }

  /** Records what a message has meant for an action of the user's, ahead of the other facts of the current event. */
  private recordOutcome(fact: OutcomeFact | null, { sentIn }: InFlightMessage, { event, now }: World): void {
    if (fact === null) return
    const index = countLeadingMatches(this.facts, (record) => record.event < event)
    this.facts.splice(index, 0, { event, at: now, cause: sentIn, fact })
  }

  private recordDelivery(flight: InFlightMessage, world: World): void {
    const { message, serial, id } = flight
    const isUnplanned = id.copy > 0 || this.message(serial)?.plannedEndsAt !== world.now
    if (isUnplanned) this.recordOutcome(findArrival(flight, world), flight, world)
    if (message.kind === 'AppendEntries' && this.timerEdits.some((edit) => !isTimerEditInEffect(edit, world)))
      this.recordOutcome(
        { kind: 'EditedTimerReset', server: message.to, leader: message.from },
        flight,
        world,
      )
  }

  /** Refreshes the outcomes of all undelivered messages after an intervention. */
  refreshUndeliveredMessages(world: World): void {
    for (const flight of listUndeliveredMessages(world)) {
      this.updateOutcome(flight, plannedMessageOutcome(flight))
      this.updateTone(flight)
    }
  }

  /** Finishes recording the current event, given the message that it has delivered, if any. */
  finishEvent(world: World, delivered: InFlightMessage | undefined): void {
    if (delivered !== undefined) this.recordDelivery(delivered, world)
    this.timerEdits = this.timerEdits.filter((edit) => isTimerEditInEffect(edit, world))
    this.recordStatusChanges(world)
    this.end = world.eventCount
    this.evictOldest()
  }

  /** Discards the records after the world's current event, once the world has been rewound. */
  rewindTo(world: World): void {
    this.end = world.eventCount
    this.truncateFrom(this.end)
    this.sides = findWorldSides(world)
    this.timerEdits = this.facts.filter((record) => isTimerEditInEffect(record, world))
    this.latestStatuses = []
    for (const status of this.statusChanges) this.latestStatuses[status.server] = status
    this.refreshUndeliveredMessages(world)
  }

  private updateOutcome({ serial }: InFlightMessage, outcome: MessageOutcome): void {
    const index = this.indexOfMessage(serial)
    const old = this.messages[index]
    if (old === undefined || isSameOutcome(old, outcome)) return
    this.messages[index] = { ...old, ...outcome }
    this.changed.add(serial)
  }

  /**
   * Updates a message's display category. By editing a message in flight, the user can turn a refusal into an
   * acceptance, or a heartbeat into a request with entries.
   */
  private updateTone(flight: InFlightMessage): void {
    const index = this.indexOfMessage(flight.serial)
    const old = this.messages[index]
    const { tone, routine } = toMessageRecord(flight)
    if (old === undefined || (old.tone === tone && old.routine === routine)) return
    this.messages[index] = { ...old, tone, routine }
    this.changed.add(flight.serial)
  }

  /** Records each server whose role, term or process state differs from its latest record. */
  private recordStatusChanges({ hosts, now: at, event }: World): void {
    for (const host of hosts) {
      const state = getProcessState(host)
      const { role, currentTerm: term, id: server, votedFor, electionDue } = host.server
      const old = this.latestStatuses[server]
      if (old !== undefined && old.role === role && old.term === term && old.state === state) continue
      const { electionSetIn } = host
      const resetsTimer = electionSetIn === event && electionDue !== NEVER
      const status: ServerStatusChange = { event, at, server, role, term, state, votedFor, resetsTimer }
      this.statusChanges.push(status)
      this.latestStatuses[server] = status
    }
  }
}

const isTimerEditInEffect = ({ fact, event }: FactRecord, world: World): boolean =>
  fact.kind === 'TimerEdited' && world.hostOf(fact.server)?.electionSetIn === event

/** Adds `minority` to the record of a campaign that too few servers can hear. */
function noteMinority(record: FactRecord, world: World): FactRecord {
  const { fact } = record
  if (fact.kind !== 'BecameCandidate' && fact.kind !== 'PreVoteStarted') return record
  const minority = findMinority(fact.server, world)
  return minority === null ? record : { ...record, minority }
}

function getProcessState({ up, paused }: Host): ServerStatusChange['state'] {
  if (!up) return 'down'
  return paused ? 'paused' : 'up'
}

const findWorldSides = (world: World): Sides =>
  findSides(world.ids(), (from, to) => world.network.isCut(from, to))

/** Returns the messages that are in flight or queued at paused servers, in sending order. */
function listUndeliveredMessages({ network, hosts }: World): InFlightMessage[] {
  const flights = [...network.inFlight.all(), ...hosts.flatMap(({ inbox }) => inbox)]
  return flights.sort((a, b) => a.serial - b.serial)
}

/** Whether two outcomes agree on when the trip ends, why the message is lost, and how far along its link it gets. */
const isSameOutcome = (a: MessageOutcome, b: MessageOutcome): boolean =>
  a.endsAt === b.endsAt && a.lossReason === b.lossReason && a.place === b.place
