import type { Download, Page } from '@playwright/test'
import { hasSettled } from '../../../../e2e/support/settled.ts'
import type { Checkout } from '../common/checkouts.ts'
import { writeInputFile } from './input-file.ts'

/** A video can take minutes. */
const RESULT_TIMEOUT = { timeout: 900_000 }

/** A file to choose in the browser's dialog. */
interface ChosenFile {
  readonly name: string
  readonly buffer: Buffer
}

/**
 * Operates a checkout's app only through links, keys and accessible names, which older releases have too. Each method
 * resolves once the page shows its result.
 */
export class User {
  readonly page: Page
  readonly checkout: Checkout

  constructor(page: Page, checkout: Checkout) {
    this.page = page
    this.checkout = checkout
  }

  /** @param address Relative to the app, such as `#/learn` or `embed.html#/scenario/figure-8`. */
  async open(address: string): Promise<void> {
    await this.page.goto(this.checkout.url + address)
    await this.settle()
  }

  async click(
    name: string | RegExp,
    role: 'button' | 'menuitem' | 'radio' | 'tab' = 'button',
  ): Promise<void> {
    await this.page.getByRole(role, { name, exact: true }).last().click()
    await this.settle()
  }

  async press(key: string): Promise<void> {
    await this.page.keyboard.press(key)
    await this.settle()
  }

  /** Types a command's name in the palette, so that Enter runs it. */
  async findCommand(name: string): Promise<void> {
    await this.press('Control+k')
    await this.page.getByRole('dialog').getByRole('combobox').fill(name)
    await this.page.getByRole('option').first().filter({ hasText: name }).waitFor()
    await this.settle()
  }

  /** Clicks a button that asks for files, and returns the action that chooses them. */
  async browse(button: string | RegExp, ...files: ChosenFile[]): Promise<() => Promise<void>> {
    const [chooser] = await Promise.all([this.page.waitForEvent('filechooser'), this.click(button)])
    // Playwright would decode a buffer in the page, which would count as a stall.
    const paths = files.map(({ name, buffer }) => writeInputFile(name, buffer))
    return () => chooser.setFiles(paths)
  }

  /** Clicks a button that saves a file. */
  async save(name: string): Promise<Download> {
    const button = this.page.getByRole('button', { name, exact: true }).last()
    const [download] = await Promise.all([this.page.waitForEvent('download', RESULT_TIMEOUT), button.click()])
    return download
  }

  /** Waits for text to appear, and then for the page to settle. A locator would look only twice a second. */
  async read(text: RegExp): Promise<void> {
    const hasText = (pattern: RegExp) => pattern.test(document.body.textContent)
    await this.page.waitForFunction(hasText, text, { timeout: 120_000, polling: 20 })
    await this.settle()
  }

  async settle(): Promise<void> {
    await this.page.waitForFunction(hasSettled, { frames: 0 }, RESULT_TIMEOUT)
  }
}
