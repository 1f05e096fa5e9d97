import { render, screen } from '@testing-library/react'
import { userEvent } from '@testing-library/user-event'
import { expect, test, vi } from 'vitest'
import { serverId } from '#core/base/ids.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import { Run } from '#engine/client/run/run.ts'
import { addIntervention } from '#services/actions/edit.ts'
import { RunContext } from '../../components/hooks/run-context.ts'
import { LinkForm } from './ServerLinksSection.tsx'

vi.spyOn(await import('#services/actions/edit.ts'), 'addIntervention').mockImplementation(vi.fn())

test('a minimum latency above the maximum is reported, and not swapped with it', async () => {
  const [from, to] = [serverId(1), serverId(2)]
  render(
    <RunContext value={new Run()}>
      <LinkForm from={from} to={to} overrides={null} inherited={DEFAULT_SCENARIO.settings} onDone={vi.fn()} />
    </RunContext>,
  )
  const submit = async (name: RegExp, value: string) => {
    await userEvent.clear(screen.getByLabelText(name))
    await userEvent.keyboard(`${value}{Enter}`)
  }
  await submit(/Minimum latency/, '200')
  expect(screen.queryByRole('alert')).not.toBeNull()
  expect(addIntervention).not.toHaveBeenCalled()

  await submit(/Maximum latency/, '300')
  expect(screen.queryByRole('alert')).toBeNull()
  expect(vi.mocked(addIntervention).mock.lastCall?.[1]).toMatchObject({
    settings: { latencyMin: 200_000, latencyMax: 300_000 },
  })
})
