// The words for a directed action's outcome, and for why one cannot be had. The planners' sweep checks the values.

import type { DefeatReason, PlanOutcome, PlanRefusal } from '#analysis/directing/plan.ts'
import { formatNodeName, type ServerId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { formatNodeList } from './node-list.ts'
import { formatCommandInSentence, formatVoteTallies } from './sentence.ts'

/** The caption at which a plan rests. */
export interface OutcomeText {
  readonly headline: string
  readonly detail: string
}

const nameServers = (ids: readonly ServerId[]) => ({ servers: formatNodeList(ids), count: ids.length })

/** Returns the caption of an outcome, or `null` for a victory, after which playback does not rest. */
export function describePlanOutcome(outcome: PlanOutcome): OutcomeText | null {
  if (outcome.kind === 'victory') return null
  if (outcome.kind === 'tie') {
    const { term, tallies } = outcome
    return {
      headline: t('{servers} split the vote in term {term}.', {
        ...nameServers(tallies.map(({ candidate }) => candidate)),
        term,
      }),
      detail: t('The votes stand at {tallies}, so nobody has a majority.', {
        tallies: formatVoteTallies(tallies),
      }),
    }
  }
  const server = formatNodeName(outcome.server)
  if (outcome.kind === 'defeat') return describeDefeat(server, outcome.why)
  const { command, recipients } = outcome
  return {
    headline: t('{server} crashes before it commits {command}.', {
      server,
      command: formatCommandInSentence(command),
    }),
    detail:
      recipients.length === 0
        ? t('The entry has reached no other server.')
        : t('The entry has reached {servers}.', nameServers(recipients)),
  }
}

function describeDefeat(server: string, why: DefeatReason): OutcomeText {
  const declines = (detail: string) => ({
    headline: t('{server} does not start an election.', { server }),
    detail,
  })
  const loses = (detail: string) => ({ headline: t('{server} loses the election.', { server }), detail })
  switch (why.kind) {
    case 'notVoter':
      return declines(t('It is not a voter in its own configuration.'))
    case 'lease':
      return declines(t('A leader may still hold a read lease.'))
    case 'reach':
      return loses(t('It cannot exchange messages with a majority.'))
    case 'LogBehind':
      return loses(
        t(
          '{servers} {count, plural, one {has a more up-to-date log and refuses} other {have more up-to-date logs and refuse}} to vote for it.',
          nameServers(why.voters),
        ),
      )
    case 'LogShorter':
      return loses(
        t(
          '{servers} {count, plural, one {has a longer log and refuses} other {have longer logs and refuse}} to vote for it.',
          nameServers(why.voters),
        ),
      )
    case 'HearsLeader':
      return loses(
        t(
          '{servers} still {count, plural, one {recognizes a leader and refuses} other {recognize a leader and refuse}} to vote for it.',
          nameServers(why.voters),
        ),
      )
    case 'tooFewVotes':
      return loses(t('Too few votes arrived in time.'))
  }
}

/** Says why an action has changed nothing. */
export function describePlanRefusal(why: PlanRefusal): string {
  const server = 'server' in why ? formatNodeName(why.server) : ''
  switch (why.refusal) {
    case 'isLeader':
      return t('{server} is already a leader.', { server })
    case 'noMajority':
      return why.leader === null
        ? t('The vote cannot be split, because no server can reach a majority.')
        : t('The vote cannot be split, because without {server} no server could reach a majority.', {
            server: formatNodeName(why.leader),
          })
    case 'cannotDivideVotes':
      return t('With these logs, links and members, no way to split the vote was found.')
    case 'noTieFound':
      return t('None of the elections that were tried ended in a split vote. Try at another moment.')
    case 'noLeader':
      return t('There is no leader to take a write.')
    case 'isOwnMajority':
      return t('{server} is a majority by itself, so it commits a write as soon as it stores it.', { server })
    case 'outOfReach':
      return t('{leader} cannot send the entry to {servers}, so nothing was sent.', {
        ...nameServers(why.servers),
        leader: formatNodeName(why.leader),
      })
    case 'isDeposed':
      return t('{server} would step down before the write got that far, so nothing was sent.', { server })
    case 'isNotStored':
      return t('{server} would not store the entry in time, so nothing was sent.', { server })
    case 'commitsAnyway':
      return t('With a rule broken, {server} would commit the entry anyway, so nothing was sent.', { server })
  }
}
