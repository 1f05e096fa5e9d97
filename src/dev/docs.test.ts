import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, test } from 'vitest'

const DOCUMENTS = [
  ...readdirSync('.').filter((name) => name.endsWith('.md')),
  ...readdirSync('docs').flatMap((name) => (name.endsWith('.md') ? `docs/${name}` : [])),
  ...readdirSync('src', { recursive: true, encoding: 'utf8' }).flatMap((path) =>
    path.endsWith('README.md') ? join('src', path) : [],
  ),
]
const MANIFEST = JSON.parse(readFileSync('package.json', 'utf8'))
const SCRIPTS = Object.keys(MANIFEST.scripts)

const readProse = (path: string) => readFileSync(path, 'utf8').replace(/^ *(`{3,}).*?^ *\1$/gms, '')

const listMatches = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].map(([, it = '']) => it)

/** Lists the anchors that GitHub gives a document's headings. */
const listAnchors = (path: string) =>
  listMatches(readProse(path), /^#+ (.*)$/gm).map((heading) =>
    heading
      .toLowerCase()
      .replace(/[^\p{L}\d -]/gu, '')
      .replaceAll(' ', '-'),
  )

test.for(DOCUMENTS)('the links, paths and commands in %s exist', (path) => {
  const prose = readProse(path)
  const brokenLinks = listMatches(prose.replace(/`[^`]*`/g, ''), /\]\((?!https?:|#\/)([^)]+)\)/g).filter(
    (link) => {
      const [file, anchor] = link.split('#')
      const target = file ? join(dirname(path), file) : path
      return !existsSync(target) || (anchor !== undefined && !listAnchors(target).includes(anchor))
    },
  )
  const missingPaths = listMatches(prose, /`((?:src|e2e|docs)\/[\w./-]+)`/g).filter((it) => !existsSync(it))
  const unknownScripts = listMatches(readFileSync(path, 'utf8'), /npm run (\w[\w:-]*)/g).filter(
    (name) => !SCRIPTS.includes(name),
  )
  expect([...brokenLinks, ...missingPaths, ...unknownScripts]).toEqual([])
})

test.for(['README.md', 'README.zh-CN.md', 'docs/cli.md'])('%s names the files of this version', (path) => {
  const versions = listMatches(readFileSync(path, 'utf8'), /whitewater-(\S+)\.(?:tgz|html)/g)
  expect(new Set(versions)).toEqual(new Set([MANIFEST.version]))
})
