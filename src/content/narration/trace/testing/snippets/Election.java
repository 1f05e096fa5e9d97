// A small election, written down by the function in docs/your-own-raft.md. In the end, S2 votes for an older log.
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
  int id, currentTerm, commitIndex;
  Integer votedFor;
  Role role = Role.FOLLOWER;
  List<Entry> log = new ArrayList<>();

  Raft(int id) {
    this.id = id;
    Trace.write(this, "start", 0, null, null);
  }

  void stand(int term) {
    currentTerm = term;
    votedFor = id;
    role = Role.CANDIDATE;
    Trace.write(this, "timeout", 0, null, null);
  }

  RequestVoteReply vote(RequestVote request) {
    currentTerm = request.term;
    votedFor = request.candidateId;
    RequestVoteReply reply = new RequestVoteReply();
    reply.term = request.term;
    Trace.write(this, "recv", request.candidateId, request, reply);
    return reply;
  }
}

class Election {
  public static void main(String[] args) {
    Raft s1 = new Raft(1), s2 = new Raft(2), s3 = new Raft(3);
    s1.stand(1);
    RequestVoteReply granted = s2.vote(new RequestVote(1, 1, 0, 0));
    s1.role = Role.LEADER;
    Trace.write(s1, "recv", 2, granted, null);
    Entry entry = new Entry(1, "say \"x\"");
    s1.log.add(entry);
    Trace.write(s1, "propose", 0, null, null);
    s2.log.add(entry);
    AppendEntries request = new AppendEntries();
    request.entries.add(entry);
    AppendEntriesReply stored = new AppendEntriesReply();
    Trace.write(s2, "recv", 1, request, stored);
    s1.commitIndex = 1;
    Trace.write(s1, "recv", 2, stored, null);
    s3.stand(2);
    s2.vote(new RequestVote(2, 3, 0, 0));
  }
}
