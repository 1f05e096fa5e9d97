import { cleanup, fireEvent, render, screen } from '@testing-library/react'
import { afterEach, expect, test, vi } from 'vitest'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import { Run } from '#engine/client/run/run.ts'
import { RunContext } from '#ui/components/hooks/run-context.ts'
import { NewClusterForm } from './NewClusterForm.tsx'

afterEach(cleanup)

test('a new cluster keeps the current size, and starts only with a valid seed', () => {
  const onStart = vi.fn()
  render(
    <RunContext value={new Run({ ...DEFAULT_SCENARIO, servers: 7 })}>
      <NewClusterForm onStart={onStart} />
    </RunContext>,
  )
  for (const value of ['4294967296', 'x', '0']) {
    fireEvent.input(screen.getByLabelText(/^Seed/), { target: { value } })
    fireEvent.submit(screen.getByLabelText('New cluster'))
  }
  expect(onStart.mock.calls).toMatchObject([[{ servers: 7, seed: 0 }]])
})
