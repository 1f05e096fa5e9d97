// The shortest ways through Build Raft, for the suites that cover every page.

import type { Page } from '@playwright/test'
import { sourceText } from '#dev/testing/source-text.ts'
import { serverButton } from './app.ts'
import { expect } from './test.ts'

/** Runs the starter program of the deployment at `url`. Its verdict takes the editor, the worker and the interpreter. */
export async function expectBuildRaftToRun(page: Page, url: string): Promise<void> {
  await page.goto(`${url}#/build`)
  await page.getByRole('button', { name: 'Run', exact: true }).click()
  await expect(page.getByText(sourceText('stageFailed', { stage: 1 }))).toBeVisible({ timeout: 60_000 })
  await expect(serverButton(page, 1)).toBeVisible()
  await expect(page.locator('.cm-scroller')).toHaveCSS('display', 'flex')
}

/** Checks a program with a bug, and waits until the cluster is paused at the failure. */
export async function showProgramFailure(page: Page): Promise<void> {
  await page.goto('/#/build/bug-1')
  await page.getByRole('heading', { name: 'Find bug 1' }).waitFor()
  await page.getByRole('button', { name: 'Run', exact: true }).click()
  await page.getByRole('button', { name: 'Show failure' }).click()
  await page.locator('.build-raft-caption[data-failure=true]').waitFor()
}
