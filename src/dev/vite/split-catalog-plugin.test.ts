// @module-tag slow
// Builds a miniature app, runs it, and looks at the text that it shows. A translation that the plugin has missed shows
// in English, as it would on the page.

import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { build, type Plugin } from 'vite'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { messageKey } from '#core/i18n/translate.ts'
import { splitCatalogPlugin, workerStringsPlugin } from './split-catalog-plugin.ts'

const MESSAGES = {
  Start: '开始',
  Tokyo: '东京',
  Leader: '领导者',
  Follower: '跟随者',
  Term: '任期',
  Log: '日志',
  Searching: '搜索中',
  Unused: '未使用',
  'vote, ballot': '投票, 选票',
  'It\'s "over"\n': '结束',
  [messageKey('Step', 'verb')]: '单步',
}

/** The app opens the page that its argument names, and prints the page's text and the keys that it has loaded. */
const APP = {
  'app/boot/start.ts': `
    let catalog
    globalThis.t = (key) => catalog.messages[key] ?? key
    globalThis.tInContext = (context, message) => t(context + '\\u0004' + message)
    globalThis.loadChunkMessages = async (chunk) => {
      for (const url of catalog?.filesByChunk[chunk] ?? [])
        Object.assign(catalog.messages, (await import(/* @vite-ignore */ url)).messages)
    }
    async function start() {
      catalog = await import('../../zh-CN.po')
      await import('./root.ts')
      const { pages } = await import('../main.tsx')
      const { text } = await pages[process.argv[2]]()
      console.log(JSON.stringify({ text: await text, loaded: Object.keys(catalog.messages).sort() }))
    }
    start()`,
  'app/boot/root.ts': 'globalThis.hasRoot = true',
  'app/main.tsx': `
    export const pages = {
      home: () => ({ text: t('Start') }),
      quote: () => ({ text: '“🌊” import("./leader.js")' }),
      leader: () => import('../leader.ts'),
      follower: () => import(\`../follower.ts\`),
      nested: () => import('../nested.ts'),
      forms: () => import('../forms.ts'),
      search: () => import('../search.ts'),
      sites: () => import('../site-presets.ts'),
    }`,
  'term.ts': `export const term = t('Term')`,
  'leader.ts': `import { term } from './term.ts'; export const text = t('Leader') + term`,
  'follower.ts': `import { term } from './term.ts'; export const text = t('Follower') + term`,
  'nested.ts': `export const text = import('./log.ts').then(({ log }) => log)`,
  'log.ts': `export const log = t('Log')`,
  'forms.ts': `
    export const keywords = ['vote', 'ballot']
    export const text = [tInContext('verb', 'Step'), t(keywords.join(', ')), t('It\\'s "over"\\n')]`,
  'search.ts': `export const start = () => new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' })`,
  'worker.ts': `postMessage(t('Searching'))`,
  'site-presets.ts': `export const text = 'Tokyo'`,
  'zh-CN.po': '',
}

const catalogStub: Plugin = {
  name: 'catalog-stub',
  transform: {
    filter: { id: /\.po$/ },
    handler: () => ({ code: 'export const messages = {}', meta: { messages: MESSAGES } }),
  },
}

const folder = realpathSync(mkdtempSync(join(tmpdir(), 'whitewater-')))
beforeAll(() => buildApp('app', APP))
afterAll(() => rmSync(folder, { recursive: true }))

test('startup loads its own translations and those of text that a link may hold, but no others', () => {
  expect(openPage('home')).toEqual({ text: '开始', loaded: ['Start', 'Tokyo'] })
})

test('a chunk is evaluated after its translations and those of its imports have arrived', () => {
  expect(openPage('leader')).toEqual({ text: '领导者任期', loaded: ['Leader', 'Start', 'Term', 'Tokyo'] })
  expect(openPage('follower')).toEqual({ text: '跟随者任期', loaded: ['Follower', 'Start', 'Term', 'Tokyo'] })
})

test('a chunk that another lazy chunk imports is translated', () => {
  expect(openPage('nested').text).toBe('日志')
})

test('a message with a context, a list and a message with escapes are translated', () => {
  expect(openPage('forms').text).toEqual(['单步', '投票, 选票', '结束'])
})

test('a worker’s translations come with the chunk that starts it', () => {
  expect(openPage('search').loaded).toEqual(['Searching', 'Start', 'Tokyo'])
})

test('a string that looks like an import is left alone', () => {
  expect(openPage('quote').text).toBe('“🌊” import("./leader.js")')
})

test('the build fails if a worker is started in a form that the plugin does not know', async () => {
  const search = APP['search.ts'].replace('{ type', `{ name: 'search', type`)
  await expect(buildApp('named', { ...APP, 'search.ts': search })).rejects.toThrow('must start its worker')
})

test('the build fails if a worker’s strings were not collected', async () => {
  await expect(buildApp('uncollected', APP, [])).rejects.toThrow('without workerStringsPlugin')
})

async function buildApp(name: string, sources: typeof APP, workerPlugins = [workerStringsPlugin()]) {
  const root = join(folder, name)
  for (const [file, source] of Object.entries(sources)) {
    const path = join(root, 'src', file)
    mkdirSync(dirname(path), { recursive: true })
    writeFileSync(path, source)
  }
  writeFileSync(join(root, 'package.json'), '{ "type": "module" }')
  await build({
    root,
    configFile: false,
    logLevel: 'silent',
    plugins: [catalogStub, splitCatalogPlugin()],
    worker: { format: 'es', plugins: () => workerPlugins },
    build: {
      modulePreload: false,
      rolldownOptions: {
        input: join(root, 'src/app/boot/start.ts'),
        output: { entryFileNames: 'assets/[name].js' },
      },
    },
  })
}

function openPage(page: string): { text: unknown; loaded: string[] } {
  const script = join(folder, 'app/dist/assets/start.js')
  return JSON.parse(execFileSync(process.execPath, [script, page], { encoding: 'utf8' }))
}
