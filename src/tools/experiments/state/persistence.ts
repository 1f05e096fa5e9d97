// Opens experiments from the URL, a lesson or a file. Keeps the open one in the URL and in this tab, and the
// last edited one in the browser.

import { dequal } from 'dequal'
import { useEffect, useState } from 'react'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { describeOlderEngine } from '#core/scenario/scenario.ts'
import { retryLinkInNewerVersion } from '#services/offline/outdated-page.ts'
import { currentRoute, navigate, replaceUrlFragment } from '#services/routing/navigation.ts'
import {
  EXPERIMENTS_URL_FRAGMENT,
  experimentUrlFragment,
  type RouteOfKind,
} from '#services/routing/routes.ts'
import { getErrorMessage } from '#services/ui-state/errors.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import { useNotice } from '#ui/components/hooks/use-notice.ts'
import { BUILT_IN_EXPERIMENTS, type BuiltInExperiment, DEFAULT_EXPERIMENT } from '../model/built-in.ts'
import type { ExperimentDefinition } from '../model/definition.ts'
import { encodeExperimentLink, parseExperimentFile, serializeExperiment } from '../model/experiment-file.ts'
import { loadExperimentSource } from '../model/experiment-source.ts'
import { experimentStore, resumeRuns, setExperiment, suspendRuns, useExperimentState } from './store.ts'
import { lastExperiment, openExperiment } from './stored-values.ts'

/**
 * The URL is updated only after this pause in editing. Encoding a link takes time, and a slider changes the
 * experiment many times per second.
 */
const URL_UPDATE_DELAY_MS = 300

/** The open experiment's source, as it was loaded or as it was last written to the URL. `null` if it has none. */
let openSource: string | null = null
/** The experiments that were loaded or are stored. Any other is an edit, or comes from the user's file. */
const loadedExperiments = new WeakSet<ExperimentDefinition>()

/** Opens the experiment that a route names, runs it while the page is shown, and writes edits back to the URL. */
export function useRoutedExperiment(route: RouteOfKind<'experiments'>): void {
  const definition = useExperimentState((state) => state.definition)
  useOlderEngineNotice(definition)
  useEffect(() => {
    const controller = new AbortController()
    void openSourceOrLast(route.source, controller.signal)
    resumeRuns()
    return () => {
      controller.abort()
      suspendRuns()
    }
  }, [route])
  useSavedExperiment(definition, route)
}

/** Writes each new `definition` to storage at once, and to the URL after a delay. */
function useSavedExperiment(
  definition: ExperimentDefinition | null,
  route: RouteOfKind<'experiments'>,
): void {
  useEffect(() => {
    if (definition === null) return
    storeExperiment(definition)
    let isCurrent = true
    const timer = setTimeout(async () => {
      const source = await encodeExperimentSource(definition)
      if (!isCurrent || currentRoute().kind !== route.kind) return
      openSource = source
      replaceUrlFragment(source === null ? EXPERIMENTS_URL_FRAGMENT : experimentUrlFragment(source))
    }, URL_UPDATE_DELAY_MS)
    return () => {
      isCurrent = false
      clearTimeout(timer)
    }
  }, [definition, route])
}

/** Merely opening a link or a built-in experiment does not replace the one that the user has set up. */
function storeExperiment(definition: ExperimentDefinition): void {
  if (findUneditedBuiltIn(definition)) return openExperiment.remove()
  const file = serializeExperiment(definition, 0)
  openExperiment.set(file)
  if (!loadedExperiments.has(definition)) lastExperiment.set(file)
  // Coming back to the page is no edit either.
  loadedExperiments.add(definition)
}

function openLoadedExperiment(definition: ExperimentDefinition): void {
  loadedExperiments.add(definition)
  setExperiment(definition)
}

/**
 * Opens the experiment that `source` names and runs it while the component is shown, without changing the URL.
 * Both fields of the result are `null` while it loads.
 */
export function useExperimentFromSource(source: string): {
  definition: ExperimentDefinition | null
  error: string | null
} {
  // `null` until loading has succeeded or failed.
  const [status, setStatus] = useState<{ error: string | null } | null>(null)
  const definition = useExperimentState((state) => state.definition)
  useEffect(() => {
    let isCurrent = true
    loadExperimentSource(source).then(
      (loaded) => {
        if (!isCurrent) return
        // If this experiment is already open, as it is after the presenter has watched one of its runs, keep its
        // results and edits.
        if (source === openSource) resumeRuns()
        else openLoadedExperiment(loaded)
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
  const loaded = status?.error === null ? definition : null
  useOlderEngineNotice(loaded)
  return { definition: loaded, error: status?.error ?? null }
}

/** Shows a toast if the experiment was saved by an older simulator, in which it may have run differently. */
function useOlderEngineNotice(definition: ExperimentDefinition | null): void {
  useNotice(definition === null ? '' : describeOlderEngine(definition.scenario))
}

/**
 * Opens the experiment that `source` names. If `source` is `null` or cannot be loaded, keeps the open experiment, or
 * else opens the last one, which also takes the place of a built-in one that was only looked at. A failure is reported in a toast.
 */
async function openSourceOrLast(source: string | null, signal: AbortSignal): Promise<void> {
  const open = experimentStore.getState().definition
  const isOpen = open !== null
  const isOwnPreferred = isOpen && findUneditedBuiltIn(open) !== undefined && lastExperiment.get() !== null
  if (isOpen && (source === null ? !isOwnPreferred : source === openSource)) return
  try {
    const definition = source === null ? loadLastExperiment() : await loadExperimentSource(source)
    if (signal.aborted) return
    openSource = source
    openLoadedExperiment(definition)
  } catch (error) {
    // The link may need a newer version of the app. If there is one, this reloads the page.
    if (!signal.aborted) await retryLinkInNewerVersion()
    if (signal.aborted) return
    showToast(getErrorMessage(error), 'bad')
    if (!isOpen) openLoadedExperiment(loadLastExperiment())
  }
}

/** Returns this tab's last experiment, or else the one that was last edited, or else the default. */
function loadLastExperiment(): ExperimentDefinition {
  try {
    return parseExperimentFile(openExperiment.get() ?? lastExperiment.get() ?? '')
  } catch {
    return DEFAULT_EXPERIMENT
  }
}

/** Returns the built-in experiment that equals `definition`, whichever kind of plot it shows. */
export function findUneditedBuiltIn(definition: ExperimentDefinition): BuiltInExperiment | undefined {
  const builtIn = BUILT_IN_EXPERIMENTS.find(({ title }) => title === definition.title)
  return builtIn && isSameExperiment(builtIn, { ...definition, plot: builtIn.plot }) ? builtIn : undefined
}

/** Whether two experiments have the same file. Comparing the text would not do, since parsing reorders fields. */
const isSameExperiment = (a: ExperimentDefinition, b: ExperimentDefinition): boolean =>
  dequal(JSON.parse(serializeExperiment(a)), JSON.parse(serializeExperiment(b)))

/** Returns the route's source for an experiment, or `null` if it is too large for a link. */
export async function encodeExperimentSource(definition: ExperimentDefinition): Promise<string | null> {
  const builtIn = findUneditedBuiltIn(definition)
  return builtIn?.plot === definition.plot ? builtIn.id : encodeExperimentLink(definition)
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
