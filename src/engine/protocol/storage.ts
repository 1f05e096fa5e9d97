import type { ServerViewModel } from './protocol.ts'

/**
 * Returns the index of a server's last entry that is on its disk, and so would survive a crash. Later entries
 * may still be in the page cache (`cache`) or in a write in progress (`writing`). With neither, the whole log
 * is on disk.
 */
export const getLastIndexOnDisk = ({
  cache,
  writing,
  lastIndex,
}: Pick<ServerViewModel, 'cache' | 'writing' | 'lastIndex'>): number =>
  cache?.syncedIndex ?? writing?.durableIndex ?? lastIndex

/** Whether a server's snapshot covers the entry at `index` (§7). The log may still keep a covered entry. */
export const isCoveredBySnapshot = (
  { snapshot }: Pick<ServerViewModel, 'snapshot'>,
  index: number,
): boolean => index <= (snapshot?.lastIncludedIndex ?? 0)
