// Traces a short election with the snippet from docs/your-own-raft.md. At the end, S2 wrongly votes for a
// candidate with an older log.
import java.util.*;

class Entry {
  int term;
  String command;

  Entry(int term, String command) {
    this.term = term;
    this.command = command;
  }
}

class RequestVote {
  int term, candidateId, lastLogIndex, lastLogTerm;

  RequestVote(int term, int candidateId, int lastLogIndex, int lastLogTerm) {
    this.term = term;
    this.candidateId = candidateId;
    this.lastLogIndex = lastLogIndex;
    this.lastLogTerm = lastLogTerm;
  }
}

class RequestVoteReply {
  int term;
  boolean voteGranted = true;
}

class AppendEntries {
  int term = 1, leaderId = 1, prevLogIndex, prevLogTerm, leaderCommit;
  List<Entry> entries = new ArrayList<>();
}

class AppendEntriesReply {
  int term = 1;
  boolean success = true;
}

enum Role { FOLLOWER, CANDIDATE, LEADER }

class Raft {
  int id, currentTerm, commitIndex, lastIncludedIndex, lastIncludedTerm;
  Integer votedFor;
  Role role = Role.FOLLOWER;
  List<Entry> log = new ArrayList<>();

  Raft(int id) {
    this.id = id;
    Trace.event(this, "start", null, null, null);
  }

  void stand(int term) {
    currentTerm = term;
    votedFor = id;
    role = Role.CANDIDATE;
    Trace.event(this, "timeout", null, null, null);
  }

  RequestVoteReply vote(RequestVote request) {
    currentTerm = request.term;
    votedFor = request.candidateId;
    RequestVoteReply reply = new RequestVoteReply();
    reply.term = request.term;
    Trace.event(this, "recv", request.candidateId, request, reply);
    return reply;
  }
}

class Election {
  public static void main(String[] args) {
    Raft s1 = new Raft(1), s2 = new Raft(2), s3 = new Raft(3);
    s1.stand(1);
    RequestVoteReply granted = s2.vote(new RequestVote(1, 1, 0, 0));
    s1.role = Role.LEADER;
    Trace.event(s1, "recv", 2, granted, null);
    Entry entry = new Entry(1, "say \"\u00e9\"");
    s1.log.add(entry);
    Trace.event(s1, "propose", null, null, null);
    s2.log.add(entry);
    AppendEntries request = new AppendEntries();
    request.entries.add(entry);
    AppendEntriesReply stored = new AppendEntriesReply();
    Trace.event(s2, "recv", 1, request, stored);
    s1.commitIndex = 1;
    Trace.event(s1, "recv", 2, stored, null);
    Trace.apply(s1, 1, entry.command);
    s1.log.clear();
    s1.lastIncludedIndex = s1.lastIncludedTerm = 1;
    Trace.event(s1, "state", null, null, null);
    s3.stand(2);
    s2.vote(new RequestVote(2, 3, 0, 0));
  }
}
