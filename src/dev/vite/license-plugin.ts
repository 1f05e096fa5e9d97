// Gathers the licenses of all packages in a build into one text file that ships with it. Vite's own `build.license`
// cannot do this: it sees neither the workers nor the CLI's bundle, and cannot be inlined into the single-file build.

import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import type { Rolldown } from 'vite'

/** The name of the file that `createLicensePlugins` emits. */
export const LICENSES_FILE = 'licenses.txt'

/** The packages that the page's fonts are subsets of. */
export const FONT_PACKAGES = ['inter-ui', '@fontsource-variable/jetbrains-mono']

/** Matches a module's ID up to its package's folder. An ID that starts with NUL is a virtual module, with no folder. */
const PACKAGE_FOLDER = /^(?!\0).*\/node_modules\/(@[^/]+\/)?[^/]+/
const LICENSE_FILE = /^(licen[cs]e|copying|notice)/i
/** The dependencies that never ship: types, and the ZIP library that write-excel-file uses only in Node.js. */
const UNBUNDLED_DEPENDENCY = /^(@types\/|archiver-node$)/
const SEPARATOR = `\n\n${'-'.repeat(80)}\n\n`
/** Tells a browser that the text is UTF-8, even if the server does not. */
const BYTE_ORDER_MARK = '\uFEFF'

/** The parts of a `package.json` that are read here. */
interface Manifest {
  readonly name: string
  readonly version: string
  readonly license?: string
  readonly homepage?: string
  readonly repository?: string | { readonly url: string }
  readonly dependencies?: Readonly<Record<string, string>>
}

/**
 * Returns two plugins that together emit `LICENSES_FILE`, with Whitewater's license and that of every bundled package.
 * `emit` belongs in the main build, and `collect` in the builds of its workers.
 * @param otherPackages The names of packages that ship too, although the bundler does not see them.
 */
export function createLicensePlugins(otherPackages: readonly string[] = []) {
  const folders = new Set(otherPackages.map((name) => resolve('node_modules', name)))
  const addPackages = (bundle: Rolldown.OutputBundle) => {
    for (const id of Object.values(bundle).flatMap((file) => (file.type === 'chunk' ? file.moduleIds : []))) {
      const [folder] = PACKAGE_FOLDER.exec(id.replaceAll('\\', '/')) ?? []
      if (folder !== undefined) folders.add(resolve(folder))
    }
  }
  const collect: Rolldown.Plugin = {
    name: 'whitewater-collect-licenses',
    generateBundle: (_, bundle) => addPackages(bundle),
  }
  const emit: Rolldown.Plugin = {
    name: 'whitewater-licenses',
    generateBundle(_, bundle) {
      addPackages(bundle)
      const texts = [describePackage('.'), ...withDependencies(folders).map(describePackage).sort()]
      const source = `${BYTE_ORDER_MARK}${[...new Set(texts)].join(SEPARATOR)}\n`
      this.emitFile({ type: 'asset', fileName: LICENSES_FILE, source })
    },
  }
  return { collect, emit }
}

/** Adds the packages' dependencies, because a package such as JSZip ships with those already bundled. */
function withDependencies(folders: ReadonlySet<string>): string[] {
  const allFolders = new Set(folders)
  // Set iteration also visits the items added during the loop.
  for (const folder of allFolders)
    for (const name of Object.keys(readManifest(folder).dependencies ?? {}))
      if (!UNBUNDLED_DEPENDENCY.test(name)) allFolders.add(findPackage(name, folder))
  return [...allFolders]
}

/** Finds a package's folder as Node does, in `from` and then in its ancestors. */
function findPackage(name: string, from: string): string {
  const folder = join(from, 'node_modules', name)
  if (existsSync(folder)) return folder
  if (dirname(from) === from) throw new Error(`${name} is not installed`)
  return findPackage(name, dirname(from))
}

/** Returns a package's name, version, license and source, followed by the license files that it ships. */
function describePackage(folder: string): string {
  const { name, version, license, homepage, repository } = readManifest(folder)
  const source = (typeof repository === 'object' ? repository.url : repository) ?? homepage
  const texts = readdirSync(folder)
    .filter((file) => LICENSE_FILE.test(file))
    .map((file) => readText(join(folder, file)))
  const heading = [`${name} ${version}`, license && `License: ${license}`, source && `Source: ${source}`]
  return [heading.filter(Boolean).join('\n'), ...texts].join('\n\n')
}

const readText = (path: string): string => readFileSync(path, 'utf8').trim()

const readManifest = (folder: string): Manifest => JSON.parse(readText(join(folder, 'package.json')))
