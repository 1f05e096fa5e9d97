import { type Micros, NEVER, type ServerId, type Term } from '../base/ids.ts'
import type { VoteRefusal } from '../raft/election-facts.ts'
import type { Message } from '../raft/messages.ts'
import type { Fact } from '../simulation/facts.ts'
import { setWake } from '../simulation/host.ts'
import type { Setup } from '../simulation/script.ts'
import type { Trace } from '../simulation/trace.ts'
import { World } from '../simulation/world.ts'
import type { WorldState } from '../simulation/world-state.ts'

/** How a server fares that starts an election at some moment, while no other server does. */
export interface Candidacy {
  readonly server: ServerId
  readonly wins: boolean
  /** Why it cannot start one, or need not; `null` if it did. */
  readonly instead: 'down' | 'paused' | 'leads' | 'waits' | null
  /** The other servers that voted for it in the election that decided. */
  readonly voters: readonly ServerId[]
  readonly refusals: readonly { readonly voter: ServerId; readonly why: VoteRefusal }[]
  /** The term that it won, or that it was last heard in. */
  readonly term: Term | null
}

/** A first try can fail because the others have voted in that term: the next term is another chance. */
const MOST_TIMEOUTS = 6
const MOST_EVENTS = 5_000

/** Makes each server start an election, in a future of its own, and tells how each comes out (§5.2, §5.4.1). */
export function whoCanWin(setup: Setup, from: WorldState): readonly Candidacy[] {
  return from.hosts.map(({ id }) => tryCandidate(setup, from, id))
}

function tryCandidate(setup: Setup, from: WorldState, id: ServerId): Candidacy {
  const host = from.hosts[id - 1]
  const instead = host?.up !== true ? 'down' : host.paused ? 'paused' : null
  if (instead !== null) return abstention(id, instead)
  if (host?.server.role === 'leader') return { ...abstention(id, 'leads'), wins: true }
  const timeOut = { at: from.now, skip: from.eventsNow, act: { kind: 'TimeOut', server: id } as const }
  const world = new World({ ...setup, script: [...setup.script.slice(0, from.scriptDone), timeOut] })
  world.restore(from)
  const ballots = new Ballots(id)
  world.trace = ballots
  const horizon = from.now + MOST_TIMEOUTS * from.settings.electionTimeoutMax
  for (let events = 0; events < MOST_EVENTS && !ballots.isDecided(world); events++) {
    silenceOthers(world, id)
    if (world.nextAt() > horizon || !world.advance()) break
  }
  return ballots.result()
}

const abstention = (server: ServerId, instead: Candidacy['instead']): Candidacy => ({
  server,
  wins: false,
  instead,
  voters: [],
  refusals: [],
  term: null,
})

/** The question is whether this server can win, not whether it is the fastest. */
function silenceOthers(world: World, id: ServerId): void {
  for (const host of world.hosts) {
    if (host.id === id || !host.up || host.paused || host.server.electionDue === NEVER) continue
    host.server.electionDue = NEVER as Micros
    setWake(host, world.now)
  }
}

/** Follows what becomes of one server's vote requests. */
class Ballots implements Trace {
  private readonly id: ServerId
  private term: Term | null = null
  private voters: ServerId[] = []
  private refusals: Candidacy['refusals'][number][] = []
  private wins = false
  private waits = false
  /** What the last whole election came to, in case the next is not over in time. */
  private before: Candidacy | null = null

  constructor(id: ServerId) {
    this.id = id
  }

  fact(fact: Fact): void {
    switch (fact.kind) {
      case 'BecameCandidate':
      case 'PreVoteStarted':
        if (fact.server === this.id) this.begin(fact.term)
        return
      case 'VoteGranted':
      case 'PreVoteGranted':
        if (fact.candidate === this.id && !this.voters.includes(fact.server)) this.voters.push(fact.server)
        return
      case 'VoteRefused':
      case 'PreVoteRefused':
        if (fact.candidate === this.id && this.refusals.every(({ voter }) => voter !== fact.server))
          this.refusals.push({ voter: fact.server, why: fact.why })
        return
      case 'BecameLeader':
        if (fact.server !== this.id) return
        this.wins = true
        this.voters = fact.voters.filter((voter) => voter !== this.id)
        return
      case 'NotStanding':
        if (fact.server === this.id) this.waits = true
    }
  }

  event(): void {}
  sent(): void {}
  ended(): void {}
  redirected(): void {}

  private begin(term: Term): void {
    if (this.voters.length + this.refusals.length > 0) this.before = this.result()
    this.term = term
    this.voters = []
    this.refusals = []
  }

  /** It has won, or so many logs are newer than its own that no later term can help it. */
  isDecided({ hosts, network }: World): boolean {
    const newer = this.refusals.filter(({ why }) => why.kind === 'LogBehind').length
    if (this.wins || this.waits) return true
    // A student who compares the logs must find the same servers, so all that are being asked have their say.
    return newer * 2 >= hosts.length && ![...network.flights.all()].some(({ message }) => this.asks(message))
  }

  private asks({ kind, from }: Message): boolean {
    return from === this.id && (kind === 'RequestVote' || kind === 'PreVote')
  }

  result(): Candidacy {
    const { id: server, wins, waits, voters, refusals, term } = this
    const isUnheard = voters.length + refusals.length === 0
    if (!wins && isUnheard && this.before !== null) return this.before
    return { server, wins, instead: waits ? 'waits' : null, voters, refusals, term }
  }
}
