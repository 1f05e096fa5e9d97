import { act, render, screen } from '@testing-library/react'
import { expect, test } from 'vitest'
import { Run } from '#engine/client/run/run.ts'
import { InProcessSimulationWorker } from '#engine/worker/testing/in-process-worker.ts'
import { activateViewCommandOverrides } from '#ui/components/extensions/command-table.ts'
import { registerFeatureModules } from '#ui/components/extensions/registry.ts'
import { RunContext } from '#ui/components/hooks/run-context.ts'
import { ForceConfigurationButton } from './ForceConfigurationButton.tsx'
import { forcedConfigurationFeatureModule } from './feature.ts'

test('the button appears even if the first frame arrives before its view has offered the command', async () => {
  registerFeatureModules([forcedConfigurationFeatureModule])
  const [run, port] = [new Run(), new InProcessSimulationWorker()]
  run.player.pause()
  run.start(() => port)
  await port.respondToAll()
  render(
    <RunContext value={run}>
      <ForceConfigurationButton />
    </RunContext>,
  )
  expect(screen.queryByRole('button')).toBeNull()
  act(() => void activateViewCommandOverrides({}, run))
  expect(screen.queryByRole('button')).not.toBeNull()
})
