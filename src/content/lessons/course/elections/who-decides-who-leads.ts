import { msg, t } from '#core/i18n/translate.ts'
import { crashServer, scriptItemAtMs } from '#core/scenario/script-builders.ts'
import { highlightServers } from '#core/scenario/tour-step.ts'
import { listSearchTerms } from '../../../narration/terms.ts'
import {
  createLessonScene,
  createLessonStep,
  type Lesson,
  multipleChoiceQuestion,
  pickServersQuestion,
} from '../../lesson.ts'

/** The lesson on the basics of leader election: timeouts, votes and terms (Raft §5.2). */
export const leaderElectionLesson: Lesson = {
  id: 'who-decides-who-leads',
  title: t('Who decides who leads?'),
  description: t('Timeouts, terms and the RequestVote RPC'),
  chapter: 'Elections',
  minutes: 4,
  thumbnail: 'f1 f1 f1 c2 f1',
  misconception: t('Somebody appoints the leader.'),
  scenes: [
    createLessonScene(
      { seed: 12, script: [scriptItemAtMs(370, crashServer(4))] },
      createLessonStep(
        1,
        t(
          'A server is always in one of three roles: follower, candidate or leader. Every server starts as a **follower**. The ring around each server is its election timer, which shows how much longer it will wait to hear from a leader.',
        ),
      ),
      createLessonStep(
        60,
        t(
          'This wait is called the **election timeout**. Each server picks its own timeout at random, here between 150 and 300 ms.',
        ),
        {
          question: pickServersQuestion(
            t('Which server will time out first?'),
            [4],
            t('S4 picked the shortest timeout, so its timer ring shows the least time left.'),
          ),
          claims: { leaders: [] },
        },
      ),
      createLessonStep(
        174,
        t(
          'S4 has timed out and become a **candidate**. Elections are numbered by **term**: S4 raises its **currentTerm** to 1, votes for itself, resets its timer and sends a **RequestVote** message to every other server.',
        ),
        {
          targets: highlightServers(4),
          rules: ['follower.timeout', 'candidate.start'],
          teaches: ['RequestVote'],
          claims: { terms: { 4: 1, 1: 0 }, leaders: [] },
        },
      ),
      createLessonStep(
        193,
        t(
          'RequestVote is a remote procedure call, or **RPC**: a request that gets a reply. No other server has voted in term 1, so each grants its vote and records S4 in **votedFor**. A server has **one vote per term**.',
        ),
        {
          targets: highlightServers(1, 2, 3, 5),
          rules: ['requestVote.grant'],
          teaches: ['RPC'],
          question: multipleChoiceQuestion(
            t('Can S4 become the leader before all four replies have arrived?'),
            [
              t('Yes'),
              t('S4’s own vote and two more make a majority, and the remaining replies cannot change that.'),
              'right',
            ],
            [
              t('No'),
              t(
                'If a candidate had to wait for every reply, one crashed server would block all elections. A majority is enough.',
              ),
            ],
          ),
          claims: { terms: { 1: 1, 2: 1, 3: 1, 5: 1 } },
        },
      ),
      createLessonStep(
        202.1,
        t(
          'S4 has three of the five votes, including its own. A candidate with votes from a majority **becomes the leader**, so S4 doesn’t wait for the last two replies.',
        ),
        {
          targets: highlightServers(4),
          rules: ['candidate.majority'],
          claims: { leaders: [4] },
        },
      ),
      createLessonStep(
        369,
        t(
          'The leader sends **heartbeats** at once, and then at regular intervals. A follower **resets its election timer** whenever it hears from the current leader or grants a vote.',
        ),
        {
          targets: highlightServers(4),
          rules: ['leader.heartbeat', 'follower.resetTimer'],
          question: multipleChoiceQuestion(
            t('What happens if S4 crashes?'),
            [
              t('Its deputy takes over'),
              t('Raft has no deputy or line of succession. Every leader has to win an election.'),
            ],
            [
              t('The others hold another vote in term 1'),
              t('The other servers have already voted in term 1. A new election needs a new term.'),
            ],
            [
              t('A follower times out and starts term 2'),
              t(
                'The heartbeats stop, so the timers are no longer reset. The first follower to time out becomes a candidate.',
              ),
              'right',
            ],
          ),
          claims: { leaders: [4] },
        },
      ),
      createLessonStep(
        599,
        t(
          'S4 crashed, so S2 timed out and was elected in **term 2**. Every election begins a new term, and terms only increase. Terms act as a logical clock that lets servers recognize outdated information.',
        ),
        {
          targets: highlightServers(2),
          claims: { leaders: [2], down: [4], terms: { 2: 2 } },
        },
      ),
    ),
  ],
  recap: [
    t(
      'A follower whose **election timeout** expires becomes a candidate: it starts a new **term**, votes for itself and sends **RequestVote** to the others.',
    ),
    t(
      'Each server votes at most once per term, and a candidate needs a majority, so a term has at most one leader.',
    ),
    t('The leader sends **heartbeats** to prevent further elections.'),
  ],
  keywords: listSearchTerms(
    msg('Figure 2, Figure 4, Figure 5, leader election, roles, server states, logical clock, failover'),
  ),
}
