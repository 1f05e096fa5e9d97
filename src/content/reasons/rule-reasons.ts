// Why each rule of Raft exists. A reason gives the argument, and does not restate the rule. It must be true of every
// run of correct Raft, use only words that the page has introduced, and have at most 50 of them.

import { t } from '#core/i18n/translate.ts'
import type { RuleId } from '#core/raft/model/rules.ts'

interface RuleReason {
  /** Replaces the rule's text where that depends on its place in the list, as in "Otherwise, grant the vote." */
  readonly title?: string
  readonly text: string
}

export const RULE_REASONS: Readonly<Record<RuleId, RuleReason>> = {
  'appendEntries.term': {
    title: t('Follow a leader only if its term is at least your own.'),
    text: t(
      'A leader that was cut off may not know that it has been replaced, and keeps sending. Its older term gives it away. If servers obeyed it anyway, it could overwrite entries that a newer leader has committed.',
    ),
  },
  'appendEntries.prevLog': {
    title: t('Accept entries only if the entry before them matches.'),
    text: t(
      'Appending after a gap or a wrong entry would give this server a different history. Checking one entry is enough: a term’s leader creates only one per index, and each was appended after this same check. So logs with the same term at an index are identical up to there.',
    ),
  },
  'appendEntries.truncate': {
    title: t('Delete an entry that conflicts with the leader’s, and all after it.'),
    text: t(
      'Entries at one index conflict if their terms differ, whatever their commands. The follower yields, since the leader has every entry that was committed in an earlier term. So no earlier leader committed the follower’s entry, and deleting this copy breaks no promise to a client.',
    ),
  },
  'appendEntries.append': {
    title: t('Store the leader’s entries that your log lacks.'),
    text: t(
      'Every copy is insurance against losing the leader. But a follower does not count the other copies, and until the entry is committed, another leader could replace it. Applying a command, which means carrying it out, cannot be undone. So applying must wait for the leader’s word.',
    ),
  },
  'appendEntries.commit': {
    title: t('Learn from the leader which entries are committed.'),
    text: t(
      'Only the leader gets the replies, so it counts the copies and decides what is committed. It passes that on with its next message, and so followers find out later. The delay is harmless, because the entry is already safe.',
    ),
  },

  'requestVote.term': {
    title: t('Refuse a candidate from an older term.'),
    text: t(
      'A server remembers its vote only for its current term, so a vote in an earlier one could be its second. The refusal carries the newer term, which tells the candidate that it is out of date.',
    ),
  },
  'requestVote.votedFor': {
    title: t('Vote for at most one candidate per term.'),
    text: t(
      'A candidate needs a majority, and any two majorities share a server. If that server votes only once per term, two candidates cannot both win. Two leaders in one term could commit different commands at the same index.',
    ),
  },
  'requestVote.upToDate': {
    title: t('Vote only for a log that is at least as up-to-date as your own.'),
    text: t(
      'A leader makes the other logs match its own, so it must already have every committed entry. A voter cannot always tell which entries those are. So it refuses a log that ends in an earlier term than its own does, or in the same term but sooner.',
    ),
  },
  'requestVote.grant': {
    title: t('Give the term’s one vote to the first suitable candidate.'),
    text: t(
      'A voter can compare a candidate’s log only with its own. If it is not behind, there is no point in waiting for a better one. But a server votes only once per term. Any two majorities share a server, so two candidates cannot both win.',
    ),
  },

  'server.higherTerm': {
    text: t(
      'Servers share no clock, so terms are how they tell old news from new. A higher term means that a newer election has begun. It may already have a winner, so the receiver adopts the term, whoever sent it. Otherwise, it could work against that winner.',
    ),
  },
  'server.apply': {
    text: t(
      'A follower learns of a commit only from the leader’s messages. It must wait for that, because applying a command cannot be undone, and an uncommitted entry may still be replaced. Since all servers apply the same commands in the same order, they reach the same state.',
    ),
  },
  'server.persist': {
    text: t(
      'A crash erases memory. If a server answered first and then crashed, it could forget a vote or an entry that others have already counted. A term could then have two leaders, or a committed command could be lost.',
    ),
  },
  'server.restart': {
    text: t(
      'Others have counted this server’s vote and entries, and its term keeps it from obeying a replaced leader, so all three survive a crash. It forgets what is committed, and rebuilds its state machine once it learns that again. It returns as a follower, since another server may now lead.',
    ),
  },
  'server.retry': {
    text: t(
      'A sender cannot tell whether its request was lost, the reply was lost, or the receiver is down. So it asks again. That is safe, because the receiver answers a repeated request without voting or storing anything twice.',
    ),
  },
  'server.staleReply': {
    text: t(
      'The network can deliver a reply long after its request. By then, the server that asked may have another term or role. Counting the reply could credit a vote to the wrong election, or a copy to the wrong entry.',
    ),
  },

  'follower.resetTimer': {
    title: t('Reset the election timer on hearing from the current leader, or on granting a vote.'),
    text: t(
      'Only a candidate counts its votes, so the others learn of a leader by hearing from it. Each message suggests that it is still there. If the wait did not start over, a timer would run out and replace a working leader. Voting likewise gives a candidate time.',
    ),
  },
  'follower.timeout': {
    title: t('If the election timer runs out, start an election.'),
    text: t(
      'A follower cannot tell whether a leader has crashed, is out of reach or never existed. All that it can observe is silence, so it acts on that. Timeouts are random, so one server usually goes first. A needless election costs time, but never safety.',
    ),
  },
  'follower.redirect': {
    text: t(
      'One server has to decide the order of commands, or two could put different ones at the same index. So a follower only names this term’s leader, if it knows of one. That leader may have failed or been replaced, and the client then tries again.',
    ),
  },

  'candidate.start': {
    title: t('Start a new term, vote for yourself and ask the others.'),
    text: t(
      'A term is a numbered period with at most one leader, and each server has one vote in it. The old term’s votes may be spent, so a candidate starts a new one. It must still ask, because it may have a rival, or its log may lack committed entries.',
    ),
  },
  'candidate.majority': {
    title: t('Become leader only with the votes of a majority.'),
    text: t(
      'A majority is more than half of the voting servers, running or not. Any two majorities share a server, which votes only once per term, so a term has at most one leader. If fewer votes were enough, each side of a partition could elect its own.',
    ),
  },
  'candidate.yield': {
    text: t(
      'A term has at most one leader, so hearing from it means that this election is lost. Campaigning on could win nothing, and starting another term would only replace a working leader.',
    ),
  },
  'candidate.timeout': {
    text: t(
      'Votes can be lost or split, and nobody announces that an election has failed. A server cannot take back its vote within a term, so a split vote ends only with a new term and new votes.',
    ),
  },

  'leader.initialize': {
    text: t(
      'A new leader does not know what its followers store. It guesses that their logs match its own, since a wrong guess only costs retries. But it counts no copy until a follower confirms it, since a wrong count could commit too early.',
    ),
  },
  'leader.noOp': {
    text: t(
      'A new leader may not know which of its entries are committed, and it can commit older entries only along with one from its own term. An empty entry settles both, without waiting for a client’s next command.',
    ),
  },
  'leader.heartbeat': {
    text: t(
      'Followers cannot see the leader, and they take silence to mean that it is gone. So it keeps sending messages, even when it has nothing new. Without them, a timer would run out, and an election would replace a working leader.',
    ),
  },
  'leader.append': {
    text: t(
      'The log fixes one order of commands for all servers, and only the leader adds new ones. But an entry on too few servers can still be lost. So the leader acts on it only once it is committed, which takes copies on a majority.',
    ),
  },
  'leader.send': {
    title: t('Send each follower the entries that it may lack.'),
    text: t(
      'An entry on one server could be lost with it, so the leader makes copies. It needs a majority to commit: if fewer than half have the entry, the rest could elect a leader without it. It asks all at once, so a slow minority delays nothing.',
    ),
  },
  'leader.success': {
    title: t('Count a copy only once the follower confirms it.'),
    text: t(
      'The leader cannot see the followers’ logs, so their replies are its only evidence. It records how far each log is known to match its own. Counting what it has merely sent could commit an entry that never arrived.',
    ),
  },
  'leader.backUp': {
    title: t('After a rejection, try again from an earlier entry.'),
    text: t(
      'The leader cannot see where a follower’s log stops matching its own. A rejection shows that it guessed too far, and can say where that log ends, or which term conflicts. So it lowers nextIndex, the first entry to send, until the logs agree.',
    ),
  },
  'leader.commit': {
    title: t('Commit an entry only once a majority stores it.'),
    text: t(
      'Any two majorities share a server, and voters refuse outdated logs. So once a majority stores an entry in the term that created it, every later leader has it. With fewer than half, the others could elect a leader without it. Requiring all would let one crash block commits.',
    ),
  },
  'leader.ownTerm': {
    title: t('Commit an earlier term’s entry only along with one from this term.'),
    text: t(
      'An older entry can be on a majority and still be overwritten, because a server whose log ends in a later term could win an election. Once a majority stores an entry from the current term, every winner has that entry, and so all before it.',
    ),
  },

  'snapshot.take': {
    text: t(
      'A log that only grows would fill the disk, and take ever longer to replay. Applied entries are committed and never change, so the state that they produced can stand in for them.',
    ),
  },
  'snapshot.send': {
    text: t(
      'To keep its log from growing forever, the leader has discarded old entries that this follower needs. Its snapshot holds their combined effect, and brings the follower to the same state.',
    ),
  },
  'snapshot.resume': {
    text: t(
      'A snapshot covers the log only up to its last entry. It keeps that entry’s index and term, so the usual check of the previous entry still works for those that follow.',
    ),
  },

  'installSnapshot.term': {
    title: t('Reject a snapshot from an older term.'),
    text: t(
      'A sender with an older term has missed an election, and may not know it. The rejection carries the newer term, so the sender steps down and leaves the follower to a later leader.',
    ),
  },
  'installSnapshot.stale': {
    title: t('Ignore a snapshot that has nothing new.'),
    text: t(
      'The network can delay or repeat a snapshot. If the follower is already past it, loading it would take its state back in time, and undo commands that it has applied.',
    ),
  },
  'installSnapshot.chunk': {
    title: t('Store a snapshot’s chunks until the last one arrives.'),
    text: t(
      'A snapshot can be too large for one message, and each chunk also shows that the leader is still there. Part of a snapshot is not a valid state, so nothing is loaded until all of it has arrived.',
    ),
  },
  'installSnapshot.keepLog': {
    title: t('If the log has the snapshot’s last entry, keep the entries after it.'),
    text: t(
      'A log that has the snapshot’s last entry agrees with the leader’s up to there. The follower may already have confirmed the entries after it, and the leader may have counted those copies. Dropping them could lose a committed command.',
    ),
  },
  'installSnapshot.discardLog': {
    title: t('Discard a log that lacks the snapshot’s last entry.'),
    text: t(
      'A snapshot holds only committed commands. A log without the snapshot’s last entry is either too short, or has diverged from what was committed. Either way, it holds nothing that is still needed.',
    ),
  },
  'installSnapshot.load': {
    title: t('Save the snapshot and load its state.'),
    text: t(
      'A snapshot is the state that the committed entries up to its last one have produced. Loading it has the same result as receiving and applying them one by one. It is saved, because it now stands in for those entries after a crash.',
    ),
  },

  'preVote.start': {
    text: t(
      'A server that is cut off would raise its term at every timeout. On its return, that term would make a working leader step down. So it first asks whether it could win, without raising its term.',
    ),
  },
  'preVote.leaderContact': {
    text: t(
      'One server’s timeout may only mean that its own link is bad. A voter that has just heard from the leader has better evidence, so it refuses to help replace a leader that works.',
    ),
  },
  'preVote.grant': {
    text: t(
      'A pre-vote only predicts a vote. It binds the voter to nothing and uses up no vote, so several servers can get one. The real election still decides who leads.',
    ),
  },
  'preVote.majority': {
    text: t(
      'A majority has answered that it hears no leader, and that it would accept this server’s log. An election now has a real chance, so it is worth a new term.',
    ),
  },

  'checkQuorum.stepDown': {
    text: t(
      'A leader without a majority cannot commit. Yet clients would keep waiting on it, and its heartbeats could keep others from starting an election. Stepping down frees both to look for another leader.',
    ),
  },
  'checkQuorum.disregard': {
    title: t('Disregard a candidate while a leader is active.'),
    text: t(
      'A server that gets no heartbeats, such as a removed one, keeps starting elections. Each new term would make the leader step down. A voter that still hears from the leader has no reason to want another.',
    ),
  },

  'session.open': {
    text: t(
      'To recognize a retry, servers must remember what each client has done, and memory is limited. Sessions are opened and evicted through the log, so that every server remembers and forgets the same ones.',
    ),
  },
  'session.duplicate': {
    text: t(
      'A client that gets no reply may retry, so one command can be in the log twice. Its serial number shows that it is a repeat. Applying it again could add to a counter twice, or overwrite a later write.',
    ),
  },
  'session.expired': {
    text: t(
      'Without the session, a server cannot tell a new command from a retry of one that it has applied. An error is safer than a guess, which could apply the command twice.',
    ),
  },

  'read.ownEntry': {
    text: t(
      'A new leader has every committed entry, but may not know that all of them are committed. A read could then miss a finished write. Committing an entry from its own term commits everything before it, which removes the doubt.',
    ),
  },
  'read.lease': {
    text: t(
      'After hearing from this leader, a majority refuses to elect another for a while. Until that time is up, no newer leader can commit a write, so this one need not check. This relies on clocks that run at nearly the same rate.',
    ),
  },
  'read.start': {
    title: t('Note what is committed, and check that you still lead.'),
    text: t(
      'A read must reflect every write that finished before it began. But a leader may have been replaced without knowing it, and so have missed some. That is why it checks with the others before it answers.',
    ),
  },
  'read.confirm': {
    text: t(
      'A leader that is cut off may have been replaced, and would return an old value. Electing another takes a majority, and any two majorities share a server. So if a majority still follows it after the read arrived, no newer leader finished a write before the read began.',
    ),
  },
  'read.askLeader': {
    text: t(
      'A follower may be behind without knowing it, so its own state could be stale. Only the leader can say how far the log is committed. Asking for just that index leaves the work of reading to the follower.',
    ),
  },
  'read.followerAnswer': {
    text: t(
      'The readIndex covers every write that finished before the read began. Once the follower has applied that much, its answer is fresh enough. Any sooner, it could return an old value.',
    ),
  },

  'batch.collect': {
    text: t(
      'Each message and each disk write has a fixed cost, however little it carries. Waiting briefly lets several commands share that cost. The first command takes a little longer, but a busy cluster handles more per second.',
    ),
  },
  'batch.send': {
    title: t('Send the collected commands together.'),
    text: t(
      'One request can carry many entries, and one reply confirms them all. They keep their order in the log, so batching saves messages without changing the result.',
    ),
  },

  'pipeline.mode': {
    text: t(
      'Sending without waiting for replies saves time. But if one request is rejected, those behind it are wasted too. So the leader sends one at a time until it has found where the logs match.',
    ),
  },
  'pipeline.limit': {
    text: t(
      'Requests that are sent faster than a follower can handle them only pile up. If one is lost, those behind it must be sent again too. A limit bounds that waste.',
    ),
  },

  'membership.oneChange': {
    text: t(
      'Each step of a change is safe because the majorities just before and after it share a server. Two changes at once can lose that overlap. Two separate groups could then each elect a leader and commit.',
    ),
  },
  'membership.ownEntry': {
    text: t(
      'An earlier leader may have left an uncommitted change on other servers. With single-server changes, its majorities need not overlap with a new change’s. Committing an entry from this term first ensures that a server with that leftover change can no longer win.',
    ),
  },
  'membership.overlap': {
    text: t(
      'Servers cannot all switch configurations at the same instant. For a while, some count the old members and some the new. If those two majorities need not share a server, each could elect its own leader.',
    ),
  },
  'membership.catchUp': {
    text: t(
      'A new server starts with an empty log, so it cannot help to commit until it has caught up. Counting it at once could make a majority harder to reach, and stall commits. As a learner, it gets entries but does not count.',
    ),
  },
  'membership.promote': {
    text: t(
      'New commands keep arriving, so a learner may never be fully caught up. If copying what it lacked took little time, few new entries can have come since. So counting it toward a majority will not hold up commits for long.',
    ),
  },
  'membership.abort': {
    text: t(
      'A member that is down or too slow makes the cluster larger without helping to form a majority. Giving up keeps the cluster as tolerant of faults as it was, and lets other changes proceed.',
    ),
  },
  'membership.promoteLearner': {
    text: t(
      'A voter counts toward the size of the cluster whether it answers or not. Promoting one that is behind or silent could leave the leader without a majority that can store new entries.',
    ),
  },
  'membership.force': {
    text: t(
      'Without a majority, Raft stops, since the missing servers may hold committed entries. Forcing a configuration trades that safety for service. Committed writes can be lost, and the old members could form a second cluster.',
    ),
  },
  'membership.adopt': {
    text: t(
      'Unlike an applied command, an uncommitted configuration can be undone if a new leader replaces it. So using it need not wait. Because servers switch on storing the entry, its commit shows that a majority has switched. The leader must know that before the next change.',
    ),
  },
  'membership.leaveJoint': {
    text: t(
      'Under the joint configuration, a decision needs majorities of both the old and the new members. Once that configuration is committed, the old members can no longer decide alone. Only then is it safe to let the new ones do so.',
    ),
  },
  'membership.stepDown': {
    text: t(
      'A removed leader that left at once might still be needed, as the only server whose log can win an election. Once its removal is committed, the remaining members can elect a leader without it.',
    ),
  },

  'transfer.start': {
    text: t(
      'Shutting down a leader leaves the cluster idle until a timer runs out. Handing over first avoids most of that wait. The target still has to win an election, so committed entries stay safe. A leader with a lease must give it up first.',
    ),
  },
  'transfer.rejectCommand': {
    text: t(
      'The target needs the leader’s whole log to be sure of the leader’s vote. If new commands kept arriving, it might never catch up.',
    ),
  },
  'transfer.timeoutNow': {
    text: t(
      'Voters refuse a log that is behind their own, so a target that lacks entries could lose. With the leader’s whole log, it has everything that the leader has sent to anyone.',
    ),
  },
  'transfer.elect': {
    text: t(
      'The leader has chosen this server, so there is no need to wait for a timeout. By starting before any other timer runs out, it will very likely win.',
    ),
  },
  'transfer.abort': {
    text: t(
      'The target may have crashed or be cut off, and the leader accepts no commands while it waits. Giving up restores service. If the target starts its election after all, that is just one more election.',
    ),
  },
}
