// The IDs of the built-in experiments. The parser of lessons needs these, but not their text.

/** Links and lectures refer to these IDs, so never change one. */
export const BUILT_IN_EXPERIMENT_IDS = [
  'random-timeouts',
  'figure-16',
  'cluster-size',
  'message-loss',
  'pre-vote',
  'back-off',
  'batching',
  'pipelining',
  'leader-placement',
] as const

export type BuiltInExperimentId = (typeof BUILT_IN_EXPERIMENT_IDS)[number]

/** Whether `source`, the part of a link after `#/experiments/`, names a built-in experiment. */
export const isBuiltInExperimentId = (source: string): source is BuiltInExperimentId =>
  BUILT_IN_EXPERIMENT_IDS.some((id) => id === source)
