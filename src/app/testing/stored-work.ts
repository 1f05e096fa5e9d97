import { IndexedDbStore } from '#services/persistence/database.ts'

/** A release that has a dump of a browser's storage among its fixtures. */
type Version = '1.7' | '2.0' | '2.1'

/** Everything that a browser had stored, with each database's records under its name. */
interface StorageDump {
  readonly localStorage: Readonly<Record<string, string>>
  readonly sessionStorage: Readonly<Record<string, string>>
  readonly databases: Readonly<Record<string, readonly { readonly id: string }[]>>
}

const FIXTURES = import.meta.glob<string>('./version-{1.7,2.0,2.1}/*', {
  query: '?raw',
  import: 'default',
  eager: true,
})

/** Returns the text of a file that a version wrote. */
export const readFixture = (version: Version, name: string): string =>
  FIXTURES[`./version-${version}/${name}`] ?? ''

/** Puts what a version left in a browser into this one's storage. */
export async function loadStoredWork(version: Version, name = 'storage.json'): Promise<void> {
  const dump: StorageDump = JSON.parse(readFixture(version, name))
  Object.assign(localStorage, dump.localStorage)
  Object.assign(sessionStorage, dump.sessionStorage)
  for (const [name, records] of Object.entries(dump.databases))
    await new IndexedDbStore(name).transact('readwrite', (store) =>
      Promise.all(records.map((record) => store.put(record))),
    )
}
