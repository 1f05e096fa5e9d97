// Splits each catalog along the chunks, so that a page downloads only the translations of the code that it loads.
// A message is looked up by its English, so a chunk can need a translation only if it contains that English as a string.

import { basename, dirname, posix } from 'node:path'
import { parseSync, Visitor } from 'rolldown/utils'
import type { Plugin, Rolldown } from 'vite'
import { listStartupChunks, withStaticImports } from './chunks.ts'
import { WORKER_CONSTRUCTOR } from './script-plugins.ts'

type Messages = Record<string, string>

/** The modules whose text a link or a saved scenario may hold, on any page. See stored-text.ts. */
const STORED_TEXT_MODULE = /\/(site-presets|library\.compiled)\.ts$/

/** The strings in each worker, by the path of its entry module. */
const workerStrings = new Map<string, string[]>()

/** For the builds of workers. A worker gets its translations from the page, so they belong to the chunk that starts it. */
export const workerStringsPlugin = (): Plugin => ({
  name: 'whitewater-worker-strings',
  renderChunk(_, { facadeModuleId, modules }) {
    workerStrings.set(facadeModuleId ?? '', Object.entries(modules).flatMap(listStrings))
  },
})

/**
 * Leaves in each compiled catalog only the messages of the startup scripts, and emits a file for those of every other
 * chunk. Each `import()` first awaits `loadChunkMessages`, which language.ts defines, with the chunk's URL.
 * Fails the build if it cannot tell which strings a worker has, because they would stay in English.
 */
export function splitCatalogPlugin(): Plugin {
  const workersByModule = new Map<string, string[]>()
  const stringsByChunk = new Map<string, Set<string>>()

  function getStrings({ fileName, modules }: Rolldown.RenderedChunk): Set<string> {
    const listAll = (module: [string, Rolldown.RenderedModule]) => [
      ...listStrings(module),
      ...(workersByModule.get(module[0]) ?? []).flatMap(getWorkerStrings),
    ]
    const strings = stringsByChunk.get(fileName) ?? new Set(Object.entries(modules).flatMap(listAll))
    stringsByChunk.set(fileName, strings)
    return strings
  }

  return {
    name: 'whitewater-split-catalog',
    apply: 'build',
    transform: {
      order: 'pre',
      filter: { id: { exclude: /\/node_modules\// }, code: 'new Worker(' },
      handler(code, id) {
        if (code.replace(WORKER_CONSTRUCTOR, '').includes('new Worker('))
          this.error(`${id} must start its worker in the form that WORKER_CONSTRUCTOR matches`)
        const paths = [...code.matchAll(WORKER_CONSTRUCTOR)].map(([, path = '']) => path)
        workersByModule.set(
          id,
          paths.map((path) => posix.join(dirname(id), path)),
        )
      },
    },
    renderChunk(code, { facadeModuleId: id }, _, { chunks }) {
      if (!id?.endsWith('.po')) return loadMessagesBeforeImports(code)
      const all: Messages = this.getModuleInfo(id)?.meta['messages']
      const startup = listStartupChunks(chunks)
      const stored = Object.values(chunks)
        .flatMap(({ modules }) => Object.entries(modules))
        .filter(([id]) => STORED_TEXT_MODULE.test(id))
      const messages = Object.assign(
        pickMessages(all, new Set(stored.flatMap(listStrings)), (key) => !key.includes('\u0004')),
        ...startup.map((chunk) => pickMessages(all, getStrings(chunk))),
      )
      const files = new Map<string, string>()
      for (const chunk of Object.values(chunks).filter((chunk) => !chunk.facadeModuleId?.endsWith('.po'))) {
        const own = pickMessages(all, getStrings(chunk), (key) => !Object.hasOwn(messages, key))
        if (Object.keys(own).length === 0) continue
        const name = `${basename(id, '.po')}-${chunk.name}.js`
        const file = this.emitFile({
          type: 'asset',
          name,
          source: `export const messages = ${JSON.stringify(own)}`,
        })
        files.set(chunk.fileName, `./${basename(this.getFileName(file))}`)
      }
      const imported = new Set(Object.values(chunks).flatMap(({ dynamicImports }) => dynamicImports))
      const filesByChunk = Object.values(chunks)
        .filter(({ fileName }) => imported.has(fileName))
        .map(({ fileName }) => [
          `./${basename(fileName)}`,
          withStaticImports([fileName], chunks).flatMap((chunk) => files.get(chunk.fileName) ?? []),
        ])
      return `export const messages = ${JSON.stringify(messages)}
export const filesByChunk = ${JSON.stringify(Object.fromEntries(filesByChunk))}`
    },
  }
}

function getWorkerStrings(path: string): string[] {
  const strings = workerStrings.get(path)
  if (strings === undefined) throw new Error(`${path} was built without workerStringsPlugin`)
  return strings
}

/** Returns a chunk's code with each `import()` of another chunk delayed until that one's translations have arrived. */
function loadMessagesBeforeImports(code: string): string {
  const { dynamicImports } = parseSync('chunk.js', code).module
  // From the end, so that the earlier offsets stay valid.
  return dynamicImports.reduceRight((result, { start, end, moduleRequest }) => {
    const url = code.slice(moduleRequest.start, moduleRequest.end)
    // A computed URL is not a chunk's. The translations themselves are imported in that way.
    if (!/^["'`]\.\//.test(url)) return result
    const delayed = `loadChunkMessages(${url}).then(() => ${code.slice(start, end)})`
    return result.slice(0, start) + delayed + result.slice(end)
  }, code)
}

/** Returns the translations that code with these strings may look up, if their keys pass `isWanted`. */
const pickMessages = (
  all: Messages,
  strings: ReadonlySet<string>,
  isWanted = (_key: string) => true,
): Messages =>
  Object.fromEntries(
    Object.entries(all).filter(([key]) => {
      const message = key.slice(key.indexOf('\u0004') + 1)
      // A list, such as a lesson's keywords, is an array in the code.
      return isWanted(key) && (strings.has(message) || message.split(', ').every((item) => strings.has(item)))
    }),
  )

/** Returns the string literals that remain of one of our own modules. */
function listStrings([id, { code }]: [string, Rolldown.RenderedModule]): string[] {
  if (id.includes('/node_modules/')) return []
  const strings: string[] = []
  new Visitor({
    Literal({ value }) {
      if (typeof value === 'string') strings.push(value)
    },
  }).visit(parseSync('module.js', code ?? '').program)
  return strings
}
