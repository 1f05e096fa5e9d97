import type { Page } from '@playwright/test'
import { scan } from './scan.ts'
import { cluster, dialog, libraryScenario, linkTo, open, playback, server, storyBar } from './screen.ts'
import { expect, test } from './visit.ts'

test.use({ viewport: { width: 1280, height: 720 } })

const place = (page: Page) => page.getByRole('heading', { level: 1 })
const words = (page: Page) => storyBar(page).locator('[aria-live=polite]')
const rests = (page: Page) => expect(words(page)).toHaveText(/\w/, { timeout: 15_000 })
const seen = async (page: Page): Promise<string> =>
  `${await place(page).textContent()} ${await storyBar(page).textContent()}`

/** Adds a two-step tour to a library scenario: one step at `ms` and one at the next intervention. */
async function writeStory(page: Page, scenario: string, ms: number, texts: readonly [string, string]) {
  await open(page, await linkTo(libraryScenario(scenario), ms))
  for (const text of texts) {
    await playback(page).getByRole('button', { name: 'Add a stop here' }).click()
    const field = dialog(page, 'Your story').getByLabel('What the audience reads')
    await expect(field).toBeFocused()
    await field.fill(text)
    await page.keyboard.press('Escape')
    await playback(page).getByRole('button', { name: 'Next intervention' }).click()
  }
}

test('a lecture of three lessons and two saved scenarios can be created and presented with a clicker', async ({
  page,
  newVisitor,
}) => {
  test.setTimeout(120_000)
  await writeStory(page, 'leader-crash', 245, ['S3 leads.', 'Now S3 crashes.'])
  await writeStory(page, 'minority-leader', 200, ['All is well.', 'Now the network splits.'])

  await page.goto('/#/lectures')
  await page.getByRole('button', { name: 'New lecture' }).click()
  await page.getByLabel('What is it called?').fill('Raft, week 5')
  await page.getByLabel('What is it about?').fill('How servers agree. And what goes wrong.')
  const add = page.getByRole('region', { name: 'Add a part' })
  const choose = (name: string) => add.getByRole('button', { name }).click()
  for (const lesson of [
    'Who decides who leads?',
    'What if two servers ask at once?',
    'When is a command safe?',
  ])
    await choose(lesson)
  await choose('Your own')
  await choose('A leader in the minority')
  await choose('The leader crashes')
  const parts = page.getByRole('list', { name: 'Parts' }).getByRole('listitem')
  await expect(parts).toHaveCount(5)
  await page.getByRole('button', { name: 'Move ‘The leader crashes’ up' }).click()
  await page.getByRole('button', { name: 'Notes for ‘The leader crashes’' }).click()
  await page
    .getByRole('textbox', { name: 'Notes for ‘The leader crashes’' })
    .fill('Ask who was here last week.')

  await page.getByRole('button', { name: 'Give it' }).click()
  await rests(page)
  const [speaker] = await Promise.all([
    page.waitForEvent('popup'),
    page.getByRole('button', { name: 'Open the speaker’s window' }).click(),
  ])
  const notes = speaker.getByRole('complementary', { name: 'Notes' })
  await expect(notes).toContainText('Who decides who leads?')
  await page.bringToFront()

  /** Presses a clicker key and waits for the screen to change. */
  const press = async (key = 'PageDown') => {
    const before = await seen(page)
    await page.keyboard.press(key)
    await expect.poll(() => seen(page)).not.toBe(before)
  }
  const stops = Number((await place(page).textContent())?.split('/')[1])
  const isAt = (stop: number) => expect(place(page)).toContainText(`${stop} / ${stops}`)
  await press()
  await press()
  await rests(page)

  await test.step('experiment live and return to the step', async () => {
    const before = await seen(page)
    await page.keyboard.press('x')
    await server(page, 1).click()
    await expect(storyBar(page)).toContainText('You are trying something')
    await expect(notes).toContainText('You are trying something')
    await expect(server(speaker, 1, 'crashed')).toBeVisible()
    await press('PageUp')
    await rests(page)
    expect(await seen(page)).toBe(before)
  })

  await test.step('a reload keeps the step and the connection to the speaker window', async () => {
    const before = await seen(page)
    await page.reload()
    await rests(page)
    expect(await seen(page)).toBe(before)
    await speaker.getByRole('button', { name: /Next|Answer/ }).click()
    await expect.poll(() => seen(page)).not.toBe(before)
  })

  await test.step('click through to the end', async () => {
    let presses = 0
    while (!(await storyBar(page).textContent())?.includes('The end')) {
      await press()
      expect(++presses).toBeLessThan(3 * stops)
    }
    await isAt(stops)
  })

  await test.step('a phone joins at the same step', async () => {
    const own = stops - 2
    for (const digit of String(own)) await page.keyboard.press(digit)
    await page.keyboard.press('Enter')
    await isAt(own)
    await expect(storyBar(page)).toContainText('Now S3 crashes.')
    await expect(notes).toContainText('Ask who was here last week.')
    await page.keyboard.press('q')
    await expect(page.getByRole('img', { name: 'QR code' })).toBeVisible()
    const phone = await newVisitor({ viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true })
    await phone.goto((await scan(page)) ?? '')
    await phone.getByRole('link', { name: /Join|Start/ }).click()
    await expect(storyBar(phone)).toContainText('Now S3 crashes.')
    await expect(cluster(phone)).toBeVisible()
  })
})
