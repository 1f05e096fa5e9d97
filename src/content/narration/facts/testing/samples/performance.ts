import type { Samples } from './samples.ts'

const faster = { server: 3, rule: 'D 10.2.2' } as const

export const speed = {
  BatchStarted: [{ ...faster, due: 20_000 }],
  BatchSent: [{ ...faster, first: 5, last: 7 }],
  PipelineFull: [{ ...faster, to: 5, inFlight: 4 }],
  ModeChanged: [
    { ...faster, follower: 5, mode: 'replicate', why: 'Matched' },
    { ...faster, follower: 5, mode: 'probe', why: 'Refused' },
    { ...faster, follower: 5, mode: 'probe', why: 'Unanswered' },
    { ...faster, follower: 5, mode: 'probe', why: 'TurnedOff' },
  ],
  WriteDone: [{ ...faster, rule: 'D 10.2.1', upTo: 7 }],
} satisfies Partial<Samples>
