import { isKeyValueCommand } from '#core/raft/model/commands.ts'
import type { RunOccurrence, RunOccurrenceKind } from '#core/scenario/conditions.ts'
import type { Fact } from '#core/simulation/model/facts.ts'

/**
 * Whether a fact reports an occurrence of the given kind, such as `vote-refused`, at the given server, or anywhere if
 * `server` is `null`. For a client's fact, the server is the one that the client talked to.
 */
export const isOccurrence = (fact: Fact, { kind, server }: RunOccurrence): boolean =>
  OCCURRENCE_TESTS[kind](fact) && (server === null || ('server' in fact && fact.server === server))

/** Whether a client has just learned that a write succeeded. */
export const isWriteAcknowledgment = (fact: Fact): boolean =>
  fact.kind === 'ClientAnswered' && isKeyValueCommand(fact.command) && fact.result.kind === 'Done'

const ofKind = (kind: Fact['kind']) => (fact: Fact) => fact.kind === kind

const OCCURRENCE_TESTS: Readonly<Record<RunOccurrenceKind, (fact: Fact) => boolean>> = {
  crashed: ofKind('ServerCrashed'),
  restarted: ofKind('ServerRestarted'),
  healed: ofKind('Healed'),
  'election-started': ofKind('BecameCandidate'),
  'vote-granted': ofKind('VoteGranted'),
  'vote-refused': ofKind('VoteRefused'),
  'vote-refused-for-log': (fact) =>
    fact.kind === 'VoteRefused' && (fact.why.kind === 'LogBehind' || fact.why.kind === 'LogShorter'),
  'pre-vote-refused': ofKind('PreVoteRefused'),
  elected: ofKind('BecameLeader'),
  'stepped-down': (fact) =>
    fact.kind === 'SteppedDown' || (fact.kind === 'TermAdopted' && fact.role === 'leader'),
  'stale-term-refused': (fact) =>
    (fact.kind === 'VoteRefused' || fact.kind === 'AppendRefused') && fact.why.kind === 'StaleTerm',
  'consistency-check-failed': (fact) => fact.kind === 'AppendRefused' && fact.why.kind !== 'StaleTerm',
  'entries-erased': (fact) =>
    fact.kind === 'EntriesErased' || (fact.kind === 'EntriesKnown' && fact.erasedRest === true),
  redirected: ofKind('ClientRedirected'),
  'client-retried': ofKind('ClientTimedOut'),
  'duplicate-skipped': (fact) => fact.kind === 'CommandSkipped' && fact.why === 'Repeated',
  answered: ofKind('ClientAnswered'),
  'read-answered': (fact) => fact.kind === 'ClientAnswered' && fact.result.kind === 'Found',
  'write-acknowledged': isWriteAcknowledgment,
  'snapshot-installed': ofKind('SnapshotInstalled'),
}
