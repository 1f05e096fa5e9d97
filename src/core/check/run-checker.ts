import { isKeyValueCommand, type KeyValueCommand } from '../raft/model/commands.ts'
import type { Client, ClientOperation } from '../simulation/cluster/clients.ts'
import type { World } from '../simulation/world.ts'
import type { CommittedLog } from './committed-log.ts'
import { LinearizabilityChecker, type LinearizabilityCheckpoint } from './linearizability/checker.ts'
import type { LinearizabilityEvidence } from './linearizability/evidence.ts'
import type { NonFatalCheckerFinding, RepeatedWrite, SafetyViolation } from './properties.ts'
import { SafetyChecker, type SafetyCheckerCheckpoint } from './safety-checker.ts'

/** The saved state of a `RunChecker`, for rolling back with `restore` when a run is rewound. */
export interface RunCheckerCheckpoint {
  readonly servers: SafetyCheckerCheckpoint
  readonly clients: LinearizabilityCheckpoint
}

/**
 * Checks a simulated run after every event: the safety properties on the servers, and linearizability on the
 * clients.
 */
export class RunChecker {
  /** A violation in the initial state, or `null`. */
  readonly initialViolation: SafetyViolation | null
  /** The findings of the last event that do not stop the run, such as a double vote. */
  findings: readonly NonFatalCheckerFinding[] = []
  private readonly servers: SafetyChecker
  private readonly clients: ClientChecker

  constructor(world: World) {
    this.servers = new SafetyChecker(world)
    this.clients = new ClientChecker(world, this.servers.committedLog)
    this.initialViolation = this.servers.initialViolation
  }

  /** Checks the event just executed. Returns the first fatal violation, or `null`. The others go in `findings`. */
  afterEvent(world: World): SafetyViolation | null {
    const violation = this.servers.afterEvent(world)
    const { findings } = this.servers
    const clientFindings = this.clients.afterEvent(world)
    this.findings = clientFindings.length === 0 ? findings : [...findings, ...clientFindings]
    return violation
  }

  /** Saves the checker's state for `restore`. Call it whenever the world is snapshotted. */
  checkpoint(): RunCheckerCheckpoint {
    return { servers: this.servers.checkpoint(), clients: this.clients.checkpoint() }
  }

  /** Rolls back to a checkpoint. `world` must already be restored to the same position. */
  restore({ servers, clients }: RunCheckerCheckpoint, world: World): void {
    this.findings = []
    this.servers.restore(servers, world)
    this.clients.restore(clients, world)
  }
}

/** A client's state as of the previous event. */
interface ObservedClient {
  /** The serial number of the client's last request, or 0 if there is none. Serial numbers count from 1. */
  lastSerial: number
  /** The serial number of the client's last completed operation, or 0 if there is none. */
  lastDoneSerial: number
}

/** The event index of a world in which nothing has happened yet. */
const BEFORE_FIRST_EVENT = -1

/** Stands for the client of a command that is in the servers' logs from the start, and that nobody sent. */
const NO_CLIENT = null

/** Feeds the simulated clients' requests and responses to a `LinearizabilityChecker`. */
class ClientChecker {
  /** The store keys that have been reported as undecided, because the linearizability checker gave up on them. */
  private undecidedKeys: readonly string[] = []
  private readonly checker = new LinearizabilityChecker()
  private readonly committedLog: CommittedLog
  private observed: readonly ObservedClient[]

  constructor(world: World, committedLog: CommittedLog) {
    this.committedLog = committedLog
    this.observed = world.clients.map(() => ({ lastSerial: 0, lastDoneSerial: 0 }))
    this.recordInitialLogs(world)
  }

  /** Checks the client activity of the event just executed. Returns new violations and newly undecided keys. */
  afterEvent(world: World): readonly NonFatalCheckerFinding[] {
    let findings = NO_FINDINGS
    for (let i = 0; i < world.clients.length; i++) {
      const client = world.clients[i] as Client
      const observed = this.observed[i] as ObservedClient
      if (client.lastSerial > observed.lastSerial) this.recordInvocations(client, observed, world)
      if (getLastDoneSerial(client) !== observed.lastDoneSerial)
        findings = [...findings, ...this.recordCompletions(client, observed, world)]
    }
    return findings
  }

  checkpoint(): LinearizabilityCheckpoint {
    return this.checker.checkpoint()
  }

  /** Rolls back to a checkpoint. `world` must already be restored to the same position. */
  restore(checkpoint: LinearizabilityCheckpoint, world: World): void {
    this.checker.restore(checkpoint)
    this.undecidedKeys = this.stillUndecided()
    this.observed = world.clients.map((client) => ({
      lastSerial: client.lastSerial,
      lastDoneSerial: getLastDoneSerial(client),
    }))
  }

  /** Records the commands in the initial logs as never-answered operations, which may or may not take effect. */
  private recordInitialLogs({ setup: { initial }, now }: World): void {
    const recordedEntries = new Set<string>()
    let serial = 0
    for (const { log } of initial ?? [])
      for (const [i, { term, command }] of log.entries()) {
        // Entries with the same index and term are copies of one command.
        const entryId = `${i} ${term}`
        if (recordedEntries.has(entryId)) continue
        recordedEntries.add(entryId)
        this.checker.invoke(NO_CLIENT, ++serial, command, BEFORE_FIRST_EVENT, now)
        this.checker.abandon(NO_CLIENT, serial)
      }
  }

  private recordInvocations(client: Client, observed: ObservedClient, { event, now }: World): void {
    for (const { serial, command } of client.pending)
      if (serial > observed.lastSerial && isKeyValueCommand(command))
        this.checker.invoke(client.id, serial, command, event, now)
    observed.lastSerial = client.lastSerial
  }

  private recordCompletions(
    client: Client,
    observed: ObservedClient,
    world: World,
  ): NonFatalCheckerFinding[] {
    const { done } = client
    const firstNew = done.findLastIndex(({ serial }) => serial === observed.lastDoneSerial) + 1
    observed.lastDoneSerial = getLastDoneSerial(client)
    const findings: NonFatalCheckerFinding[] = []
    for (let i = firstNew; i < done.length; i++) {
      const operation = done[i] as ClientOperation
      const { serial, command, result, state } = operation
      if (!isKeyValueCommand(command)) continue
      if (state !== 'answered' || result === null) this.checker.abandon(client.id, serial)
      else findings.push(...this.checkResponse(client, operation, command, world))
    }
    return findings
  }

  /** Checks one response. Returns a violation, a finding that the checker gave up on the key, or nothing. */
  private checkResponse(
    client: Client,
    operation: ClientOperation,
    { key }: KeyValueCommand,
    { event, now: at }: World,
  ): NonFatalCheckerFinding[] {
    const { serial, result } = operation
    if (result === null) return []
    // Find the server that answered. A follower that served a read is named in the operation. Any other answer came
    // from the client's current leader. Failing that, use the server to which the client last sent the request.
    const server = operation.follower ?? client.leader ?? operation.server
    const evidence = this.checker.answer(client.id, serial, result, event, at)
    if (evidence !== null) {
      const repeated = this.findRepeatToBlame(evidence)
      return [
        { kind: 'Linearizability', at, event, servers: [server], evidence, ...(repeated && { repeated }) },
      ]
    }
    if (this.checker.isDecidable(key) || this.undecidedKeys.includes(key)) return []
    this.undecidedKeys = [...this.undecidedKeys, key]
    return [{ kind: 'UndecidedKey', at, event, key }]
  }

  /**
   * Finds a write that was applied again after the conflicting operations began, and whose repetition accounts
   * for the responses. If it takes several such writes, returns the last one that is needed.
   */
  private findRepeatToBlame(evidence: LinearizabilityEvidence): RepeatedWrite | null {
    const { key, operations: conflicting, operation: failing } = evidence
    const firstEvent = (conflicting[0] ?? failing).invoked.event
    const repeats = this.committedLog.listRepeatedWrites(key, firstEvent)
    const isExplainedByFirst = (count: number) =>
      this.checker.isLinearizableWithRepeats(key, repeats.slice(0, count))
    if (repeats.length === 0 || !isExplainedByFirst(repeats.length)) return null
    // Drop repeats from the end for as long as the remaining ones still explain the responses.
    let neededCount = repeats.length
    while (neededCount > 1 && isExplainedByFirst(neededCount - 1)) neededCount--
    return repeats[neededCount - 1] ?? null
  }

  private stillUndecided(): readonly string[] {
    return this.undecidedKeys.filter((key) => !this.checker.isDecidable(key))
  }
}

const NO_FINDINGS: readonly NonFatalCheckerFinding[] = []

/** Returns the serial number of the client's last finished operation, or 0 if there is none. */
const getLastDoneSerial = ({ done }: Client): number =>
  // The length check avoids a slow out-of-bounds read.
  done.length === 0 ? 0 : (done[done.length - 1] as ClientOperation).serial
