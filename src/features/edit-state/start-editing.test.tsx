import { expect, test } from 'vitest'
import { renderControls, wait } from '#app/testing/render-controls.tsx'
import { serverId } from '#core/base/ids.ts'
import { ELECT_S1, pause, put, shortRun, timeOut } from '#core/simulation/testing/short-scripts.ts'
import { getSelectedServerId, setSelection } from '#services/selection/selection.ts'
import { fieldRequestStore } from '#services/ui-state/field-request.ts'
import { startEditingMessage, startEditingServer } from './start-editing.ts'

test.for([
  ['log', 2, 2],
  ['timer', 4, 4],
  ['timer', 1, 3],
] as const)(
  'while S1 leads and S2 is paused, editing the %s with S%i selected opens S%i',
  async ([field, selected, opened]) => {
    const run = await renderControls(null, 40, shortRun({ servers: 4 }, ELECT_S1, [35, pause(2)]))
    setSelection(run, { kind: 'server', server: serverId(selected) })
    run.player.play()
    startEditingServer(run, field)
    await wait()
    expect(getSelectedServerId(run)).toBe(opened)
    expect(fieldRequestStore.getState().field).toBe(field)
    expect(run.state.getState().playing).toBe(false)
  },
)

test('editing a message passes over a client’s request', async () => {
  const run = await renderControls(null, 5, shortRun({}, [1, put()], [2, timeOut(3)]))
  startEditingMessage(run)
  await wait()
  expect(run.state.getState().selection).toMatchObject({ kind: 'message', message: { from: 3 } })
})
