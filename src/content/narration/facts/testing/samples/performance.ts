import type { FactSamples } from './samples.ts'

const pipelining = { server: 3, rule: 'D 10.2.2' } as const

export const PERFORMANCE_FACT_SAMPLES = {
  BatchStarted: [{ ...pipelining, due: 20_000 }],
  BatchSent: [{ ...pipelining, first: 5, last: 7 }],
  PipelineFull: [{ ...pipelining, to: 5, inFlight: 4 }],
  ModeChanged: [
    { ...pipelining, follower: 5, mode: 'replicate', why: 'Matched' },
    { ...pipelining, follower: 5, mode: 'probe', why: 'Refused' },
    { ...pipelining, follower: 5, mode: 'probe', why: 'Unanswered' },
    { ...pipelining, follower: 5, mode: 'probe', why: 'TurnedOff' },
  ],
  WriteDone: [{ ...pipelining, rule: 'D 10.2.1', upTo: 7 }],
} satisfies Partial<FactSamples>
