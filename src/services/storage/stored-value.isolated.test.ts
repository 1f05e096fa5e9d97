import { readdirSync, readFileSync } from 'node:fs'
import { expect, test, vi } from 'vitest'
import { toList, unite } from './merges.ts'
import { declareStored } from './stored-value.ts'

const SOURCES = readdirSync('src', { recursive: true, encoding: 'utf8' })
  .map((path) => path.replaceAll('\\', '/'))
  .filter((path) => /\.tsx?$/.test(path) && !/\.test\.|\/testing\/|^dev\//.test(path))
  .map((path) => ({
    path,
    code: readFileSync(`src/${path}`, 'utf8').replace(/\/\*.*?\*\/|\/\/ .*?\n/gs, ''),
  }))

const findFiles = (pattern: RegExp) =>
  SOURCES.filter(({ code }) => pattern.test(code))
    .map(({ path }) => path)
    .sort()

test('nothing is stored without a declaration', () => {
  expect(
    findFiles(/\b(localStorage|sessionStorage|createSafeStorage|indexedDB|openDB|cookieStore)\b|\.cookie\b/),
  ).toEqual([
    'services/persistence/database.ts',
    'services/storage/safe-storage.ts',
    // It only asks whether there is any storage.
    'services/storage/sandbox.ts',
    'services/storage/stored-value.ts',
  ])
  // A new database also needs its place in `backup.ts`.
  expect(findFiles(/(new|extends) (IndexedDbStore|DocumentRepository)\b/)).toEqual([
    'services/lessons/images.ts',
    'services/lessons/lesson-repository.ts',
    'services/persistence/repository.ts',
    'services/persistence/scenario-repository.ts',
  ])
})

test('a backup finds every declaration that concerns it', () => {
  const declaring = findFiles(/\bdeclareWork[<(]|\bdeclareStored[<(].*(\bbackup[:,]|\bANSWERS\b)/s)
  expect(declaring.filter((path) => !path.endsWith('/stored-values.ts'))).toEqual([
    'services/storage/eviction.ts',
  ])
  for (const { path, code } of SOURCES.filter(({ path }) => path.endsWith('/stored-values.ts')))
    expect(code, path).not.toMatch(/^const \w+.* = declare(Stored|Work)/m)
})

const declareList = () =>
  declareStored({ key: 'list.', parse: toList, merge: (own, other) => unite([own, other]) })

test('a write merges with what another tab has written since, and otherwise replaces the value', () => {
  const [first, second] = [declareList(), declareList()]
  first.set([1], 'a')
  second.set([2], 'a')
  expect(first.get('a')).toEqual([2, 1])
  first.set([3], 'a')
  expect([second.get('a'), second.listIds()]).toEqual([[3], ['a']])
})

test.for(['', '{', 'null'])('the damaged text %j reads as nothing', (text) => {
  localStorage.setItem('list.damaged', text)
  expect(declareList().get('damaged')).toEqual([])
})

test('a value that storage refuses is reported, and stays in memory', () => {
  vi.spyOn(Storage.prototype, 'setItem').mockImplementationOnce(() => {
    throw new DOMException('', 'QuotaExceededError')
  })
  const list = declareList()
  expect([list.set([1], 'full'), list.get('full')]).toEqual([false, [1]])
})
