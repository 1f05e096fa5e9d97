import type { RunOccurrence, RunOccurrenceKind } from '#core/scenario/conditions.ts'
import type { Fact } from '#core/simulation/model/facts.ts'

/** Whether a fact reports an occurrence. A client's fact happens at the server that it talked to. */
export const isOccurrence = (fact: Fact, { kind, server }: RunOccurrence): boolean =>
  OCCURRENCE_TESTS[kind](fact) && (server === null || ('server' in fact && fact.server === server))

const ofKind =
  (...kinds: readonly Fact['kind'][]) =>
  (fact: Fact) =>
    kinds.includes(fact.kind)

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
  'stale-reply-ignored': (fact) =>
    (fact.kind === 'VoteReplyIgnored' && fact.why === 'OldElection') ||
    (fact.kind === 'AppendReplyIgnored' && fact.why === 'OldTerm'),
  'command-appended': ofKind('CommandAppended'),
  'consistency-check-failed': (fact) => fact.kind === 'AppendRefused' && fact.why.kind !== 'StaleTerm',
  'entries-erased': (fact) =>
    fact.kind === 'EntriesErased' || (fact.kind === 'EntriesKnown' && fact.erasedRest === true),
  committed: ofKind('Committed'),
  'commit-held': ofKind('CommitHeld'),
  redirected: ofKind('ClientSentOn'),
  'client-retried': ofKind('ClientTimedOut'),
  'duplicate-skipped': (fact) => fact.kind === 'CommandSkipped' && fact.why === 'Repeated',
  'read-answered': (fact) => fact.kind === 'ClientAnswered' && fact.result.kind === 'Found',
  'stale-read': (fact) => fact.kind === 'ClientAnswered' && fact.stale,
  'snapshot-taken': ofKind('SnapshotTaken'),
  'snapshot-installed': ofKind('SnapshotInstalled'),
  'change-refused': ofKind('ChangeRefused'),
  'configuration-rolled-back': ofKind('ConfigurationRolledBack'),
  'rule-broken': ofKind('RuleBroken'),
}
