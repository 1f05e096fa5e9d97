import { readdirSync, readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { LANGUAGES } from '#content/locales/languages.ts'
import { CATALOG_FOLDER, compileCatalog, listPlaceholders } from './catalog.ts'
import { extractAllMessages, extractMessages } from './extract.ts'
import { reportUnfinished } from './report.ts'

describe('the project’s messages', () => {
  const uses = extractAllMessages()
  const locales = LANGUAGES.slice(1).map(({ locale }) => locale)
  const read = (locale: string) =>
    readFileSync(`${CATALOG_FOLDER}/${locale}.po`, 'utf8').replaceAll('\r\n', '\n')

  test('every call passes a value for each placeholder', () => {
    const missing = uses.flatMap(({ message, file, callee, valueNames }) => {
      if (callee === 'msg' || valueNames === null) return []
      const builtInTags = callee === 't' ? [] : ['b', 'i', 'code', 'kbd']
      // A message without values is plain text, so it need not be valid ICU.
      const names = listPlaceholders(message) ?? (valueNames.length === 0 ? [] : ['valid syntax'])
      const lacking = names.filter((name) => ![...valueNames, ...builtInTags].includes(name))
      return lacking.length === 0 ? [] : [`${file}: “${message}” lacks ${lacking}`]
    })
    expect(uses.length).toBeGreaterThan(1000)
    expect(missing).toEqual([])
  })

  test('every catalog belongs to a language', () => {
    const files = readdirSync(CATALOG_FOLDER).filter((name) => name.endsWith('.po'))
    expect(files.sort()).toEqual(locales.map((locale) => `${locale}.po`).sort())
  })

  // A new message may stay untranslated, but a reworded one would lose its translation.
  test.each(locales)(
    'no translation in %s has lost its message (if one has, run `npm run messages`)',
    (locale) => {
      const translated = Object.keys(compileCatalog(read(locale)))
      const current = new Set(uses.map(({ key }) => key))
      expect(translated.length).toBeGreaterThan(0)
      expect(translated.filter((key) => !current.has(key))).toEqual([])
    },
  )
})

describe('extraction', () => {
  test('finds messages with their contexts and values', () => {
    const source = `const a = <p title={t('Title')}>{tRich('Hi {name}', { name })}{tInContext('noun', 'Step')}{t(a)}</p>`
    expect(extractMessages('a.tsx', source)).toMatchObject([
      { message: 'Title', valueNames: [] },
      { message: 'Hi {name}', valueNames: ['name'] },
      { message: 'Step', context: 'noun' },
    ])
  })

  test.each(["t('a' + b)", "t(a ? 'b' : 'c')", 't(`a`)'])('rejects %s', (source) => {
    expect(() => extractMessages('a.ts', source)).toThrow('must be one string literal')
  })
})

describe('a catalog', () => {
  const entry = (message: string, translation: string) => `msgid "${message}"\nmsgstr "${translation}"\n\n`

  test('is counted together with the Markdown content, which names the file to write', () => {
    const content = [{ file: 'a.md', key: 'Two', message: 'Two', translation: '' }]
    const { lines, totals } = reportUnfinished('fr', entry('One', ''), content)
    expect([lines[1], totals]).toEqual(['missing  content/a.fr.md: Two', 'fr: 2 missing, 0 to review'])
  })

  test('leaves out empty translations, and keeps those that need review', () => {
    const text = `${entry('One', 'Un')}${entry('Two', '')}#, fuzzy\n${entry('Three', 'Trois')}`
    expect(compileCatalog(text)).toEqual({ One: 'Un', Three: 'Trois' })
  })

  test.each([
    '{serveur} vote',
    'vote',
    '{server} <b>vote</b>',
    '{server vote',
    '{server, number, ::percent}',
  ])('rejects “%s”', (translation) => {
    expect(() => compileCatalog(entry('{server} votes', translation))).toThrow('“{server} votes”')
  })

  test.each(['**Vote** (§5.3)', '**Vote**', 'Vote (§5.2)', '**Vote (§5.2)'])(
    'rejects “%s”',
    (translation) => {
      expect(() => compileCatalog(entry('**Votes** (§5.2)', translation))).toThrow('“**Votes** (§5.2)”')
    },
  )
})
