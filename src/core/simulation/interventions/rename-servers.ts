import { isServer, type ServerId, serverId } from '../../base/ids.ts'
import { INTERVENTION_SCHEMAS, type InterventionFieldTypes } from '../model/intervention-schemas.ts'
import type { Intervention } from '../model/script.ts'

/** Gives a server's new ID, or `null` if the server is removed. */
type Rename = (id: ServerId) => ServerId | null

/**
 * Renames the servers that an intervention refers to. A removed server is left out of lists. Returns `null` if the
 * intervention makes no sense without it.
 */
export function renameServers(act: Intervention, rename: Rename): Intervention | null {
  const renamed: Record<string, unknown> = { ...act }
  // The second part of a schema maps each field's name to its type, such as `server` or `time`.
  const [, fieldTypes] = INTERVENTION_SCHEMAS[act.kind]
  for (const [field, type] of Object.entries(fieldTypes)) {
    const renameField = FIELD_RENAMERS[type]
    if (renameField === null || renamed[field] === undefined) continue
    renamed[field] = renameField(renamed[field] as never, rename)
    if (renamed[field] === undefined) return null
  }
  const result = renamed as Intervention
  if (result.kind === 'SetVariable') return renameInVariable(result, rename)
  const isEmptyChange = result.kind === 'ChangeMembers' && result.add.length + result.remove.length === 0
  return isEmptyChange ? null : result
}

/** Renames the candidate in an edit of votedFor, or the follower in an edit of nextIndex or matchIndex. */
function renameInVariable(
  act: Extract<Intervention, { kind: 'SetVariable' }>,
  rename: Rename,
): Intervention | null {
  const field = act.name === 'votedFor' ? 'value' : 'peer'
  const id = act[field] ?? null
  if (id === null) return act
  const renamed = rename(serverId(id))
  return renamed === null ? null : { ...act, [field]: renamed }
}

const renameOne = (id: ServerId, rename: Rename) => rename(id) ?? undefined

/** Renames a list of servers, leaving out the removed ones. A sorted list stays sorted under the new IDs. */
function renameAll(ids: readonly ServerId[], rename: Rename): ServerId[] {
  const renamed = ids.flatMap((id) => rename(id) ?? [])
  const wasAscending = ids.every((id, i) => id > (ids[i - 1] ?? 0))
  return wasAscending ? renamed.sort((a, b) => a - b) : renamed
}

/**
 * How to rename the servers in each type of field, or `null` if it has none. A result of `undefined` means that the
 * field depends on a removed server.
 */
const FIELD_RENAMERS: {
  readonly [Type in keyof InterventionFieldTypes]:
    | ((value: InterventionFieldTypes[Type], rename: Rename) => InterventionFieldTypes[Type] | undefined)
    | null
} = {
  server: renameOne,
  // `null` stands for any server, and needs no renaming.
  anyServer: (id, rename) => (id === null ? null : renameOne(id, rename)),
  servers: renameAll,
  survivors(ids, rename) {
    const survivors = renameAll(ids, rename)
    return survivors.length === 0 ? undefined : survivors
  },
  groups: (groups, rename) => groups.map((ids) => renameAll(ids, rename)).filter((ids) => ids.length > 0),
  sites: (sites, rename) => sites.map((site) => ({ ...site, servers: renameAll(site.servers, rename) })),
  clientPlace(place, rename) {
    if (place?.kind !== 'server') return place
    const server = renameOne(place.server, rename)
    return server === undefined ? undefined : { ...place, server }
  },
  message(name, rename) {
    const [from, to] = [name.from, name.to]
      .map(serverId)
      .map((id) => (isServer(id) ? renameOne(id, rename) : id))
    // The result is `undefined` if either end of the message is a removed server.
    return from && to && { ...name, from, to }
  },
  client: null,
  serial: null,
  command: null,
  time: null,
  clockRate: null,
  diskLatency: null,
  storage: null,
  entryCount: null,
  stallDuration: null,
  settings: null,
  linkSettings: null,
  site: null,
  siteLatency: null,
  siteLatencies: null,
  variable: null,
  variableValue: null,
  index: null,
  entries: null,
  timeout: null,
  messageField: null,
  messageValue: null,
}
