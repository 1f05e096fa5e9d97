import { act } from '@testing-library/react'
import { expect, test } from 'vitest'
import { click, listInterventions, renderControls, wait } from '#app/testing/render-controls.tsx'
import { change, crash, ELECT_S1, put, restart, shortRun } from '#core/simulation/testing/short-scripts.ts'
import { selectServer } from '#services/selection/selection.ts'
import { ActionBar } from '../controls/actions/ActionBar.tsx'
import { EventCaption } from './EventCaption.tsx'
import { loadCaptionSentences } from './use-caption.ts'

const CASES = [
  { view: <EventCaption invitesAction />, down: [], advice: 'Try sending a command' },
  { view: <EventCaption />, down: [2, 3], advice: 'Restart a server' },
]

test.for(CASES.flatMap((item) => [false, true].map((hasMore) => ({ ...item, hasMore }))))(
  '$advice is said only at the end of the script (more to come: $hasMore)',
  async ({ view, down, advice, hasMore }) => {
    await loadCaptionSentences()
    const setup = shortRun({}, ELECT_S1, [50, ...down.map(crash)], [5000, put()])
    await renderControls(view, 2001, { ...setup, script: hasMore ? setup.script : setup.script.slice(0, -1) })
    expect(document.body.textContent.includes(advice)).toBe(!hasMore)
  },
)

test.for([
  { servers: 3, hasDraggedNetwork: false, advice: 'Try dragging a server' },
  { servers: 3, hasDraggedNetwork: true, advice: 'Try sending a command' },
  { servers: 1, hasDraggedNetwork: false, advice: 'Try sending a command' },
])(
  'after an edit, $servers idle servers say $advice (has dragged: $hasDraggedNetwork)',
  async ({ servers, hasDraggedNetwork, advice }) => {
    await loadCaptionSentences()
    const run = await renderControls(<EventCaption invitesAction />, 2001, {
      ...shortRun({}, ELECT_S1),
      servers,
    })
    act(() => run.state.setState({ isEdited: true, hasDraggedNetwork }))
    await wait()
    expect(document.body.textContent).toContain(advice)
  },
)

test('a click on advice follows it, whatever is selected', async () => {
  await loadCaptionSentences()
  const run = await renderControls(
    <>
      <EventCaption />
      <ActionBar />
    </>,
    2001,
    shortRun({}, ELECT_S1, [50, crash(2), crash(3)]),
  )
  act(() => selectServer(run, 1))
  await click('Restart a server to restore the majority.')
  expect(listInterventions(run).slice(-2)).toEqual([crash(3), restart(2)])
})

test.for([
  ['Shut down S3 to end this.', crash(3)],
  ['Or turn on PreVote.', { kind: 'Change', settings: { preVote: true } }],
] as const)('for a removed server, “%s” is one click away', async ([advice, expected]) => {
  await loadCaptionSentences()
  const setup = shortRun({ servers: 3 }, ELECT_S1, [50, put()], [100, change([], [3])])
  const run = await renderControls(
    <>
      <EventCaption />
      <ActionBar />
    </>,
    4001,
    setup,
  )
  await click(advice)
  expect(listInterventions(run).at(-1)).toEqual(expected)
})

test('advice is only text in a view without an action bar, such as an embed', async () => {
  await loadCaptionSentences()
  await renderControls(<EventCaption />, 2001, shortRun({}, ELECT_S1, [50, crash(2), crash(3)]))
  expect(document.body.textContent).toContain('Restart a server')
  expect(document.querySelector('.caption-advice')).toBeNull()
})
