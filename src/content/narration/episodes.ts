// The text of the marks on the seek bar. Each mark is a button that replays an episode. One mark can stand for several
// episodes that lie close together.

import type { Episode } from '#analysis/episodes/episode.ts'
import { formatNodeName } from '#core/base/ids.ts'
import { displayTerm } from '#core/base/numbering.ts'
import { t } from '#core/i18n/translate.ts'
import { formatCommandAsInLog } from '#core/raft/model/format-command.ts'
import { formatNodeList } from './node-list.ts'

/**
 * Returns a word or two for an episode's mark, such as `Election` or `x←3`.
 * @param othersInMark How many other episodes share the mark.
 */
export function formatEpisodeLabel(episode: Episode, othersInMark: number): string {
  switch (episode.kind) {
    case 'election':
      return episode.splitTerm === undefined ? t('Election') : t('Split vote')
    case 'command':
      return othersInMark > 0 || episode.otherCommandCount
        ? t('Commands')
        : formatCommand(episode) || t('Command')
    case 'membership':
      return t('Membership')
    case 'catchUp':
      return t('Catch-up')
    case 'repair':
      return t('Repair')
    case 'snapshot':
      return t('Snapshot')
  }
}

/**
 * Returns the full name of a mark's button, such as `Replay the election of S2 in term 3`.
 * @param othersInMark How many other episodes share the mark.
 */
export function describeEpisode(episode: Episode, othersInMark: number): string {
  const label = formatEpisodeLabel(episode, othersInMark)
  if (othersInMark > 0)
    return episode.kind === 'command'
      ? t('Replay {count} commands', { count: othersInMark + 1 })
      : t('Replay {count} episodes ({label} and more)', { count: othersInMark + 1, label })
  switch (episode.kind) {
    case 'election':
      return describeElection(episode)
    case 'command':
      return describeCommand(episode)
    case 'membership':
      return t('Replay the membership change')
    case 'catchUp':
      return t('Replay the catch-up of {servers}', { servers: formatNodeList(episode.followers) })
    case 'repair':
      return t('Replay the repair on {servers}', { servers: formatNodeList(episode.followers) })
    case 'snapshot':
      return t('Replay the snapshot transfer to {servers}', { servers: formatNodeList(episode.followers) })
  }
}

function describeElection({ winner, term, splitTerm }: Extract<Episode, { kind: 'election' }>): string {
  if (winner !== null)
    return t('Replay the election of {server} in term {term}', {
      server: formatNodeName(winner),
      term: displayTerm(term),
    })
  return splitTerm === undefined
    ? t('Replay the undecided election in term {term}', { term: displayTerm(term) })
    : t('Replay the split vote in term {term}', { term: displayTerm(splitTerm) })
}

type CommandEpisode = Extract<Episode, { command: unknown }>

function describeCommand(episode: CommandEpisode): string {
  if (episode.otherCommandCount) return t('Replay {count} commands', { count: episode.otherCommandCount + 1 })
  const command = formatCommand(episode)
  switch (episode.outcome) {
    case 'lost':
      return t('Replay the command {command} (never acknowledged)', { command })
    case 'committed':
      return t('Replay the command {command} (committed, no reply)', { command })
    case 'abandoned':
      return t('Replay the command {command} (the client gave up)', { command })
    default:
      // The command was answered, or its outcome is not known.
      return command === '' ? t('Replay this command') : t('Replay the command {command}', { command })
  }
}

/** Returns the command's text. In a trace, the text may be empty. */
const formatCommand = ({ command }: CommandEpisode): string =>
  typeof command === 'string' ? command : formatCommandAsInLog(command)
