// The names of the message fields and server variables that a lesson can highlight in a close-up.

import { EDITABLE_VARIABLES } from '../simulation/model/edit.ts'

/** The variables of a server that a close-up can draw (Figure 2, §6, Thesis §6.3). */
const CLOSE_UP_VARIABLES = [...EDITABLE_VARIABLES, 'stateMachine', 'configuration', 'sessions'] as const

/** The fields of the messages in Figures 2 and 13, in the order in which a close-up draws them. */
export const PAPER_MESSAGE_FIELDS = [
  'term',
  'leaderId',
  'candidateId',
  'prevLogIndex',
  'prevLogTerm',
  'entries',
  'leaderCommit',
  'success',
  'lastLogIndex',
  'lastLogTerm',
  'voteGranted',
  'lastIncludedIndex',
  'lastIncludedTerm',
  'offset',
  'data',
  'done',
] as const

/** Every name that a step can highlight: the paper's message fields, the simulator's extra ones, and the variables. */
export const CLOSE_UP_FIELDS = [
  ...PAPER_MESSAGE_FIELDS,
  'conflictTerm',
  'conflictIndex',
  'requestTerm',
  'readIndex',
  ...CLOSE_UP_VARIABLES,
] as const

/** One of `CLOSE_UP_FIELDS`. */
export type CloseUpField = (typeof CLOSE_UP_FIELDS)[number]
