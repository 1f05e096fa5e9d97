// A tab for the tests of stored work. It has its own modules and sessionStorage, and shares the other storage.

import { vi } from 'vitest'

/** The modules of a page that has just loaded. */
export type Page = Awaited<ReturnType<typeof loadModules>>

/** Loads the modules that store work afresh, as a new page does. */
export async function loadModules() {
  vi.resetModules()
  const { Run } = await import('#engine/client/run/run.ts')
  return {
    run: new Run(),
    ...(await import('#engine/client/testing/finish-pending-work.ts')),
    ...(await import('#features/course/saved-answers.ts')),
    ...(await import('#features/homework/data/draft.ts')),
    ...(await import('#features/homework/state/drafts.ts')),
    ...(await import('#features/homework/state/homework-answer.ts')),
    ...(await import('#features/homework/state/saved-assignments.ts')),
    ...(await import('#services/actions/edit.ts')),
    ...(await import('#services/backup/backup.ts')),
    ...(await import('#services/lessons/images.ts')),
    ...(await import('#services/lessons/saved-lessons.ts')),
    ...(await import('#services/persistence/open-scenario.ts')),
    ...(await import('#services/persistence/progress.ts')),
    ...(await import('#services/persistence/saved-scenarios.ts')),
    ...(await import('#services/persistence/scenario-repository.ts')),
    ...(await import('#services/persistence/stored-values.ts')),
    ...(await import('#tools/build-raft/state/saved-programs.ts')),
    ...(await import('#tools/experiments/state/stored-values.ts')),
    ...(await import('#tools/log-board/stored-values.ts')),
    ...(await import('../scenario-loader.ts')),
    download: vi.spyOn(await import('#services/persistence/files.ts'), 'downloadFile').mockReturnValue(),
  }
}

/** An open tab. */
export interface Tab extends Page {
  readonly session: Pick<Storage, 'getItem' | 'setItem' | 'removeItem'>
}

/** Opens the home page in a new tab, or reloads a tab that `closeTab` has closed. */
export async function openTab(reloaded?: Tab): Promise<Tab> {
  const items = new Map<string, string>()
  const session = reloaded?.session ?? {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: (key: string, value: string) => void items.set(key, value),
    removeItem: (key: string) => void items.delete(key),
  }
  const tab = focusTab({ ...(await loadModules()), session })
  const scenarioId = reloaded?.getOpenScenarioId(reloaded.run) ?? null
  const { signal } = new AbortController()
  await tab.openInitialScenario(tab.run, { route: { kind: 'cluster', link: null }, scenarioId, signal })
  await tab.loadSavedLessons()
  return tab
}

/** Makes a tab the one that the next calls act in. */
export function focusTab(tab: Tab): Tab {
  vi.stubGlobal('sessionStorage', tab.session)
  return tab
}

/** Waits until a tab's writes are done. A read queues behind them. */
export async function settleTab(tab: Page): Promise<void> {
  await tab.finishPendingWork()
  await Promise.all([tab.scenarioRepository.all(), tab.readImages([])])
}

/** Does what the page does as it is closed. */
export async function closeTab(tab: Tab): Promise<Tab> {
  focusTab(tab).saveOpenScenario(tab.run)
  await settleTab(tab)
  tab.run.close()
  return tab
}
