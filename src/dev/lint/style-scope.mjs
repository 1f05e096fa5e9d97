// Checks the style rule of CONTRIBUTING.md in `src` of the working directory, as part of `npm run lint`.
//
// A sheet stays loaded after its page closes, and a saved page has all of them from the start. That is harmless if
// each rule needs a class that its sheet owns, and that class never appears without the sheet.

import { readdirSync, readFileSync } from 'node:fs'
import { posix } from 'node:path'
import { transform } from 'lightningcss'
import { parseSync, Visitor } from 'rolldown/utils'

/** @import { Selector } from 'lightningcss' */

/** Every page loads these before any other sheet. */
const BASE_SHEETS = ['app/boot/placeholder.css', 'app/tokens.css', 'ui/components/controls.css']

const files = readdirSync('src', { recursive: true, encoding: 'utf8' })
  .map((path) => path.replaceAll('\\', '/'))
  .filter((path) => !/\.test\.|\/testing\//.test(path))
  .sort()
const sheets = files.filter((path) => path.endsWith('.css')).map(parseSheet)
const owners = findOwners()
/** The classes that confine some rule. Any other class is styled only next to one of these. */
const scopes = new Set(sheets.filter(({ path }) => !BASE_SHEETS.includes(path)).flatMap(checkSelectors))
for (const path of files.filter((path) => path.endsWith('.tsx'))) checkImports(path)

/**
 * Returns the sheet that owns each `.class` and `@keyframes name`, and reports those that two sheets define. A class
 * that no sheet defines, such as a modifier, has an owner only if a single sheet mentions it.
 */
function findOwners() {
  /** @type {Map<string, string>} */
  const owners = new Map()
  for (const name of new Set(sheets.flatMap(({ defined, mentioned }) => [...defined, ...mentioned]))) {
    const defining = sheets.filter(({ defined }) => defined.has(name))
    if (defining.length > 1) report(`${name} is defined in ${defining.map(({ path }) => path).join(' and ')}`)
    const [owner, rival] =
      defining.length > 0 ? defining : sheets.filter(({ mentioned }) => mentioned.has(name))
    if (owner !== undefined && rival === undefined) owners.set(name, owner.path)
  }
  return owners
}

/**
 * Reports the selectors that none of a sheet's own classes confines, and returns the classes that confine the rest.
 * @param {ReturnType<typeof parseSheet>} sheet
 */
function checkSelectors({ path, selectors }) {
  return selectors.flatMap(({ selector, line }) => {
    const scope = findScope(selector, path)
    if (scope.length === 0) report(`${path}:${line}: a selector lacks a class that this sheet owns`)
    return scope
  })
}

/**
 * Returns classes of `sheet`, one of which must be present for a selector to match. Empty if it matches without any.
 * @param {Selector} selector
 * @param {string} sheet
 * @returns {string[]}
 */
function findScope(selector, sheet) {
  for (const part of selector) {
    if (part.type === 'class' && owners.get(`.${part.name}`) === sheet) return [part.name]
    const inner = listAlternatives(part).map((alternative) => findScope(alternative, sheet))
    if (inner.length > 0 && inner.every((scope) => scope.length > 0)) return inner.flat()
  }
  return []
}

/**
 * Reports the classes in a module's `className` attributes whose sheets it does not import.
 * @param {string} path
 */
function checkImports(path) {
  const imported = new Set()
  /** @type {string[]} */
  const texts = []
  let isInClassName = false
  new Visitor({
    ImportDeclaration({ source: { value } }) {
      imported.add(value.startsWith('#') ? value.slice(1) : posix.join(path, '..', value))
    },
    JSXAttribute({ name }) {
      isInClassName = name.name === 'className'
    },
    'JSXAttribute:exit'() {
      isInClassName = false
    },
    Literal: ({ value }) => isInClassName && texts.push(String(value)),
    TemplateElement: ({ value }) => isInClassName && texts.push(value.raw),
  }).visit(parseSync(path, readFileSync(`src/${path}`, 'utf8')).program)
  for (const name of new Set(texts.flatMap((text) => text.split(' ')))) {
    const owner = owners.get(`.${name}`)
    if (scopes.has(name) && !imported.has(owner)) report(`${path} uses .${name} without importing ${owner}`)
  }
}

/**
 * Returns a sheet's selectors and names. It defines its keyframes, and each class that is the only one in a selector.
 * @param {string} path
 */
function parseSheet(path) {
  /** @type {{ selector: Selector, line: number }[]} */
  const selectors = []
  /** @type {string[]} */
  const keyframes = []
  transform({
    filename: path,
    code: readFileSync(`src/${path}`),
    visitor: {
      Rule: {
        style({ value }) {
          for (const selector of value.selectors) selectors.push({ selector, line: value.loc.line + 1 })
        },
        keyframes({ value }) {
          keyframes.push(`@keyframes ${value.name.value}`)
        },
      },
    },
  })
  const classLists = selectors.map(({ selector }) => listClasses(selector))
  const loneClasses = classLists.filter((names) => new Set(names).size === 1).flat()
  return {
    path,
    selectors,
    defined: new Set([...keyframes, ...loneClasses]),
    mentioned: new Set(classLists.flat()),
  }
}

/**
 * @param {Selector} selector
 * @returns {string[]}
 */
function listClasses(selector) {
  return selector.flatMap((part) =>
    part.type === 'class' ? `.${part.name}` : listAlternatives(part).flatMap(listClasses),
  )
}

/** @param {Selector[number]} part */
function listAlternatives(part) {
  if (part.type !== 'pseudo-class') return []
  return part.kind === 'is' || part.kind === 'where' || part.kind === 'has' ? part.selectors : []
}

/** @param {string} problem */
function report(problem) {
  console.error(problem)
  process.exitCode = 1
}
