import { msg } from '#core/i18n/translate.ts'

/** The English titles of the built-in experiments, by the IDs with which lessons, lectures and links refer to them. */
export const EXPERIMENT_TITLES = {
  'random-timeouts': msg('Why are election timeouts random?'),
  'figure-16': msg('Figure 16: replacing a crashed leader'),
  'cluster-size': msg('Three, five, seven or nine servers?'),
  'message-loss': msg('How much message loss can Raft take?'),
  'pre-vote': msg('What does PreVote do on a flaky link?'),
  'back-off': msg('Back off by entry or by term?'),
  batching: msg('How many messages does batching save?'),
  pipelining: msg('How much time does pipelining save?'),
  'leader-placement': msg('Which region should the leader be in?'),
}

export type BuiltInExperimentId = keyof typeof EXPERIMENT_TITLES

/** Whether `source`, the part of a link after `#/experiments/`, names a built-in experiment. */
export const isBuiltInExperimentId = (source: string): source is BuiltInExperimentId =>
  Object.hasOwn(EXPERIMENT_TITLES, source)
