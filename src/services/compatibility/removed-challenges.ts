/**
 * The lesson and step that replace each removed challenge, by the challenge's ID. The step sets the same goal. Old
 * links and homework assignments may still name the challenge.
 */
export const CHALLENGE_REPLACEMENTS: ReadonlyMap<string, { readonly id: string; readonly stepId: string }> =
  new Map([
    ['two-leaders-at-once', { id: 'raft-in-ten-minutes', stepId: 'split' }],
    ['race-ahead', { id: 'returning-server', stepId: 'isolate' }],
    ['hands-off', { id: 'returning-server', stepId: 'depose' }],
    ['stop-all-commits', { id: 'raft-in-ten-minutes', stepId: 'majority' }],
    ['read-the-past', { id: 'may-the-leader-answer-alone', stepId: 'read-an-old-value' }],
  ])
