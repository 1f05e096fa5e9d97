// Traces a short election with the snippet from docs/your-own-raft.md. At the end, S2 wrongly votes for a
// candidate with an older log.
include!("trace.rs");

#[derive(Debug, Default)]
enum Role {
    #[default]
    Follower,
    Candidate,
    Leader,
}

struct Entry {
    term: u64,
}

#[derive(Default)]
struct Raft {
    id: u64,
    current_term: u64,
    voted_for: Option<u64>,
    role: Role,
    commit_index: u64,
    log: Vec<Entry>,
    last_included_index: usize,
    last_included_term: u64,
}

impl Raft {
    fn start(id: u64) -> Raft {
        let server = Raft { id, ..Raft::default() };
        server.trace("start", json!({}));
        server
    }

    fn stand(&mut self, term: u64) {
        self.current_term = term;
        self.voted_for = Some(self.id);
        self.role = Role::Candidate;
        self.trace("timeout", json!({}));
    }

    fn vote(&mut self, term: u64, candidate: u64) -> serde_json::Value {
        self.current_term = term;
        self.voted_for = Some(candidate);
        let request = json!({"term": term, "candidate_id": candidate, "last_log_index": 0, "last_log_term": 0});
        let reply = json!({"term": term, "vote_granted": true});
        self.trace("recv", json!({"peer": candidate, "type": "RequestVote", "msg": request, "reply": reply}));
        reply
    }
}

fn main() {
    let (mut s1, mut s2, mut s3) = (Raft::start(1), Raft::start(2), Raft::start(3));
    s1.stand(1);
    let granted = s2.vote(1, 1);
    s1.role = Role::Leader;
    s1.trace("recv", json!({"peer": 2, "type": "RequestVoteReply", "msg": granted}));
    s1.log.push(Entry { term: 1 });
    s1.trace("propose", json!({}));
    s2.log.push(Entry { term: 1 });
    let request = json!({"term": 1, "leader_id": 1, "prev_log_index": 0, "prev_log_term": 0,
        "entries": [{"term": 1, "command": "say \"é\""}], "leader_commit": 0});
    let stored = json!({"term": 1, "success": true});
    s2.trace("recv", json!({"peer": 1, "type": "AppendEntries", "msg": request, "reply": stored}));
    s1.commit_index = 1;
    s1.trace("recv", json!({"peer": 2, "type": "AppendEntriesReply", "msg": stored}));
    s1.trace("apply", json!({"index": 1, "command": "say \"é\""}));
    s1.log.clear();
    (s1.last_included_index, s1.last_included_term) = (1, 1);
    s1.trace("state", json!({}));
    s3.stand(2);
    s2.vote(2, 3);
}
