import { dequal } from 'dequal'
import { formatCommandList } from '#content/narration/command-list.ts'
import { formatCommandInSentence, formatNodeList } from '#content/narration/sentence.ts'
import { formatNodeName } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { ClientCommand } from '#core/raft/model/commands.ts'
import { MANUAL_CLIENT_ID } from '#core/simulation/cluster/clients.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import type { EntrySet } from './unsettled.ts'

/** Something unsettled, its consequences, and what would settle it. */
export interface Problem {
  readonly headline: string
  /** Whether it is about a leader or a candidate that lacks a quorum. */
  readonly isCutOff?: boolean
  readonly findings?: readonly string[]
  /** The commands that it holds up. */
  readonly commands?: readonly ClientCommand[]
  readonly remedy: string
}

/** The members of a cluster, and the one against whose log the others are compared. */
export interface Cluster {
  readonly frame: Frame
  readonly members: readonly ServerViewModel[]
  /** The leader that has a quorum, or else the server with the most up-to-date log. It has all the committed entries. */
  readonly reference: ServerViewModel
  /** False if a bug, an edit, a lost disk or the user's own program may have broken Raft's invariants. */
  readonly isSound: boolean
}

/** With a headline and a remedy, this many findings fill a caption on a phone. */
export const FINDINGS_PER_CAPTION = 2

/** Returns the values of the placeholders `servers` and `count`. */
export const nameServers = (servers: readonly ServerViewModel[]) => ({
  servers: formatNodeList(servers.map(({ id }) => id).sort((a, b) => a - b)),
  count: servers.length,
})

/** Returns the values of the placeholders `client`, `commands` and `count`. */
export const nameCommands = (commands: readonly (ClientCommand | string)[]) => ({
  client: formatNodeName(MANUAL_CLIENT_ID),
  commands: formatCommandList(commands),
  count: commands.length,
})

/** After a retry, several entries hold the same command, so it does not identify one of them by itself. */
export function nameEntrySet({ servers, entries }: EntrySet, frame: Frame) {
  const others = frame.servers
    .flatMap((server) => server.entries)
    .filter((other) => !entries.some(({ index, term }) => index === other.index && term === other.term))
  const names = entries.map(({ command, index, term }) =>
    others.some((other) => dequal(other.command, command))
      ? t(/* id: copyOfCommand */ '{command} (entry {index}, term {term})', {
          command: formatCommandInSentence(command),
          index,
          term,
        })
      : command,
  )
  return { servers: formatNodeList(servers), ...nameCommands(names) }
}

export const listCommands = (holders: readonly { readonly command: ClientCommand }[]): ClientCommand[] =>
  holders.map(({ command }) => command)
