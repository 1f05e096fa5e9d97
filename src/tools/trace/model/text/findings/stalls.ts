// What the trace checker's report says about a stall. The report quotes the line at which the stall began, and "from
// here on" refers to that line.

import { describeDuration } from '#content/narration/sentence.ts'
import { t } from '#core/i18n/translate.ts'
import type { StallSymptom } from '../../progress/progress.ts'

/** For each symptom, a `sentence` about what the trace shows, and a `hint` about what could cause that. */
export const STALL_TEXT: Readonly<
  Record<StallSymptom, { readonly sentence: string; readonly hint?: string }>
> = {
  noLeader: { sentence: t('From here on, no leader reached a majority.') },
  majorityDown: {
    sentence: t('From here on, no leader reached a majority, and too many servers were stopped to form one.'),
  },
  leadersDeposed: {
    sentence: t('From here on, one leader after another was deposed, and nothing was committed.'),
    hint: t(
      'Either heartbeats are too rare for the election timeout, or the network lost or delayed them. Check that a leader keeps sending them, several times per timeout.',
    ),
  },
  majoritySilent: {
    sentence: t('From here on, no leader reached a majority, and too many servers fell silent to form one.'),
    hint: t(
      'A partition can silence a leader, but other servers would keep timing out. If the test did not stop the silent servers, look for a deadlock after their last lines, or an election timer that is not restarted.',
    ),
  },
  noElections: {
    sentence: t('From here on, no leader reached a majority, yet no server started an election.'),
    hint: t(
      'Unless the test stopped the servers or the trace leaves out heartbeats, either the servers are blocked or their election timers are not running.',
    ),
  },
  electionsUnanswered: {
    sentence: t(
      'From here on, no leader reached a majority. Servers kept timing out, but too few exchanged any messages.',
    ),
    hint: t(
      'A partition looks like this. If the network was connected, either RequestVote is not being sent or its handler is blocked, for example by a lock that is held during an RPC.',
    ),
  },
  electionsFail: {
    sentence: t(
      'From here on, no leader reached a majority, though servers kept holding elections and receiving messages.',
    ),
    hint: t(
      'A partition or lost messages can look like this. If the network was healthy, step through one election to see which votes are refused, late or not counted.',
    ),
  },
  uncommitted: {
    sentence: t(
      'From here on, nothing was committed, though a leader with new entries was reaching a majority.',
    ),
    hint: t(
      'Lost replies can look like this. If the network was healthy, follow the first uncommitted entry: is it sent, accepted, and then counted in matchIndex?',
    ),
  },
  stoppedApplying: {
    sentence: t(
      'By this line, a majority of the servers had stopped in the middle of applying their committed entries.',
    ),
    hint: t(
      'A test that ends at this moment looks the same. If it hung, check whether applying can block, for example by holding a lock that the state machine needs.',
    ),
  },
  unapplied: {
    sentence: t('From here on, a majority of the servers had committed entries that they did not apply.'),
    hint: t(
      'Whenever commitIndex advances, wake the code that applies entries. Also check that this code is not blocked.',
    ),
  },
}

/** Says how long the cluster ran after a line. `micros` is 0 if that is unknown, and then the text is empty. */
export const describeWait = (micros: number): string =>
  micros > 0 ? t('The run went on for at least {duration}.', { duration: describeDuration(micros) }) : ''
