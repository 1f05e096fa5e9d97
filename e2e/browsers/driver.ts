import { spawn } from 'node:child_process'
import { existsSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { Builder, type WebDriver } from 'selenium-webdriver'
import { vi } from 'vitest'
import { findFreePort } from '../support/free-port.mjs'

/** A browser with a fresh profile. `close` also ends its driver and virtual display. */
export interface WebDriverSession {
  readonly driver: WebDriver
  close(): Promise<void>
}

/** Starts a browser with a 1440 × 1000 window. Throws, naming the program, if one is not installed. */
export async function launchWebDriver(engine: 'webkit' | 'firefox'): Promise<WebDriverSession> {
  const { program, args, capabilities } = engine === 'firefox' ? firefox() : webkit()
  const port = await findFreePort()
  const url = `http://127.0.0.1:${port}`
  // In its own process group, so that one signal also ends its children.
  const server = spawn(program, [...args, `--port=${port}`], { detached: true, stdio: 'ignore' })
  const stop = () => {
    if (server.pid !== undefined && server.exitCode === null) process.kill(-server.pid)
  }
  try {
    await vi.waitFor(() => fetch(`${url}/status`), { timeout: 30_000 })
    const driver = await new Builder().usingServer(url).withCapabilities(capabilities).build()
    await driver.manage().setTimeouts({ pageLoad: 60_000, script: 120_000 })
    await driver.manage().window().setRect({ width: 1440, height: 1000 })
    return { driver, close: () => driver.quit().finally(stop) }
  } catch (error) {
    stop()
    throw error
  }
}

const firefox = () => ({
  program: findProgram('WHITEWATER_GECKODRIVER', 'geckodriver'),
  args: [],
  capabilities: {
    browserName: 'firefox',
    // Firefox's background requests go to a closed port. Loopback addresses bypass the proxy.
    proxy: { proxyType: 'manual', httpProxy: '127.0.0.1:9', sslProxy: '127.0.0.1:9' },
    'moz:firefoxOptions': {
      binary: findProgram('WHITEWATER_FIREFOX', 'firefox-esr', 'firefox'),
      args: ['-headless'],
      prefs: {
        'network.proxy.failover_direct': false,
        'network.proxy.allow_bypass': false,
        'network.dns.forceResolve': '127.0.0.1',
        'network.connectivity-service.enabled': false,
      },
    },
  },
})

function webkit() {
  // By default the driver starts the MiniBrowser that it was packaged with.
  const binary = process.env['WHITEWATER_MINIBROWSER']
  return {
    program: findProgram('WHITEWATER_XVFB_RUN', 'xvfb-run'),
    // Without a GPU, compositing runs on emulated OpenGL, which is slow.
    args: [
      '-a',
      '-s',
      '-screen 0 1600x1100x24',
      'env',
      'WEBKIT_DISABLE_COMPOSITING_MODE=1',
      findProgram('WHITEWATER_WEBKITDRIVER', 'WebKitWebDriver'),
    ],
    capabilities: {
      browserName: 'MiniBrowser',
      ...(binary ? { 'webkitgtk:browserOptions': { binary, args: ['--automation'] } } : {}),
    },
  }
}

function findProgram(variable: string, ...names: string[]): string {
  const folders = (process.env['PATH'] ?? '').split(delimiter)
  const chosen = process.env[variable]
  const candidates = chosen ? [chosen] : names.flatMap((name) => folders.map((folder) => join(folder, name)))
  const found = candidates.find(existsSync)
  if (found === undefined)
    throw new Error(`${names[0]} was not found. Install it, or set ${variable} to its path.`)
  return found
}
