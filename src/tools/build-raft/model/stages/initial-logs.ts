import { term } from '#core/base/ids.ts'
import type { InitialServerState } from '#core/simulation/model/script.ts'

const KEYS = 'xyz'

/**
 * Returns the initial state of one server for each list of terms. For example, `[[1], [1, 2]]` gives S1 one entry and
 * S2 two. Every server starts in the highest term of any entry, and has not voted.
 *
 * An entry's command depends only on its index and term, so entries that match in both are identical (§5.3).
 */
export const createServersWithLogs = (logs: readonly (readonly number[])[]): InitialServerState[] =>
  logs.map((entryTerms) => ({
    currentTerm: term(Math.max(...logs.flat())),
    votedFor: null,
    log: entryTerms.map((entryTerm, i) => ({
      term: term(entryTerm),
      command: { kind: 'Put', key: KEYS.charAt(i % KEYS.length), value: `${i + entryTerm}` },
    })),
  }))
