# Traces a short election with the snippet from docs/your-own-raft.md. At the end, S2 wrongly votes for a
# candidate with an older log.
# Each message type is represented in a different way.
from collections import namedtuple
from dataclasses import dataclass, field
from enum import Enum, IntEnum
from raft_trace import trace, trace_apply

Role = IntEnum("Role", "FOLLOWER CANDIDATE LEADER")
Kind = Enum("Kind", "APPEND_ENTRIES")
RequestVote = namedtuple("RequestVote", "term candidate_id last_log_index last_log_term")


@dataclass
class Entry:
    term: int
    command: str


@dataclass
class Reply:
    __slots__ = ("term",)
    term: int


@dataclass
class RequestVoteReply(Reply):
    __slots__ = ("vote_granted",)
    vote_granted: bool


class AppendEntriesReply:
    def __init__(self, term, success):
        self.term, self.success = term, success


@dataclass
class Raft:
    id: int
    current_term: int = 0
    voted_for: int = None
    role: Role = Role.FOLLOWER
    commit_index: int = 0
    log: list = field(default_factory=list)
    last_included_index: int = 0
    last_included_term: int = 0


servers = [Raft(id) for id in (1, 2, 3)]
for server in servers:
    trace(server, "start")
s1, s2, s3 = servers


def stand(server, term):
    server.current_term, server.voted_for, server.role = term, server.id, Role.CANDIDATE
    trace(server, "timeout")


def vote(server, request):
    server.current_term, server.voted_for = request.term, request.candidate_id
    reply = RequestVoteReply(request.term, True)
    trace(server, "recv", request.candidate_id, "RequestVote", request, reply)
    return reply


stand(s1, 1)
reply = vote(s2, RequestVote(1, 1, 0, 0))
s1.role = Role.LEADER
trace(s1, "recv", 2, "RequestVoteReply", reply)
entry = Entry(1, 'say "é"')
s1.log.append(entry)
trace(s1, "propose")
s2.log.append(vars(entry))
request = dict(term=1, leader_id=1, prev_log_index=0, prev_log_term=0, entries=[entry], leader_commit=0)
request["checksums"] = {(1, 1): b"\xff"}
reply = AppendEntriesReply(1, True)
trace(s2, "recv", 1, Kind.APPEND_ENTRIES, request, reply)
s1.commit_index = 1
trace(s1, "recv", 2, "AppendEntriesReply", reply)
trace_apply(s1, 1, entry.command)
s1.log, s1.last_included_index, s1.last_included_term = [], 1, 1
trace(s1, "state")
stand(s3, 2)
vote(s2, RequestVote(2, 3, 0, 0))
