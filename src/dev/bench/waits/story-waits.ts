import { linkToFaults } from './inputs.ts'
import { inRun } from './page-waits.ts'
import type { PrepareWait } from './time-on-page.ts'
import type { User } from './user.ts'
import type { Wait } from './wait.ts'

const SLIDE = '#/present/raft-in-45-minutes/two-leaders'

/** What a user waits for who directs a run, summarizes it or answers an audience. Each is its feature's first use. */
export const STORY_WAITS: readonly Wait<PrepareWait>[] = [
  inRun('Elect', prepareElection),
  inRun('Summary', async (user) => {
    await user.findCommand('Summary')
    return () => user.press('Enter')
  }),
  {
    name: 'Edit the logs after {size} interventions',
    size: 4,
    async perform(user: User, count: number) {
      await user.open(await linkToFaults(user.checkout, count))
      await user.findCommand('Edit the logs')
      return () => user.press('Enter').then(() => user.read(/Who can win/))
    },
  },
  {
    name: 'open an embed on a summary of {size} interventions',
    size: 40,
    async perform(user: User, count: number) {
      const link = await linkToFaults(user.checkout, count)
      return () => user.open(`embed.html?summary=yes${link}`).then(() => user.read(/Play this part/))
    },
  },
  inSummary('play a part', async (user) => () => user.click('Play this part')),
  inSummary('preview the image', async (user) => () => user.click('Save as image…')),
  ...['SVG', 'PNG'].map((format) =>
    inSummary(`save the ${format}`, async (user) => {
      await user.click('Save as image…')
      await user.click(format, 'radio')
      return () => user.save('Save')
    }),
  ),
  onSlide('Elect', prepareElection),
  onSlide('the QR code of an improvised run', async (user) => {
    await (await prepareElection(user))()
    return () => user.press('q')
  }),
  onSlide('search for an answer', async (user) => () => askQuestion(user)),
  onSlide('open the answer', async (user) => {
    await askQuestion(user)
    return () => user.press('Enter')
  }),
].map((wait) => ({ ...wait, isNew: true }))

function inSummary(name: string, prepare: PrepareWait): Wait<PrepareWait> {
  return {
    name: `summary of {size} interventions: ${name}`,
    size: 40,
    async perform(user, count) {
      await user.open(await linkToFaults(user.checkout, count))
      await user.findCommand('Summary')
      await user.press('Enter')
      return prepare(user, count)
    },
  }
}

function onSlide(name: string, prepare: PrepareWait): Wait<PrepareWait> {
  return {
    name: `on a slide: ${name}`,
    perform: (user, size) => user.open(SLIDE).then(() => prepare(user, size)),
  }
}

async function prepareElection(user: User): ReturnType<PrepareWait> {
  await user.page.locator('.server[aria-label*=follower]').first().click()
  await user.settle()
  return () => user.press('e')
}

async function askQuestion(user: User): Promise<void> {
  await user.page.keyboard.press('Control+k')
  await user.page.waitForFunction(() => document.activeElement?.role === 'combobox')
  await user.page.keyboard.insertText('what if a server restarts and forgets its vote?')
  await user.read(/\d+ results/)
}
