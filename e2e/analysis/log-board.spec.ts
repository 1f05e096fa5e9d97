import { readFile } from 'node:fs/promises'
import type { Page } from '@playwright/test'
import { anyOf, sourcePattern, sourceText } from '#dev/testing/source-text.ts'
import {
  chooseAction,
  click,
  clickLastStep,
  openApp,
  openPaused,
  openTool,
  press,
  readDisplayedState,
  reloadApp,
  ringPane,
  runCommand,
  serverButton,
  speedUp,
  stepPanel,
  waitForCluster,
} from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { runClockUntilVisible } from '../support/lessons.ts'
import { expect, test } from '../support/test.ts'

const answers = (page: Page) => page.getByRole('complementary', { name: 'Answers' })
const REACHABLE = sourceText('logsReachable')
const UNREACHABLE = sourceText('logsUnreachable')
const wins = (server: string, voters: string, count = 1) =>
  `${sourceText('boardWins', { server })} ${sourceText('boardVoters', { voters, count })}`
const loses = (server: string, servers: string, count: number) =>
  `${sourceText('boardLoses', { server })} ${sourceText('boardNewerLogs', { servers, count })}`
const cell = (page: Page, name: string | RegExp) => page.getByRole('button', { name })

async function openBoard(page: Page, logs = ''): Promise<void> {
  await openApp(page, `#/board${logs}`)
  await expect(answers(page)).toContainText(anyOf(REACHABLE, UNREACHABLE))
}

test('logs can be analyzed, replayed and edited', async ({ page }) => {
  await page.clock.install()
  await openApp(page, '#/learn')
  await openTool(page, 'Log board')
  await expect(answers(page)).toContainText(REACHABLE)
  await expect(answers(page)).toContainText(loses('S4', 'S1, S2 and S3', 3))
  await expect(answers(page)).toContainText(
    sourceText('boardRestartOverwrites', { server: 'S5', voters: 'S2, S3 and S4', count: 3 }),
  )
  await expect(cell(page, 'S1, entry 3: term 2, not committed')).toHaveAttribute('aria-pressed', 'true')

  await test.step('the generated run ends with these logs', async () => {
    await answers(page).getByRole('button', { name: 'Watch how' }).click()
    await expect(stepPanel(page)).toContainText(sourceText('boardStepsStart'))
    await clickLastStep(page)
    await expect(stepPanel(page)).toContainText(sourceText('boardStepsEnd'))
    await expect(serverButton(page, 5, 'crashed')).toBeVisible()
    await stepPanel(page).getByRole('button', { name: 'Back to the logs' }).first().click()
  })

  await test.step('the entry gets lost', async () => {
    await answers(page).getByRole('button', { name: 'Watch it get overwritten' }).click()
    await waitForCluster(page)
    await speedUp(page)
    await runClockUntilVisible(page, serverButton(page, 5, 'leader'))
    await page.getByRole('button', { name: 'Back to the logs' }).click()
  })

  await test.step('a keyboard edit makes the logs unreachable, and Undo restores them', async () => {
    await expect(answers(page)).toContainText(REACHABLE)
    await cell(page, /^S4, entry 2/).click()
    await press(page, '2')
    await expect(answers(page)).toContainText(UNREACHABLE)
    await expect(page).toHaveURL(/#\/board\/1124\.112\.112\.12\.113d$/)
    await expect(page.locator('.logs-cell.violation')).toHaveCount(2)
    await expectNoAxeViolations(page, 'unreachable logs')
    await page.getByRole('button', { name: 'Undo' }).click()
    await expect(answers(page)).toContainText(REACHABLE)
  })

  await test.step('in presentation mode, logs and answers fill the screen', async () => {
    const cellHeight = async () => (await cell(page, /^S4, entry 2/).boundingBox())?.height ?? 0
    const before = await cellHeight()
    await press(page, 'p')
    await expect(page.getByRole('button', { name: 'Examples' })).toBeHidden()
    expect(await cellHeight()).toBeGreaterThan(1.3 * before)
    await expect(answers(page)).toBeInViewport({ ratio: 0.8 })
    await expect(page.getByRole('button', { name: 'Exit' })).toBeInViewport()
    await press(page, 'Escape')
    await expect(page.getByRole('button', { name: 'Examples' })).toBeVisible()
  })
})

test('logs from a link can be edited on a phone', async ({ newIsolatedPage }) => {
  const page = await newIsolatedPage({
    viewport: { width: 390, height: 844 },
    isMobile: true,
    hasTouch: true,
  })
  await openBoard(page)
  await page.getByText('Edit as text').click()
  await page.getByRole('textbox', { name: 'Edit as text' }).fill('1 1 2\n1 1\n- down')
  await expect(page).toHaveURL(/#\/board\/112\.11\./)
  await page.evaluate(() => localStorage.clear())
  await reloadApp(page)
  await expect(answers(page)).toContainText(wins('S1', 'S2'))
  await cell(page, 'Add an entry to S2').tap()
  await page.getByRole('button', { name: 'Term 2', exact: true }).tap()
  await expect(cell(page, /^S2, entry 3: term 2/)).toBeVisible()
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390)
})

test('Figure 7 keeps its labels, leader and commit index in a link and in the simulator', async ({
  page,
}) => {
  await openBoard(page)
  const rows = [
    'index 1 2 3 4 5 6 7 8 9 10 11 12',
    'leader for term 8  1 1 1 4 4 5 5 6 6 6',
    '(a) 1 1 1 4 4 5 5 6 6',
    '(b) 1 1 1 4',
    '(c) 1 1 1 4 4 5 5 6 6 6 6',
    '(d) 1 1 1 4 4 5 5 6 6 6 7 7',
    '(e) 1 1 1 4 4 4 4',
    '(f) 1 1 1 2 2 2 3 3 3 3 3',
  ]
  await expect(page.getByText('Edit as text')).toBeInViewport()
  await page.getByText('Edit as text').click()
  await page.getByRole('textbox', { name: 'Edit as text' }).fill(rows.join('\n'))
  await expect(answers(page)).toContainText(wins('(a)', '(b), (e) and (f)', 3))
  const commitIndex = page.getByRole('combobox', { name: 'Commit index' })
  await commitIndex.selectOption('10')
  await expect(answers(page)).toContainText(sourcePattern('commitIndexOnMinority', { count: 3, total: 7 }))
  await commitIndex.selectOption('3')

  await reloadApp(page)
  await expect(cell(page, '(f), entry 3: term 1, definitely committed')).toBeVisible()
  await expect(page.getByRole('combobox', { name: 'Term', exact: true })).toHaveValue('8')
  await expectNoAxeViolations(page, 'a board with a leader')
  await page.getByRole('textbox', { name: 'Label for server 2' }).fill('Node 0')
  await press(page, 'Enter')
  await expect(answers(page)).toContainText(sourceText('boardWins', { server: 'Node 0' }))

  await answers(page).getByRole('button', { name: 'Play from here' }).click()
  await expect(serverButton(page, 1, 'leader, term 8')).toBeVisible()
  await expect(
    page.getByText(sourcePattern('simulatorNames', { names: /S1 for leader and Node0 for Node 0/ })),
  ).toBeVisible()
  await expect(ringPane(page).getByRole('button', { name: /^\(f\), follower/ })).toBeVisible()
})

test('a puzzle explains wrong answers and is marked as solved', async ({ page }) => {
  await openBoard(page)
  await page.getByRole('button', { name: 'Examples' }).click()
  await page.getByRole('menuitem', { name: 'All exercises' }).click()
  const puzzles = page.getByRole('region', { name: 'Read the logs' })
  await puzzles.getByRole('link', { name: 'Start' }).click()
  await expect(page.getByText('1 / 20')).toBeVisible()
  const userAnswers = page.getByRole('region', { name: 'Your answers' })
  const pick = (name: string) => userAnswers.getByRole('button', { name, exact: true }).click()
  await expect(cell(page, /committed/)).toHaveCount(3)
  for (const name of ['Yes, it can', 'S1', 'S3', 'Not committed']) await pick(name)
  await userAnswers.getByRole('button', { name: 'Check answer' }).click()
  await expect(userAnswers.getByRole('list', { name: 'Reasons' }).getByRole('listitem')).toHaveText([
    `${sourceText('puzzleAlsoWins', { server: 'S2' })} ${sourceText('boardVoters', { voters: 'S3', count: 1 })}`,
    loses('S3', 'S1 and S2', 2),
    sourceText('puzzleDefinitelyCommitted', { index: 2 }),
  ])
  await expectNoAxeViolations(page, 'an answered puzzle')
  await pick('Try again')
  await expectNoAxeViolations(page, 'an open puzzle')
  for (const name of ['S2', 'S3', 'Definitely committed']) await pick(name)
  await pick('Check answer')
  await expect(userAnswers).toContainText(sourceText('puzzleSolved'))
  await pick('Next exercise')
  await expect(page.getByText('2 / 20')).toBeVisible()
  await page.getByRole('button', { name: 'All exercises' }).click()
  await expect(puzzles.getByRole('link', { name: 'Easy 1 of 5 solved' })).toBeVisible()
  await puzzles.getByRole('link', { name: 'Continue' }).click()
  await expect(page.getByText('2 / 20')).toBeVisible()
})

test('a puzzle on a phone shows the entry that it asks about', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 })
  await openApp(page, '#/board/ask/24444446.24554d.24558')
  await expect(page.getByRole('cell', { name: 'index 8, term 6' })).toBeInViewport({ ratio: 0.9 })
})

test('logs export as self-contained images', async ({ page, newIsolatedPage }) => {
  await openBoard(page, '/1122.1222.11.1.1')
  await page.getByRole('button', { name: 'Share' }).click()
  await page.getByRole('menuitem', { name: 'Export image' }).click()
  await page.getByLabel('Include answers').check()
  await expect(page.getByRole('img', { name: 'Preview of the exported image' })).toContainText(
    sourceText('logsUnreachable'),
  )
  const save = async (kind: string) => {
    const [file] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('button', { name: `Save as ${kind}` }).click(),
    ])
    return readFile(await file.path())
  }
  const svg = await save('SVG')
  const otherPage = await newIsolatedPage()
  await otherPage.goto(`data:image/svg+xml;base64,${svg.toString('base64')}`)
  const seen = await otherPage.evaluate(() => {
    const right = Number(document.documentElement.getAttribute('width'))
    const outlines = [...document.querySelectorAll('path')]
    return {
      outlines: outlines.length,
      cutOff: outlines.filter((path) => path.getBoundingClientRect().right > right).length,
    }
  })
  // Text is drawn as outlines, which need no font: 12 terms, 5 names, 4 indexes and the verdict.
  expect(seen.outlines).toBeGreaterThan(21)
  expect(seen.cutOff).toBe(0)
  const png = await save('PNG')
  await otherPage.goto(`data:image/png;base64,${png.toString('base64')}`)
  expect(await otherPage.evaluate(() => document.querySelector('img')?.naturalWidth)).toBeGreaterThan(1000)
})

test('Edit the logs… opens the cluster on the board, with a way back to the same moment', async ({
  page,
}) => {
  await openPaused(page)
  const before = await readDisplayedState(page)
  await chooseAction(page, 'Edit the logs…')
  await expect(answers(page)).toContainText(REACHABLE)
  await cell(page, /^S1, entry 1/).click()
  await press(page, 'Delete')
  const edited = page.url()
  await reloadApp(page)
  await click(answers(page).getByRole('button', { name: 'Play from here' }))
  await click(cell(page, 'Back to the logs'))
  await click(cell(page, 'Back to your run'))
  await expect.poll(() => readDisplayedState(page)).toEqual(before)
  await page.goForward()
  await expect(page).toHaveURL(edited)
  await page.goBack()
  await waitForCluster(page)
  await runCommand(page, 'Edit the logs')
  await click(cell(page, 'Back to your run'))
  await expect.poll(() => readDisplayedState(page)).toEqual(before)
})
