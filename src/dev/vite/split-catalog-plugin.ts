// Splits each language's catalog of translations into one file per JavaScript chunk, so that a page downloads only the
// translations of the code that it loads. A message is looked up by its English text, so a chunk can need a translation
// only if it contains that text as a string literal.
//
// For each language, the build emits:
// - a main file, with the messages that are needed at startup and a table of the further files that each chunk needs;
// - one further file for each chunk that has other messages.
// Every `import()` of a chunk is rewritten to download that chunk's files first.

import { basename, dirname, posix } from 'node:path'
import { parseSync, Visitor } from 'rolldown/utils'
import type { Plugin, Rolldown } from 'vite'
import { listStartupChunks, withStaticImports } from './chunks.ts'
import { WORKER_CONSTRUCTOR } from './script-plugins.ts'

/** Translations by key. A key is either `English text` or `context + CONTEXT_SEPARATOR + English text`. */
type Messages = Record<string, string>
/** The chunks of a build, by file name. */
type Chunks = Record<string, Rolldown.RenderedChunk>

interface CatalogEntry {
  readonly key: string
  readonly translation: string
  /** The English text. */
  readonly message: string
  /** A list, such as a lesson's keywords, is one message in the catalog, but an array of these strings in the code. */
  readonly items: readonly string[]
}

const CONTEXT_SEPARATOR = '\u0004'

/**
 * Matches the modules with *stored text*: English that gets copied into links and saved scenarios, such as a built-in
 * scenario's name. Any page may have to translate it, so its messages go in the main file. See stored-text.ts.
 */
const STORED_TEXT_MODULE = /\/(site-presets|run-title|library\.compiled)\.ts$/

/** The strings in each worker, by the path of its entry module. */
const workerStrings = new Map<string, string[]>()
/** The strings in a module, by its code. Most workers contain the simulator, which need not be parsed for each. */
const stringsByCode = new Map<string | null, string[]>()

/**
 * Records each worker's string literals. Add this plugin to Vite's `worker.plugins`. A worker gets its translations
 * from the page, so `splitCatalogPlugin` counts its strings as part of the chunk that starts it.
 */
export const workerStringsPlugin = (): Plugin => ({
  name: 'whitewater-worker-strings',
  renderChunk(_, { facadeModuleId, modules }) {
    workerStrings.set(facadeModuleId ?? '', Object.entries(modules).flatMap(listStrings))
  },
})

/**
 * Splits the catalogs as described above. Fails the build if it cannot tell which strings a worker has, because they
 * would stay in English.
 */
export function splitCatalogPlugin(): Plugin {
  /** The entry paths of the workers that each module starts, by the module's ID. */
  const workersByModule = new Map<string, string[]>()
  const stringsByChunk = new Map<string, Set<string>>()

  /** Returns the string literals of a chunk and of the workers that it starts. */
  function getStrings({ fileName, modules }: Rolldown.RenderedChunk): Set<string> {
    const listWithWorkers = ([id, module]: [string, Rolldown.RenderedModule]) => [
      ...listStrings([id, module]),
      ...(workersByModule.get(id) ?? []).flatMap(getWorkerStrings),
    ]
    const strings = stringsByChunk.get(fileName) ?? new Set(Object.entries(modules).flatMap(listWithWorkers))
    stringsByChunk.set(fileName, strings)
    return strings
  }

  /** Returns the messages of a catalog's main file: those of stored text and those of the startup scripts. */
  function pickMainMessages(catalog: readonly CatalogEntry[], chunks: Chunks): Messages {
    const startupChunks = listStartupChunks(chunks)
    const storedStrings = Object.values(chunks)
      .flatMap(({ modules }) => Object.entries(modules))
      .filter(([id]) => STORED_TEXT_MODULE.test(id))
      .flatMap(listStrings)
    // Stored text is always looked up without a context.
    const hasNoContext = (key: string) => !key.includes(CONTEXT_SEPARATOR)
    return Object.assign(
      pickMessages(catalog, new Set(storedStrings), hasNoContext),
      ...startupChunks.map((chunk) => pickMessages(catalog, getStrings(chunk))),
    )
  }

  return {
    name: 'whitewater-split-catalog',
    apply: 'build',
    transform: {
      order: 'pre',
      filter: { id: { exclude: /\/node_modules\// }, code: 'new Worker(' },
      handler(code, id) {
        const codeWithoutRecognizedWorkers = code.replace(WORKER_CONSTRUCTOR, '')
        if (codeWithoutRecognizedWorkers.includes('new Worker('))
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
      // This chunk is a catalog. `catalogPlugin` has left all of its messages in the module's metadata.
      const catalog = listCatalogEntries(this.getModuleInfo(id)?.meta['messages'])
      const mainMessages = pickMainMessages(catalog, chunks)
      const isNotInMainFile = (key: string) => !Object.hasOwn(mainMessages, key)
      const codeChunks = Object.values(chunks).filter((chunk) => !chunk.facadeModuleId?.endsWith('.po'))

      // Emit a file for each chunk that needs further messages.
      const messageFileByChunk = new Map<string, string>()
      for (const chunk of codeChunks) {
        const chunkMessages = pickMessages(catalog, getStrings(chunk), isNotInMainFile)
        if (Object.keys(chunkMessages).length === 0) continue
        const name = `${basename(id, '.po')}-${chunk.name}.js`
        const file = this.emitFile({
          type: 'asset',
          name,
          source: `export const messages = ${JSON.stringify(chunkMessages)}`,
        })
        messageFileByChunk.set(chunk.fileName, `./${basename(this.getFileName(file))}`)
      }

      // The catalog's own chunk becomes the main file.
      return `export const messages = ${JSON.stringify(mainMessages)}
export const filesByChunk = ${JSON.stringify(buildFileTable(chunks, messageFileByChunk))}`
    },
  }
}

/** Maps the URL of each dynamically imported chunk to the message files of that chunk and of its static imports. */
function buildFileTable(
  chunks: Chunks,
  messageFileByChunk: ReadonlyMap<string, string>,
): Record<string, string[]> {
  const lazyFileNames = new Set(Object.values(chunks).flatMap(({ dynamicImports }) => dynamicImports))
  return Object.fromEntries(
    Object.values(chunks)
      .filter(({ fileName }) => lazyFileNames.has(fileName))
      .map(({ fileName }) => [
        `./${basename(fileName)}`,
        withStaticImports([fileName], chunks).flatMap(
          (chunk) => messageFileByChunk.get(chunk.fileName) ?? [],
        ),
      ]),
  )
}

function getWorkerStrings(path: string): string[] {
  const strings = workerStrings.get(path)
  if (strings === undefined) throw new Error(`${path} was built without workerStringsPlugin`)
  return strings
}

/**
 * Returns a chunk's code with each `import()` of another chunk delayed until that chunk's translations have arrived.
 * `loadChunkMessages` is a global function that language.ts defines.
 */
function loadMessagesBeforeImports(code: string): string {
  const { dynamicImports } = parseSync('chunk.js', code).module
  // Rewrite from the end, so that the earlier offsets stay valid.
  return dynamicImports.reduceRight((result, { start, end, moduleRequest }) => {
    const url = code.slice(moduleRequest.start, moduleRequest.end)
    // A chunk's URL is a literal that starts with `./`. Skip computed URLs, such as those of the message files.
    if (!/^["'`]\.\//.test(url)) return result
    const delayed = `loadChunkMessages(${url}).then(() => ${code.slice(start, end)})`
    return result.slice(0, start) + delayed + result.slice(end)
  }, code)
}

/** Returns the translations that code with these strings may look up, if their keys pass `isWanted`. */
const pickMessages = (
  catalog: readonly CatalogEntry[],
  strings: ReadonlySet<string>,
  isWanted = (_key: string) => true,
): Messages =>
  Object.fromEntries(
    catalog
      .filter(({ message, items }) => strings.has(message) || items.every((item) => strings.has(item)))
      .filter(({ key }) => isWanted(key))
      .map(({ key, translation }) => [key, translation]),
  )

const listCatalogEntries = (messages: Messages): CatalogEntry[] =>
  Object.entries(messages).map(([key, translation]) => {
    const message = removeContext(key)
    return { key, translation, message, items: message.split(', ') }
  })

/** Returns the English text of a key. */
function removeContext(key: string): string {
  if (!key.includes(CONTEXT_SEPARATOR)) return key
  return key.slice(key.indexOf(CONTEXT_SEPARATOR) + CONTEXT_SEPARATOR.length)
}

/** Returns the string literals in a module's code after tree shaking. Packages have no messages, and are skipped. */
function listStrings([id, { code }]: [string, Rolldown.RenderedModule]): string[] {
  if (id.includes('/node_modules/')) return []
  const known = stringsByCode.get(code)
  if (known !== undefined) return known
  const strings: string[] = []
  new Visitor({
    Literal({ value }) {
      if (typeof value === 'string') strings.push(value)
    },
  }).visit(parseSync('module.js', code ?? '').program)
  stringsByCode.set(code, strings)
  return strings
}
