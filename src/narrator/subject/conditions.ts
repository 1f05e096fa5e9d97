// The questions about servers and links that the narrator's folders share. Those that the worker also asks are in
// `analysis/queries/cluster.ts`.

import { compareLogRecency } from '#analysis/queries/cluster.ts'
import { type Configuration, hasQuorum, isVoter } from '#core/raft/model/configuration.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'

/** Returns the state of a server that the frame is known to have. */
export const getServer = ({ servers }: Frame, id: number): ServerViewModel =>
  servers[id - 1] as ServerViewModel

/** Whether the link is cut in the direction given. */
export const isCut = ({ cuts }: Frame, from: number, to: number): boolean =>
  cuts.some(([cutFrom, cutTo]) => cutFrom === from && cutTo === to)

/** Whether any log has an entry from a term after `term`. A later leader may then have replaced or committed entries. */
export const hasEntryFromLaterTerm = ({ servers }: Frame, term: number): boolean =>
  servers.some(({ lastTerm }) => lastTerm > term)

/** Whether the entry at an index of a server's log has reached its disk. */
export const isDurable = ({ writing }: ServerViewModel, index: number): boolean =>
  writing === null || writing.durableIndex >= index

/** Whether a configuration needs a majority of both the old and the new voters (§6). */
export const isInJointConsensus = ({ next }: Configuration): boolean => next !== null

/** Whether a server's log would let it win an election with the votes of `voters` alone (§5.4.1). */
export const canBeElectedBy = (candidate: ServerViewModel, voters: readonly ServerViewModel[]): boolean =>
  isVoter(candidate.members, candidate.id) &&
  hasQuorum(candidate.members, (id) =>
    voters.some((voter) => voter.id === id && compareLogRecency(candidate, voter) >= 0),
  )
