import { expect, onTestFinished, test, vi } from 'vitest'
import { encodeScenarioLink } from '#core/scenario/link.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import { setPageDocument } from '../routing/page-document.ts'
import { findPageScenario } from './page-scenario.ts'

test('a hosted page that opens on its summary stands in only for a link that does too', async () => {
  vi.stubGlobal('location', new URL('https://example.edu/raft/run.html'))
  const fragment = await encodeScenarioLink(DEFAULT_SCENARIO, null, { opensSummary: true })
  setPageDocument({ title: '', fragment })
  onTestFinished(() => setPageDocument(null))
  const find = (opening: 'moment' | 'summary') =>
    findPageScenario(DEFAULT_SCENARIO, { title: '', note: '', opening })
  expect(await find('summary')).toEqual({ fragment, isSame: true, opening: 'summary' })
  expect(await find('moment')).toMatchObject({ isSame: false })
})
