// An experiment's source is the part of its link after `#/experiments/`: a built-in ID, or an encoded experiment.

import type { LecturePart } from '#core/scenario/lecture.ts'
import { findBuiltInExperiment } from './built-in.ts'
import { type ExperimentDefinition, resolveExperiment } from './definition.ts'
import { decodeExperimentLink } from './experiment-file.ts'
import { METRIC_TEXT } from './metric-text.ts'

/** Returns the experiment that a source names. Rejects with an `InvalidExperimentError` if there is none. */
export const loadExperimentSource = async (source: string): Promise<ExperimentDefinition> =>
  findBuiltInExperiment(source) ?? (await decodeExperimentLink(source))

/** Returns the lecture part that shows an experiment. Rejects with an `InvalidExperimentError` if it cannot be run. */
export async function createExperimentPart(source: string): Promise<LecturePart> {
  const definition = await loadExperimentSource(source)
  resolveExperiment(definition)
  const title = findBuiltInExperiment(source) ? '' : definition.title || METRIC_TEXT[definition.metric].name
  return { kind: 'experiment', source, title, notes: '' }
}
