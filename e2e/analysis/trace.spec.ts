import { readFileSync } from 'node:fs'
import { gzipSync } from 'node:zlib'
import type { Page } from '@playwright/test'
import { RULE_TEXT } from '#content/algorithm/rule-text.ts'
import { inOrder, sourcePattern, sourceText } from '#dev/testing/source-text.ts'
import { debuggerPanel, openApp, openPanelTab, openPaused, openTool } from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { expect, test } from '../support/test.ts'
import { holdWorkerMessages } from '../support/worker-faults.ts'

const now = (page: Page) => page.getByRole('region', { name: 'Now' })
const VOTED_TWICE = sourcePattern('traceVotedTwice', { server: 'S2', candidate: 'S3', term: 1 })
const VOTED_FOR_STALE_LOG = sourceText('traceVotedForStaleLog', { server: 'S1', candidate: 'S3' })
const lineHeading = (line: number) => sourcePattern('traceLine', { line })
const lines = (page: Page) => page.getByRole('list', { name: 'Lines of the trace' })

/** A single server elects itself. The trace has no violations and one unparsable line. */
const ALLOWED = [
  '{"t":1,"node":1,"event":"start","term":0,"vote":null,"role":"follower","commit":0,"log":[]}',
  '{"t":2,"node":1,"event":"timeout","term":1,"vote":1,"role":"leader"}',
  'not a line of a trace',
  '',
].join('\n')

/** S2 votes for S1, and then for S3 in the same term. */
const TWO_VOTES = [1, 3]
  .map((peer) => {
    const msg = { Term: 1, CandidateId: peer, LastLogIndex: 0, LastLogTerm: 0 }
    const state = { term: 1, vote: peer, role: 'follower', commit: 0, log: [] }
    const reply = { Term: 1, VoteGranted: true }
    return JSON.stringify({
      t: peer,
      node: 2,
      event: 'recv',
      peer,
      type: 'RequestVote',
      msg,
      reply,
      ...state,
    })
  })
  .join('\n')

async function drop(page: Page, name: string, text: string): Promise<void> {
  const data = await page.evaluateHandle(
    ([name, text]) => {
      const transfer = new DataTransfer()
      transfer.items.add(new File([text], name))
      return transfer
    },
    [name, text] as const,
  )
  await page.dispatchEvent('body', 'drop', { dataTransfer: data })
}

test('the example trace shows its first violation, the offending line and the server states', async ({
  page,
}) => {
  await openApp(page, '#/learn')
  await openTool(page, 'Check your Raft')
  await expect(page.getByText(sourceText('traceStaysLocal'))).toBeVisible()
  await page.getByRole('button', { name: 'Try an example' }).click()
  await expect(now(page)).toContainText(
    sourceText('traceViolation', { time: '344.2', finding: `${VOTED_FOR_STALE_LOG} §5.4.1` }),
  )
  await expect(lines(page).locator('mark')).toHaveText('VoteGranted true')
  await expect(page.getByRole('button', { name: 'S3, candidate, term 2, log ends at 1' })).toBeVisible()
  await expectNoAxeViolations(page, 'the problem')
  const variables = page.getByRole('tabpanel', { name: 'Variables' })
  await expect(variables.getByRole('row', { name: /^S3/ }).getByRole('cell')).toContainText(['2', 'S3', '1'])

  await test.step('the Algorithm tab marks only the violated rule', async () => {
    await page.setViewportSize({ width: 1366, height: 650 })
    const panel = debuggerPanel(page, 'Algorithm')
    const decidingRule = panel.locator('[aria-current=step]')
    await openPanelTab(page, 'Algorithm')
    await expect(decidingRule).toContainText(RULE_TEXT['requestVote.upToDate'].text)
    await expect(panel.locator('[data-evaluated]')).toHaveCount(1)
    await expect(panel.getByRole('button', { name: /^Breakpoint/ })).toHaveCount(0)
    await expectNoAxeViolations(page, 'the rule that a trace violates', '.algorithm')
    await page.getByRole('button', { name: 'Previous event' }).click()
    await expect(panel).toContainText(sourceText('traceLacksRules'))
    await panel.getByRole('button', { name: 'Go to the first problem' }).click()
    await expect(decidingRule).toBeVisible()
  })
})

test('a trace can be opened, pasted, or dropped onto the sandbox', async ({ page }) => {
  await openPaused(page)
  await drop(page, 'mine.ndjson', TWO_VOTES)
  await expect(page).toHaveURL(/#\/trace$/)
  await expect(now(page)).toContainText(VOTED_TWICE)
  await expect(page.getByText(lineHeading(2))).toBeVisible()
  await page.locator('input[type=file][aria-label=Trace]').setInputFiles({
    name: 'allowed.log',
    mimeType: 'text/plain',
    buffer: Buffer.from(ALLOWED),
  })
  await now(page).getByRole('button', { name: 'See what was not checked' }).click()
  await expect(page.getByRole('heading', { name: sourceText('tracePartlyChecked') })).toBeInViewport()
  await expect(page.getByText('Line 3:', { exact: true })).toBeVisible()
  await page.evaluate((text) => {
    const clipboardData = new DataTransfer()
    clipboardData.setData('text', text)
    document.body.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }))
  }, TWO_VOTES)
  await expect(now(page)).toContainText(VOTED_TWICE)
})

test('loading a trace can be canceled', async ({ page }) => {
  await holdWorkerMessages(page, 'parsed')
  await openApp(page, '#/trace')
  await expect(page.getByRole('button', { name: 'Open a trace' })).toBeVisible()
  await page.evaluate(() => {
    const line = `${JSON.stringify({ t: 1, node: 1, event: 'state', term: 1 })}\n`
    const dataTransfer = new DataTransfer()
    dataTransfer.items.add(new File([line.repeat(1000)], 'long.ndjson'))
    document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true }))
  })
  await page.getByRole('button', { name: 'Stop' }).click()
  await expect(page.getByRole('button', { name: 'Open a trace' })).toBeVisible()
})

test('the trace guide offers a logging snippet to copy and documents the format', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await openApp(page, '#/trace')
  await page.getByRole('button', { name: 'Python' }).click()
  await page.getByRole('button', { name: 'Copy' }).first().click()
  await expect(page.getByText('Copied')).toBeVisible()
  expect(await page.evaluate(() => navigator.clipboard.readText())).toContain('def trace(server, event')
  await page.getByText('Format reference').click()
  await expect(page.getByRole('cell', { name: 'logFrom', exact: true })).toBeVisible()
  await expectNoAxeViolations(page, 'the whole format')
})

const openFiles = (page: Page, files: Record<string, string | Buffer>) =>
  page.locator('input[type=file][aria-label=Trace]').setInputFiles(
    Object.entries(files).map(([name, data]) => ({
      name,
      mimeType: 'text/plain',
      buffer: Buffer.from(data),
    })),
  )

test('several files, plain or gzipped, are checked as one trace', async ({ page }) => {
  const [first = '', second = ''] = TWO_VOTES.split('\n')
  await openApp(page, '#/trace')
  await openFiles(page, { 'a.log': first, 'b.gz': gzipSync(second) })
  await expect(page.getByText('Line 1 of b.gz')).toBeVisible()
  await expect(page.getByText(second)).toBeHidden()
  await page.getByText('Raw text').click()
  await expect(page.getByText(second)).toBeVisible()
  await expect(page.getByRole('region', { name: 'Problems' })).toContainText(inOrder('b.gz:1: ', VOTED_TWICE))
})

test('a problem’s causes use the trace’s server names, and its line is visible in a short window', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 650 })
  await openApp(page, '#/trace')
  await openFiles(page, { 'from-zero.log': TWO_VOTES.replaceAll('"node":2', '"node":0') })
  await expect(lines(page).locator('mark')).toBeInViewport()
  await expect(page.getByRole('list', { name: 'How it happened' })).toContainText(
    sourceText('votedStatement', { server: 'S0', candidate: 'S3', term: 1 }),
  )
})

test('unknown state is shown as unknown, and a corrected convention is applied and saved', async ({
  page,
}) => {
  const vote = (peer: number) =>
    JSON.stringify({
      t: peer,
      node: 2,
      event: 'recv',
      peer,
      type: 'RequestVote',
      msg: { term: 1, lastLogIndex: 0, lastLogTerm: 0 },
      reply: { term: 1, aye: true, busy: false },
    })
  await openApp(page, '#/trace')
  await openFiles(page, { 'messages.log': [1, 3].map(vote).join('\n') })
  await expect(
    page.getByRole('button', { name: 'S2, role unknown, term unknown, log unknown' }),
  ).toBeVisible()
  await openPanelTab(page, 'Safety')
  await expect(page.getByRole('listitem').filter({ hasText: 'Log Matching' })).toContainText(
    'not fully checked',
  )
  await page.getByRole('button', { name: 'Partly checked' }).click()
  await page.getByText('Inferred conventions').click()
  await page.getByRole('combobox', { name: 'aye' }).selectOption('voteGranted')
  await expectNoAxeViolations(page, 'the conventions', '.panels')
  await page.getByRole('button', { name: 'Check again' }).click()
  await expect(page.getByRole('button', { name: '1 problem' })).toBeVisible()
  const download = page.waitForEvent('download')
  await page.getByRole('button', { name: 'Download mapping' }).click()
  expect(JSON.parse(readFileSync(await (await download).path(), 'utf8'))).toEqual({
    fields: { aye: 'voteGranted' },
  })
})

test('a hang lists what each server did last, below the field that the trace lacks', async ({ page }) => {
  const state = { term: 0, vote: null, role: 'follower', commit: 0, log: [] }
  const timeout = (term: number) => ({
    t: 300_000 * term,
    node: 1,
    event: 'timeout',
    term,
    vote: 1,
    role: 'candidate',
  })
  const msg = { round: 1, lastLogIndex: 0, lastLogTerm: 0 }
  const trace = [
    ...[1, 2, 3].map((node) => ({ t: 0, node, event: 'start', ...state })),
    timeout(1),
    { t: 301_000, node: 2, event: 'recv', peer: 1, type: 'RequestVote', msg, term: 1, vote: 1 },
    ...Array.from({ length: 10 }, (_, i) => timeout(i + 2)),
  ]
  await openApp(page, '#/trace')
  await openFiles(page, { 'hang.ndjson': trace.map((line) => JSON.stringify(line)).join('\n') })
  await expect(page.getByRole('region', { name: 'Missing fields' })).toContainText(
    '{"fields":{"round":"term"}}',
  )
  const ending = page.getByRole('region', { name: 'How the run ended' })
  await expect(ending).toContainText(sourceText('traceStalled'))
  await ending.getByRole('button', { name: /^Line 5:/ }).click()
  await expect(page.getByText(lineHeading(5))).toBeVisible()
  await expectNoAxeViolations(page, 'a hang', '.panels')
})
