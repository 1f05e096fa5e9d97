import { type LogIndex, logIndex, term } from '../../../core/base/ids.ts'
import { emptyLog } from '../../../core/raft/model/log.ts'
import type { TraceServerState, TraceVote } from '../event.ts'
import type { ParsedTraceLine } from '../parsed-line.ts'
import type { TraceLogBuilder } from './log-builder.ts'

/** The logging conventions of the traced implementation, learned while parsing. */
export interface TraceLoggingConventions {
  /** Whether changes to votedFor are logged. */
  tellsVotes: boolean
  /** Whether the snapshot accompanies every log, so that a log without one starts at index 1. */
  repeatsSnapshots: boolean
}

/** Accumulates one server's state from its trace lines, treating absent fields as unchanged. */
export class ServerStateTracker {
  private readonly name: string
  private readonly logs: TraceLogBuilder
  private readonly habits: TraceLoggingConventions
  /** The state after the most recent line. */
  state: TraceServerState = NOTHING_YET

  constructor(name: string, logs: TraceLogBuilder, habits: TraceLoggingConventions) {
    this.name = name
    this.logs = logs
    this.habits = habits
  }

  /** Applies the server's next line and returns the new state. */
  after(line: ParsedTraceLine): TraceServerState {
    const { state: told } = line
    const was = this.state
    const log = this.logs.after(this.startsAnew(line) ? emptyLog() : was.log, told)
    const next: TraceServerState = {
      term: told.term === undefined ? was.term : term(told.term),
      vote: this.voteAfter(line),
      role: told.role ?? (line.event === 'start' ? 'follower' : was.role),
      commit: commitAfter(line, was),
      log,
    }
    if (!isSame(was, next)) this.state = next
    return this.state
  }

  /** Whether the line's log starts at index 1 rather than after the current snapshot. */
  private startsAnew({ event, state: { log, snapshot } }: ParsedTraceLine): boolean {
    const { base, baseTerm } = this.state.log
    if (snapshot !== undefined && snapshot.index === base && snapshot.term === baseTerm)
      this.habits.repeatsSnapshots = true
    if (log === undefined || snapshot !== undefined) return false
    if (event === 'start') return true
    if (base === 0 || log.from !== null) return false
    // An unlogged restart can restore the uncompacted log. A first term below the snapshot's reveals that.
    const follows = (log.entries[0]?.term ?? baseTerm) >= baseTerm
    if (this.habits.repeatsSnapshots || !follows) return true
    return this.logs.knows(1, log.entries) && !this.logs.knows(base + 1, log.entries)
  }

  private voteAfter(line: ParsedTraceLine): TraceVote {
    const { term: wasTerm, vote: was } = this.state
    const { term: now = wasTerm, vote: told, role } = line.state
    const given = voteIn(line, this.name, role ?? this.state.role)
    if (told !== undefined && told !== null && line.event !== 'start') this.habits.tellsVotes = true
    if (told === undefined) {
      const isGiven = given !== null && now === given.term
      // This implementation logs changes to votedFor, so it did not store this vote.
      if (isGiven && this.habits.tellsVotes && was.to === null) return { to: null, isSure: true }
      if (isGiven) return { to: given.to, isSure: true }
      return now === wasTerm ? was : { to: was.to, isSure: false }
    }
    if (told === null || told !== was.to) return { to: told, isSure: true }
    if (now === wasTerm && was.isSure) return was
    return { to: told, isSure: given?.to === told && given.term === now }
  }
}

const NOTHING_YET: TraceServerState = {
  term: term(0),
  vote: { to: null, isSure: false },
  role: 'follower',
  commit: logIndex(0),
  log: emptyLog(),
}

/** Returns the vote implied by a granted RequestVote or by the server's own candidacy, or `null`. */
function voteIn(
  { event, peer, message, reply, state }: ParsedTraceLine,
  name: string,
  role: TraceServerState['role'],
): { readonly to: string; readonly term: number } | null {
  if (peer !== null && message?.kind === 'RequestVote' && reply?.kind === 'RequestVoteReply' && reply.granted)
    return { to: peer, term: message.term }
  if (event === 'send' && peer !== null && message?.kind === 'RequestVoteReply' && message.granted)
    return { to: peer, term: message.term }
  if ((role === 'candidate' || role === 'leader') && state.term !== undefined)
    return { to: name, term: state.term }
  return null
}

/** commitIndex is volatile (Raft Figure 2), so after a restart it defaults to the snapshot's last index. */
function commitAfter({ event, state }: ParsedTraceLine, was: TraceServerState): LogIndex {
  if (state.commit !== undefined) return logIndex(state.commit)
  return event === 'start' ? logIndex(state.snapshot?.index ?? 0) : was.commit
}

const isSame = (a: TraceServerState, b: TraceServerState): boolean =>
  a.term === b.term &&
  a.role === b.role &&
  a.commit === b.commit &&
  a.log === b.log &&
  a.vote.to === b.vote.to &&
  a.vote.isSure === b.vote.isSure
