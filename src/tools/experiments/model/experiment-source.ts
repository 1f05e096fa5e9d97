import { findBuiltInExperiment } from './built-in.ts'
import type { ExperimentDefinition } from './definition.ts'
import { decodeExperimentLink } from './experiment-file.ts'

/**
 * Returns the experiment that a source names. A source is a built-in ID or an encoded experiment, as in a lesson or in
 * a link after `#/experiments/`. Rejects with an `InvalidExperimentError` if there is no such experiment.
 */
export const loadExperimentSource = async (source: string): Promise<ExperimentDefinition> =>
  findBuiltInExperiment(source) ?? (await decodeExperimentLink(source))
