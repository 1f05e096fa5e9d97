// The reasons for what is no single rule, such as two leaders at once. They are written like those of the rules.

import { t } from '#core/i18n/translate.ts'
import type { SituationId } from './reason-ids.ts'

export const SITUATION_REASONS = {
  // What the rules lead to
  replication: {
    title: t('Several servers keep the same log.'),
    text: t(
      'One server can crash and take the service with it. If several apply the same commands in the same order, they hold the same data, and a majority of them can carry on without the rest. Raft is how they agree on that order.',
    ),
  },
  noLeader: {
    title: t('Nobody announces that there is no leader.'),
    citation: '§5.2',
    text: t(
      'Only a leader accepts writes, and an election normally starts only when some server’s timer runs out. With a connected majority, a shorter timeout would close this gap sooner, but would also replace leaders that are merely slow.',
    ),
  },
  noMajority: {
    title: t('Without a majority, nothing is decided.'),
    citation: '§5.2',
    text: t(
      'Servers cannot tell whether the others are down, or are working on without them. If a minority could elect and commit, two groups might decide differently. So servers without a majority can decide nothing, however often they try.',
    ),
  },
  absentMinority: {
    title: t('A majority is enough.'),
    citation: '§5.3',
    text: t(
      'A leader needs only a majority to commit, so the cluster keeps working without the rest. A server that misses entries falls behind, but cannot undo a commit. The leader keeps trying, and sends the entries once it gets through.',
    ),
  },
  minorityWrite: {
    title: t('A leader can append alone, but commits only with a majority.'),
    citation: '§5.3',
    text: t(
      'The leader cannot tell that the others are out of reach, so it accepts the command and tries. But while fewer than half of the servers store the entry, the others could elect a leader without it. So it promises the client nothing yet.',
    ),
  },
  futileCampaign: {
    title: t('A candidate cannot tell that it is cut off.'),
    citation: '§5.2',
    text: t(
      'Silence could also mean a slow network, so it tries anyway, and again at each timeout. It cannot win without a majority, which is what keeps two sides from each electing a leader. But its term can keep rising, and later depose a working leader, though never undo a commit.',
    ),
  },
  twoLeaders: {
    title: t('Two leaders can coexist, but never in the same term.'),
    citation: '§5.1',
    text: t(
      'A leader that is cut off cannot know that it was replaced until it hears of a later term. But the majority that elected its successor now rejects its term. So in that term, it cannot commit a write that arrives after the election.',
    ),
  },
  stepDown: {
    title: t('A leader steps down when it sees a later term.'),
    citation: '§5.1',
    text: t(
      'A later term means that another election has begun, and it may already have a winner. A majority would then reject the old leader, whose clients would wait in vain. So it gives way, even if that costs a needless election.',
    ),
  },
  splitVote: {
    title: t('Random timeouts break ties.'),
    citation: '§5.2',
    text: t(
      'Servers that start together can divide the votes, and a vote cannot be taken back. So nobody wins, and a timeout has to start another term. With equal timeouts, that could repeat forever. With random ones, one server usually asks first, and wins.',
    ),
  },
  laterTerm: {
    title: t('A later last term outranks a longer log.'),
    citation: '§5.4.1',
    text: t(
      'A leader that is cut off can append many entries and commit none, so length proves little. An entry from a later term came from a later leader, which had everything committed in earlier terms. A log with that entry has all of that too.',
    ),
  },
  longerLog: {
    title: t('If the last terms are equal, the longer log is more up-to-date.'),
    citation: '§5.4.1',
    text: t(
      'Logs that end in the same term both come from that term’s one leader, so the longer contains the shorter. Its extra entries might be committed. A leader must have every committed entry, so a voter refuses such a log if it is shorter than its own.',
    ),
  },
  repair: {
    title: t('The leader brings every log into line with its own.'),
    citation: '§5.3',
    text: t(
      'A follower that was out of reach may have missed entries, or kept some from an earlier leader. The leader cannot see that log. So it sends what it guesses is missing, which may be just a heartbeat, and the reply shows whether it guessed right.',
    ),
  },
  strayEntries: {
    title: t('Only a conflict deletes entries.'),
    citation: '§5.3',
    text: t(
      'Entries flow only from the leader. A request that omits an entry may just be old and delayed, so a follower keeps it. Leftover entries are not applied unless they are committed. A later leader could still commit them, but only until a conflicting entry is committed.',
    ),
  },
  doomedEntry: {
    title: t('A commit rules out every conflicting entry.'),
    citation: '§5.4.1',
    text: t(
      'Only one entry is ever committed at an index, and every later leader has it. So no leader can commit a different entry there, or any entry that follows the different one. A leftover copy is never applied, and stays only until a leader overwrites it.',
    ),
  },
  safeEntry: {
    title: t('An entry can be safe before it is committed.'),
    citation: '§5.4.2',
    text: t(
      'Once every server stores an entry, or a majority does in the term that created it, every later leader has it. But a leader cannot see the other logs. So it commits only when a majority has confirmed an entry from its own term, which commits all before it.',
    ),
  },
  unknownCommit: {
    title: t('An entry can be safe without anyone knowing.'),
    citation: '§5.4.2',
    text: t(
      'An entry is safe once a majority stores it in the term that created it. But only that term’s leader was counting, and its count can be lost with it. A later leader finds out by committing an entry from its own term.',
    ),
  },
  replay: {
    title: t('A restarted server applies its log again.'),
    citation: 'Fig. 2',
    text: t(
      'A crash erases the state machine, which is only in memory. The log and any snapshot are on disk, so the server rebuilds the state from them as it learns what is committed. The rebuilt state has each command only once.',
    ),
  },
  membership: {
    title: t('Membership changes go through the log.'),
    citation: '§6',
    text: t(
      'Majorities are counted among the members, so servers must learn of changes in one order, as they do of commands. A server counts only once a configuration makes it a voter, and the leader refuses a change that it cannot make safely.',
    ),
  },
  removedServer: {
    title: t('A removed server may never find out.'),
    citation: 'Thesis §4.2.3',
    text: t(
      'The leader sends nothing to a server that is no longer a member. That server takes the silence for a lost leader, and its new terms make the real one step down. Voters can guard against this by disregarding candidates while they hear from a leader.',
    ),
  },
  timing: {
    title: t('Progress needs messages that are faster than timeouts.'),
    citation: '§5.6',
    text: t(
      'A follower has only silence to go by. If heartbeats or votes are often late or lost, timers run out, and new elections interrupt leaders and candidates. That can stop all progress, but it cannot undo a commit.',
    ),
  },
  partialConnectivity: {
    title: t('A bad link looks like a dead leader.'),
    citation: '§5.2',
    text: t(
      'A server that cannot hear the leader assumes that it is gone, even if the others hear it well. Its higher term can then make that leader step down. Committed entries stay safe on any network, but progress needs a lasting leader.',
    ),
  },

  // Clients
  request: {
    title: t('The leader orders all commands.'),
    citation: '§8',
    text: t(
      'Servers that each accepted writes could put them in different orders, and end up with different data. So the leader alone decides each write’s place in the log. A client need not know who leads: it tries a server, and a follower names the leader, if it knows one.',
    ),
  },
  reply: {
    title: t('A reply is a promise.'),
    citation: '§5.3',
    text: t(
      'A client takes success to mean that its command will never be lost. That holds only once the entry is committed, so the leader waits until then. It need not wait for the remaining followers, which can catch up later.',
    ),
  },
  read: {
    title: t('Even a read needs a majority.'),
    citation: '§8',
    text: t(
      'A read must reflect every write that finished before it began. A server’s own copy may be out of date, even if it thinks that it leads, so a safe read needs evidence from a majority. Skipping that is faster, but can return an old value.',
    ),
  },
  loggedRead: {
    title: t('A read can go through the log, like a write.'),
    citation: '§8',
    text: t(
      'The leader’s own copy may be out of date if it has been replaced without knowing it. Committing the read shows that a majority still follows it, and fixes which writes come first. There are faster ways to get that assurance, but this is the simplest.',
    ),
  },
  noReply: {
    title: t('No reply does not mean failure.'),
    citation: '§8',
    text: t(
      'The request or its reply may have been lost, or the command may yet be committed, and a client cannot tell which. If it gives up, the command may still run. If it retries, the command may be committed twice. Raft leaves that choice, and its timing, to the client.',
    ),
  },
  lostWrite: {
    title: t('Only a committed command is safe.'),
    citation: '§5.3',
    text: t(
      'A new leader must have every committed entry, but it may lack others, and its own entries replace those. No client was told that such a command succeeded, so no promise is broken. It is up to the client to send it again.',
    ),
  },
  duplicate: {
    title: t('A retry can commit a command twice.'),
    citation: '§8',
    text: t(
      'A client without a reply cannot tell whether its command was committed, so it may send it again. To the log, that is a new command, and it can run twice unless the cluster uses sessions. Those give each command a serial number, so servers can skip a repeat.',
    ),
  },

  // What Raft assumes about faults
  crash: {
    title: t('Raft assumes that servers can crash.'),
    text: t(
      'A server may stop at any moment, and the others notice only its silence. It keeps its log, term and vote on disk, or it could return and break promises that others rely on. The cluster can go on as long as a majority is running and can communicate.',
    ),
  },
  pause: {
    title: t('A paused server looks like a crashed one.'),
    text: t(
      'The others notice only its silence. Unlike a crashed server, it wakes up with its old beliefs, perhaps that it still leads. Raft sets no limit on such delays, and relies on terms to expose what is out of date.',
    ),
  },
  partition: {
    title: t('Raft assumes that links can fail.'),
    text: t(
      'Nobody is told that a link is cut: a server that is out of reach looks just like a crashed one. So each server acts on what it still hears. Electing and committing take a majority, which at most one side of a partition can have.',
    ),
  },
  healing: {
    title: t('Raft has no special step for recovery.'),
    text: t(
      'Nobody is told that a link works again. Messages simply start to arrive, and the usual rules do the rest. Terms show who is out of date, and followers make their logs match the leader’s.',
    ),
  },
  unreliableMessages: {
    title: t('Raft assumes that messages are unreliable.'),
    text: t(
      'A message can be lost, delayed, repeated or overtaken. So senders retry, and receivers check each message’s term instead of trusting when it arrives. A bad network can stall the cluster, but cannot undo a commit.',
    ),
  },
  slowDisk: {
    title: t('A slow disk makes a slow server.'),
    citation: 'Fig. 2',
    text: t(
      'A server must save a vote or an entry before it confirms it, or a crash could erase what others have counted. So its answers wait for its disk. A commit needs a majority of the disks to keep up.',
    ),
  },
  lostDisk: {
    title: t('Raft assumes that disks keep their data.'),
    citation: 'Fig. 2',
    text: t(
      'Others have counted this server’s vote and its copies of entries. If it forgets them and rejoins, it can vote twice in a term, or help elect a leader that lacks a committed entry. It should rejoin only as a new member.',
    ),
  },
  clock: {
    title: t('Safety does not depend on timing.'),
    citation: '§5.6',
    text: t(
      'Servers use their clocks to measure timeouts, and terms to tell old from new. A timer that is early or late can change who leads and how soon, but cannot undo a commit. Only reads under a lease need clocks to be right.',
    ),
  },
  edit: {
    title: t('Raft assumes that servers follow its rules.'),
    text: t(
      'Raft tolerates servers that stop, but not ones that lie, or whose data changes behind their back. Every server believes what it is told. So an edit may be harmless, or may break any guarantee.',
    ),
  },
  settings: {
    title: t('Rules, and not timing, keep committed entries safe.'),
    text: t(
      'Timeouts and delays change how quickly the cluster responds and recovers. Committed entries are protected by terms, majorities and the checks on logs. A setting that weakens those is marked as unsafe.',
    ),
  },
  contradiction: {
    title: t('The guarantees depend on Raft’s rules and assumptions.'),
    citation: 'Fig. 3',
    text: t(
      'Servers trust one another to follow the rules and to keep their data. Once that fails, even correct steps can lead to a state that Raft rules out. It has no way to repair such a state.',
    ),
  },
} as const satisfies Record<SituationId, unknown>
