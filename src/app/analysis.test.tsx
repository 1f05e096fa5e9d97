// @module-tag slow
// Questions about a run, comparisons and the search for violations, in the whole app.

import { act, screen, within } from '@testing-library/react'
import { userEvent } from '@testing-library/user-event'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { buildDemonstrationScenario } from '#content/algorithm/demonstrations/demonstrations.ts'
import { millis, serverId } from '#core/base/ids.ts'
import { BUGS } from '#core/scenario/bugs/catalog.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import { crashServer, scriptItemAtMs } from '#core/simulation/model/script-builders.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import { anyOf, inOrder, sourcePattern, sourceText } from '#dev/testing/source-text.ts'
import { stubWorkers } from '#engine/client/workers/testing/fake-worker.ts'
import type {
  ViolationSearchRequest,
  ViolationSearchWorkerMessage,
} from '#features/counterexample/worker/search-messages.ts'
import { pauseAtTime } from '#services/actions/playback.ts'
import { startComparison } from '#services/ui-state/ui-store.ts'
import { clickButton, expectText, pageTitle, region, runCommand } from './testing/controls.ts'
import { playUntil, press, renderScenario } from './testing/render-app.tsx'
import { libraryScenario } from './testing/simulator.ts'

const dialog = () => screen.getByRole('dialog')

describe('a comparison', () => {
  test('announces a split without marking each link, and Escape returns to its start', async () => {
    const run = await renderScenario(libraryScenario('first-election'), 500)
    await runCommand('What if')
    await runCommand('Play or pause')
    await clickButton('Split the network')
    await expectText(
      () => document.querySelector('.what-if p[aria-live]'),
      sourceText('networkIsPartitioned'),
    )
    expect((await screen.findByRole('button', { name: 'Heal the network' })).ariaDisabled).toBeNull()
    expect(screen.queryAllByText(sourceText('linkCutInOneRun'))).toEqual([])
    await playUntil(() => run.player.now > millis(500))
    await press('{Escape}')
    expect([run.player.now, run.state.getState().playing]).toEqual([millis(500), false])
  })

  test('says that one side has ended, and does not blame the other for a bug that it never had', async () => {
    const broken = buildDemonstrationScenario(
      BUGS.find(({ key }) => key === 'voteTwice') ?? expect.unreachable(),
    )
    const repair = scriptItemAtMs(0, { kind: 'Change', settings: { voteTwice: false } })
    const run = await renderScenario(broken, 0)
    await act(async () => startComparison({ scenario: { ...broken, script: [repair, ...broken.script] } }))
    await screen.findByRole('region', { name: 'What if' })
    act(() => pauseAtTime(run, millis(120)))
    await expectText(() => region('Original'), sourcePattern('comparedRunEnded'))
    await expectText(() => region('What if'), sourcePattern('becomesLeader'))
    await press('y')
    await expectText(() => region('Original'), /breaks the rule/)
    await within(region('What if')).findByRole('region', { name: 'Why?' })
    expect(region('What if').textContent).not.toMatch(/guarantees may fail|run ended/)
  })

  test('is opened by a what-if question in a scenario’s steps', async () => {
    const act = { kind: 'Isolate', server: serverId(1) } as const
    const question = { kind: 'what if', text: 'Cut off?', act, until: millis(900), reply: '' } as const
    const step = { at: millis(245), skip: null, text: 'Look.', targets: [], shows: [], question, notes: '' }
    await renderScenario({ ...libraryScenario('leader-crash'), steps: [step] }, 245)
    await clickButton('Compare runs')
    await expectText(pageTitle, question.text)
    await expectText(() => region('What if'), sourceText('isolateIntervention', { server: 'S1' }))
  })
})

test('a comparison with another ending of a scenario is headed by that ending’s name', async () => {
  await renderScenario(libraryScenario('figure-8'), 100)
  const scenario = libraryScenario('figure-8-overwritten')
  await act(async () => startComparison({ scenario }))
  await expectText(pageTitle, scenario.name)
})

test('a slide says how a cluster without a majority can recover, and plays that', async () => {
  const script = [1, 2, 3].map((server) => scriptItemAtMs(800, crashServer(server)))
  await renderScenario({ ...DEFAULT_SCENARIO, script }, 900)
  await press('p')
  await runCommand('Ask about this moment')
  await clickButton('Can the cluster still make progress?', dialog())
  await expectText(
    dialog,
    inOrder(
      sourceText('cannotProgress'),
      sourceText('oneWayToRecover', { steps: sourceText('restartStep', { server: 'S1' }) }),
    ),
  )
  await clickButton('Show example', dialog())
  await screen.findByRole('region', { name: 'What if' })
  expect(screen.queryByRole('dialog')).toBeNull()
})

describe('the dialog that finds a violation', () => {
  const ANY_SESSIONS_WARNING = anyOf(
    sourceText('searchIgnoresDuplicates'),
    sourceText('searchMayCountDuplicates'),
  )
  const target = () => screen.getByLabelText<HTMLSelectElement>('Look for')

  /** Opens the dialog, and returns a live list of the search workers, for which the test responds. */
  async function openSearch(settings: Partial<Settings>) {
    await renderScenario({ ...DEFAULT_SCENARIO, settings: { ...DEFAULT_SCENARIO.settings, ...settings } }, 1)
    await press('f')
    const { Worker } = globalThis
    onTestFinished(() => void vi.stubGlobal('Worker', Worker))
    return stubWorkers<ViolationSearchRequest, ViolationSearchWorkerMessage>()
  }

  test('reports progress, stops and resumes, and starts afresh when it is reopened', async () => {
    const workers = await openSearch({ sessions: true })
    await expectText(dialog, sourceText('noBugs'))
    expect(dialog().textContent).not.toMatch(ANY_SESSIONS_WARNING)
    await clickButton('Start', dialog())
    workers.at(-1)?.respond({ kind: 'progress', scenarioCount: 60, eventCount: 7000 })
    await expectText(dialog, inOrder(sourceText('noViolationYet'), 'scenarios60'))
    await clickButton('Stop', dialog())
    await expectText(
      dialog,
      sourcePattern('searchStopped', { tried: /60 scenarios \(7,000 events, [\d.]+ s\)/ }),
    )
    await clickButton('Keep searching', dialog())
    workers.at(-1)?.respond({ kind: 'progress', scenarioCount: 5, eventCount: 1 })
    await expectText(dialog, 'scenarios65')
    await press('{Escape}')
    expect(workers.filter(({ isTerminated }) => !isTerminated)).toEqual([])
    await press('f')
    expect(within(dialog()).getByRole('status').textContent).toBe('')
  })

  test('warns that it ignores duplicate commands, unless it looks for them', async () => {
    await openSearch({ sessions: false })
    await expectText(dialog, sourceText('searchIgnoresDuplicates'))
    await userEvent.selectOptions(target(), 'Exactly-Once Semantics')
    expect(dialog().textContent).not.toMatch(ANY_SESSIONS_WARNING)
  })

  test('says what a search for a failure to recover would miss', async () => {
    await openSearch({ neverRetry: true })
    expect(target().value).toBe('recovery')
    await clickButton('Start', dialog())
    await clickButton('Stop', dialog())
    await expectText(
      dialog,
      inOrder(sourcePattern('recoverySearchStopped'), sourceText('searchMissesDelays')),
    )
  })

  test('says that its workers could not be loaded', async () => {
    const workers = await openSearch({})
    await clickButton('Start', dialog())
    for (const worker of workers) await act(async () => worker.failToLoad())
    await expectText(dialog, sourcePattern('searchWorkersFailed'))
    await expectText(dialog, anyOf(sourcePattern('workerNotStarted'), sourceText('workerNotLoaded')))
  })
})
