import { act, cleanup, render, screen } from '@testing-library/react'
import { afterEach, expect, test, vi } from 'vitest'
import { Run } from '#engine/client/run/run.ts'
import { InProcessSimulationWorker } from '#engine/worker/testing/in-process-worker.ts'
import { RunContext } from '#ui/components/hooks/run-context.ts'
import { ExportPanel } from './ExportPanel.tsx'

vi.spyOn(await import('#ui/sharing/svg-export/svg-text.ts'), 'loadExportFonts').mockImplementation(
  vi.fn().mockResolvedValue(undefined),
)
vi.spyOn(await import('./image-renderer.tsx'), 'ImageRenderer').mockImplementation(
  class {
    render = () => ({ svg: '<svg/>', width: 1, height: 1 })
    dispose = vi.fn()
  } as never,
)

afterEach(cleanup)

const listDisabled = () =>
  screen.getAllByRole('button').flatMap((button) => (button.ariaDisabled ? button.textContent.trim() : []))

test('Save and Copy are disabled until the preview is ready', async () => {
  const port = new InProcessSimulationWorker()
  const run = new Run()
  run.start(() => port)
  render(
    <RunContext value={run}>
      <ExportPanel />
    </RunContext>,
  )
  expect(listDisabled()).toEqual(['Copy', 'Save'])
  while (screen.queryByAltText('Export preview') === null) await act(() => port.respondToAll())
  expect(listDisabled()).toEqual([])
  run.close()
})
