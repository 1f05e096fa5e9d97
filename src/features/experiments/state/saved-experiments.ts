// The experiments that the user has edited, shared by all tabs. They are small, and localStorage is the only storage
// that still completes a write while the tab is closing.

import { dequal } from 'dequal'
import { safeLocalStorage } from '#services/storage/safe-storage.ts'
import { type ExperimentDefinition, InvalidExperimentError } from '../model/definition.ts'
import { parseExperimentFile, serializeExperiment } from '../model/experiment-file.ts'

const STORAGE_KEY = 'whitewater.experiments'
/** How many edited experiments are kept. */
export const MAX_SAVED_EXPERIMENTS = 20
/** In characters. Leaves most of the quota to homework answers and other work. */
const MAX_STORED_LENGTH = 1_000_000

/** An experiment that the user has edited. */
export interface SavedExperiment {
  readonly definition: ExperimentDefinition
  /** The source in the link from which the user started, or `null` if there was none. */
  readonly link: string | null
}

interface StoredExperiment {
  /** The contents of the experiment's file, as parsed JSON. */
  readonly file: unknown
  readonly link: string | null
}

/** Lists the saved experiments, most recently edited first. Damaged ones are left out. */
export const listSavedExperiments = (): SavedExperiment[] =>
  readStored().flatMap(({ file, link }) => {
    try {
      return [{ definition: parseExperimentFile(JSON.stringify(file)), link }]
    } catch (error) {
      if (error instanceof InvalidExperimentError) return []
      throw error
    }
  })

/**
 * Replaces the saved version `previous`, if there is one, with `next`, or removes it if `next` is `null`. Versions are
 * identified by their contents, so two tabs that edit the same one each keep their own result. Returns false if the
 * change is kept only in memory.
 */
export function replaceSavedExperiment(
  previous: ExperimentDefinition | null,
  next: SavedExperiment | null,
): boolean {
  const added = next === null ? [] : [{ file: toJson(next.definition), link: next.link }]
  const replaced = [previous && toJson(previous), ...added.map(({ file }) => file)]
  const others = readStored().filter(({ file }) => !replaced.some((other) => dequal(file, other)))
  const kept = [...added, ...others].slice(0, MAX_SAVED_EXPERIMENTS)
  while (kept.length > 1 && JSON.stringify(kept).length > MAX_STORED_LENGTH) kept.pop()
  return safeLocalStorage.set(STORAGE_KEY, JSON.stringify(kept))
}

/** Whether an experiment with the same file is saved. */
export function isExperimentSaved(definition: ExperimentDefinition): boolean {
  const json = toJson(definition)
  return readStored().some(({ file }) => dequal(file, json))
}

/** Whether two experiments have the same file. Comparing the text would not do, since parsing reorders fields. */
export const isSameExperiment = (a: ExperimentDefinition, b: ExperimentDefinition): boolean =>
  dequal(toJson(a), toJson(b))

const toJson = (definition: ExperimentDefinition): unknown => JSON.parse(serializeExperiment(definition, 0))

function readStored(): StoredExperiment[] {
  try {
    const stored: StoredExperiment[] = JSON.parse(safeLocalStorage.get(STORAGE_KEY) ?? '[]')
    return stored.filter((entry) => entry?.file !== undefined)
  } catch {
    return []
  }
}
