// An experiment's source is the part of its link after `#/experiments/`: a built-in ID, or an encoded experiment.

import { findBuiltInExperiment } from './built-in.ts'
import type { ExperimentDefinition } from './definition.ts'
import { decodeExperimentLink } from './experiment-file.ts'

/** Returns the experiment that a source names. Rejects with an `InvalidExperimentError` if there is none. */
export const loadExperimentSource = async (source: string): Promise<ExperimentDefinition> =>
  findBuiltInExperiment(source) ?? (await decodeExperimentLink(source))
