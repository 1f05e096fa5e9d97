// A small election, written down by the function in docs/your-own-raft.md. In the end, S2 votes for an older log.
include!("trace.rs");

#[derive(Debug)]
enum Role {
    Follower,
    Candidate,
    Leader,
}

struct Entry {
    term: u64,
}

struct Raft {
    id: u64,
    current_term: u64,
    voted_for: Option<u64>,
    role: Role,
    commit_index: u64,
    log: Vec<Entry>,
}

impl Raft {
    fn start(id: u64) -> Raft {
        let role = Role::Follower;
        let server = Raft { id, current_term: 0, voted_for: None, role, commit_index: 0, log: vec![] };
        server.trace("start", 0, "", Value::Null, Value::Null);
        server
    }

    fn stand(&mut self, term: u64) {
        self.current_term = term;
        self.voted_for = Some(self.id);
        self.role = Role::Candidate;
        self.trace("timeout", 0, "", Value::Null, Value::Null);
    }

    fn vote(&mut self, term: u64, candidate: u64) -> Value {
        self.current_term = term;
        self.voted_for = Some(candidate);
        let request = json!({"term": term, "candidate_id": candidate, "last_log_index": 0, "last_log_term": 0});
        let reply = json!({"term": term, "vote_granted": true});
        self.trace("recv", candidate, "RequestVote", request, reply.clone());
        reply
    }
}

fn main() {
    let (mut s1, mut s2, mut s3) = (Raft::start(1), Raft::start(2), Raft::start(3));
    s1.stand(1);
    let granted = s2.vote(1, 1);
    s1.role = Role::Leader;
    s1.trace("recv", 2, "RequestVoteReply", granted, Value::Null);
    s1.log.push(Entry { term: 1 });
    s1.trace("propose", 0, "", Value::Null, Value::Null);
    s2.log.push(Entry { term: 1 });
    let request = json!({"term": 1, "leader_id": 1, "prev_log_index": 0, "prev_log_term": 0,
        "entries": [{"term": 1, "command": "say \"x\""}], "leader_commit": 0});
    let stored = json!({"term": 1, "success": true});
    s2.trace("recv", 1, "AppendEntries", request, stored.clone());
    s1.commit_index = 1;
    s1.trace("recv", 2, "AppendEntriesReply", stored, Value::Null);
    s3.stand(2);
    s2.vote(2, 3);
}
