// Keeps the open experiment in the URL, and in session storage in case it is too large for a link.

import { useEffect, useState } from 'react'
import type { ExperimentDefinition } from '#analysis/experiments/definition.ts'
import {
  encodeExperimentLink,
  parseExperimentFile,
  serializeExperiment,
} from '#analysis/experiments/experiment-file.ts'
import {
  BUILT_IN_EXPERIMENTS,
  type BuiltInExperiment,
  DEFAULT_EXPERIMENT,
} from '#content/experiments/built-in.ts'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import type { Run } from '#engine/client/run/run.ts'
import { getOpenScenarioId } from '#services/persistence/open-scenario.ts'
import { safeSessionStorage } from '#services/persistence/tab-state.ts'
import { currentRoute, navigate, replaceUrlFragment } from '#services/routing/navigation.ts'
import {
  EXPERIMENTS_URL_FRAGMENT,
  experimentUrlFragment,
  OPEN_SCENARIO_SOURCE,
  type RouteOfKind,
} from '#services/routing/routes.ts'
import { loadExperimentSource } from '#services/sharing/experiment-source.ts'
import { getErrorMessage } from '#services/ui-state/errors.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import { useRun } from '#ui/hooks/run-context.ts'
import { createExperiment, withScenario } from './edits.ts'
import { experimentStore, resumeRuns, setExperiment, suspendRuns, useExperimentState } from './store.ts'

const STORAGE_KEY = 'whitewater:experiment'
/** Holds the source in the URL while that is out of date, so that a reload does not lose the latest edit. */
const OUTDATED_SOURCE_KEY = `${STORAGE_KEY}:outdated`
/** Safari limits how often the URL may change, and a slider changes the experiment many times per second. */
const URL_UPDATE_DELAY_MS = 300

/** The source in the URL that the open experiment was loaded from or last written to. */
let openSource: string | null = null
/** Stops following the scenario that is being edited in the simulator, and adopts its changes. */
let finishEditing: (() => void) | null = null

/** Opens the experiment that a route names, runs it while the page is shown, and writes edits back to the URL. */
export function useRoutedExperiment(route: RouteOfKind<'experiments'>): void {
  const run = useRun()
  const definition = useExperimentState((state) => state.definition)
  useEffect(() => {
    const left = new AbortController()
    void openSourceOrLast(run, route.source, left.signal)
    resumeRuns()
    return () => {
      left.abort()
      suspendRuns()
    }
  }, [run, route])
  useEffect(() => {
    if (definition === null) return
    safeSessionStorage.set(STORAGE_KEY, serializeExperiment(definition, 0))
    safeSessionStorage.set(OUTDATED_SOURCE_KEY, openSource ?? '')
    let isCurrent = true
    const timer = setTimeout(async () => {
      const source = await encodeExperimentSource(definition)
      if (!isCurrent || currentRoute().kind !== route.kind) return
      openSource = source
      safeSessionStorage.remove(OUTDATED_SOURCE_KEY)
      replaceUrlFragment(source === null ? EXPERIMENTS_URL_FRAGMENT : experimentUrlFragment(source))
    }, URL_UPDATE_DELAY_MS)
    return () => {
      isCurrent = false
      clearTimeout(timer)
    }
  }, [definition, route])
}

/**
 * Opens the experiment that `source` names and runs it while the component is shown, without changing the URL.
 * Both fields of the result are `null` while it loads.
 */
export function useExperimentFromSource(source: string): {
  definition: ExperimentDefinition | null
  error: string | null
} {
  const [status, setStatus] = useState<{ error: string | null } | null>(null)
  const definition = useExperimentState((state) => state.definition)
  useEffect(() => {
    let isCurrent = true
    finishEditing?.()
    loadExperimentSource(source).then(
      (loaded) => {
        if (!isCurrent) return
        // Returning from one of its runs keeps the results and the presenter's edits.
        if (source === openSource) resumeRuns()
        else setExperiment(loaded)
        openSource = source
        setStatus({ error: null })
      },
      (error) => setStatus({ error: getErrorMessage(error) }),
    )
    return () => {
      isCurrent = false
      suspendRuns()
    }
  }, [source])
  return { definition: status?.error === null ? definition : null, error: status?.error ?? null }
}

async function openSourceOrLast(run: Run, source: string | null, signal: AbortSignal): Promise<void> {
  finishEditing?.()
  const isOpen = experimentStore.getState().definition !== null
  if (isOpen && (source === null || source === openSource)) return
  if (source === OPEN_SCENARIO_SOURCE) return setExperiment(createExperiment(run.state.getState().scenario))
  try {
    const isOutdated = !isOpen && source === safeSessionStorage.get(OUTDATED_SOURCE_KEY)
    const definition =
      source === null || isOutdated ? loadLastExperiment() : await loadExperimentSource(source)
    if (signal.aborted) return
    openSource = source
    setExperiment(definition)
  } catch (error) {
    if (signal.aborted) return
    showToast(getErrorMessage(error), 'bad')
    if (!isOpen) setExperiment(loadLastExperiment())
  }
}

function loadLastExperiment(): ExperimentDefinition {
  try {
    return parseExperimentFile(safeSessionStorage.get(STORAGE_KEY) ?? '')
  } catch {
    return DEFAULT_EXPERIMENT
  }
}

/** Returns the built-in experiment that equals `definition`, whichever kind of plot it shows. */
export function findUneditedBuiltIn(definition: ExperimentDefinition): BuiltInExperiment | undefined {
  const builtIn = BUILT_IN_EXPERIMENTS.find(({ title }) => title === definition.title)
  const isEqual =
    builtIn && serializeExperiment(builtIn) === serializeExperiment({ ...definition, plot: builtIn.plot })
  return isEqual ? builtIn : undefined
}

/** Returns the route's source for an experiment, or `null` if it is too large for a link. */
export async function encodeExperimentSource(definition: ExperimentDefinition): Promise<string | null> {
  const builtIn = findUneditedBuiltIn(definition)
  return builtIn?.plot === definition.plot ? builtIn.id : encodeExperimentLink(definition)
}

/**
 * Follows the edits of the scenario that the simulator has just opened. The experiment adopts them when the user
 * returns to it.
 */
export function followScenarioEdits(run: Run): void {
  const id = getOpenScenarioId(run)
  let edited: ExperimentDefinition['scenario'] | null = null
  const unsubscribe = run.state.subscribe((state) => {
    if (getOpenScenarioId(run) === id && state.edited) edited = state.scenario
  })
  finishEditing = () => {
    unsubscribe()
    finishEditing = null
    const { definition } = experimentStore.getState()
    if (edited === null || definition === null) return
    const next = withScenario(definition, edited)
    setExperiment({ ...next, limit: definition.limit > next.limit ? definition.limit : next.limit })
  }
}

/** Opens an experiment file on the Experiments page. If it is invalid, shows a toast and returns false. */
export function openExperimentFile(text: string): boolean {
  try {
    setExperiment(
      parseExperimentFile(text, (name) => SCENARIO_LIBRARY.find(({ id }) => id === name)?.scenario),
    )
  } catch (error) {
    showToast(getErrorMessage(error), 'bad')
    return false
  }
  if (currentRoute().kind !== 'experiments') navigate(EXPERIMENTS_URL_FRAGMENT)
  return true
}
