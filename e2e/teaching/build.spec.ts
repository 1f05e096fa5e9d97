import { readFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import { sourceText } from '#dev/testing/source-text.ts'
import { describeProgramFault } from '#tools/build-raft/model/stages/faults.ts'
import { describePassedRuns } from '#tools/build-raft/model/stages/passed-runs.ts'
import { OWN_TERM_CHECK, writeProgramUpTo } from '#tools/build-raft/model/stages/testing/staged-program.ts'
import { leaderButton, openApp, playheadSlider, press, reloadApp, serverButton } from '../support/app.ts'
import { runClockUntilVisible } from '../support/lessons.ts'
import { expect, test } from '../support/test.ts'

const CHECK = { timeout: 60_000 }

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const editor = (page: Page) => page.getByRole('textbox', { name: 'Code' })
const check = (page: Page) => page.getByRole('region', { name: 'Check' })
const caption = (page: Page) => page.getByRole('region', { name: 'Now' })

async function write(page: Page, source: string): Promise<void> {
  await editor(page).press('ControlOrMeta+a')
  await page.keyboard.insertText(source)
}

async function run(page: Page, source: string): Promise<void> {
  await write(page, source)
  await button(page, 'Run').click()
}

async function choose(page: Page, menu: string, item: string): Promise<void> {
  await button(page, menu).click()
  await page.getByRole('menuitem', { name: item }).click()
}

test('a learner passes a stage, plants the Figure 8 bug, finds its line and fixes it', async ({ page }) => {
  await openApp(page, '#/learn')
  await page.getByRole('link', { name: 'Build Raft' }).click()
  await run(page, writeProgramUpTo(1))
  await expect(check(page)).toContainText(sourceText('stagePassed', { stage: 1 }), CHECK)
  await expect(check(page)).toContainText(describePassedRuns({ scripted: 1, random: 0 }))
  await button(page, 'Next stage').click()
  await expect(page.getByRole('button', { name: /^Stage 2/ })).toHaveAttribute('aria-current', 'step')
  await page.getByRole('button', { name: /^Stage 8/ }).click()
  await run(page, writeProgramUpTo(8).replace(OWN_TERM_CHECK, ''))
  await expect(check(page)).toContainText(sourceText('stageFailed', { stage: 6 }), CHECK)
  await expect(page.locator('.build-raft-stage-bar [data-failed="true"]')).toHaveText('6')
  await button(page, 'Show failure').click()
  await expect(check(page)).toContainText('§5.4.2')
  await expect(page.locator('.line-fault')).toContainText('++this.commitIndex')
  await expect(caption(page)).toContainText('commitIndex 0 → 2')
  await check(page).getByText('Hint').click()
  await expect(check(page).getByRole('group')).toContainText('?')

  await run(page, writeProgramUpTo(8))
  await button(page, 'Stop').click()
  await expect(check(page).getByRole('status')).toBeEmpty()
  await expect(button(page, 'Stop')).toBeHidden()
  await button(page, 'Run').click()
  await expect(check(page)).toContainText(sourceText('allStagesPassed'), CHECK)
  await expect(serverButton(page, 5, 'leader, term 5')).toBeVisible(CHECK)
  await button(page, 'Close test run').click()
  await expect(button(page, 'Close test run')).toBeHidden()
})

test('a breakpoint pauses the learner’s cluster, which can be rewound and crashed', async ({ page }) => {
  await page.clock.install()
  await openApp(page, '#/build/2')
  await write(page, writeProgramUpTo(2))
  await page.getByText("this.role = 'leader'").click()
  await press(page, 'F9')
  await button(page, 'Run').click()
  await expect(check(page)).toContainText(sourceText('stagePassed', { stage: 2 }), CHECK)
  await runClockUntilVisible(page, serverButton(page, 3, 'leader'))
  await expect(button(page, 'Play')).toBeVisible()
  await expect(page.locator('.line-ran').last()).toHaveText("this.role = 'leader'")
  await button(page, 'Variables').click()
  await expect(page.getByRole('region', { name: 'Variables' })).toContainText(/votes\{3, \d\}/)

  await button(page, 'Previous event').click()
  await serverButton(page, 3, 'candidate').click()
  await button(page, 'More for S3').click()
  await expect(page.getByRole('menuitem')).toHaveText(['Pause', /^Crash and drop/, 'Cut or restore links'])
  await press(page, 'Escape')
  await button(page, 'Crash S3').click()
  await button(page, 'Play').click()
  await runClockUntilVisible(page, leaderButton(page))
  await expect(leaderButton(page)).toHaveAccessibleName(/^S[12]/)
})

test('hostile code gets an error at its line, and is still there after a reload', async ({ page }) => {
  await openApp(page, '#/build')
  const cases = [
    ['if ()', describeProgramFault({ kind: 'syntax', message: 'Unexpected token' })],
    [
      'for (const all = []; ; ) all.push(new ArrayBuffer(1e6))',
      describeProgramFault({ kind: 'outOfMemory' }),
    ],
    // The interpreter cannot interrupt this one.
    ['[].indexOf.call({ length: 2 ** 50 }, 1)', describeProgramFault({ kind: 'tooSlow' })],
  ] as const
  for (const [code, message] of cases) {
    await run(page, `class Raft extends Server {\n  onElectionTimeout() {\n    ${code}\n  }\n}`)
    await expect(check(page)).toContainText(message, CHECK)
    await expect(button(page, 'Line 3')).toBeVisible()
  }
  await expect
    .poll(() => page.workers().filter((worker) => worker.url().includes('build-raft-')), CHECK)
    .toEqual([])
  await reloadApp(page)
  await expect(editor(page)).toContainText('indexOf')
  await run(page, writeProgramUpTo(1))
  await expect(check(page)).toContainText(sourceText('stagePassed', { stage: 1 }), CHECK)
})

test('links, files, resets and other tabs lose no code', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  const copy = async (item: string) => {
    const read = () => page.evaluate<string>('navigator.clipboard.readText()')
    await page.evaluate('navigator.clipboard.writeText("")')
    await choose(page, 'Share', item)
    await expect.poll(read).toContain('#/build/')
    return read()
  }
  const program = (name: string) => `class Raft extends Server {} // ${name}`
  await openApp(page, '#/build/3')
  await write(page, program('shared'))
  const [withCode, withoutCode] = [await copy('with the code'), await copy('without the code')]
  await write(page, program('mine'))
  await page.goto(withCode)
  await expect(editor(page)).toHaveText(program('shared'))
  await write(page, program('changed'))
  await page.goto(withoutCode)
  await expect(editor(page)).toHaveText(program('mine'))
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Stay in charge')

  const [download] = await Promise.all([
    page.waitForEvent('download'),
    choose(page, 'Code options', 'Save to file'),
  ])
  expect(readFileSync(await download.path(), 'utf8')).toBe(program('mine'))
  await page
    .locator('input[type=file]')
    .setInputFiles({ name: 'a.js', mimeType: 'text/javascript', buffer: Buffer.from(program('file')) })
  await expect(editor(page)).toHaveText(program('file'))

  const other = await context.newPage()
  await other.goto('/#/build')
  await choose(other, 'Code options', 'Restore')
  await expect(editor(page)).toHaveText(program('mine'))
})

test('a link with the code shows the answer that was open', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await openApp(page, '#/build/solution')
  await expect(leaderButton(page)).toBeVisible(CHECK)
  await serverButton(page, 2).press('Enter')
  await button(page, 'Why?').click()
  const answer = page.locator('.why-subject')
  const text = await answer.textContent()
  await choose(page, 'Share', 'with the code')
  const readLink = () => page.evaluate<string>('navigator.clipboard.readText()')
  await expect.poll(readLink).toContain('#/build/')
  const link = await readLink()
  await page.goto('about:blank')
  await page.goto(link)
  await expect(answer).toHaveText(text ?? '')
})

test('Break a rule opens the working solution, and the learner’s own program stays', async ({ page }) => {
  const mine = 'class Raft extends Server {} // mine'
  await openApp(page, '#/build')
  await write(page, mine)
  await page.goto('/#/')
  await choose(page, 'Cluster options', 'Break a rule…')
  await page.getByRole('link', { name: 'the working solution' }).click()
  await expect(editor(page)).toContainText('adoptTerm')
  await write(page, 'changed')
  await page.goto('/#/build')
  await expect(editor(page)).toHaveText(mine)
})

test('a file that is dropped on the editor is never mixed into the code', async ({ page }) => {
  const program = (name: string) => `class Raft extends Server {} // ${name}`
  const drop = async (text: string) => {
    const dataTransfer = await page.evaluateHandle(
      `{ const data = new DataTransfer(); data.items.add(new File([${JSON.stringify(text)}], 'a.js')); data }`,
    )
    await editor(page).dispatchEvent('drop', { dataTransfer })
  }
  await openApp(page, '#/build')
  await write(page, program('mine'))
  await drop('notes')
  await expect(page.getByText(sourceText('notAProgram'))).toBeVisible()
  await drop(program('file'))
  await expect(editor(page)).toHaveText(program('file'))
  await choose(page, 'Code options', 'Restore')
  await expect(editor(page)).toHaveText(program('mine'))
})

test('code that a reset cannot keep in a full storage is offered as a file', async ({ page }) => {
  const source = writeProgramUpTo(8)
  await openApp(page, '#/build')
  await write(page, source)
  await page.evaluate(`for (let i = 0, size = 1e6; size >= 1; i++)
    try { localStorage.setItem(i, 'x'.repeat(size)) } catch { size /= 10 }`)
  await choose(page, 'Code options', 'Reset')
  await expect(page.getByText(sourceText('storageUnavailable'))).toBeVisible()
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Save to file').click()])
  expect(readFileSync(await download.path(), 'utf8')).toBe(source)
})

test('the shortcut runs the code from outside the editor, and a finding follows its line through edits', async ({
  page,
}) => {
  await page.clock.install()
  await openApp(page, '#/build')
  await write(page, 'class Raft extends Server {\n\n  onElectionTimeout() {}\n}')
  await caption(page).press('ControlOrMeta+Enter')
  await button(page, 'Show failure').click(CHECK)
  await expect(page.locator('.line-fault')).toBeVisible()
  await playheadSlider(page).press('Home')
  await expect(page.locator('.line-fault')).toHaveCount(0)
  await button(page, 'Play').click()
  await runClockUntilVisible(page, page.locator('.line-fault'))
  await expect(button(page, 'Play')).toBeVisible()
  await editor(page).press('ControlOrMeta+Home')
  await page.keyboard.insertText('\n\n\n')
  await button(page, 'Line 3').click()
  await page.keyboard.insertText('// here')
  await expect(editor(page)).toContainText('onElectionTimeout() {}// here')
})
