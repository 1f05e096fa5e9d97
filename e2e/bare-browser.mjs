import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { launchOptions } from './launch.mjs'

/** @typedef {(method: string, params?: object, sessionId?: string) => Promise<any>} Send */
/** @typedef {ReturnType<typeof launchBare>} BareBrowser */
/** @typedef {Awaited<ReturnType<typeof newTab>>} Tab */

const POLL_MS = 100
const PATIENCE_MS = 180_000

/**
 * A browser without a debugger in its pages, as visitors have it. Playwright attaches one to every page and worker. Then
 * the first `Error()` has its whole script parsed again, and each worker waits before it starts.
 */
export function launchBare() {
  const { executablePath, args } = launchOptions()
  const profile = mkdtempSync(join(tmpdir(), 'whitewater-'))
  const own = ['--headless', '--no-first-run', '--remote-debugging-pipe', `--user-data-dir=${profile}`]
  const child = spawn(executablePath, [...args, ...own, '--disable-extensions', 'about:blank'], {
    stdio: ['ignore', 'ignore', 'ignore', 'pipe', 'pipe'],
  })
  const send = connect(child)
  return {
    send,
    newTab: () => newTab(send),
    async close() {
      void send('Browser.close')
      await once(child, 'exit')
      rmSync(profile, { recursive: true, force: true, maxRetries: 5 })
    },
  }
}

/**
 * The DevTools protocol over a pipe: JSON texts, each with a zero byte at its end.
 * @param {import('node:child_process').ChildProcess} child
 * @returns {Send}
 */
function connect(child) {
  const requests = /** @type {import('node:stream').Writable} */ (child.stdio[3])
  const replies = /** @type {import('node:stream').Readable} */ (child.stdio[4])
  const waiting = new Map()
  let lastId = 0
  let rest = ''
  replies.setEncoding('utf8').on('data', (chunk) => {
    const texts = (rest + chunk).split('\0')
    rest = texts.pop() ?? ''
    for (const { id, result, error } of texts.map((text) => JSON.parse(text))) {
      if (error === undefined) waiting.get(id)?.resolve(result)
      else waiting.get(id)?.reject(new Error(error.message))
      waiting.delete(id)
    }
  })
  return (method, params, sessionId) =>
    new Promise((resolve, reject) => {
      waiting.set(++lastId, { resolve, reject })
      requests.write(`${JSON.stringify({ id: lastId, method, params, sessionId })}\0`)
    })
}

/**
 * A tab of 1440×900 with empty caches and storage.
 * @param {Send} toBrowser
 */
async function newTab(toBrowser) {
  const context = await toBrowser('Target.createBrowserContext')
  const target = await toBrowser('Target.createTarget', { url: 'about:blank', ...context })
  const { sessionId } = await toBrowser('Target.attachToTarget', { ...target, flatten: true })
  /** @type {Send} */
  const send = (method, params) => toBrowser(method, params, sessionId)
  const evaluate = async (/** @type {string} */ expression) =>
    (await send('Runtime.evaluate', { expression, returnByValue: true })).result.value
  await send('Page.enable')
  // The browser puts together only as much of the picture as its window shows.
  const { windowId } = await toBrowser('Browser.getWindowForTarget', target)
  await toBrowser('Browser.setContentsSize', { windowId, width: 1440, height: 900 })
  await send('Emulation.setDeviceMetricsOverride', {
    width: 1440,
    height: 900,
    deviceScaleFactor: 1,
    mobile: false,
  })
  return {
    send,
    evaluate,
    /** @param {() => void} script runs before the scripts of each page */
    prepare: (script) => send('Page.addScriptToEvaluateOnNewDocument', { source: `(${script})()` }),
    /** @param {string} condition */
    async until(condition) {
      const limit = Date.now() + PATIENCE_MS
      while (!(await evaluate(condition))) {
        if (Date.now() > limit) throw new Error(`never true: ${condition}`)
        await sleep(POLL_MS)
      }
    },
    close: () => toBrowser('Target.disposeBrowserContext', context),
  }
}
