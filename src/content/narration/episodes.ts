import type { Episode } from '#analysis/episodes/episode.ts'
import { formatNodeName } from '#core/base/ids.ts'
import { displayTerm } from '#core/base/numbering.ts'
import { t } from '#core/i18n/translate.ts'
import { formatCommandAsInLog } from '#core/raft/model/format-command.ts'
import { formatNodeList } from './sentence.ts'

/** Returns a word or two for an episode's mark on the seek bar, such as `Election` or `x←3`. */
export function formatEpisodeLabel(episode: Episode, othersInMark: number): string {
  switch (episode.kind) {
    case 'election':
      return t('Election')
    case 'command':
      return othersInMark > 0 ? t('Commands') : formatCommand(episode.command) || t('Command')
    case 'membership':
      return t('Membership')
    case 'repair':
      return t('Repair')
    case 'snapshot':
      return t('Snapshot')
  }
}

/** Returns the name of the button that replays an episode, along with a number of others. */
export function describeEpisode(episode: Episode, othersInMark: number): string {
  const label = formatEpisodeLabel(episode, othersInMark)
  if (othersInMark > 0)
    return episode.kind === 'command'
      ? t('Replay {count} commands', { count: othersInMark + 1 })
      : t('Replay {count} episodes ({label} and more)', { count: othersInMark + 1, label })
  switch (episode.kind) {
    case 'election': {
      const { winner } = episode
      const term = displayTerm(episode.term)
      return winner === null
        ? t('Replay the undecided election in term {term}', { term })
        : t('Replay the election of {server} in term {term}', { server: formatNodeName(winner), term })
    }
    case 'command':
      return episode.command === ''
        ? t('Replay this command')
        : t('Replay the command {command}', { command: label })
    case 'membership':
      return t('Replay the membership change')
    case 'repair':
      return t('Replay the log repair on {servers}', { servers: formatNodeList(episode.followers) })
    case 'snapshot':
      return t('Replay the snapshot transfer to {servers}', { servers: formatNodeList(episode.followers) })
  }
}

const formatCommand = (command: Extract<Episode, { command: unknown }>['command']): string =>
  typeof command === 'string' ? command : formatCommandAsInLog(command)
