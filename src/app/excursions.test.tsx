// @module-tag slow
// @module-tag long/stepping

// Outside a presentation, the button that leads back, the browser's Back and Forward, and a reload all agree.

import { act, screen } from '@testing-library/react'
import { range } from 'd3-array'
import { expect, test } from 'vitest'
import { RandomPurpose, RandomSequence } from '#core/base/random.ts'
import { byTestSize, FUZZ_SEED } from '#core/base/testing/test-size.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import { sourceText } from '#dev/testing/source-text.ts'
import type { Run } from '#engine/client/run/run.ts'
import { crashOrRestartServer } from '#services/actions/cluster.ts'
import { undoEdit } from '#services/actions/edit.ts'
import { pausePlayback } from '#services/actions/playback.ts'
import { currentRoute } from '#services/routing/navigation.ts'
import { activeComparison, uiStore } from '#services/ui-state/ui-store.ts'
import { visitLesson } from '#ui/caption/why/visit-lesson.ts'
import { executeUiCommand, getActiveViewRun } from '#ui/components/extensions/command-table.ts'
import { clickButton } from './testing/controls.ts'
import { reloadApp, renderScenario, settled } from './testing/render-app.tsx'

const RUN_COUNT = byTestSize({ full: 3, long: 8 })

/** What an entry of the browser's history showed last, and the label of its way back. */
interface Entry {
  page?: ReturnType<typeof readPage>
  readonly wayBack: string | null
}

const getShownRun = (): Run => getActiveViewRun() ?? expect.unreachable()

function readPage() {
  const { scenario, undoable } = getShownRun().state.getState()
  const { kind } = currentRoute()
  return {
    kind: activeComparison() === null ? kind : `${kind} comparison`,
    lesson: kind === 'lesson' && location.hash,
    script: scenario.script,
    undoCount: undoable.length,
    at: Math.floor(getShownRun().player.now),
  }
}

const readWayBack = () =>
  screen.queryAllByRole('button', { name: /^Back to (your run|the lesson)/ })[0]?.textContent.trim() ?? null

async function arriveAfter(leave: () => unknown): Promise<void> {
  const arrival = new Promise((resolve) => addEventListener('popstate', resolve, { once: true }))
  await leave()
  await act(() => arrival)
}

/** Lists what the user can do on a page. Each returns the way back of the entry that it adds, if it adds one. */
function listMoves(kind: string, run: Run, random: RandomSequence) {
  const edit = () => void act(() => crashOrRestartServer(getShownRun(), random.between(1, 3)))
  const whatIf = () => {
    act(() => executeUiCommand(getShownRun(), 'whatIf.start'))
    return null
  }
  const visit = (id: string, step?: string) => () => {
    act(() => visitLesson(run, id, step))
    return 'Back to your run'
  }
  const visits = { demonstration: visit('bug-vote-twice'), lesson: visit('two-leaders', 'higher-term') }
  const simulate = async () => {
    await clickButton('Open in simulator')
    return 'Back to the lesson'
  }
  if (kind === 'cluster') return { edit, whatIf, ...visits }
  if (kind === 'cluster comparison') return { edit, ...visits }
  return kind === 'lesson' ? { whatIf, simulate } : { edit, simulate }
}

test.for(range((FUZZ_SEED - 1) * RUN_COUNT, FUZZ_SEED * RUN_COUNT))(
  'every page of random visit %i comes back as it was left',
  { timeout: 120_000 },
  async (seed) => {
    const random = new RandomSequence(seed, RandomPurpose.Search, 0)
    history.pushState(null, '')
    let run = await renderScenario(FRESH_SCENARIO, 400)
    const entries: Entry[] = [{ wayBack: null }]
    const done: string[] = []
    let index = 0
    const go = (by: number, leave: () => unknown) => () => {
      index += by
      return arriveAfter(leave)
    }
    for (const _ of range(16)) {
      const entry = entries[index] as Entry
      entry.page = readPage()
      const returns = {
        reload: async () => {
          run = await reloadApp()
        },
        ...(index > 0 && { back: go(-1, () => history.back()) }),
        ...(index < entries.length - 1 && { forward: go(1, () => history.forward()) }),
        ...(entry.wayBack !== null && { button: go(-1, () => clickButton(entry.wayBack ?? '')) }),
      }
      const isReturn = random.chance(55)
      const [name, move] = random.pick(
        Object.entries(isReturn ? returns : listMoves(entry.page.kind, run, random)),
      )
      done.push(name)
      const wayBack = await move()
      if (wayBack !== undefined) entries.splice(++index, Infinity, { wayBack })
      // A comparison does not outlast a change to its original.
      if (name === 'edit' && entries[index + 1]?.page?.kind === `${entry.page.kind} comparison`)
        entries.length = index + 1
      await settled()
      if (isReturn) expect(readPage(), `${done}`).toEqual(entries[index]?.page)
      expect(readWayBack(), `${done}`).toBe(entries[index]?.wayBack)
      pausePlayback(getShownRun())
    }
  },
)

test('Forward reopens a comparison only with the run that it was made from', async () => {
  history.pushState(null, '')
  const run = await renderScenario(FRESH_SCENARIO, 400)
  const go = async (leave: () => void) => {
    await arriveAfter(leave)
    await settled()
  }
  act(() => executeUiCommand(run, 'whatIf.start'))
  await settled()
  act(() => crashOrRestartServer(getShownRun(), 1))
  await settled()
  const comparison = readPage()
  await go(() => history.back())
  await clickButton('Split the network')
  await go(() => history.forward())
  expect([activeComparison(), uiStore.getState().toast?.text]).toEqual([
    null,
    sourceText('comparisonOutdated'),
  ])
  expect(readPage().script).toMatchObject([{ act: { kind: 'Partition' } }])
  act(() => undoEdit(run))
  await settled()
  await go(() => history.forward())
  expect(readPage()).toEqual(comparison)
})
