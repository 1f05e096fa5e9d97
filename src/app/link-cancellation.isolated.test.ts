import { afterEach, beforeAll, beforeEach, expect, test, vi } from 'vitest'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import { Run } from '#engine/client/run/run.ts'
import { finishPendingWork } from '#engine/client/testing/finish-pending-work.ts'
import { openScenario } from '#services/persistence/open-scenario.ts'
import { currentUrlFragment, navigate } from '#services/routing/navigation.ts'
import { stubBrowserHistory } from '#services/routing/testing/fake-history.ts'
import { loadLinkedScenario } from '#services/sharing/library-links.ts'
import { openInitialScenarioWithAutosave } from './session.ts'

vi.spyOn(await import('#services/sharing/library-links.ts'), 'loadLinkedScenario')
vi.stubGlobal('requestAnimationFrame', () => undefined)

const run = new Run()
const shown = () => [run.state.getState().scenario.name, currentUrlFragment()]

/** Navigates to a link, and returns a function that lets it finish loading. */
function followSlowLink(name: string): () => Promise<void> {
  let finish = () => {}
  vi.mocked(loadLinkedScenario).mockReturnValueOnce(
    new Promise((resolve) => {
      finish = () => resolve({ ok: true, scenario: { ...DEFAULT_SCENARIO, name }, stateHash: null })
    }),
  )
  navigate(`#/scenario/${name}`)
  return () => {
    finish()
    return vi.dynamicImportSettled()
  }
}

beforeAll(async () => {
  stubBrowserHistory()
  await openInitialScenarioWithAutosave(run)
  await vi.dynamicImportSettled()
})
beforeEach(() => followSlowLink('initial')())
afterEach(finishPendingWork)

test('a slow link does not replace a later one', async () => {
  const finishFirst = followSlowLink('first')
  await followSlowLink('second')()
  await finishFirst()
  expect(shown()).toEqual(['second', '#/scenario/second'])
})

test.for([
  ['going back', (): void => history.back(), ['initial', '#/scenario/initial']],
  ['going to another page', (): void => navigate('#/learn'), ['initial', '#/learn']],
  [
    'opening a scenario',
    (): void => void openScenario(run, { ...DEFAULT_SCENARIO, name: 'other' }),
    ['other', ''],
  ],
] as const)('%s cancels a link that is still loading', async ([, interrupt, expected]) => {
  const finish = followSlowLink('slow')
  interrupt()
  await finish()
  expect(shown()).toEqual(expected)
})
