import { IDBFactory } from 'fake-indexeddb'
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { parseScenarioFile } from '#core/scenario/file.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import { IndexedDbStore } from './database.ts'
import { type SavedScenario, ScenarioRepository, serializeScenarioCompact } from './scenario-repository.ts'

// A backup in localStorage would hide what the database has lost.
vi.stubGlobal('localStorage', undefined)

let factory: IDBFactory
let repository: ScenarioRepository
let time = 0

beforeEach(() => {
  factory = new IDBFactory()
  vi.stubGlobal('indexedDB', factory)
  repository = new ScenarioRepository()
})

const createRecord = (id: string, journal = 'a'): SavedScenario => ({
  id,
  name: id,
  servers: 5,
  acts: 0,
  savedAt: ++time,
  link: null,
  left: false,
  view: DEFAULT_SCENARIO.view,
  journal,
})

const save = (record: SavedScenario) => repository.save(record, `${record.id}, other`)
const names = async () => (await repository.all()).records.map(({ id, journal }) => `${id}: ${journal}`)

/** Writes directly to the database, bypassing the repository. */
const write = (entry: object) =>
  new IndexedDbStore('whitewater').transact('readwrite', (store) => store.put(entry))

test('lists all saved scenarios, newest first', async () => {
  for (let i = 1; i <= 200; i++) await save(createRecord(`${i}`))
  const { records } = await new ScenarioRepository().all()
  expect(records.map(({ id }) => Number(id))).toEqual(Array.from({ length: 200 }, (_, i) => 200 - i))
})

test('an edit stays in the write-ahead log when only an earlier one is committed', async () => {
  const earlier = save(createRecord('a', 'open\ncrash'))
  const transact = vi.spyOn(IndexedDbStore.prototype, 'transact').mockRejectedValueOnce(new Error('closed'))
  await Promise.all([earlier, save(createRecord('a', 'open\ncrash\nheal'))])
  transact.mockRestore()
  expect(await names()).toEqual(['a: open\ncrash\nheal'])
})

describe('a scenario open in two tabs', () => {
  test('is replaced by a version that extends it', async () => {
    await save(createRecord('a', 'open\ncrash'))
    expect(await save(createRecord('a', 'open\ncrash\nheal'))).toEqual({ id: 'a', problem: null })
    expect(await names()).toEqual(['a: open\ncrash\nheal'])
  })

  test('is not overwritten by an outdated version', async () => {
    await save(createRecord('a', 'open\ncrash\nheal'))
    expect(await save(createRecord('a', 'open\ncrash'))).toEqual({ id: 'a', problem: null })
    expect(await names()).toEqual(['a: open\ncrash\nheal'])
  })

  test('gets exactly one copy after conflicting edits', async () => {
    await save(createRecord('a', 'open\ncrash'))
    // The second save starts before the first completes.
    const both = [save(createRecord('a', 'open\nheal')), save(createRecord('a', 'open\nheal\nundo'))]
    const saved = { id: 'a, other', problem: null }
    expect(await Promise.all(both)).toEqual([saved, saved])
    expect(await names()).toEqual(['a, other: open\nheal\nundo', 'a: open\ncrash'])
  })
})

describe('the next visit', () => {
  test('resumes the most recently saved scenario', async () => {
    expect(await repository.inProgress()).toBeNull()
    await save(createRecord('a'))
    await save(createRecord('b'))
    expect((await repository.inProgress())?.id).toBe('b')
  })

  test('resumes nothing if the user switched away from it', async () => {
    await save(createRecord('a'))
    await save({ ...createRecord('b'), left: true })
    expect(await repository.inProgress()).toBeNull()
  })
})

describe('a rejected save', () => {
  test.for([
    ['full', 'QuotaExceededError'],
    ['forbidden', 'SecurityError'],
  ] as const)('is reported as %s and kept in memory', async ([problem, name]) => {
    const forbidden = new ScenarioRepository()
    vi.spyOn(factory, 'open').mockImplementation(() => {
      throw new DOMException('no', name)
    })
    expect(await forbidden.save(createRecord('a'), 'b')).toEqual({ id: 'a', problem })
    expect([forbidden.hasUnsaved, (await forbidden.find('a'))?.name]).toEqual([true, 'a'])
    expect((await forbidden.all()).records).toHaveLength(1)
    expect(await forbidden.remove('a')).toBe(true)
    expect(forbidden.hasUnsaved).toBe(false)
  })

  test('leaves the stored version intact', async () => {
    await save(createRecord('a', 'open'))
    const unclonable = {
      ...createRecord('a', 'open\ncrash'),
      extra: () => undefined,
    } as unknown as SavedScenario
    expect((await save(unclonable)).problem).toBe('forbidden')
    const stored = await new IndexedDbStore('whitewater').transact('readonly', (store) => store.get('a'))
    expect(stored.journal).toBe('open')
    expect(await save(createRecord('a', 'open\ncrash'))).toEqual({ id: 'a', problem: null })
    expect(repository.hasUnsaved).toBe(false)
  })
})

test('reopens a database that the browser closed', async () => {
  await save(createRecord('a'))
  const deleted = factory.deleteDatabase('whitewater')
  await new Promise((resolve) => {
    deleted.onsuccess = resolve
  })
  expect((await save(createRecord('b'))).problem).toBeNull()
  expect(await names()).toEqual(['b: a'])
})

describe('an unreadable record', () => {
  test.for([
    ['nothing but an id', {}],
    ['a timestamp out of range', { savedAt: 1e300 }],
    ['a non-numeric timestamp', { savedAt: 'yesterday' }],
    ['half a server', { servers: 2.5 }],
    ['a billion servers', { servers: 1e9 }],
    ['a name of 100 kB', { name: 'x'.repeat(100_000) }],
    ['a number for a link', { link: 7 }],
    ['a journal that is not a string', { journal: { whitewater: 1 } }],
  ] as const)('is listed separately and never overwritten: %s', async ([what, change]) => {
    const bad = what === 'nothing but an id' ? { id: 'bad' } : { ...createRecord('bad'), ...change }
    await save(createRecord('good'))
    await write(bad)
    expect(await repository.all()).toMatchObject({ records: [{ id: 'good' }], unreadable: [bad] })
    expect(await repository.find('bad')).toBeNull()
    expect(await save(createRecord('bad'))).toEqual({ id: 'bad, other', problem: null })
    expect((await repository.all()).unreadable).toEqual([bad])
  })
})

test('a journal without edits is a valid scenario file', () => {
  expect(parseScenarioFile(serializeScenarioCompact(DEFAULT_SCENARIO))).toEqual({
    ok: true,
    scenario: DEFAULT_SCENARIO,
  })
})

test('undoing a deletion restores the edits that another tab had made', async () => {
  await save(createRecord('a', 'open'))
  await new ScenarioRepository().save(createRecord('a', 'open\ncrash'), 'copy')
  await repository.remove('a')
  expect(await names()).toEqual([])
  await repository.restore('a')
  expect(await names()).toEqual(['a: open\ncrash'])
})

test('a repeated write does not overwrite later edits to its conflict copy', async () => {
  await save(createRecord('a', 'open\ncrash'))
  await save(createRecord('a', 'open\nheal'))
  await save(createRecord('a, other', 'open\nheal\nundo'))
  await save(createRecord('a', 'open\nheal'))
  expect(await names()).toEqual(['a, other: open\nheal\nundo', 'a: open\ncrash'])
})

describe('undoing a deletion that has not committed', () => {
  const deleteRecord = IDBObjectStore.prototype.delete
  afterEach(() => void vi.restoreAllMocks())

  /** Calls `listener` between the next deletion and the commit of its transaction. */
  function onNextDeletion(listener: () => void): void {
    vi.spyOn(IDBObjectStore.prototype, 'delete').mockImplementationOnce(function (this: IDBObjectStore, key) {
      const request = deleteRecord.call(this, key)
      request.addEventListener('success', listener)
      return request
    })
  }

  test('cancels it if the record has not been read yet', async () => {
    await save(createRecord('a'))
    const onDeletion = vi.fn()
    onNextDeletion(onDeletion)
    await Promise.all([repository.remove('a'), repository.restore('a')])
    expect(onDeletion).not.toHaveBeenCalled()
    expect(await names()).toEqual(['a: a'])
  })

  test('logs the record at once, so that a reload cannot lose it', async () => {
    await save(createRecord('a'))
    let wasLogged = false
    onNextDeletion(() => {
      void repository.restore('a')
      wasLogged = repository.hasUnsaved
    })
    await repository.remove('a')
    expect(wasLogged).toBe(true)
    expect(await names()).toEqual(['a: a'])
  })

  test('keeps a later edit if the database then fails', async () => {
    vi.spyOn(factory, 'open').mockImplementation(() => {
      throw new DOMException('no', 'SecurityError')
    })
    await save(createRecord('a', 'open'))
    await Promise.all([
      repository.remove('a'),
      repository.restore('a'),
      save(createRecord('a', 'open\nheal')),
    ])
    expect(await names()).toEqual(['a: open\nheal'])
  })

  test('restores what another tab saved while the page was in the back/forward cache', async () => {
    const events = new EventTarget()
    vi.stubGlobal('addEventListener', events.addEventListener.bind(events))
    const cached = new ScenarioRepository()
    await save(createRecord('a', 'open'))
    const removal = cached.remove('a')
    await new Promise<void>((resolve) =>
      onNextDeletion(() => {
        events.dispatchEvent(Object.assign(new Event('pagehide'), { persisted: true }))
        resolve()
      }),
    )
    await save(createRecord('a', 'open\nheal'))
    events.dispatchEvent(new Event('pageshow'))
    await removal
    await cached.restore('a')
    expect(await names()).toEqual(['a: open\nheal'])
  })
})

test('a page in the back/forward cache holds no transaction, and finishes its writes when restored', async () => {
  const events = new EventTarget()
  vi.stubGlobal('addEventListener', events.addEventListener.bind(events))
  const cached = new IndexedDbStore('whitewater')
  const leave = vi
    .fn()
    .mockImplementationOnce(() =>
      events.dispatchEvent(Object.assign(new Event('pagehide'), { persisted: true })),
    )
  const interrupted = cached.transact('readwrite', (store) => store.put(createRecord('a')).then(leave))
  await expect.poll(() => leave).toHaveBeenCalled()
  const deferred = cached.transact('readwrite', (store) => store.put(createRecord('b')))
  expect(await names()).toEqual([])
  events.dispatchEvent(new Event('pageshow'))
  await Promise.all([interrupted, deferred])
  expect((await names()).sort()).toEqual(['a: a', 'b: a'])
})
