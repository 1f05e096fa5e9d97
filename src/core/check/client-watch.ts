import type { KeyValueCommand } from '../raft/commands.ts'
import { isKeyValueCommand } from '../raft/commands.ts'
import type { Client, ClientOperation } from '../simulation/clients.ts'
import type { World } from '../simulation/world.ts'
import { LinearizabilityChecker, type LinearizabilityCheckpoint } from './linearizability-judge.ts'
import type { CheckerNote } from './properties.ts'

/** What was seen of one client. */
interface ObservedClient {
  lastSerial: number
  /** The serial of the latest of its operations that is over; 0 if none is. */
  lastDone: number
}

/** Judges, by what clients send and are answered and by nothing else, whether that could come from one store. */
export class ClientChecker {
  /** Keys that stay undecided. */
  private undecidedKeys: readonly string[] = []
  private readonly checker = new LinearizabilityChecker()
  private seen: readonly ObservedClient[]

  constructor(world: World) {
    this.seen = world.clients.map(() => ({ lastSerial: 0, lastDone: 0 }))
    this.recordInitialLogs(world)
  }

  /** To be called after every event. What there is to say of it. */
  afterEvent(world: World): readonly CheckerNote[] {
    let notes = NONE
    for (let i = 0; i < world.clients.length; i++) {
      const client = world.clients[i] as Client
      const seen = this.seen[i] as ObservedClient
      if (client.lastSerial > seen.lastSerial) this.recordInvocations(client, seen, world)
      if (lastDoneOf(client) !== seen.lastDone)
        notes = [...notes, ...this.recordCompletions(client, seen, world)]
    }
    return notes
  }

  checkpoint(): LinearizabilityCheckpoint {
    return this.checker.checkpoint()
  }

  /** Forgets all that was seen since the mark; `world` is back at that moment already. */
  restore(checkpoint: LinearizabilityCheckpoint, world: World): void {
    this.checker.restore(checkpoint)
    this.undecidedKeys = this.stillUndecided()
    this.seen = world.clients.map((client) => ({
      lastSerial: client.lastSerial,
      lastDone: lastDoneOf(client),
    }))
  }

  /** What is on the disks at the start may take effect later, or never: no client waits for it. */
  private recordInitialLogs({ setup: { initial }, now }: World): void {
    const known = new Set<string>()
    let serial = 0
    for (const { log } of initial ?? [])
      for (const [i, { term, command }] of log.entries()) {
        const name = `${i} ${term}`
        if (known.has(name)) continue
        known.add(name)
        this.checker.invoke(null, ++serial, command, -1, now)
        this.checker.abandon(null, serial)
      }
  }

  private recordInvocations(client: Client, seen: ObservedClient, { event, now }: World): void {
    for (const { serial, command } of client.open)
      if (serial > seen.lastSerial && isKeyValueCommand(command))
        this.checker.invoke(client.id, serial, command, event, now)
    seen.lastSerial = client.lastSerial
  }

  private recordCompletions(client: Client, seen: ObservedClient, world: World): CheckerNote[] {
    const { done } = client
    const from = done.findLastIndex(({ serial }) => serial === seen.lastDone) + 1
    seen.lastDone = lastDoneOf(client)
    const notes: CheckerNote[] = []
    for (let i = from; i < done.length; i++) {
      const operation = done[i] as ClientOperation
      const { serial, command, result, state } = operation
      if (!isKeyValueCommand(command)) continue
      if (state !== 'answered' || result === null) this.checker.abandon(client.id, serial)
      else notes.push(...this.answer(client, operation, command, world))
    }
    return notes
  }

  private answer(
    client: Client,
    operation: ClientOperation,
    { key }: KeyValueCommand,
    { event, now: at }: World,
  ): CheckerNote[] {
    const { serial, result } = operation
    if (result === null) return []
    // The client takes the server that answered for the leader (§8). It may have asked another one since.
    const server = client.leader ?? operation.server
    const evidence = this.checker.answer(client.id, serial, result, event, at)
    if (evidence !== null) return [{ kind: 'Linearizability', at, event, servers: [server], evidence }]
    if (this.checker.isDecidable(key) || this.undecidedKeys.includes(key)) return []
    this.undecidedKeys = [...this.undecidedKeys, key]
    return [{ kind: 'Untold', at, event, key }]
  }

  private stillUndecided(): readonly string[] {
    return this.undecidedKeys.filter((key) => !this.checker.isDecidable(key))
  }
}

const NONE: readonly CheckerNote[] = []

/** Asked after every event, of clients that mostly have none: an index of −1 would be slow. */
const lastDoneOf = ({ done }: Client): number =>
  done.length === 0 ? 0 : (done[done.length - 1] as ClientOperation).serial
