// The Raft programs that Build Raft offers in its editor: an empty class to start from, a working solution, and copies
// of the solution with a bug to find. Each is JavaScript source that the learner reads and the sandbox runs. The class
// `Server`, which they extend, provides the methods that send, persist, apply and reset the timer.

import { t } from '#core/i18n/translate.ts'

/** What a learner starts from. The comments give the shapes of the messages. */
export const STARTER_PROGRAM = `class Raft extends Server {
  currentTerm = 0
  votedFor = null
  role = 'follower' // 'candidate', 'leader'

  onElectionTimeout() {
    // ${t('Write stage 1 here. This is how to ask one peer:')}
    // this.sendRequestVote(peer, { term: …, candidateId: … })
  }

  onRequestVote({ term, candidateId, lastLogIndex, lastLogTerm }) {
    // return { term: this.currentTerm, voteGranted }
  }

  onRequestVoteReply(peer, request, reply) {
  }

  log = [{ term: 0 }] // log[1], log[2], …: { term, command }
  commitIndex = 0
  nextIndex = {}
  matchIndex = {}

  onHeartbeatTimeout() {
    // this.sendAppendEntries(peer, { term, leaderId, … })
  }

  onCommand(command) {
    return false
  }

  onAppendEntries({ term, leaderId, prevLogIndex, prevLogTerm, entries, leaderCommit }) {
    // return { term: this.currentTerm, success }
  }

  onAppendEntriesReply(peer, request, reply) {
  }
}
`

/** A complete implementation of Figure 2, which passes every stage of the exercise. */
export const SOLUTION_PROGRAM = `class Raft extends Server {
  currentTerm = 0
  votedFor = null
  log = [{ term: 0 }]

  role = 'follower'
  commitIndex = 0
  lastApplied = 0
  nextIndex = {}
  matchIndex = {}
  votes = new Set()

  get lastIndex() {
    return this.log.length - 1
  }

  isMajority(count) {
    return 2 * count > this.peers.length + 1
  }

  adoptTerm(term) {
    if (term <= this.currentTerm) return
    this.currentTerm = term
    this.votedFor = null
    this.role = 'follower'
    this.persist() // the term
  }

  onElectionTimeout() {
    this.currentTerm++
    this.role = 'candidate'
    this.votedFor = this.id
    this.votes = new Set([this.id])
    this.persist()
    this.resetElectionTimer() // for the next election
    for (const peer of this.peers)
      this.sendRequestVote(peer, {
        term: this.currentTerm,
        candidateId: this.id,
        lastLogIndex: this.lastIndex,
        lastLogTerm: this.log.at(-1).term,
      })
  }

  onRequestVote({ term, candidateId, lastLogIndex, lastLogTerm }) {
    this.adoptTerm(term)
    const ownTerm = this.log.at(-1).term
    const isUpToDate =
      lastLogTerm === ownTerm ? lastLogIndex >= this.lastIndex : lastLogTerm > ownTerm
    const isFree = this.votedFor === null || this.votedFor === candidateId
    const voteGranted = term === this.currentTerm && isFree && isUpToDate
    if (voteGranted) {
      this.votedFor = candidateId
      this.persist() // the vote
      this.resetElectionTimer() // for the candidate
    }
    return { term: this.currentTerm, voteGranted }
  }

  onRequestVoteReply(peer, request, reply) {
    this.adoptTerm(reply.term)
    if (this.role !== 'candidate' || request.term !== this.currentTerm) return
    if (reply.voteGranted) this.votes.add(peer)
    if (!this.isMajority(this.votes.size)) return
    this.role = 'leader'
    for (const id of this.peers) {
      this.nextIndex[id] = this.log.length
      this.matchIndex[id] = 0
    }
    this.onHeartbeatTimeout() // to claim the term
  }

  onHeartbeatTimeout() {
    for (const peer of this.peers) this.replicate(peer)
  }

  replicate(peer) {
    const prevLogIndex = this.nextIndex[peer] - 1
    this.sendAppendEntries(peer, {
      term: this.currentTerm,
      leaderId: this.id,
      prevLogIndex,
      prevLogTerm: this.log[prevLogIndex].term,
      entries: this.log.slice(prevLogIndex + 1),
      leaderCommit: this.commitIndex,
    })
  }

  onCommand(command) {
    if (this.role !== 'leader') return false
    this.log.push({ term: this.currentTerm, command })
    this.persist() // the command
    this.onHeartbeatTimeout()
    return true
  }

  onAppendEntries({ term, prevLogIndex, prevLogTerm, entries, leaderCommit }) {
    this.adoptTerm(term)
    if (term < this.currentTerm) return { term: this.currentTerm, success: false }
    this.role = 'follower' // of this term's leader
    this.resetElectionTimer() // for the leader
    if (this.log[prevLogIndex]?.term !== prevLogTerm) return { term, success: false }
    for (const [i, entry] of entries.entries()) {
      const index = prevLogIndex + 1 + i
      if (this.log[index]?.term === entry.term) continue
      this.log.length = index
      this.log.push(entry)
    }
    this.persist() // the entries
    this.commit(Math.min(leaderCommit, prevLogIndex + entries.length))
    return { term, success: true }
  }

  onAppendEntriesReply(peer, request, reply) {
    this.adoptTerm(reply.term)
    if (this.role !== 'leader' || request.term !== this.currentTerm) return
    if (!reply.success) {
      if (request.prevLogIndex !== this.nextIndex[peer] - 1) return
      this.nextIndex[peer]--
      return this.replicate(peer)
    }
    const index = Math.max(this.matchIndex[peer], request.prevLogIndex + request.entries.length)
    this.matchIndex[peer] = index
    this.nextIndex[peer] = index + 1
    const copies = 1 + this.peers.filter((id) => this.matchIndex[id] >= index).length
    if (!this.isMajority(copies)) return
    if (this.log[index].term !== this.currentTerm) return
    this.commit(index)
  }

  commit(index) {
    this.commitIndex = Math.max(this.commitIndex, index)
    while (this.lastApplied < this.commitIndex) {
      this.lastApplied++
      this.apply(this.lastApplied, this.log[this.lastApplied].command)
    }
  }
}
`

/** Each bug replaces the first occurrence of `correct` in the solution with `buggy`. */
const PLANTED_BUGS: readonly { readonly correct: string; readonly buggy: string }[] = [
  // Half of the servers count as a majority.
  { correct: '2 * count >', buggy: '2 * count >=' },
  // A successful reply counts for the leader's whole log, not just for the entries in its request.
  { correct: 'request.prevLogIndex + request.entries.length', buggy: 'this.lastIndex' },
  // When the last terms differ, the longer log counts as more up-to-date (§5.4.1).
  { correct: ': lastLogTerm > ownTerm', buggy: ': lastLogIndex > this.lastIndex' },
  // An entry from an earlier term is committed by counting its copies (Figure 8).
  { correct: '    if (this.log[index].term !== this.currentTerm) return\n', buggy: '' },
  // A vote is not saved.
  { correct: '      this.persist() // the vote\n', buggy: '' },
  // A vote from an earlier election is counted.
  { correct: "'candidate' || request.term !== this.currentTerm", buggy: "'candidate'" },
]

/** Copies of the solution with one typical bug each. Links refer to them by position, so add new ones at the end. */
export const BUGGY_PROGRAMS: readonly string[] = PLANTED_BUGS.map(({ correct, buggy }) =>
  SOLUTION_PROGRAM.replace(correct, buggy),
)
