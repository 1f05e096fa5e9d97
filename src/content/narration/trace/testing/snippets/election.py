# A small election, written down by the function in docs/your-own-raft.md. In the end, S2 votes for an older log.
from dataclasses import dataclass, field
from raft_trace import trace


@dataclass
class Entry:
    term: int
    command: str


@dataclass
class RequestVote:
    term: int
    candidate_id: int
    last_log_index: int
    last_log_term: int


@dataclass
class RequestVoteReply:
    term: int
    vote_granted: bool


@dataclass
class AppendEntries:
    term: int
    leader_id: int
    prev_log_index: int
    prev_log_term: int
    entries: list
    leader_commit: int


@dataclass
class AppendEntriesReply:
    term: int
    success: bool


@dataclass
class Raft:
    id: int
    current_term: int = 0
    voted_for: int = None
    role: str = "follower"
    commit_index: int = 0
    log: list = field(default_factory=list)


servers = [Raft(id) for id in (1, 2, 3)]
for server in servers:
    trace(server, "start")
s1, s2, s3 = servers


def stand(server, term):
    server.current_term, server.voted_for, server.role = term, server.id, "candidate"
    trace(server, "timeout")


def vote(server, request):
    server.current_term, server.voted_for = request.term, request.candidate_id
    reply = RequestVoteReply(request.term, True)
    trace(server, "recv", request.candidate_id, request, reply)
    return reply


stand(s1, 1)
reply = vote(s2, RequestVote(1, 1, 0, 0))
s1.role = "leader"
trace(s1, "recv", 2, reply)
entry = Entry(1, 'say "x"')
s1.log.append(entry)
trace(s1, "propose")
s2.log.append(entry)
request, reply = AppendEntries(1, 1, 0, 0, [entry], 0), AppendEntriesReply(1, True)
trace(s2, "recv", 1, request, reply)
s1.commit_index = 1
trace(s1, "recv", 2, reply)
stand(s3, 2)
vote(s2, RequestVote(2, 3, 0, 0))
