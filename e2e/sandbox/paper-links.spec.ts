import {
  currentEventRows,
  libraryScenarioWithoutTour,
  openApp,
  openPanelTab,
  scenarioLinkAt,
} from '../support/app.ts'
import { expect, test } from '../support/test.ts'

// Links to the paper cause an external request.
test.use({ expectedErrors: /^external request: https:\/\/raft\.github\.io\/raft\.pdf/ })

test('a section reference opens its page of the paper in a new tab, without a referrer', async ({
  page,
  context,
}) => {
  await context.route('https://raft.github.io/**', (route) =>
    route.fulfill({ contentType: 'text/html', body: 'the paper' }),
  )
  await openApp(page, await scenarioLinkAt(libraryScenarioWithoutTour('split-vote'), 174))
  const name = /^§5\.2 \(Raft paper, §5\.2: leader election; opens in a new tab\)$/
  const now = page.getByRole('region', { name: 'Now' }).getByRole('link', { name })
  const [asked, paper] = await Promise.all([
    context.waitForEvent('request', (request) => request.url().startsWith('https://raft.github.io/')),
    context.waitForEvent('page'),
    now.click(),
  ])
  await expect(paper).toHaveURL('https://raft.github.io/raft.pdf#page=5')
  expect(await asked.headerValue('referer')).toBeNull()
  expect(await paper.evaluate(() => window.opener)).toBeNull()
  await paper.close()

  // In the event list, clicking the link must not also seek to the row's event.
  await openPanelTab(page, 'Events')
  const before = await currentEventRows(page).count()
  const [second] = await Promise.all([
    context.waitForEvent('page'),
    currentEventRows(page).getByRole('link', { name }).first().click(),
  ])
  await expect(second).toHaveURL('https://raft.github.io/raft.pdf#page=5')
  await expect(currentEventRows(page)).toHaveCount(before)
})
