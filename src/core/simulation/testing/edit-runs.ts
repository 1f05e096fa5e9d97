// Short runs with edits. Together they have every kind of edit, and every reason why one can have no effect.

import type { EditableVariable, MessageField } from '../model/edit.ts'
import type { SimulationConfig } from '../model/script.ts'
import { type Act, crash, cut, duplicate, ELECT_S1, put, retry, shortRun, transfer } from './short-scripts.ts'

export const setVariable = (
  server: number,
  name: EditableVariable,
  value: number | null,
  peer?: number,
): Act => ({
  kind: 'SetVariable',
  server,
  name,
  ...(peer !== undefined && { peer }),
  value,
})

/** Replaces a log from index `from` on with entries of the given terms. */
export const setLog = (server: number, from: number, terms: readonly number[]): Act => ({
  kind: 'SetLog',
  server,
  from,
  entries: terms.map((term) => ({ term })),
})

export const setTimer = (server: number, ms: number): Act => ({
  kind: 'SetTimer',
  server,
  remaining: ms * 1000,
})

/** Edits the `n`th message on a link. */
export const setField = (
  [from, to, n]: readonly [number, number, number],
  field: MessageField,
  value: number | boolean,
): Act => ({
  kind: 'SetMessageField',
  message: { from, to, n, copy: 0 },
  field,
  value,
})

/** Gives the `n`th message on a link entries of the given terms. */
const setEntries = ([from, to, n]: readonly [number, number, number], terms: readonly number[]): Act => ({
  kind: 'SetMessageEntries',
  message: { from, to, n, copy: 0 },
  entries: terms.map((term) => ({ term })),
})

const logs = ['111', '111', '111']

/** Runs by name. In each, S1 leads from 21 ms on. */
export const EDIT_RUNS = {
  'nextIndex too high': shortRun({ logs }, ELECT_S1, [50, setVariable(1, 'nextIndex', 9, 2)]),
  'nextIndex too low': shortRun({ logs }, ELECT_S1, [50, setVariable(1, 'nextIndex', 1, 2)]),
  'matchIndex too high': shortRun(
    { logs },
    ELECT_S1,
    [50, cut(1, 2), cut(1, 3), put()],
    [65, setVariable(1, 'matchIndex', 4, 2)],
  ),
  'matchIndex counts an old entry': shortRun({ logs: ['11', '1', '1'] }, ELECT_S1, [
    22,
    cut(1, 3),
    setVariable(1, 'matchIndex', 2, 3),
  ]),
  'a transfer after an edit': shortRun({ logs }, ELECT_S1, [
    50,
    setVariable(1, 'matchIndex', 9, 2),
    transfer(1, 2),
  ]),
  'matchIndex hides a gap': shortRun({ logs }, ELECT_S1, [50, setLog(2, 2, [])]),
  'matchIndex ends the backtracking': shortRun({ logs: ['111', '', '111'] }, ELECT_S1, [
    22,
    setVariable(1, 'matchIndex', 1, 2),
  ]),
  'a rejection becomes an acknowledgment': shortRun({ logs: ['111', '1', '111'] }, ELECT_S1, [
    35,
    setField([2, 1, 2], 'success', true),
  ]),
  'a retry for an entry that was edited away': shortRun(
    { logs },
    ELECT_S1,
    [50, cut(1, 2), cut(1, 3), put()],
    [65, setLog(1, 4, []), retry(1, 2)],
  ),
  'nextIndex falls behind a rejected request': shortRun(
    { logs, settings: { pipeline: 2 } },
    ELECT_S1,
    [50, setVariable(1, 'matchIndex', 0, 2), setLog(2, 3, []), put()],
    [75, setVariable(1, 'nextIndex', 1, 2)],
  ),
  'two commands have the same index and term': shortRun(
    { logs, settings: { noOp: true } },
    [
      0,
      { kind: 'SetLog', server: 2, from: 3, entries: [{ term: 1, command: { kind: 'Delete', key: 'x' } }] },
    ],
    ELECT_S1,
    [25, duplicate(1, 2, 2)],
    [150, setVariable(1, 'commitIndex', 3)],
  ),
  'edited votes and terms': shortRun(
    {},
    [0, setVariable(3, 'votedFor', 2), setTimer(1, 1)],
    [50, setVariable(2, 'votedFor', null), setVariable(2, 'currentTerm', 5)],
  ),
  'a vote, entries and a whole log are replaced': shortRun(
    { logs },
    ELECT_S1,
    [50, put()],
    [65, setVariable(2, 'votedFor', 3), setEntries([1, 2, 3], [1]), setLog(3, 1, [])],
  ),
  'a timer expires during a lease': shortRun({ settings: { reads: 'lease' } }, ELECT_S1, [
    50,
    setTimer(2, 1),
  ]),
  'edited logs': shortRun(
    { logs, settings: { noOp: true } },
    ELECT_S1,
    [120, setLog(2, 3, [])],
    [121, setLog(3, 5, [2]), put()],
  ),
  'edited messages': shortRun(
    { logs: ['111', '111', '1'] },
    ELECT_S1,
    [15, setField([2, 1, 1], 'voteGranted', false)],
    [45, setEntries([1, 3, 3], [1])],
    [46, setField([1, 3, 3], 'leaderCommit', 1)],
  ),
  'edits without effect': shortRun(
    { logs, settings: { noOp: true, snapshotAt: 2 } },
    ELECT_S1,
    [5, setField([1, 2, 1], 'success', true), setEntries([1, 2, 1], []), setField([1, 2, 9], 'term', 1)],
    [50, setVariable(1, 'currentTerm', 2), setVariable(1, 'nextIndex', 1, 4), setTimer(1, 5), crash(3)],
    [51, setVariable(1, 'commitIndex', 9), setLog(1, 1, []), setVariable(3, 'commitIndex', 1)],
    [52, setVariable(2, 'nextIndex', 1, 3)],
  ),
} as const satisfies Readonly<Record<string, SimulationConfig>>
