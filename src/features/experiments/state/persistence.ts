// Keeps the open experiment in the URL, and in session storage because the URL lags behind and has a size limit.
// Edits also go to the saved experiments, which outlive the tab.

import { useEffect, useState } from 'react'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { t } from '#core/i18n/translate.ts'
import { describeOlderEngine } from '#core/scenario/scenario.ts'
import type { Run } from '#engine/client/run/run.ts'
import { downloadFile } from '#services/persistence/files.ts'
import { getOpenScenarioId } from '#services/persistence/open-scenario.ts'
import { safeSessionStorage } from '#services/persistence/tab-state.ts'
import { currentRoute, navigate, replaceUrlFragment } from '#services/routing/navigation.ts'
import {
  EXPERIMENTS_URL_FRAGMENT,
  experimentUrlFragment,
  OPEN_SCENARIO_SOURCE,
  type RouteOfKind,
} from '#services/routing/routes.ts'
import { getErrorMessage } from '#services/ui-state/errors.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import { useRun } from '#ui/hooks/run-context.ts'
import { useNotice } from '#ui/hooks/use-notice.ts'
import { BUILT_IN_EXPERIMENTS, type BuiltInExperiment, DEFAULT_EXPERIMENT } from '../model/built-in.ts'
import type { ExperimentDefinition } from '../model/definition.ts'
import { encodeExperimentLink, parseExperimentFile, serializeExperiment } from '../model/experiment-file.ts'
import { loadExperimentSource } from '../model/experiment-source.ts'
import { createExperiment, withScenario } from './edits.ts'
import {
  isExperimentSaved,
  isSameExperiment,
  listSavedExperiments,
  replaceSavedExperiment,
  type SavedExperiment,
} from './saved-experiments.ts'
import { experimentStore, resumeRuns, setExperiment, suspendRuns, useExperimentState } from './store.ts'

const STORAGE_KEY = 'whitewater:experiment'
/**
 * Holds the source that was in the URL at the latest edit. It outlasts the update of the URL, because a reload that has
 * already begun still loads the earlier one.
 */
const OUTDATED_SOURCE_KEY = `${STORAGE_KEY}:outdated`
/** Safari limits how often the URL may change, and a slider changes the experiment many times per second. */
const URL_UPDATE_DELAY_MS = 300

/** The source in the URL that the open experiment was loaded from or last written to. */
let openSource: string | null = null
/** Stops following the scenario that is being edited in the simulator, and adopts its changes. */
let finishEditing: (() => void) | null = null

/**
 * The link from which each version of an experiment descends. Versions of one experiment share the same object, which
 * tells an edit or its undoing from a switch to another experiment.
 */
const origins = new WeakMap<ExperimentDefinition, Pick<SavedExperiment, 'link'>>()
/** Edited versions that happen to equal an experiment that was saved before. The next edit must not replace that one. */
const coincidences = new WeakSet<ExperimentDefinition>()
let hasWarnedOfStorage = false

experimentStore.subscribe(({ definition }, { definition: previous }) => {
  if (definition === null || previous === null || definition === previous) return
  saveIfEdited(previous, definition)
})

/** Opens another experiment in place of the current one, whose edits stay saved. `link` is its source, if any. */
export function openExperiment(definition: ExperimentDefinition, link: string | null = null): void {
  finishEditing?.()
  origins.set(definition, { link })
  setExperiment(definition)
}

function saveIfEdited(previous: ExperimentDefinition, definition: ExperimentDefinition): void {
  const origin = origins.get(previous)
  if (origin === undefined) return
  if (!origins.has(definition)) {
    origins.set(definition, origin)
    if (isSameExperiment(previous, definition) ? coincidences.has(previous) : isExperimentSaved(definition))
      coincidences.add(definition)
  }
  if (origins.get(definition) !== origin) return
  const isSaved = replaceSavedExperiment(
    coincidences.has(previous) ? null : previous,
    findUneditedBuiltIn(definition) ? null : { definition, ...origin },
  )
  if (!isSaved && !hasWarnedOfStorage)
    showToast(t('This browser cannot store your work. Save it to a file before you leave.'), 'bad', {
      label: t('Save to file'),
      run: () =>
        downloadFile(
          'experiment.json',
          serializeExperiment(experimentStore.getState().definition ?? definition),
        ),
    })
  hasWarnedOfStorage = !isSaved
}

function saveForReload(definition: ExperimentDefinition): void {
  safeSessionStorage.set(STORAGE_KEY, serializeExperiment(definition, 0))
  safeSessionStorage.set(OUTDATED_SOURCE_KEY, openSource ?? '')
}

/** Opens the experiment that a route names, runs it while the page is shown, and writes edits back to the URL. */
export function useRoutedExperiment(route: RouteOfKind<'experiments'>): void {
  const run = useRun()
  const definition = useExperimentState((state) => state.definition)
  useNotice(definition === null ? '' : describeOlderEngine(definition.scenario))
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
    saveForReload(definition)
    let isCurrent = true
    let isUrlUpdated = false
    const timer = setTimeout(async () => {
      const source = await encodeExperimentSource(definition)
      if (!isCurrent || currentRoute().kind !== route.kind) return
      openSource = source
      isUrlUpdated = true
      replaceUrlFragment(source === null ? EXPERIMENTS_URL_FRAGMENT : experimentUrlFragment(source))
    }, URL_UPDATE_DELAY_MS)
    return () => {
      isCurrent = false
      clearTimeout(timer)
      if (isUrlUpdated) safeSessionStorage.remove(OUTDATED_SOURCE_KEY)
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
        else openExperiment(loaded)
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
  useNotice(loaded === null ? '' : describeOlderEngine(loaded.scenario))
  return { definition: loaded, error: status?.error ?? null }
}

async function openSourceOrLast(run: Run, source: string | null, signal: AbortSignal): Promise<void> {
  finishEditing?.()
  const isOpen = experimentStore.getState().definition !== null
  if (isOpen && (source === null || source === openSource)) return
  if (source === OPEN_SCENARIO_SOURCE) {
    // Otherwise, a reload would create the experiment again.
    openSource = null
    replaceUrlFragment(EXPERIMENTS_URL_FRAGMENT)
    return openExperiment(createExperiment(run.state.getState().scenario))
  }
  if (source === null || (!isOpen && source === safeSessionStorage.get(OUTDATED_SOURCE_KEY))) {
    openSource = source
    return openLastExperiment(source)
  }
  try {
    const linked = await loadExperimentSource(source)
    if (signal.aborted) return
    openSource = source
    if (isOpen) openExperiment(linked, source)
    else openLinkOrResume(linked, source)
  } catch (error) {
    if (signal.aborted) return
    showToast(getErrorMessage(error), 'bad')
    if (!isOpen) openLastExperiment(null)
  }
}

/** Opens this tab's last experiment, or else the one last edited in any tab, or else the default. */
function openLastExperiment(source: string | null): void {
  const saved = listSavedExperiments()
  const definition = loadTabExperiment() ?? saved[0]?.definition ?? DEFAULT_EXPERIMENT
  openExperiment(
    definition,
    findSaved(saved, definition)?.link ?? findUneditedBuiltIn(definition)?.id ?? source,
  )
}

/** Opens a link's experiment. As with scenarios, the user's edits of it take precedence, except in a reload. */
function openLinkOrResume(linked: ExperimentDefinition, source: string): void {
  const saved = listSavedExperiments()
  const same = findSaved(saved, linked)
  const edited = saved.find(({ link }) => link === source)
  const shown = loadTabExperiment()
  const isReload = shown !== null && isSameExperiment(shown, linked)
  if (edited === undefined || same !== undefined || isReload)
    return openExperiment(linked, same?.link ?? source)
  openExperiment(edited.definition, source)
  showToast(t('You changed this experiment after you opened the link.'), 'plain', {
    label: t('Open the original'),
    run() {
      // The edits stay saved, but no longer take the link's place.
      replaceSavedExperiment(edited.definition, { ...edited, link: null })
      openExperiment(linked, source)
    },
  })
}

const findSaved = (saved: readonly SavedExperiment[], definition: ExperimentDefinition) =>
  saved.find((other) => isSameExperiment(other.definition, definition))

function loadTabExperiment(): ExperimentDefinition | null {
  try {
    return parseExperimentFile(safeSessionStorage.get(STORAGE_KEY) ?? '')
  } catch {
    return null
  }
}

/** Returns the built-in experiment that equals `definition`, whichever kind of plot it shows. */
export function findUneditedBuiltIn(definition: ExperimentDefinition): BuiltInExperiment | undefined {
  const builtIn = BUILT_IN_EXPERIMENTS.find(({ title }) => title === definition.title)
  return builtIn && isSameExperiment(builtIn, { ...definition, plot: builtIn.plot }) ? builtIn : undefined
}

/** Returns the route's source for an experiment, or `null` if it is too large for a link. */
export async function encodeExperimentSource(definition: ExperimentDefinition): Promise<string | null> {
  const builtIn = findUneditedBuiltIn(definition)
  return builtIn?.plot === definition.plot ? builtIn.id : encodeExperimentLink(definition)
}

/**
 * Follows the edits of the scenario that the simulator has just opened. Each is saved as an edit of the experiment,
 * which runs again when the user returns to it.
 */
export function followScenarioEdits(run: Run): void {
  const id = getOpenScenarioId(run)
  const { definition } = experimentStore.getState()
  if (definition === null) return
  let latest = definition
  const unsubscribe = run.state.subscribe(({ scenario, edited }, before) => {
    if (getOpenScenarioId(run) !== id || !edited || scenario === before.scenario) return
    const next = withScenario(definition, scenario)
    const previous = latest
    latest = { ...next, limit: definition.limit > next.limit ? definition.limit : next.limit }
    saveIfEdited(previous, latest)
    saveForReload(latest)
  })
  finishEditing = () => {
    unsubscribe()
    finishEditing = null
    if (latest !== definition) setExperiment(latest)
  }
}

/** Opens an experiment file on the Experiments page. If it is invalid, shows a toast and returns false. */
export function openExperimentFile(text: string): boolean {
  try {
    openExperiment(
      parseExperimentFile(text, (name) => SCENARIO_LIBRARY.find(({ id }) => id === name)?.scenario),
    )
  } catch (error) {
    showToast(getErrorMessage(error), 'bad')
    return false
  }
  if (currentRoute().kind !== 'experiments') navigate(EXPERIMENTS_URL_FRAGMENT)
  return true
}
