// The words that the course's search treats specially: synonyms, stop words, and words that show what kind of query
// was typed. Each `msg` is a comma-separated list that is translated as a whole, so a language can have any number of
// words in it. The English words keep working in every language.

import { msg } from '#core/i18n/translate.ts'
import { listSearchTerms, splitTermList } from '../narration/terms.ts'

/** Several ways to say one thing. */
export interface SynonymGroup {
  /** The English word or phrase under which all of them are indexed. */
  readonly name: string
  readonly forms: readonly string[]
}

/**
 * Words that people use for the same thing, beyond the spellings in the glossary. They include the variable names of
 * common university Raft labs. The first word names the group. Regular inflections need not be listed.
 */
const SYNONYM_LISTS = [
  // Servers and their roles
  msg('Raft, rf'),
  msg('server, node, replica, peer, machine, instance'),
  msg('leader, master, primary, leadership, leads, in charge, boss'),
  msg('follower, slave, secondary'),
  msg('candidate, candidacy, candidateId'),
  msg('learner, nonvoter, non-voting'),
  msg('client, clerk, user'),
  msg('cluster, group'),
  msg('two leaders, split brain, dual leaders, multiple leaders, 2 leaders, more than one leader'),
  msg('step down, demote, depose, resign, revert to follower, convert to follower, back to follower'),
  // Elections
  msg('election, elect, reelection, re-election, campaign'),
  msg('win, won, winner, become leader, become the leader'),
  msg('vote, voter, voteGranted'),
  msg('split vote, tie, tied'),
  msg('majority, quorum, more than half'),
  msg('minority, minorities, small side, smaller side'),
  msg('term, epoch, ballot'),
  msg('timeout, time out, expire'),
  msg('timer, ticker, countdown'),
  msg('random, randomized, randomness, jitter, rand'),
  msg('reset, refresh, clear'),
  msg('heartbeat, keepalive, ping'),
  msg('up-to-date, freshest'),
  msg('PreVote, pre-vote, pre-candidate'),
  msg('disrupt, disruptive, disturb, interfere'),
  // The log
  msg('entry, record'),
  msg('index, indices, position, slot'),
  msg('command, proposal, propose, operation, op'),
  msg('replicate, copy, propagate, sync, synchronize'),
  msg('state machine, FSM'),
  msg('applied, execute, applyCh, ApplyMsg, applier'),
  msg('uncommitted, not yet committed'),
  msg('conflict, diverge, inconsistent, inconsistency, mismatch'),
  msg(
    'erase, delete, truncate, overwrite, overwritten, discard, rollback, roll back, throw away, clean up, purge, threw away, thrown away, chop',
  ),
  msg(
    'back up, backup, backtrack, back off, backoff, decrement, conflictIndex, conflictTerm, XIndex, XTerm, XLen',
  ),
  msg('no-op, noop, empty entry, blank entry, dummy entry, empty log entry'),
  msg('catch up, caught up, catchup'),
  msg('behind, lag, lagging'),
  msg('earlier term, previous term, old term, older term, prior term, past term'),
  msg('current term, own term'),
  // Messages and clients
  msg('message, packet'),
  msg('request, ask'),
  msg('reply, response, respond, answer, acknowledge, acknowledgment, ack'),
  msg('reject, refuse, refusal, deny, denial, decline'),
  msg('retry, resend, retransmit, resubmit, try again'),
  msg('duplicate, twice, more than once'),
  msg('exactly once, deduplication, deduplicate, dedup, idempotent, idempotency'),
  msg('session, clientId, client ID, sequence number, serial number, request ID, seqNum, seq, requestId'),
  msg('redirect, forward, leader hint, ErrWrongLeader'),
  msg('stale, outdated, out of date, obsolete, old value, old data'),
  msg('late, delay'),
  msg('reorder, out of order'),
  msg('read, read-only, readonly, query'),
  msg('write, wrote, written'),
  msg('linearizability, linearizable, strong consistency, strongly consistent'),
  // Failures
  msg('crash, dies, died, dead, goes down, went down, is down, are down, killed, offline, die, dying'),
  msg('failure, fail, fault, faulty, broken, corrupt'),
  msg('restart, reboot, recover, recovery, bring back, brought back, restore'),
  msg('rejoin, reconnect, come back, came back'),
  msg('partition, netsplit, network split'),
  msg('isolate, cut off, disconnect, unreachable'),
  msg('lost, lose, loss, vanish, disappear, gone'),
  msg('tolerate, tolerance, survive, withstand'),
  msg('Byzantine, malicious, BFT, PBFT, lie, lying'),
  msg(
    'disk, stable storage, persist, persistent, persistence, persister, readPersist, durable, durability, save, HardState, drive, SSD',
  ),
  msg('volatile, in memory'),
  msg('fsync, flush'),
  msg('clock drift, clock skew'),
  // Running a cluster
  msg('snapshot, compaction, compact, checkpoint'),
  msg('InstallSnapshot, CondInstallSnapshot'),
  msg('lastIncludedIndex, snapshotIndex, lastSnapshotIndex'),
  msg('configuration, config, conf, membership, reconfiguration, reconfigure, ConfChange'),
  msg('joint consensus, joint configuration, Cold new, C_old_new, C_old, C_new, Cnew'),
  msg('change, switch, modify, transition'),
  msg('add, join, scale out, AddServer, AddNode'),
  msg('remove, removal, decommission, scale in, RemoveServer, RemoveNode, kick out, evict'),
  msg('data center, datacenter, region, availability zone, AZ, DC'),
  msg('leadership transfer, handing over leadership, transfer leader, handoff, hand over'),
  msg('batching, batch, batches'),
  msg('pipelining, pipeline'),
  // Everyday words
  msg('higher, larger, greater, bigger'),
  msg('lower, smaller'),
  msg('increase, increment, rise, rising, grow, bump'),
  msg('old, older, former, previous, earlier'),
  msg('new, newly'),
  msg('at once, at the same time, simultaneously, concurrently'),
  msg('forever, endless, indefinitely, infinite, over and over'),
  msg('know, learn, find out, notice, detect, discover'),
  msg('guarantee, ensure, make sure'),
  msg('odd, uneven'),
  msg('two, 2'),
  msg('three, 3'),
  msg('four, 4'),
  msg('five, 5'),
  msg('data, value, database, db'),
  msg('time, duration, timestamp'),
  msg('last, final'),
  msg('first, initial, initialize, reinitialize, boot, startup'),
  msg('same, identical, equal'),
  msg('send, sent'),
  msg('receive, arrive, hear'),
  msg('update, advance'),
  msg('check, verify, validate'),
  msg('prevent, avoid'),
  msg('wait, block, stuck, hang, stall, freeze, frozen, hung'),
  msg('unavailable, downtime'),
  msg('gap, hole'),
  msg('wipe, wiped'),
  msg('network, LAN'),
  msg('process, procedure'),
  msg('store, contain, hold, include'),
  msg('all, everyone, everybody'),
  msg('choose, pick, decide'),
  msg('success, succeed, successful'),
  msg('one-way, asymmetric, one direction, unidirectional'),
  msg('power failure, power loss, power cut, power outage'),
  msg('replay, reapply'),
  msg('repair, reconcile'),
  msg('fast, faster, fastest, quick, quickly, speed up'),
  msg('large, big, huge'),
  msg('often, frequent, frequently, constantly'),
  msg('reach, talk, communicate, contact'),
  msg('most, max, maximum'),
  msg('danger, dangerous, risk, risky, unsafe'),
  msg('start, begin, trigger, initiate'),
  msg('lack, miss, missing'),
  msg('interval, period'),
]

/** Lists the synonyms in English and in the active language. */
export const listSynonyms = (): SynonymGroup[] =>
  SYNONYM_LISTS.map((list) => ({ name: splitTermList(list)[0] ?? '', forms: listSearchTerms(list) }))

const QUESTION_WORD_LIST = msg(
  'what, when, where, which, who, whose, why, how, can, could, do, does, is, are, should, will, would, whats, whos, hows, wheres, whom',
)

/** Words that show that a query is a question. */
export const QUESTION_WORDS = listSearchTerms(QUESTION_WORD_LIST)

/** Words that the search ignores. The grouping into lists has no effect on the search. */
const STOP_WORD_LISTS = [
  msg('a, an, the, this, that, these, those, some, any, each, every, both, such, other, another'),
  msg(
    'i, me, my, we, us, our, you, your, it, its, they, them, their, there, something, someone, anything, people, anybody, anyone, somebody, stuff, thing, things, im, ive, youre, theyre, theres, thats, he, him, his, she, her',
  ),
  msg(
    'am, be, been, being, was, were, did, doing, has, have, had, get, gets, got, may, might, must, need, needs, cannot, cant, dont, doesnt, isnt, wont, arent, wasnt, werent, didnt, hasnt, havent, couldnt, shouldnt, wouldnt, having, getting, gotta',
  ),
  msg(
    'about, as, at, between, by, for, from, in, into, of, on, to, with, up, out, over, during, while, back, until, inside, within, onto, via',
  ),
  msg('and, or, but, if, so, than, then, because, though, whether, instead, versus, vs, no, not'),
  msg(
    'actually, already, also, ever, exactly, just, really, still, very, yet, ok, okay, please, basically, simply, anyway, usually, maybe, else',
  ),
  msg(
    'happen, happens, mean, means, meaning, explain, work, works, use, used, make, makes, way, purpose, point, possible, difference, section, using, like, go, goes, going, ways, supposed, related',
  ),
  msg(
    'define, defined, definition, describe, explained, explanation, understand, understanding, confused, confusing, wondering, example, examples, overview, basics, concept, intuition, details',
  ),
  msg(
    'necessary, important, useful, benefit, benefits, advantage, advantages, typical, typically, recommended, properly, mechanism, situation, deal, bother, somehow, kinda, gonna',
  ),
  msg(
    'um, uh, hmm, oh, sorry, right, even, kind of, sort of, lets, say, suppose, imagine, dumb, stupid, silly, question, professor, guess, mind, super, anyways, wanna, literally',
  ),
  msg('handle, handles, handled, cope, matter, matters, reason, case'),
  QUESTION_WORD_LIST,
]

/** Lists the words that say nothing about a question's subject, in English and in the active language. */
export const listStopWords = (): string[] => STOP_WORD_LISTS.flatMap(listSearchTerms)

/** Words that show that a question asks how to do something. */
export const HOW_TO_PHRASES = listSearchTerms(
  msg('how do I, how can I, how to, can I, where can I, where is, I want to'),
)

/** Words that show that a question asks for a reason. */
export const WHY_PHRASES = listSearchTerms(msg('why'))

/** Words that suggest that a query is about Raft, besides those of the glossary. Their synonyms count too. */
export const SUGGESTIVE_WORDS =
  'server, cluster, client, election, vote, timeout, member, crash, disk, stale, minority, data center, fsync, retry, failure, failover'

/** Words that prove that a query is about Raft, besides the paper's variables and RPCs. Their synonyms count too. */
export const UNAMBIGUOUS_WORDS =
  'Raft, Paxos, etcd, consensus, snapshot, linearizability, Byzantine, two leaders, joint consensus, no-op'
