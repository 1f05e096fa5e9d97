import { readdirSync, readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { LANGUAGES } from '#content/locales/languages.ts'
import {
  CATALOG_FOLDER,
  checkTranslation,
  compileCatalog,
  listPlaceholders,
  updateCatalog,
} from './catalog.ts'
import { extractAllMessages, extractMessages } from './extract.ts'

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

  describe.each(locales)('in %s', (locale) => {
    const translations = Object.entries(compileCatalog(read(locale)))

    test('are the catalog’s messages (if not, run `npm run messages`)', () => {
      const ids = (text: string) => text.split('\n').filter((line) => line.startsWith('msgid '))
      const current = new Set(uses.map(({ key }) => key))
      expect(translations.map(([key]) => key).filter((key) => !current.has(key))).toEqual([])
      expect(ids(read(locale))).toHaveLength(current.size + 1) // The header is an entry too.
    })

    test('keep their placeholders, bold markup and citations', () => {
      const citations = (text: string) => `${[...new Set(text.match(/§\d+(\.\d+)*/g))].sort()}`
      const hasBold = (text: string) => text.includes('**')
      const broken = translations.filter(
        ([message, translation]) =>
          checkTranslation(message, translation) !== null ||
          citations(message) !== citations(translation) ||
          hasBold(message) !== hasBold(translation) ||
          translation.split('**').length % 2 !== message.split('**').length % 2,
      )
      expect(broken).toEqual([])
    })
  })

  test('are nearly all translated into Chinese', () => {
    // Not all, so that English can be corrected by someone who does not write Chinese.
    const messages = compileCatalog(read('zh-CN'))
    expect(uses.filter(({ key }) => !(key in messages)).length / uses.length).toBeLessThan(0.01)
  })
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

  test('leaves out empty and fuzzy translations', () => {
    const text = `${entry('One', 'Un')}${entry('Two', '')}#, fuzzy\n${entry('Three', 'Trois')}`
    expect(compileCatalog(text)).toEqual({ One: 'Un' })
  })

  test.each(['{serveur} vote', 'vote', '{server} <b>vote</b>', '{server vote'])(
    'rejects “%s”',
    (translation) => {
      expect(() => compileCatalog(entry('{server} votes', translation))).toThrow('“{server} votes”')
    },
  )

  test('keeps translations and translator comments when it is updated', () => {
    const previous = `# A note.\n${entry('Kept', 'Gardé')}${entry('Removed', 'Supprimé')}`
    const text = updateCatalog('fr', previous, extractMessages('a.ts', "t('New'); t('Kept')"))
    expect(compileCatalog(text)).toEqual({ Kept: 'Gardé' })
    expect(text).toContain('# A note.')
    expect(text).toContain('#: a.ts\nmsgid "New"\nmsgstr ""')
  })
})
