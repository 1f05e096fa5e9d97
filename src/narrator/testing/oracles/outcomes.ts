import { dequal } from 'dequal'
import { type Evidence, hostIn, type Oracles } from '../evidence.ts'

/** Oracles for what became of the user's actions. */
export const OUTCOME_ORACLES = {
  requestWasLost: listLostRequests,
  networkLostRequest: ({ event }) => event.trigger.kind === 'Loss',
  recipientHadCrashed: (e) => listLostRequests(e).filter(({ server }) => !hostIn(e.event.after, server).up),
  copyArrived: (e) => (findArrivalId(e)?.copy ?? 0) > 0 && nameMessage(e),
  delayedMessageArrived: (e) =>
    e.event.earlier.some(
      ({ trigger }) =>
        trigger.kind === 'Act' &&
        trigger.item.act.kind === 'Delay' &&
        dequal(trigger.item.act.message, findArrivalId(e)),
    ) && nameMessage(e),
  messageTermIsOver(e) {
    const message = e.got()
    return message && 'term' in message && message.term < e.was.currentTerm
  },
  commitIndexWasKept: (e) =>
    (e.got('AppendEntries')?.leaderCommit ?? Infinity) < e.was.commitIndex &&
    e.is.commitIndex === e.was.commitIndex,
  timerWasReset(e) {
    const request = e.got('AppendEntries')
    return request && e.is.electionDue !== e.was.electionDue && { leader: request.from }
  },
} satisfies Oracles

function listLostRequests({ event }: Evidence) {
  return event.lost.flatMap(({ message }) =>
    message.kind === 'ClientRequest' ? { server: message.to, command: message.command } : [],
  )
}

const findArrivalId = (e: Evidence) =>
  e.event.trigger.kind === 'Arrival' ? e.event.trigger.flight.id : e.act('Deliver')?.message

function nameMessage(e: Evidence) {
  const message = e.got()
  return message && { message: { kind: message.kind, from: message.from } }
}
