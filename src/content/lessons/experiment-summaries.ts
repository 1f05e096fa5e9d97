// The title and main finding of each built-in experiment. An experiment simulates many runs to measure the effect of a
// setting, and a lesson or lecture can show its results as a slide.

import { msg, t } from '#core/i18n/translate.ts'
import type { BuiltInExperimentId } from './experiment-ids.ts'

/**
 * The summaries, by experiment ID.
 * A `title` is saved in the experiment's links and files, so `msg` leaves it in English, to be translated when it is
 * shown. A `finding` is already translated.
 */
export const EXPERIMENT_SUMMARIES = {
  'random-timeouts': {
    title: msg('Why are election timeouts random?'),
    finding: t(
      'With a narrow timeout range, servers time out at nearly the same time and split the vote, sometimes several times in a row.',
    ),
  },
  'figure-16': {
    title: msg('Figure 16: replacing a crashed leader'),
    finding: t(
      'More randomness resolves split votes sooner, and shorter timeouts let followers detect the crash sooner.',
    ),
  },
  'cluster-size': {
    title: msg('Three, five, seven or nine servers?'),
    finding: t(
      'The leader waits only for a majority, so on this uniform network, adding servers barely increases command latency.',
    ),
  },
  'message-loss': {
    title: msg('How much message loss can Raft take?'),
    finding: t(
      'As more messages are lost, the client’s own among them, more commands fail to complete within its timeout.',
    ),
  },
  'pre-vote': {
    title: msg('What does PreVote do on a flaky link?'),
    finding: t(
      'Without PreVote, a follower that misses heartbeats but can still send messages deposes healthy leaders again and again.',
    ),
  },
  'back-off': {
    title: msg('Back off by entry or by term?'),
    finding: t(
      'Repairing a log with ten conflicting entries takes one round trip per entry, unless the leader skips all of a term’s entries at once.',
    ),
  },
  batching: {
    title: msg('How many messages does batching save?'),
    finding: t(
      'Batching and pipelining each save messages under this load, and together they halve the message count.',
    ),
  },
  pipelining: {
    title: msg('How much time does pipelining save?'),
    finding: t(
      'Under this load, one AppendEntries per round trip is not enough. Pipelining keeps commands from queuing, while batching adds a delay of its own.',
    ),
  },
  'leader-placement': {
    title: msg('Which region should the leader be in?'),
    finding: t(
      'With three servers, a command needs one round trip between the client and the leader, and another between the leader and its nearest follower.',
    ),
  },
} satisfies Record<BuiltInExperimentId, { title: string; finding: string }>
