// @vitest-environment jsdom
import { render, screen } from '@testing-library/react'
import { expect, test, vi } from 'vitest'
import { formatNodeName, serverId, term } from '#core/base/ids.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import { Run } from '#engine/client/run/run.ts'
import { RunContext } from '#ui/hooks/run-context.ts'
import { HandoutPage } from './HandoutPage.tsx'

const initial = [{ currentTerm: term(0), votedFor: null, log: [], name: '(a)' }]
const scenario = { ...DEFAULT_SCENARIO, servers: 1, initial }

vi.mock('#ui/workspace/SiteHeader.tsx', () => ({ SiteHeader: () => null }))
vi.mock('./HandoutSheets.tsx', () => ({
  HandoutSheets: () => <article>{formatNodeName(serverId(1))}</article>,
}))
vi.mock('./handout-content.ts', () => ({
  loadLessonForHandout: async () => ({ lesson: { steps: [{ scene: scenario }] } }),
  captureHandoutSteps: async () => [{ step: {}, frozenRun: new Run(scenario, { isRecorded: true }) }],
}))

test('a handout uses the server names of its scenario', async () => {
  render(
    <RunContext value={new Run()}>
      <HandoutPage fragment="#/" />
    </RunContext>,
  )
  expect((await screen.findByRole('article', {}, { timeout: 30_000 })).textContent).toBe('(a)')
})
