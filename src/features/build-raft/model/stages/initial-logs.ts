import { term } from '#core/base/ids.ts'
import type { InitialServerState } from '#core/simulation/model/script.ts'

/** Returns servers whose entries have the given terms. All are in the highest of those terms. */
export const createServersWithLogs = (logs: readonly (readonly number[])[]): InitialServerState[] =>
  logs.map((terms) => ({
    currentTerm: term(Math.max(...logs.flat())),
    votedFor: null,
    log: terms.map((value, i) => ({
      term: term(value),
      command: { kind: 'Put', key: 'xyz'.charAt(i % 3), value: `${i + value}` },
    })),
  }))
