import { nameOf } from '../../../core/base/ids.ts'
import type { ClientFact } from '../../../core/raft/client-facts.ts'
import { commandWords, resultText, whyNoChange } from '../../../core/raft/format-command.ts'
import type { ClientWorldFact, Fact } from '../../../core/simulation/facts.ts'
import { capital, ms, of, strong } from '../sentence.ts'
import { means, says, type Tellers, type Telling } from './telling.ts'

type Of<Kind extends (ClientFact | ClientWorldFact)['kind']> = Extract<Fact, { kind: Kind }>

/** §8: a command's way from the client to the leader and back, as the servers see it. */
const AT_SERVERS: Tellers<ClientFact['kind']> = {
  CommandAppended: ({ server, client, index, term, command }) =>
    means(
      [`${nameOf(server)} adds ${commandWords(command)} to its log.`, 'It is not committed yet.'],
      strong(`appended ${commandWords(command)}`),
      ` as entry ${index} of term ${term}, for ${nameOf(client)}`,
    ),
  CommandRedirected: ({ server, client, leader }) =>
    leader === null
      ? means(
          [`${nameOf(server)} sends ${nameOf(client)} away.`, 'It does not lead, and knows of no leader.'],
          strong(`turned ${nameOf(client)} away`),
          ': it does not lead, and knows of no leader',
        )
      : means(
          [
            `${nameOf(server)} sends ${nameOf(client)} to ${nameOf(leader)}.`,
            'Only the leader takes commands.',
          ],
          strong(`redirected ${nameOf(client)} to ${nameOf(leader)}`),
          ': only the leader takes commands',
        ),
  CommandAnswered: ({ client, index, command, result, skipped }) =>
    says(
      strong(`answered ${of(client)} ${commandWords(command)}`),
      `: ${resultText(command, result)}`,
      skipped === null ? `; entry ${index} is applied` : '',
    ),
  CommandHeldOff: ({ client, to }) =>
    says(strong(`asked ${nameOf(client)} to retry`), `: leadership is moving to ${nameOf(to)}`),
  CommandSkipped: ({ server, client, index, serial, why }) => {
    const [plain, exactly] =
      why === 'Repeated'
        ? ['It has carried out that command before.', `${of(client)} request ${serial} was applied before`]
        : [`${of(client)} session is over.`, `the session of ${of(client)} request ${serial} is over`]
    return means(
      [`${nameOf(server)} skips entry ${index}.`, plain],
      strong(`did not apply entry ${index}`),
      `: ${exactly}`,
    )
  },
  SessionOpened: ({ client, session }) =>
    says(strong(`opened a session for ${nameOf(client)}`), ` with entry ${session}`),
  SessionEnded: ({ server, client, session }) =>
    means(
      [`${nameOf(server)} ends ${of(client)} session.`, 'It was unused for the longest time.'],
      strong(`ended ${of(client)} session ${session}`),
      ': it was unused for the longest time',
    ),
}

/** The same, as the clients see it. */
const AT_CLIENTS: Tellers<ClientWorldFact['kind']> = {
  ClientSent: ({ command, server, attempt }) =>
    says(
      strong(`sent ${commandWords(command)}`),
      ` to ${nameOf(server)}`,
      attempt > 1 ? ` (attempt ${attempt})` : '',
    ),
  ClientSentOn: ({ command, server, leader }) =>
    says(
      strong(`sent ${commandWords(command)} to ${nameOf(leader)}`),
      `: ${nameOf(server)} said that ${nameOf(leader)} leads`,
    ),
  ClientIgnoredRedirect: ({ command, leader, next }) =>
    says(
      strong(`sent ${commandWords(command)} to ${nameOf(next)}`),
      `: it was redirected to ${nameOf(leader)}, which it had already tried twice`,
    ),
  ClientToldNoLeader: (fact) => willRetry(fact, `${nameOf(fact.server)} knows of no leader`),
  ClientToldToWait: (fact) => willRetry(fact, `${nameOf(fact.server)} cannot take it now`),
  ClientNeedsSession: ({ command }) =>
    says(strong(`cannot send ${commandWords(command)} yet`), ': it needs a session first'),
  ClientLostSession: ({ client, command }) =>
    means(
      [`${nameOf(client)} gives up ${commandWords(command)}.`, 'It cannot know whether it took effect.'],
      strong(`gave up ${commandWords(command)}`),
      ': its session is over, so it cannot know whether it took effect',
    ),
  ClientTimedOut: ({ client, server, command, waited }) =>
    means(
      [`${nameOf(client)} stops waiting for ${nameOf(server)}.`, 'It sends its command again.'],
      strong(`stopped waiting for ${nameOf(server)}`),
      `: no answer to ${commandWords(command)} within ${ms(waited)}`,
    ),
  ClientGaveUp: ({ client, command, waited }) =>
    means(
      [`${nameOf(client)} gives up ${commandWords(command)}.`, 'It does not know the outcome.'],
      strong(`gave up ${commandWords(command)}`),
      `: no result after ${ms(waited)}; it cannot know whether the command takes effect`,
    ),
  ClientAnswered: tellAnswer,
  ClientReplyIgnored: ({ server }) => says(`ignored a late answer from ${nameOf(server)}`),
}

export const CLIENTS = { ...AT_SERVERS, ...AT_CLIENTS }

const willRetry = ({ command }: Of<'ClientToldNoLeader' | 'ClientToldToWait'>, why: string): Telling =>
  says(strong(`will retry ${commandWords(command)} later`), `: ${why}`)

function tellAnswer(fact: Of<'ClientAnswered'>): Telling {
  const { server, command, result, took, stale } = fact
  const answer = resultText(command, result)
  return means(
    whatItLearns(fact),
    strong(`got ${of(server)} answer to ${commandWords(command)}`),
    `: ${answer}, after ${ms(took)}`,
    stale ? '. Stale: a later write had been confirmed before it asked' : '',
  )
}

function whatItLearns({ client, command, result, took, stale }: Of<'ClientAnswered'>): readonly string[] {
  const it = nameOf(client)
  const after = stale ? 'That value is out of date.' : `It took ${ms(took)}.`
  switch (result.kind) {
    case 'Done':
      return [`${it} knows that ${commandWords(command)} is done.`, after]
    case 'ChangeRefused':
      return [`${it} has its answer: not done.`, `${capital(whyNoChange(result.why))}.`]
    default:
      return [`${it} has its answer: ${resultText(command, result)}.`, after]
  }
}
