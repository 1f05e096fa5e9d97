import { cleanup, fireEvent, render, screen } from '@testing-library/react'
import { afterEach, expect, test, vi } from 'vitest'
import { Run } from '#engine/client/run/run.ts'
import { downloadFile } from '#services/persistence/files.ts'
import { RunContext } from '#ui/components/hooks/run-context.ts'
import { ExperimentList } from './ExperimentList.tsx'
import { DEFAULT_EXPERIMENT } from './model/built-in.ts'
import { type ExperimentDefinition, resolveExperiment } from './model/definition.ts'
import { parseExperimentFile } from './model/experiment-file.ts'
import { withSettings } from './state/edits.ts'

vi.spyOn(await import('#services/persistence/files.ts'), 'downloadFile').mockReturnValue()

/** What version 0.1 saved after the loss slider of `cluster-size` was moved to 1%. */
const STORED_DRAFTS =
  '[{"file":{"title":"Three, five, seven or nine servers?","metric":"commit-latency","plot":"sweep","runs":200,"limitMs":3000,"randomizeLastIntervention":false,"vary":[{"label":"3","servers":3},{"label":"5","servers":5},{"label":"7","servers":7},{"label":"9","servers":9}],"originalSettings":{"loss":0},"scenario":{"whitewater":1,"engine":5,"name":"Steady commands","seed":1,"servers":5,"settings":{"loss":10000,"clientRate":20},"initial":[{"currentTerm":1,"votedFor":1,"log":[],"isLeader":true},{"currentTerm":1,"votedFor":1,"log":[]},{"currentTerm":1,"votedFor":1,"log":[]},{"currentTerm":1,"votedFor":1,"log":[]},{"currentTerm":1,"votedFor":1,"log":[]}],"script":[],"view":{"at":0,"skip":null,"selection":null,"slowdown":"auto"}}},"link":"cluster-size"}]'

const renderList = (definition: ExperimentDefinition = DEFAULT_EXPERIMENT) =>
  render(
    <RunContext value={new Run()}>
      <ExperimentList definition={definition} />
    </RunContext>,
  )

afterEach(() => {
  cleanup()
  localStorage.clear()
})

test('a built-in experiment stays marked after a slider has moved', () => {
  renderList(withSettings(DEFAULT_EXPERIMENT, { loss: 10_000 }))
  expect(screen.getByRole('link', { current: 'page' }).getAttribute('href')).toBe(
    '#/experiments/random-timeouts',
  )
})

test('an experiment that only shares a title with a built-in one marks none', () => {
  renderList({ ...DEFAULT_EXPERIMENT, metric: 'elections' })
  expect(screen.queryByRole('link', { current: 'page' })).toBeNull()
})

test('a draft of the former form downloads as a valid experiment file', () => {
  localStorage.setItem('whitewater.experiments', STORED_DRAFTS)
  renderList()
  fireEvent.click(screen.getByRole('button', { name: 'draft-1.experiment.json' }))
  const { series } = resolveExperiment(
    parseExperimentFile(String(vi.mocked(downloadFile).mock.lastCall?.[1])),
  )
  expect(series.map(({ scenario }) => scenario)).toMatchObject(
    [3, 5, 7, 9].map((servers) => ({ servers, settings: { loss: 10_000 } })),
  )
})

test.for([null, '[]', '{', '7', '[null,{}]'])('the stored list %s shows no drafts', (stored) => {
  if (stored !== null) localStorage.setItem('whitewater.experiments', stored)
  renderList()
  expect(screen.queryByRole('heading', { name: 'Saved drafts' })).toBeNull()
})
