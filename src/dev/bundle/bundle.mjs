// Compiles the project's Markdown content at build time.
//
// The modules `dev/content/*.compiled.ts` read lessons and other content from Markdown files. The app imports them
// as `#compiled/…`. A page cannot read those files, so `compiledContentPlugin` runs each such module during the build,
// and replaces its code with the data that it exports.

import { createHash, randomUUID } from 'node:crypto'
import { readdirSync, readFileSync } from 'node:fs'
import { mkdir, rename, writeFile } from 'node:fs/promises'
import { basename, dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { uneval } from 'devalue'
import { rolldown } from 'rolldown'

/**
 * Rolldown's `checks` for every build. It would warn that plugins take most of the time, which is expected: they
 * compile and validate all of the lessons.
 */
export const BUILD_CHECKS = { bundlerTimings: false }

/**
 * Bundles a TypeScript module and its imports into one file in the cache folder.
 * @param {string} root The project's folder.
 * @param {string} name The module's path in `src` without `.ts`, such as `dev/i18n/content-messages`.
 * @returns {Promise<string>} the bundle's path
 */
async function bundle(root, name) {
  const path = join(root, 'node_modules/.cache/whitewater', `${name}.mjs`)
  const input = join(root, 'src', `${name}.ts`)
  const isCompiledContent = name.endsWith('.compiled')
  const build = await rolldown({
    cwd: root,
    input,
    platform: 'node',
    checks: BUILD_CHECKS,
    external: isExternal,
    // A `.compiled` module is bundled in order to be run by the plugin, so the plugin must not replace it.
    plugins: [...(isCompiledContent ? [] : [compiledContentPlugin(root)]), contentFolderPlugin()],
  })
  const { output } = await build.generate({
    file: path,
    format: 'esm',
    sourcemap: 'inline',
    codeSplitting: false,
  })
  await build.close()
  // Write a temporary file and rename it, so that a concurrent run never reads a partial bundle.
  const tempPath = `${path}.${randomUUID()}`
  await mkdir(dirname(path), { recursive: true })
  await writeFile(tempPath, output[0].code)
  await rename(tempPath, path)
  return path
}

/**
 * Whether an import stays out of the bundle. That applies to Node's built-in modules, to packages, and to the
 * translation catalogs, which only a page loads.
 * @param {string} id
 */
function isExternal(id) {
  // A project module is a path, a `#…` alias, or a `KEY.loaded` module that `compiledContentPlugin` generates.
  const isProjectModule = /^[./#]|\.loaded$/.test(id)
  const isWindowsPath = /^[A-Za-z]:\\/.test(id)
  return (!isProjectModule && !isWindowsPath) || id.endsWith('.po')
}

/**
 * `content/files.ts` finds the Markdown relative to its own URL. This plugin writes the URL of the source file into the
 * code, because the bundle is in another folder.
 * @returns {import('rolldown').Plugin}
 */
function contentFolderPlugin() {
  return {
    name: 'whitewater-content-folder',
    transform: {
      filter: { id: /[\\/]dev[\\/]content[\\/]files\.ts$/ },
      handler: (code, id) => ({
        code: code.replace('import.meta.url', JSON.stringify(pathToFileURL(id))),
        map: null,
      }),
    },
  }
}

/**
 * Imports a TypeScript module that reads the Markdown content. Node caches a module by its URL, so the URL includes a
 * hash of the code and the content. The module is then evaluated again only if either has changed.
 * @param {string} root The project's folder.
 * @param {string} name The module's path in `src` without `.ts`.
 * @returns {Promise<Record<string, unknown>>} its exports
 */
export async function importFreshModule(root, name) {
  const path = await bundle(root, name)
  const hash = createHash('sha256')
  for (const file of [path, ...listMarkdownPaths(root)]) hash.update(file).update(readFileSync(file))
  return import(`${pathToFileURL(path)}?${hash.digest('hex')}`)
}

/**
 * Lists the paths of all Markdown content, for a plugin to watch.
 * @param {string} root The project's folder.
 */
export const listMarkdownPaths = (root) =>
  readdirSync(join(root, 'src/content'), { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.md'))
    .map((path) => join(root, 'src/content', path))

/**
 * Replaces each `#compiled/…` module with the data that it exports, for Vite and Rolldown. A mistake in a Markdown
 * file fails the build. Without this plugin, package.json maps `#compiled/…` to the module's source code.
 *
 * An export named `loaders` is special. Like the result of `import.meta.glob`, it maps keys to functions that load a
 * value. Each value becomes a virtual module named `KEY.loaded`, which the page downloads only when it is needed.
 * @param {string} root The project's folder.
 * @returns {import('rolldown').Plugin}
 */
export function compiledContentPlugin(root) {
  // The `loaders` of all modules that have been compiled so far.
  /** @type {Record<string, () => Promise<{ default: unknown }>>} */
  const loadersByKey = {}
  return {
    name: 'whitewater-compiled-content',
    resolveId: { filter: { id: /^[\w-]+\.loaded$/ }, handler: (id) => id },
    load: {
      filter: { id: /\.(compiled\.ts|loaded)$/ },
      async handler(id) {
        if (this.meta.watchMode) for (const path of listMarkdownPaths(root)) this.addWatchFile(path)
        // `id` is a `KEY.loaded` module or a `.compiled` one. Only the first kind has an entry in `loadersByKey`.
        const loader = loadersByKey[basename(id, '.loaded')]
        const lazyModule = await loader?.()
        // Unlike JSON, `uneval` preserves identity: a scenario that several steps of a lesson share stays one object.
        if (lazyModule !== undefined) return `export default ${uneval(lazyModule.default)}`
        // This is a `.compiled` module. Run it, and write out its exports.
        const { loaders = {}, ...exports } = await importFreshModule(
          root,
          `dev/content/${basename(id, '.ts')}`,
        )
        Object.assign(loadersByKey, loaders)
        // `Object(…)` is only for the type checker, to which a module's exports are `unknown`.
        const imports = Object.keys(Object(loaders)).map((key) => `'${key}': () => import('${key}.loaded')`)
        return [
          ...Object.entries(exports).map(([name, data]) => `export const ${name} = ${uneval(data)}`),
          `export const loaders = { ${imports.join(', ')} }`,
        ].join('\n')
      },
    },
  }
}
