// Walks through the app's screens in any language, for the pseudo-locale test and for screenshots.

import type { Locator, Page } from '@playwright/test'
import { PRACTICE_KINDS } from '../../src/analysis/practice/practice.ts'
import { COURSE_LESSONS } from '../../src/content/lessons/course/course.ts'
import { libraryScenarioWithoutTour, scenarioLinkAt, scenarioWithServers } from '../support/app.ts'
import { listLessonSteps } from '../support/lessons.ts'
import { expect } from '../support/test.ts'

/** Operates the page in a language other than English. Controls are named by their English messages. */
export class ScreenWalker {
  readonly page: Page
  private readonly messages: Readonly<Record<string, string>>
  private readonly onScreen: (name: string) => Promise<void>

  /** @param onScreen Called whenever a new screen has settled. */
  constructor(page: Page, messages: ScreenWalker['messages'], onScreen: ScreenWalker['onScreen']) {
    this.page = page
    this.messages = messages
    this.onScreen = onScreen
  }

  /** Returns a message as it is shown. Throws if the catalog does not have it. */
  text(message: string): string {
    const text = this.messages[message]
    if (text === undefined) throw new Error(`there is no message “${message}”`)
    return text
  }

  /** Waits until the page's text has stopped changing, and reports the screen. */
  async visit(name: string): Promise<void> {
    let text = ''
    const hasSettled = async () => {
      const before = text
      text = await this.page.locator('body').innerText()
      return text !== '' && text === before && (await this.page.locator('[aria-busy=true]').count()) === 0
    }
    await expect.poll(hasSettled, { intervals: [250], timeout: 60_000, message: name }).toBe(true)
    await this.onScreen(name)
  }

  async open(name: string, fragment: string): Promise<void> {
    await this.page.goto(`/?lang=zh-CN${fragment}`)
    await this.visit(name)
  }

  async click(message: string): Promise<void> {
    await this.page
      .getByRole('button', { name: this.text(message) })
      .first()
      .click()
    await this.visit(message)
  }

  async press(key: string, name: string): Promise<void> {
    await this.page.keyboard.press(key)
    await this.visit(name)
  }

  /** Runs a command from the command palette. */
  async command(message: string): Promise<void> {
    await this.page.keyboard.press('Control+k')
    await this.page.getByRole('dialog').getByRole('combobox').fill(this.text(message))
    await this.page
      .getByRole('option', { name: this.text(message) })
      .first()
      .click()
    await this.visit(message)
  }

  /** Visits every visible tab within `scope`. */
  async tabs(name: string, scope: Page | Locator = this.page): Promise<void> {
    const tabs = scope.getByRole('tab')
    for (let i = 0; i < (await tabs.count()); i++) {
      await tabs.nth(i).click()
      await this.visit(`${name} tab ${i + 1}`)
    }
  }

  /** Opens and closes every visible menu. */
  async menus(name: string): Promise<void> {
    const triggers = await this.page.locator('[aria-haspopup=menu]:visible').all()
    for (const [i, trigger] of triggers.entries()) {
      await trigger.click()
      await this.visit(`${name} menu ${i + 1}`)
      await this.page.keyboard.press('Escape')
    }
  }
}

const DIALOG_COMMANDS = [
  'Open a scenario',
  'Open the settings',
  'Edit sites and client locations',
  'Break a rule',
  'Find a violation',
  'Ask about this moment',
  'Force a new configuration',
  'Share a link',
  'Export an image or video',
  'Show a QR code for this moment',
  'Show keyboard shortcuts',
  'Edit the tour',
]

const partitioned = await scenarioLinkAt(libraryScenarioWithoutTour('minority-leader'), 900)

/** Independent walks that together reach every route, dialog, tab and menu. */
export const WALKS: Readonly<Record<string, (walker: ScreenWalker) => Promise<void>>> = {
  async simulator(walker) {
    await walker.open('partition', partitioned)
    await walker.press('1', 'server')
    await walker.tabs('server')
    await walker.menus('server')
    await walker.press('m', 'members')
    await walker.press('Escape', 'no tool')
    await walker.command('Show or hide the timeline')
    await walker.press('p', 'present mode')
    await walker.press('a', 'algorithm in present mode')
  },
  async 'cluster sizes'(walker) {
    for (const servers of [3, 9]) {
      await walker.open(
        `${servers}`,
        await scenarioLinkAt(scenarioWithServers(servers, { clientRate: 20 }), 900),
      )
      await walker.tabs(`${servers}`)
    }
  },
  async dialogs(walker) {
    await walker.open('partition', partitioned)
    await walker.press('Control+k', 'palette')
    await walker.page.keyboard.press('Escape')
    for (const command of DIALOG_COMMANDS) {
      await walker.command(command)
      await walker.tabs(command, walker.page.getByRole('dialog'))
      await walker.page.keyboard.press('Escape')
    }
  },
  async 'tours and comparisons'(walker) {
    await walker.open('tour', '#/scenario/figure-7/2')
    await walker.open('handout', '#/handout/scenario/figure-7')
    await walker.open('join', '#/join/scenario/figure-7')
    await walker.open('partition', partitioned)
    await walker.press('w', 'what if')
    await walker.open('bad link', '#w1.AAAA')
  },
  async counterexample(walker) {
    await walker.open('unsafe', await scenarioLinkAt(scenarioWithServers(3, { countMinority: true }), 0))
    await walker.command('Find a violation')
    await walker.page.getByRole('button', { name: walker.text('Start'), exact: true }).click()
    const steps = walker.page.getByRole('region', { name: walker.text('Tour') }).getByRole('listitem')
    await steps.last().getByRole('button').click({ timeout: 60_000 })
    await walker.visit('violation')
    await walker.tabs('violation')
  },
  async course(walker) {
    for (const part of ['', '/outages', '/challenges']) await walker.open(`learn${part}`, `#/learn${part}`)
    // One step for each kind of question.
    const questionSteps = new Map(
      COURSE_LESSONS.flatMap(({ id }) =>
        listLessonSteps(id).map(({ question }, i) => [question?.kind ?? 'step', `${id}/${i + 1}`] as const),
      ),
    )
    for (const [kind, path] of questionSteps) await walker.open(kind, `#/learn/${path}`)
    await walker.open('handout', `#/handout/learn/${COURSE_LESSONS[2]?.id}`)
    for (const kind of PRACTICE_KINDS) await walker.open(`practice ${kind}`, `#/learn/practice/${kind}/1`)
  },
  async teaching(walker) {
    await walker.open('lectures', '#/lectures')
    await walker.click('New lecture')
    await walker.open('assignment editor', '#/homework')
    await walker.page.getByRole('textbox').first().fill('第三周')
    await walker.page.getByRole('checkbox').first().check()
    const link = walker.page.getByLabel(walker.text('Assignment link'))
    await expect(link).toHaveValue(/#\/assignment\//)
    const { hash } = new URL(await link.inputValue())
    await walker.open('assignment', hash)
    await walker.page.getByRole('textbox').fill('张三')
    await walker.press('Enter', 'signed in')
    await walker.open('grading', hash.replace('assignment', 'grade'))
    await walker.page
      .locator('input[type=file]')
      .setInputFiles({ name: '1', mimeType: 'application/json', buffer: Buffer.from('{') })
    await walker.visit('damaged file')
  },
  async experiments(walker) {
    await walker.open('experiments', '#/experiments')
    await walker.menus('experiments')
  },
  async 'log board'(walker) {
    await walker.open('board', '#/board')
    await walker.tabs('board')
    await walker.menus('board')
  },
  async trace(walker) {
    await walker.open('start', '#/trace')
    await walker.click('Try an example')
    await walker.tabs('example')
  },
}
