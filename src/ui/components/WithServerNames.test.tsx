import { act, cleanup, render } from '@testing-library/react'
import { memo } from 'react'
import { renderToString } from 'react-dom/server'
import { afterEach, expect, test, vi } from 'vitest'
import { BLANK_LESSON, BLANK_STEP } from '#content/lessons/lesson.ts'
import { formatNodeName, serverId, term } from '#core/base/ids.ts'
import { DEFAULT_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import { Run } from '#engine/client/run/run.ts'
import { LessonPage } from '../lesson/LessonPage.tsx'
import { RunContext } from './hooks/run-context.ts'
import { WithServerNames } from './WithServerNames.tsx'

vi.spyOn(await import('../workspace/Workspace.tsx'), 'DisplayModeRouter').mockImplementation(() => <Names />)
vi.spyOn(Run.prototype, 'start').mockReturnValue()
afterEach(cleanup)

const Names = memo(() => <p>{[1, 2].map((id) => formatNodeName(serverId(id))).join(' ')}</p>)

const withNames = (...names: (string | undefined)[]): Scenario => ({
  ...DEFAULT_SCENARIO,
  servers: names.length,
  initial: names.map((name) => ({ currentTerm: term(0), votedFor: null, log: [], ...(name && { name }) })),
})

test('the children show the names of each new scenario, and the defaults return afterward', () => {
  const run = new Run(withNames('A', undefined))
  const { container, unmount } = render(
    <RunContext value={run}>
      <WithServerNames>
        <Names />
      </WithServerNames>
    </RunContext>,
  )
  expect(container.textContent).toBe('A S2')
  act(() => run.state.setState({ scenario: withNames(undefined, 'A') }))
  expect(container.textContent).toBe('S1 A')
  unmount()
  expect(formatNodeName(serverId(2))).toBe('S2')
})

test('a lesson uses the server names of its scenario', () => {
  const lesson = { ...BLANK_LESSON, steps: [{ ...BLANK_STEP, scene: withNames('(a)', '(b)') }] }
  const home = { label: '', fragment: '' }
  const { container } = render(
    <RunContext value={new Run()}>
      <LessonPage
        lesson={lesson}
        mode={{ kind: 'reading', onRetry: vi.fn() }}
        initialStep={1}
        onStepChange={vi.fn()}
        home={home}
        endAction={null}
      />
    </RunContext>,
  )
  expect(container.textContent).toBe('(a) (b)')
})

test('a render that is never committed leaves the names alone', () => {
  renderToString(
    <RunContext value={new Run(withNames('A'))}>
      <WithServerNames>{null}</WithServerNames>
    </RunContext>,
  )
  expect(formatNodeName(serverId(1))).toBe('S1')
})
