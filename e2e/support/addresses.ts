// The tests' server is on loopback, where the app makes no QR codes and exports no links.
import type { Page } from '@playwright/test'

/** The port of the tests' server. */
export const PORT = process.env['WHITEWATER_PORT'] || '4179'
/** A name that the browser resolves to loopback. To the app it is another computer, reached over plain HTTP. */
export const CLASSROOM_HOST = 'classroom.test'
/** The tests' server under that name. */
export const CLASSROOM_URL = `http://${CLASSROOM_HOST}:${PORT}/`

/** Enters the address of a hosted copy in a notice that is open. */
export async function enterHostedAddress(page: Page, address = CLASSROOM_URL): Promise<void> {
  const field = page.getByRole('textbox', { name: 'Address of a hosted copy' })
  await field.clear()
  await field.pressSequentially(address)
  await field.press('Enter')
}
