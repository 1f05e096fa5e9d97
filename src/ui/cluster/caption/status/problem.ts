import { dequal } from 'dequal'
import type { LoggedCommand } from '#content/narration/command-list.ts'
import type { Claim } from '#content/narration/facts/claim.ts'
import type { ClientCommand } from '#core/raft/model/commands.ts'
import { MANUAL_CLIENT_ID } from '#core/simulation/cluster/clients.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import type { EntrySet } from './unsettled.ts'

/** Something unsettled, its consequences, and what would settle it. */
export interface Problem {
  readonly headline: Claim
  /** Whether it is about a leader or a candidate that lacks a quorum. */
  readonly isCutOff?: boolean
  readonly findings?: readonly Claim[]
  /** The commands that it holds up. */
  readonly commands?: readonly ClientCommand[]
  readonly remedy: Claim | null
  readonly lesson?: CaptionLessonId
}

/** The lessons to which a caption can link. */
export type CaptionLessonId =
  'carried-out-twice' | 'partial-connectivity' | 'timeout-too-short' | 'two-ask-at-once'

/** The members of a cluster, and the one against whose log the others are compared. */
export interface Cluster {
  readonly frame: Frame
  readonly members: readonly ServerViewModel[]
  /** The leader that has a quorum, or else the server with the most up-to-date log. It has all the committed entries. */
  readonly reference: ServerViewModel
  /** False if a bug, an edit, a lost disk or the user's own program may have broken Raft's invariants. */
  readonly isSound: boolean
}

/** Returns the values of the placeholders `servers` and `count`. */
export const nameServers = (servers: readonly ServerViewModel[]) => ({
  servers: servers.map(({ id }) => id).sort((a, b) => a - b),
  count: servers.length,
})

/** Returns the values of the placeholders `client`, `commands` and `count`. */
export const nameCommands = (commands: readonly (ClientCommand | LoggedCommand)[]) => ({
  client: MANUAL_CLIENT_ID,
  commands,
  count: commands.length,
})

/** Returns the values of `servers`, and those of `nameCommands` for the entries. */
export function nameEntrySet({ servers, entries }: EntrySet, frame: Frame) {
  const others = frame.servers
    .flatMap((server) => server.entries)
    .filter((other) => !entries.some(({ index, term }) => index === other.index && term === other.term))
  const commands = entries.map((entry) => ({
    ...entry,
    isAmbiguous: others.some(({ command }) => dequal(command, entry.command)),
  }))
  return { servers, ...nameCommands(commands) }
}

export const listCommands = (holders: readonly { readonly command: ClientCommand }[]): ClientCommand[] =>
  holders.map(({ command }) => command)
