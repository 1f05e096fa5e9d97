import type { LogBoardState } from '#analysis/logs/board.ts'
import { withDisplayFormat } from '#core/base/display-format.ts'
import { formatNodeName, type ServerId, serverId } from '#core/base/ids.ts'
import { formatList } from '#core/i18n/join.ts'

/**
 * Calls the synchronous function `write`, during which `formatNodeName` returns the board's labels (such as `Node 0`
 * for S1), and returns its result.
 */
export const withServerLabels = <Text>(board: LogBoardState, write: () => Text): Text =>
  withDisplayFormat({ serverNames: board.map(({ label }) => label) }, write)

/**
 * Lists servers by name, as in "S1, S2 and S3", and leaves each name exactly as it was typed.
 *
 * It formats a list of the IDs, and then replaces each ID with its name. In Chinese, `formatList` inserts spaces
 * between scripts. Given the names, it would split the label `节点1`, and put no space around `(a)`.
 */
export const formatServerList = (ids: readonly ServerId[], type?: Intl.ListFormatType): string =>
  formatList(ids.map(String), type).replace(/\d+/g, (id) => formatNodeName(serverId(Number(id))))
