import type { LogBoardState } from '#analysis/logs/board.ts'
import { withDisplayFormat } from '#core/base/display-format.ts'
import { formatNodeName, type ServerId, serverId } from '#core/base/ids.ts'
import { formatList } from '#core/i18n/join.ts'

/** Calls a synchronous function, in which servers are named by their labels on the board. Returns its result. */
export const withServerLabels = <Text>(board: LogBoardState, write: () => Text): Text =>
  withDisplayFormat({ serverNames: board.map(({ label }) => label) }, write)

/**
 * Like `formatNodeList`, but leaves each name as it was typed. The IDs are joined first, because `formatList` spaces
 * Chinese by script: it would split the label `节点1`, and put no space around `(a)`.
 */
export const formatServerList = (ids: readonly ServerId[], type?: Intl.ListFormatType): string =>
  formatList(ids.map(String), type).replace(/\d+/g, (id) => formatNodeName(serverId(Number(id))))
