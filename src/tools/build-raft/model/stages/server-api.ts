import { t } from '#core/i18n/translate.ts'

/**
 * What a learner's Raft class inherits from `Server`, for the page's API reference and the editor's completions.
 * `parameters` is empty for a field, and backticks in `text` mark code. See also docs/build-raft.md.
 */
export const SERVER_API = [
  { name: 'id', parameters: '', text: t('This server’s number.') },
  { name: 'peers', parameters: '', text: t('An array with the numbers of the other servers.') },
  {
    name: 'sendRequestVote',
    parameters: '(peer, request)',
    text: t('Calls `onRequestVote` on the peer. What that returns comes back to `onRequestVoteReply`.'),
  },
  {
    name: 'sendAppendEntries',
    parameters: '(peer, request)',
    text: t('Calls `onAppendEntries` on the peer. What that returns comes back to `onAppendEntriesReply`.'),
  },
  {
    name: 'resetElectionTimer',
    parameters: '()',
    text: t('Sets a new random timeout, which fires once. A leader gets `onHeartbeatTimeout` instead.'),
  },
  {
    name: 'apply',
    parameters: '(index, command)',
    text: t('Passes the next committed entry to the state machine, which is empty after a restart.'),
  },
  {
    name: 'persist',
    parameters: '()',
    text: t('Saves `currentTerm`, `votedFor` and `log`. A restart resets all other fields.'),
  },
] as const
