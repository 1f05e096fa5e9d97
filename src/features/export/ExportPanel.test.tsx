// @module-tag slow
import { act, cleanup, render, screen } from '@testing-library/react'
import { afterEach, expect, test, vi } from 'vitest'
import { Run } from '#engine/client/run/run.ts'
import { InProcessSimulationWorker } from '#engine/worker/testing/in-process-worker.ts'
import { RunContext } from '#ui/hooks/run-context.ts'
import { ExportPanel } from './ExportPanel.tsx'

vi.mock('#ui/images/svg-text.ts', async (importOriginal) => ({
  ...(await importOriginal<object>()),
  loadExportFonts: async () => undefined,
}))
vi.mock('./image-renderer.tsx', async (importOriginal) => ({
  ...(await importOriginal<object>()),
  ImageRenderer: class {
    render = () => ({ svg: '<svg/>', width: 1, height: 1 })
    dispose(): void {}
  },
}))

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
