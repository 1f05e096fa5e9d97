import type { FactSamples } from './samples.ts'

const three = { voters: [1, 2, 3], next: null } as const
const four = { voters: [1, 2, 3, 4], next: null } as const
const both = { voters: [1, 2, 3], next: [1, 2, 4] } as const
const one = { voters: [1], next: null } as const
const changed = { server: 1, rule: '§6', index: 5, was: three } as const
const change = { server: 1, rule: 'D 4.1' } as const
const newcomer = { server: 1, rule: 'D 4.2.1', learners: [4] } as const
const transfer = { server: 1, rule: 'D 3.10', to: 3 } as const
const timeoutNow = { server: 3, rule: 'D 3.10', leader: 1 } as const

export const MEMBERSHIP_FACT_SAMPLES = {
  ConfigurationAppended: [
    { ...changed, configuration: four },
    { ...changed, configuration: both },
    { ...changed, configuration: one },
  ],
  ConfigurationAdopted: [{ ...changed, server: 2, configuration: one }],
  ConfigurationRolledBack: [
    { ...changed, was: four, configuration: three },
    { ...changed, server: 4, configuration: { voters: [], next: null } },
  ],
  ChangeHeld: [
    { ...change, why: 'AnotherChange' },
    { ...change, why: 'NoOwnEntry' },
  ],
  ChangeRefused: [
    { ...change, why: 'NotOneAtATime' },
    { ...change, why: 'NobodyLeft' },
  ],
  ChangeNeedless: [change],
  CatchUpStarted: [{ ...newcomer, learners: [4, 5], upTo: 5 }],
  CatchUpRoundDone: [
    { ...newcomer, round: 2, took: 45_000, fast: true },
    { ...newcomer, round: 2, took: 245_000, fast: false },
  ],
  CatchUpGivenUp: [{ ...newcomer, rounds: 1 }],
  TransferStarted: [
    { ...transfer, behind: false },
    { ...transfer, behind: true },
  ],
  TransferRefused: [
    { ...transfer, why: 'NotLeader' },
    { ...transfer, why: 'NotAVoter' },
    { ...transfer, to: 1, why: 'Itself' },
    { ...transfer, why: 'UnderWay' },
  ],
  TimeoutNowSent: [transfer],
  TimeoutNowTaken: [timeoutNow],
  TimeoutNowIgnored: [
    { ...timeoutNow, why: 'StaleTerm' },
    { ...timeoutNow, why: 'Leader' },
    { ...timeoutNow, why: 'NotAMember' },
  ],
  TransferAbandoned: [transfer],
} satisfies Partial<FactSamples>
