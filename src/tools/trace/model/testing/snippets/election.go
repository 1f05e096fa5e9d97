// Traces a short election with the snippet from docs/your-own-raft.md. At the end, S2 wrongly votes for a
// candidate with an older log.
package main

type Entry struct {
	Term    int
	Command string
}

type Raft struct {
	me          int
	currentTerm int
	votedFor    int
	role        string
	commitIndex int
	log         []Entry
	dead        bool

	lastIncludedIndex, lastIncludedTerm int
}

func (rf *Raft) killed() bool { return rf.dead }

type RequestVoteArgs struct{ Term, CandidateId, LastLogIndex, LastLogTerm int }
type RequestVoteReply struct {
	Term        int
	VoteGranted bool
}
type AppendEntriesArgs struct {
	Term, LeaderId, PrevLogIndex, PrevLogTerm int
	Entries                                   []Entry
	LeaderCommit                              int
}
type AppendEntriesReply struct {
	Term    int
	Success bool
}

func (rf *Raft) stand(term int) {
	rf.currentTerm, rf.votedFor, rf.role = term, rf.me, "candidate"
	rf.trace("timeout", nil, nil, nil)
}

func (rf *Raft) vote(args *RequestVoteArgs, reply *RequestVoteReply) {
	defer rf.trace("recv", args.CandidateId, args, reply)
	rf.currentTerm, rf.votedFor = args.Term, args.CandidateId
	reply.Term, reply.VoteGranted = args.Term, true
}

func main() {
	servers := []*Raft{}
	for id := 1; id <= 3; id++ {
		server := &Raft{me: id, votedFor: -1, role: "follower"}
		server.trace("start", nil, nil, nil)
		servers = append(servers, server)
	}
	s1, s2, s3 := servers[0], servers[1], servers[2]
	s1.stand(1)
	granted := &RequestVoteReply{}
	s2.vote(&RequestVoteArgs{1, 1, 0, 0}, granted)
	s1.role = "leader"
	s1.trace("recv", 2, granted, nil)
	entry := Entry{1, `say "é"`}
	s1.log = append(s1.log, entry)
	s1.trace("propose", nil, nil, nil)
	s2.log = append(s2.log, entry)
	stored := &AppendEntriesReply{1, true}
	s2.trace("recv", 1, &AppendEntriesArgs{1, 1, 0, 0, []Entry{entry}, 0}, stored)
	s1.commitIndex = 1
	s1.trace("recv", 2, stored, nil)
	s1.traceApply(1, entry.Command)
	s1.log, s1.lastIncludedIndex, s1.lastIncludedTerm = nil, 1, 1
	s1.trace("state", nil, nil, nil)
	s1.dead = true
	s1.stand(2) // A stopped server writes nothing.
	s3.stand(2)
	s2.vote(&RequestVoteArgs{2, 3, 0, 0}, &RequestVoteReply{})
}
