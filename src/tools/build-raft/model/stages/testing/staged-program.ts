/** Each line starts with the stage in which a learner adds it. */
const LINES = `
1 class Raft extends Server {
2   see(term) {
2     if (term > this.currentTerm) Object.assign(this, { currentTerm: term, votedFor: null, role: 'follower' })
7     this.persist()
2   }
1   onElectionTimeout() {
1     this.currentTerm++
1     this.role = 'candidate'
1     this.votedFor = this.id
1     this.resetElectionTimer()
2     this.votes = new Set([this.id])
7     this.persist()
1     const request = { term: this.currentTerm, candidateId: this.id }
6     Object.assign(request, { lastLogIndex: this.log.length - 1, lastLogTerm: this.log.at(-1).term })
1     for (const peer of this.peers) this.sendRequestVote(peer, request)
1   }
2   onRequestVote({ term, candidateId, lastLogIndex, lastLogTerm }) {
2     this.see(term)
2     const no = { term: this.currentTerm, voteGranted: false }
2     if (term < this.currentTerm || (this.votedFor ?? candidateId) !== candidateId) return no
6     if ((lastLogTerm - this.log.at(-1).term || lastLogIndex + 1 - this.log.length) < 0) return no
2     this.votedFor = candidateId
2     this.resetElectionTimer()
7     this.persist()
2     return { term, voteGranted: true }
2   }
2   onRequestVoteReply(peer, request, reply) {
2     this.see(reply.term)
8     if (request.term !== this.currentTerm) return
2     if (this.role !== 'candidate' || !reply.voteGranted) return
2     if (2 * this.votes.add(peer).size <= this.peers.length + 1) return
2     this.role = 'leader'
4     this.nextIndex = new Map(this.peers.map((id) => [id, this.log.length]))
4     this.matchIndex = new Map()
3     this.onHeartbeatTimeout()
2   }
3   onHeartbeatTimeout() {
3     for (const peer of this.peers) {
3       const request = { term: this.currentTerm, leaderId: this.id }
4       const next = this.nextIndex.get(peer)
4       Object.assign(request, { prevLogIndex: next - 1, prevLogTerm: this.log[next - 1].term })
4       Object.assign(request, { entries: this.log.slice(next), leaderCommit: this.commitIndex })
3       this.sendAppendEntries(peer, request)
3     }
3   }
4   onCommand(command) {
4     if (this.role === 'leader') this.log.push({ term: this.currentTerm, command })
7     this.persist()
4     return this.role === 'leader'
4   }
3   onAppendEntries({ term, prevLogIndex, prevLogTerm, entries, leaderCommit }) {
3     this.see(term)
3     if (term < this.currentTerm) return { term: this.currentTerm, success: false }
3     this.role = 'follower'
3     this.resetElectionTimer()
5     if (this.log[prevLogIndex]?.term !== prevLogTerm) return { term, success: false }
4     entries.forEach((entry, i) => {
5       if (this.log[prevLogIndex + 1 + i]?.term !== entry.term) this.log.length = prevLogIndex + 1 + i
4       this.log[prevLogIndex + 1 + i] = entry
4     })
7     this.persist()
4     this.commit(Math.min(leaderCommit, prevLogIndex + entries.length))
3     return { term, success: true }
3   }
3   onAppendEntriesReply(peer, request, reply) {
3     this.see(reply.term)
8     if (request.term !== this.currentTerm) return
4     if (this.role !== 'leader') return
5     if (!reply.success) this.nextIndex.set(peer, Math.max(1, request.prevLogIndex))
4     if (!reply.success) return
4     const index = Math.max(this.matchIndex.get(peer) ?? 0, request.prevLogIndex + request.entries.length)
4     this.matchIndex.set(peer, index)
4     this.nextIndex.set(peer, index + 1)
6     if (this.log[index].term !== this.currentTerm) return
4     const copies = 1 + this.peers.filter((id) => this.matchIndex.get(id) >= index).length
4     if (2 * copies > this.peers.length + 1) this.commit(index)
3   }
4   commit(index) {
4     while (this.commitIndex < index) this.apply(++this.commitIndex, this.log[this.commitIndex].command)
4   }
1 }`

/** Returns a program that does what the tasks up to a stage ask for, and no more. */
export const writeProgramUpTo = (stage: number): string =>
  LINES.trim()
    .split('\n')
    .flatMap((line) => (Number(line[0]) <= stage ? line.slice(2) : []))
    .join('\n')

/** Without this line, that program and the solution have the bug of Figure 8. */
export const OWN_TERM_CHECK = 'if (this.log[index].term !== this.currentTerm) return'
