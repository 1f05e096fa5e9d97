import { t } from '#core/i18n/translate.ts'

/** A frequently asked question about Raft, and the lesson step that answers it. */
export interface FaqEntry {
  readonly text: string
  readonly lesson: string
  /** 1-based step number, counted across all scenes of the lesson. */
  readonly step: number
}

const faq = (text: string, lesson: string, step: number): FaqEntry => ({ text, lesson, step })

/** Common questions from courses, exams and forums, each linked to a lesson step. */
export const RAFT_FAQ: readonly FaqEntry[] = [
  faq(t('Can a committed entry be lost?'), 'whose-log-is-right', 5),
  faq(
    t('Why can’t a leader commit entries from earlier terms by counting copies?'),
    'is-a-majority-enough',
    7,
  ),
  faq(t('Can there be two leaders at the same time?'), 'two-leaders', 3),
  faq(t('How does an old leader learn that it must step down?'), 'two-leaders', 6),
  faq(t('Is my request lost if the leader crashes before replicating it?'), 'is-my-request-lost', 2),
  faq(
    t('What if the leader commits an entry, then crashes before it tells the followers?'),
    'is-my-request-lost',
    4,
  ),
  faq(t('Is a quorum a majority of the running servers or of all servers?'), 'more-than-half-down', 3),
  faq(t('What happens if more than half of the servers crash?'), 'more-than-half-down', 4),
  faq(t('Are writes on the minority side of a partition lost?'), 'two-leaders', 7),
  faq(t(/* id: faqRandomTimeouts */ 'Why are election timeouts random?'), 'two-ask-at-once', 6),
  faq(t('What if the election timeout is too short?'), 'timeout-too-short', 2),
  faq(t('Can a leader lose its role without crashing?'), 'returning-server', 4),
  faq(t('Which servers in Figure 7 can be elected?'), 'which-can-win', 4),
  faq(
    t('What is the idea behind the safety proof of Leader Completeness (§5.4.3, Figure 9)?'),
    'which-can-win',
    6,
  ),
  faq(t('Which logs can occur in Raft?'), 'could-these-logs-occur', 1),
  faq(t('When does a follower delete entries?'), 'whose-log-is-right', 5),
  faq(t('What is the difference between committed and applied?'), 'when-is-a-command-safe', 6),
  faq(t('Why is commitIndex not stored on disk?'), 'what-must-be-on-disk', 6),
  faq(t('When does the term increase?'), 'who-decides-who-leads', 7),
  faq(t('What are prevLogIndex and prevLogTerm?'), 'append-entries', 3),
  faq(t('What are lastLogIndex and lastLogTerm?'), 'which-can-win', 3),
  faq(t('What is the difference between nextIndex and matchIndex?'), 'append-entries', 1),
  faq(t('What is a replicated state machine?'), 'replicated-state-machine', 4),
  faq(t('How does Raft relate to Paxos?'), 'replicated-state-machine', 6),
  faq(t('Does Raft tolerate Byzantine faults?'), 'failure-model', 6),
  faq(t('Why do clusters have an odd number of servers?'), 'more-than-half-down', 5),
  faq(t('Why must votes be stored on disk?'), 'what-must-be-on-disk', 2),
  faq(t('Why does a follower truncate its log only on a conflict?'), 'late-message', 2),
  faq(t('How are stale requests and replies handled?'), 'late-message', 5),
  faq(t('Can the leader answer reads on its own?'), 'may-the-leader-answer-alone', 4),
  faq(t('Why does a rejoining server disrupt the cluster?'), 'returning-server', 4),
  faq(t('Why not switch all members at once?'), 'not-all-at-once', 3),
  faq(t('How does a client find the leader?'), 'is-my-request-lost', 6),
  faq(t('How does Raft avoid applying a retried command twice?'), 'carried-out-twice', 4),
  faq(t('When does a follower keep its log after InstallSnapshot?'), 'install-snapshot', 6),
  faq(t('When does a new configuration take effect?'), 'completing-a-change', 2),
  faq(t('Can a removed server disrupt the cluster?'), 'leader-removes-itself', 7),
  faq(t('Can a partial network failure cause endless elections?'), 'partial-connectivity', 3),
  faq(t('Why does PreVote need CheckQuorum?'), 'leader-without-quorum', 3),
  faq(t('What happens when the leader’s disk hangs?'), 'stalled-leader-disk', 3),
  faq(t('Why does a follower keep installing snapshots?'), 'snapshot-loop', 3),
  faq(t('Does Raft need fsync if every entry is replicated?'), 'writes-lost-without-fsync', 3),
  faq(t('Can adding a server take a cluster down?'), 'quorum-lost-adding-member', 3),
  faq(t('How stale can a read from a follower be?'), 'stale-follower-read', 4),
  faq(t('Are two data centers enough?'), 'data-center-lost', 3),
  faq(t('What can be lost in a forced reconfiguration?'), 'data-center-lost', 7),
]
