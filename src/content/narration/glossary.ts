import { t, tInContext } from '#core/i18n/translate.ts'
import { createTermPattern, splitTermList } from './terms.ts'

/** A word from Raft's vocabulary and its definition. */
export interface GlossaryEntry {
  /** The headword. A translated one is followed by the English term, which the reader will meet in the paper. */
  readonly word: string
  /**
   * The spellings to match in text, including the English term. Matching ignores case. Every form becomes a
   * link wherever it occurs, so everyday words such as "index" are left out.
   */
  readonly forms: readonly string[]
  /** A one-sentence definition for a reader who has never heard of Raft. */
  readonly definition: string
}

/**
 * @param formList The term's spellings in the active language, separated by commas, with the headword first. An
 * identifier from the paper needs none.
 */
function defineTerm(englishTerm: string, definition: string, formList = englishTerm): GlossaryEntry {
  const forms = splitTermList(formList)
  const [term = englishTerm] = forms
  return {
    word: term === englishTerm ? term : t('{term} ({englishTerm})', { term, englishTerm }),
    forms: [...new Set([...forms, englishTerm])],
    definition,
  }
}

/** Definitions of Raft's vocabulary, in the order a beginner encounters the words. */
export const GLOSSARY: readonly GlossaryEntry[] = [
  defineTerm(
    'consensus',
    t(
      'Agreement among several servers on the same values, such as the contents of a log, even if some servers fail.',
    ),
    tInContext('glossary forms', 'consensus'),
  ),
  defineTerm(
    'state machine',
    t('A program whose state changes only in response to commands, such as a key-value store.'),
    tInContext('glossary forms', 'state machine, state machines'),
  ),
  defineTerm(
    'replicated state machine',
    t(
      'A service in which every server applies the same commands in the same order, and so holds the same data.',
    ),
    tInContext('glossary forms', 'replicated state machine, replicated state machines'),
  ),
  defineTerm(
    'leader',
    t('The server that accepts commands from clients and replicates its log to the others.'),
    tInContext('glossary forms', 'leader, leaders'),
  ),
  defineTerm(
    'follower',
    t('A server that stores the leader’s entries and answers requests, but sends none of its own.'),
    tInContext('glossary forms', 'follower, followers'),
  ),
  defineTerm(
    'candidate',
    t('A server that has started an election and is asking the others for their votes.'),
    tInContext('glossary forms', 'candidate, candidates'),
  ),
  defineTerm(
    'term',
    t('A numbered period that begins with an election and has at most one leader.'),
    tInContext('glossary forms', 'term, terms'),
  ),
  defineTerm('currentTerm', t('The latest term that a server has seen; it never decreases.')),
  defineTerm('votedFor', t('The candidate that a server has voted for in its current term, if any.')),
  defineTerm(
    'election timeout',
    t('How long a server waits to hear from a leader before it starts an election.'),
    tInContext(
      'glossary forms',
      'election timeout, election timeouts, election timer, time out, times out, timed out',
    ),
  ),
  defineTerm(
    'RPC',
    t('A request that one server sends to another, together with its reply.'),
    tInContext('glossary forms', 'RPC, RPCs, remote procedure call'),
  ),
  defineTerm('RequestVote', t('The RPC with which a candidate asks another server for its vote.')),
  defineTerm(
    'heartbeat',
    t('An AppendEntries request with no entries, which the leader sends regularly to prevent elections.'),
    tInContext('glossary forms', 'heartbeat, heartbeats'),
  ),
  defineTerm(
    'majority',
    t('More than half of all the voting servers; any two such groups share at least one server.'),
    tInContext('glossary forms', 'majority, majorities'),
  ),
  defineTerm(
    'quorum',
    t('A group of servers that is large enough to elect a leader or commit an entry; in Raft, a majority.'),
    tInContext('glossary forms', 'quorum, quorums'),
  ),
  defineTerm(
    'split vote',
    t('An election in which the votes are divided so that no candidate gets a majority.'),
    tInContext('glossary forms', 'split vote, split votes'),
  ),
  defineTerm(
    'step down',
    t('To stop being the leader and become a follower, usually on seeing a higher term.'),
    tInContext('glossary forms', 'step down, steps down, stepped down, stepping down'),
  ),
  defineTerm(
    'partition',
    t('A network failure that splits the servers into groups that cannot reach each other.'),
    tInContext('glossary forms', 'partition, partitions'),
  ),
  defineTerm(
    'split brain',
    t('A failure in which two leaders both acknowledge writes, so that the data diverges.'),
    tInContext('glossary forms', 'split brain, split-brain'),
  ),
  defineTerm(
    'broadcast time',
    t('How long it takes a server to send an RPC to all the others in parallel and receive their replies.'),
    tInContext('glossary forms', 'broadcast time'),
  ),
  defineTerm(
    'log',
    t('The ordered list of entries that a server has stored.'),
    tInContext('glossary forms', 'log, logs'),
  ),
  defineTerm(
    'entry',
    t('One item in a log, usually a command, with an index and a term.'),
    tInContext('glossary forms', 'entry, entries'),
  ),
  defineTerm(
    'log index',
    t('The position of an entry in a log, counting from 1.'),
    tInContext('glossary forms', 'log index, log indexes'),
  ),
  defineTerm('append', t('To add an entry to the end of a log.'), tInContext('glossary forms', 'append')),
  defineTerm(
    'replication',
    t('Copying the leader’s entries to the logs of the other servers.'),
    tInContext('glossary forms', 'replication, replicate, replicates, replicated'),
  ),
  defineTerm('AppendEntries', t('The RPC with which the leader replicates entries and sends heartbeats.')),
  defineTerm(
    'committed',
    t('Guaranteed to be in every future leader’s log, and therefore safe to apply.'),
    tInContext('glossary forms', 'committed, commit, commits'),
  ),
  defineTerm(
    'applied',
    t('Executed by a server’s state machine, which happens only after the entry is committed.'),
    tInContext('glossary forms', 'applied, apply, applies'),
  ),
  defineTerm('commitIndex', t('The index of the highest entry that a server knows to be committed.')),
  defineTerm(
    'lastApplied',
    t('The index of the highest entry that a server has applied to its state machine.'),
  ),
  defineTerm('leaderCommit', t('The field of AppendEntries that carries the leader’s commitIndex.')),
  defineTerm('nextIndex', t('The index of the next entry that the leader will send to a follower.')),
  defineTerm(
    'matchIndex',
    t(
      /* id: matchIndexDefinition */ 'The highest index up to which a follower’s log is known to match the leader’s.',
    ),
  ),
  defineTerm(
    'prevLogIndex',
    t('The field of AppendEntries that holds the index of the entry just before the new ones.'),
  ),
  defineTerm(
    'prevLogTerm',
    t('The field of AppendEntries that holds the term of the entry just before the new ones.'),
  ),
  defineTerm(
    'consistency check',
    t('A follower’s check that its log has an entry matching a request’s prevLogIndex and prevLogTerm.'),
    tInContext('glossary forms', 'consistency check'),
  ),
  defineTerm(
    'conflict',
    t('A mismatch in which two entries have the same index but different terms.'),
    tInContext('glossary forms', 'conflict, conflicts, conflicting, conflicted'),
  ),
  defineTerm(
    'lastLogIndex',
    t('The field of RequestVote that holds the index of the candidate’s last entry.'),
  ),
  defineTerm('lastLogTerm', t('The field of RequestVote that holds the term of the candidate’s last entry.')),
  defineTerm(
    'up-to-date',
    t(
      'How voters compare logs: the log whose last entry has the later term is ahead; if the terms are equal, the longer log is ahead.',
    ),
    tInContext('glossary forms', 'up-to-date, up to date'),
  ),
  defineTerm(
    'election restriction',
    t('The rule that a server votes only for a candidate whose log is at least as up-to-date as its own.'),
    tInContext('glossary forms', 'election restriction'),
  ),
  defineTerm(
    'no-op',
    t('An entry with no command, which a new leader appends so that it can commit the entries before it.'),
    tInContext('glossary forms', 'no-op, no-ops'),
  ),
  defineTerm(
    'idempotent',
    t('Having the same effect whether it is performed once or several times.'),
    tInContext('glossary forms', 'idempotent'),
  ),
  defineTerm(
    'safety',
    t('The guarantee that nothing incorrect ever happens, such as the loss of a committed entry.'),
    tInContext('glossary forms', 'safety'),
  ),
  defineTerm(
    'liveness',
    t(
      'The guarantee that the cluster eventually makes progress, provided that a majority can communicate promptly.',
    ),
    tInContext('glossary forms', 'liveness'),
  ),
  defineTerm(
    'availability',
    t('The ability of a cluster to serve requests.'),
    tInContext('glossary forms', 'availability'),
  ),
  defineTerm(
    'Byzantine',
    t('Behaving arbitrarily or maliciously instead of just crashing; Raft does not tolerate such behavior.'),
    tInContext('glossary forms', 'Byzantine'),
  ),
  defineTerm(
    'Election Safety',
    t('The property that at most one leader can be elected in a given term.'),
    tInContext('glossary forms', 'Election Safety'),
  ),
  defineTerm(
    'Leader Append-Only',
    t('The property that a leader never overwrites or deletes entries in its own log.'),
    tInContext('glossary forms', 'Leader Append-Only'),
  ),
  defineTerm(
    'Log Matching',
    t(
      'The property that if two logs have an entry with the same index and term, they are identical up to and including that entry.',
    ),
    tInContext('glossary forms', 'Log Matching'),
  ),
  defineTerm(
    'Leader Completeness',
    t('The property that an entry committed in one term is in the log of every leader of a later term.'),
    tInContext('glossary forms', 'Leader Completeness'),
  ),
  defineTerm(
    'State Machine Safety',
    t('The property that no two servers ever apply different entries at the same index.'),
    tInContext('glossary forms', 'State Machine Safety'),
  ),
  defineTerm(
    'stable storage',
    t('A medium, such as a disk, whose contents survive a crash.'),
    tInContext('glossary forms', 'stable storage'),
  ),
  defineTerm(
    'persistent state',
    t('What a server saves to disk before it replies to an RPC: currentTerm, votedFor and its log.'),
    tInContext('glossary forms', 'persistent state'),
  ),
  defineTerm(
    'volatile state',
    t(
      'What a server keeps only in memory and rebuilds after a restart, such as commitIndex and lastApplied.',
    ),
    tInContext('glossary forms', 'volatile state'),
  ),
  defineTerm(
    'session',
    t('A record of a client’s numbered commands, which lets servers apply a retried command only once.'),
    tInContext('glossary forms', 'session, sessions'),
  ),
  defineTerm(
    'linearizability',
    t(
      'The guarantee that each operation appears to take effect exactly once, at some instant between its request and its reply.',
    ),
    tInContext('glossary forms', 'linearizability, linearizable'),
  ),
  defineTerm(
    'ReadIndex',
    t(
      'A way to serve a read without a log entry: a leader that has committed an entry from its own term notes its commitIndex, confirms its leadership with a majority, and replies once it has applied the log up to that index.',
    ),
  ),
  defineTerm(
    'lease',
    t(
      'A period in which the leader may serve reads on its own because followers will not vote for another server, provided that the clocks run at nearly the same rate.',
    ),
    tInContext('glossary forms', 'lease, leases'),
  ),
  defineTerm(
    'PreVote',
    t(
      'An extension in which a server asks whether a majority would vote for it before it starts a new term.',
    ),
    tInContext('glossary forms', 'PreVote, pre-vote, pre-votes'),
  ),
  defineTerm(
    'CheckQuorum',
    t(
      'An extension in which a leader steps down if it has not heard from a majority within an election timeout.',
    ),
  ),
  defineTerm(
    'snapshot',
    t('A saved copy of the state machine’s state, which replaces the entries that produced that state.'),
    tInContext('glossary forms', 'snapshot, snapshots'),
  ),
  defineTerm(
    'log compaction',
    t('Discarding applied entries, usually by taking a snapshot, so that the log does not grow forever.'),
    tInContext('glossary forms', 'log compaction'),
  ),
  defineTerm(
    'InstallSnapshot',
    t(
      'The RPC with which the leader sends its snapshot when a follower needs entries that the leader has already discarded.',
    ),
  ),
  defineTerm('lastIncludedIndex', t('The index of the last entry that a snapshot replaces.')),
  defineTerm('lastIncludedTerm', t('The term of the last entry that a snapshot replaces.')),
  defineTerm(
    'configuration',
    t('The cluster’s set of servers, recorded in a special log entry.'),
    tInContext('glossary forms', 'configuration, configurations'),
  ),
  defineTerm(
    'joint consensus',
    t(
      'A transitional configuration in which elections and commits need separate majorities of the old and the new servers.',
    ),
    tInContext('glossary forms', 'joint consensus'),
  ),
  defineTerm(
    'learner',
    t('A server that receives the log but does not count toward any majority.'),
    tInContext('glossary forms', 'learner, learners, non-voting member, non-voting members'),
  ),
]

const ENTRY_BY_FORM = new Map(
  GLOSSARY.flatMap((entry) => entry.forms.map((form) => [form.toLowerCase(), entry] as const)),
)
const TERM_PATTERN = createTermPattern([...ENTRY_BY_FORM.keys()])

/** Splits text into glossary terms, which have an `entry`, and the possibly empty text around them. */
export const splitAtGlossaryTerms = (text: string): { text: string; entry: GlossaryEntry | undefined }[] =>
  text.split(TERM_PATTERN).map((part, i) => ({
    text: part,
    entry: i % 2 === 1 ? ENTRY_BY_FORM.get(part.toLowerCase()) : undefined,
  }))
