import { expect, test } from 'vitest'
import { renderControls } from '#app/testing/render-controls.tsx'
import { crash, ELECT_S1, put, shortRun } from '#core/simulation/testing/short-scripts.ts'
import { LogMatrix } from '../logs/LogMatrix.tsx'
import { EventCaption } from './EventCaption.tsx'
import { loadCaptionSentences } from './use-caption.ts'

const CASES = [
  { view: <EventCaption invitesAction />, down: [], advice: 'Try sending a command' },
  { view: <EventCaption />, down: [2, 3], advice: 'Restart a server' },
  { view: <LogMatrix />, down: [], advice: 'Send a command' },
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
