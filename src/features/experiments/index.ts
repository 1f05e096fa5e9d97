// What lectures use of experiments.

export { createExperimentPart } from './model/experiment-source.ts'
