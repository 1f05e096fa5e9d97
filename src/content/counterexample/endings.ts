import type { SearchFinding, SearchFindingKind } from '../../analysis/search/finding.ts'

const FINDING_SUMMARIES: Readonly<Record<SearchFindingKind, string>> = {
  ElectionSafety: 'two leaders in one term',
  LeaderAppendOnly: 'a leader loses its own entry',
  LogMatching: 'logs that do not match',
  LeaderCompleteness: 'a committed entry is lost',
  StateMachineSafety: 'different entries at one index',
  TermsRise: 'a term goes back',
  OneVote: 'two votes in one term',
  CommitRises: 'a commit is taken back',
  IndexOrder: 'applied before committed',
  LogTermsRise: 'terms in a log go down',
  StoreFollowsLog: 'data that is not in the log',
  CommittedStays: 'a committed entry on too few disks',
  ExactlyOnce: 'a command applied twice',
  TwoLeaders: 'two leaders in one term',
  LeaderOverwrites: 'a leader would change its log',
  CommitMovesBack: 'a commit would be taken back',
  VouchesForMore: 'a leader’s entries are gone',
  ErasesCommitted: 'a committed entry would be erased',
  Contradiction: 'a server cannot go on',
  Linearizability: 'an impossible answer',
}

/** Returns a short lowercase phrase for a violation, such as `two leaders in one term`. */
export function summarizeFinding({ kind, violation }: SearchFinding): string {
  if (violation?.kind === 'IndexOrder' && violation.commitIndex > violation.lastLogIndex)
    return 'a committed entry is lost'
  return FINDING_SUMMARIES[kind]
}
