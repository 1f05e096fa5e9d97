import { matchSorter } from 'match-sorter'
import { type ReactNode, useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import { UI_COMMAND_GROUP_LABELS, type UiCommandId } from '#services/commands/command.ts'
import { getSelectedServerId, selectServer } from '#services/selection/selection.ts'
import { listServerActions } from '#ui/cluster/actions/server-actions.ts'
import { Button } from '#ui/components/Button.tsx'
import { formatServerName } from '#ui/components/format.ts'
import { executeUiCommand, findUiCommand } from '#ui/extensions/command-table.ts'
import { useRun, useRunState, useThrottledRunState } from '#ui/hooks/run-context.ts'
import { useLessonState } from '#ui/hooks/use-lesson-state.ts'
import { showsCluster } from '../slides/PresentedSlide.tsx'
import type { PresentationStatus } from './channel.ts'

/**
 * Whether a command runs in the speaker window instead of the audience window. These are the commands that
 * need further input from the speaker. The edits that they make are forwarded.
 */
export const runsInSpeakerWindow = (id: UiCommandId): boolean =>
  /^(tool\.|cluster\.|dialog\.(settings|rules|palette|outline|shortcuts)$)/.test(id)

/** A button for every command that works in the audience window, and for every action on a server. */
export function SpeakerCommands({ commands }: Pick<PresentationStatus, 'commands'>) {
  const hasCluster = useLessonState(showsCluster)
  const run = useRun()
  const [query, setQuery] = useState('')
  const matches = matchSorter(commands, query, { keys: ['label', 'keywords'], sorter: (items) => items }).map(
    (command) => ({ ...findUiCommand(command.id), ...command }),
  )
  const groups = [...new Set(matches.map(({ group }) => group))]
  return (
    <section className="speaker-commands" aria-label={t('Commands')}>
      <input
        className="field"
        type="search"
        aria-label={t('Filter commands')}
        placeholder={t('Filter commands')}
        value={query}
        onChange={({ target }) => setQuery(target.value)}
      />
      {query === '' && hasCluster && <ServerActions />}
      {groups.map((group) => (
        <CommandGroup
          key={group ?? ''}
          name={group === undefined ? t('Other') : UI_COMMAND_GROUP_LABELS[group]}
        >
          {matches
            .filter((command) => command.group === group)
            .map(({ id, label, isEnabled }) => (
              <Button key={id} small disabled={!isEnabled} onClick={() => executeUiCommand(run, id)}>
                {label}
              </Button>
            ))}
        </CommandGroup>
      ))}
      {matches.length === 0 && <p>{t('No matching commands.')}</p>}
    </section>
  )
}

const CommandGroup = ({ name, children }: { name: string; children: ReactNode }) => (
  <>
    <h2>{name}</h2>
    <fieldset className="button-row speaker-buttons" aria-label={name}>
      {children}
    </fieldset>
  </>
)

/** A button for each server and, once one is selected, the same actions that its menu on the ring has. */
function ServerActions() {
  const run = useRun()
  const frame = useThrottledRunState((state) => state.frame)
  const selected = useRunState(() => getSelectedServerId(run))
  if (frame === null) return null
  const server = frame.servers.find(({ id }) => id === selected)
  // A comparison would open in this window, where the audience cannot see it.
  const actions = server && listServerActions(run, frame, server).filter(({ kind }) => kind !== 'what if')
  return (
    <>
      <CommandGroup name={t('Server actions')}>
        {frame.servers.map(({ id }) => (
          <Button
            key={id}
            small
            aria-pressed={id === selected}
            onClick={() => selectServer(run, id === selected ? null : id)}
          >
            {formatServerName(id)}
          </Button>
        ))}
      </CommandGroup>
      {server && (
        <fieldset
          className="button-row speaker-buttons"
          aria-label={t('Actions for {server}', { server: formatServerName(server.id) })}
        >
          {actions?.map(({ kind, label, disabledReason, onSelect }) =>
            typeof onSelect === 'function' ? (
              <Button key={kind} small disabledReason={disabledReason} onClick={onSelect}>
                {label}
              </Button>
            ) : (
              <select
                key={kind}
                className="field small"
                aria-label={label}
                title={disabledReason ?? undefined}
                disabled={disabledReason !== null}
                value=""
                onChange={({ target }) => onSelect[Number(target.value)]?.onSelect()}
              >
                <option value="" disabled>
                  {label}
                </option>
                {onSelect.map((choice, i) => (
                  <option key={choice.label} value={i}>
                    {choice.checked ? `${choice.label} ✓` : choice.label}
                  </option>
                ))}
              </select>
            ),
          )}
        </fieldset>
      )}
    </>
  )
}
