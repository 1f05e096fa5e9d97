// Traces a short election with the snippet from docs/your-own-raft.md. At the end, S2 wrongly votes for a
// candidate with an older log.
import { trace, traceApply } from './trace.mjs'

const servers = [1, 2, 3].map((id) => ({
  id,
  currentTerm: 0,
  role: 'follower',
  commitIndex: 0,
  log: [],
  lastIncludedIndex: 0,
  lastIncludedTerm: 0,
}))
for (const server of servers) trace(server, 'start')
const [s1, s2, s3] = servers

function stand(server, term) {
  Object.assign(server, { currentTerm: term, votedFor: server.id, role: 'candidate' })
  trace(server, 'timeout')
}

function vote(server, request) {
  const { term, candidateId } = request
  Object.assign(server, { currentTerm: term, votedFor: candidateId })
  const reply = { term, voteGranted: true }
  trace(server, 'recv', candidateId, 'RequestVote', request, reply)
  return reply
}

stand(s1, 1)
const granted = vote(s2, { term: 1, candidateId: 1, lastLogIndex: 0, lastLogTerm: 0 })
s1.role = 'leader'
trace(s1, 'recv', 2, 'RequestVoteReply', granted)
const entry = { term: 1, command: 'say "é"' }
s1.log.push(entry)
trace(s1, 'propose')
s2.log.push(entry)
const request = { term: 1, leaderId: 1, prevLogIndex: 0, prevLogTerm: 0, entries: [entry], leaderCommit: 0 }
const reply = { term: 1, success: true }
trace(s2, 'recv', 1, 'AppendEntries', request, reply)
s1.commitIndex = 1
trace(s1, 'recv', 2, 'AppendEntriesReply', reply)
traceApply(s1, 1, entry.command)
Object.assign(s1, { log: [], lastIncludedIndex: 1, lastIncludedTerm: 1 })
trace(s1, 'state')
stand(s3, 2)
vote(s2, { term: 2, candidateId: 3, lastLogIndex: 0, lastLogTerm: 0 })
