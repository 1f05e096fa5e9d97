import { formatNodeName, type NodeId } from '#core/base/ids.ts'
import { formatList } from '#core/i18n/join.ts'

/** Formats server or client IDs as `S1, S2 and S3`. */
export const formatNodeList = (ids: readonly NodeId[]): string => formatList(ids.map(formatNodeName))
