import { expect, test } from 'vitest'
import { MANUAL_CLIENT_ID, WORKLOAD_CLIENT_ID } from '#core/base/ids.ts'
import { type FactSketch, recordOf } from '#engine/worker/testing/examples.ts'
import { canShareSentence } from './similar-facts.ts'

const WRITE = { client: MANUAL_CLIENT_ID, command: { kind: 'Put', key: 'x', value: '1' }, server: 1 }
const STALE = { why: { kind: 'StaleTerm' } }
const share = (a: FactSketch, b: FactSketch) => canShareSentence(recordOf(a), recordOf(b))

test.for<[fact: FactSketch, differences: object[]]>([
  [{ kind: 'BecameCandidate', term: 1 }, [{ term: 2 }, { kind: 'PreVoteStarted' }]],
  [{ kind: 'VoteGranted', candidate: 1, term: 1 }, [{ candidate: 2 }, { term: 2 }, { mayHaveVoted: true }]],
  [{ kind: 'VoteRefused', why: { kind: 'LogBehind' } }, [{ candidate: 2 }, { term: 2 }, STALE]],
  [{ kind: 'AppendRefused', why: { kind: 'LogTooShort' } }, [{ leader: 2 }, { staleMatchIndex: 1 }, STALE]],
  [{ kind: 'EntriesErased', leader: 1, leaderTerm: 2 }, [{ leader: 2 }, { leaderTerm: null }]],
  [{ kind: 'EntriesAppended', leader: 1, catchUp: 'complete' }, [{ leader: 2 }, { catchUp: 'partial' }]],
  [{ kind: 'TermAdopted', role: 'candidate', term: 1 }, [{ term: 2 }, { role: 'leader' }]],
  [{ kind: 'YieldedToLeader', leader: 1, term: 1 }, [{ leader: 2 }, { term: 2 }]],
  [{ kind: 'Committed', commands: [] }, [{ lostBy: [2] }, { afterEdit: true }, { logsDiffer: true }]],
  [{ kind: 'ClientSent', ...WRITE, attempt: 1 }, [{ server: 2 }, { attempt: 2 }]],
  [{ kind: 'CommandAppended', ...WRITE }, [{ server: 2 }, { client: WORKLOAD_CLIENT_ID }]],
  [{ kind: 'CommandLost', ...WRITE }, [{ hasOtherAttempt: true }]],
])('two facts like %j share a sentence, unless one has any of %j', ([fact, differences]) => {
  expect(share(fact, fact)).toBe(true)
  expect(differences.filter((difference) => share(fact, { ...fact, ...difference }))).toEqual([])
})
