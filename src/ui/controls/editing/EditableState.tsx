// Wrappers that let the user edit a value in place, as in a debugger: a server's variable, its election timer or a
// field of a message. `children` is the formatted value. It is editable only while the simulation is paused.

import type { PropsWithChildren } from 'react'
import { formatNodeName, micros, type ServerId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { LeaderVariableName, ServerVariableName } from '#core/simulation/history/variables.ts'
import { getMessageProperty, type MessageField } from '#core/simulation/model/edit.ts'
import type { MessageId } from '#core/simulation/model/script.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import type { RequestableField } from '#services/ui-state/field-request.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import { useRun } from '../../components/hooks/run-context.ts'
import { type EditableValue, InlineEdit } from '../../components/InlineEdit.tsx'
import { applyEdit, applyParsed, useCanEditState } from './apply-edit.ts'
import { parseDuration, parseVote, parseWholeNumber } from './edit-text.ts'
import '../../components/inline-edit.css'

/** One of a server's variables from Figure 2. A leader has a nextIndex and a matchIndex for each `peer`. */
export type ServerVariable =
  | { readonly server: ServerViewModel; readonly name: ServerVariableName; readonly peer?: undefined }
  | { readonly server: ServerViewModel; readonly name: LeaderVariableName; readonly peer: ServerId }

interface VariableProps {
  readonly variable: ServerVariable
  /** The name by which a UI command, such as a keyboard shortcut, can open this variable for editing. */
  readonly field?: RequestableField
  /** Whether the Tab key stops at the variable. Defaults to true. */
  readonly isTabStop?: boolean
}

/** A server's variable. Only the persistent ones can be edited while the server is down. */
export function EditableVariable({ variable, children, ...props }: PropsWithChildren<VariableProps>) {
  const run = useRun()
  const { server, name, peer } = variable
  if (!useCanEditState() || isLostInCrash(server, name)) return children
  const value: EditableValue = {
    label: t(/* id: variableOfServer */ '{variable} of {server}', {
      variable: peer === undefined ? name : `${name}[${formatNodeName(peer)}]`,
      server: formatNodeName(server.id),
    }),
    isNumeric: name !== 'votedFor',
    getText: () => formatVariable(variable),
    commit(text) {
      const serverIds = run.state.getState().frame?.servers.map(({ id }) => id) ?? [server.id]
      const parsed = name === 'votedFor' ? parseVote(text, serverIds) : parseWholeNumber(text)
      return applyParsed<number | null>(parsed, (newValue) =>
        applyEdit(run, {
          kind: 'SetVariable',
          server: server.id,
          name,
          ...(peer !== undefined && { peer }),
          value: newValue,
        }),
      )
    },
  }
  return (
    <InlineEdit value={value} {...props}>
      {children}
    </InlineEdit>
  )
}

/** Whether a variable is volatile and its server is down, so that it has no value to edit. */
export const isLostInCrash = ({ state }: ServerViewModel, name: ServerVariable['name']): boolean =>
  state === 'down' && name !== 'currentTerm' && name !== 'votedFor'

/** Returns a variable's value as the user would type it. Having voted for nobody is the empty string. */
function formatVariable({ server, name, peer }: ServerVariable): string {
  if (peer !== undefined) return `${server.peers.find(({ id }) => id === peer)?.[name]}`
  if (name !== 'votedFor') return `${server[name]}`
  return server.votedFor === null ? '' : formatNodeName(server.votedFor)
}

/** The time until a server's election timer fires. The timer must be running. */
export function EditableTimer({ server, children }: PropsWithChildren<{ server: ServerViewModel }>) {
  const run = useRun()
  if (!useCanEditState()) return children
  const value: EditableValue = {
    label: t(/* id: timerOfServer */ 'the remaining election timeout of {server}, in ms', {
      server: formatNodeName(server.id),
    }),
    isNumeric: true,
    getText() {
      const remainingMicros = Math.max(0, server.electionDue - Math.floor(run.player.now))
      return `${remainingMicros / 1000}`
    },
    commit: (text) =>
      applyParsed(parseDuration(text), (remaining) =>
        applyEdit(run, { kind: 'SetTimer', server: server.id, remaining: micros(remaining) }),
      ),
  }
  return (
    <InlineEdit value={value} field="timer">
      {children}
    </InlineEdit>
  )
}

interface MessageFieldProps {
  readonly message: MessageId
  readonly name: MessageField
  /** The field's present value. */
  readonly current: number | boolean
}

/** A field of a message in flight. A number is edited as text, and a boolean is toggled by a click. */
export function EditableMessageField({
  message,
  name,
  current,
  children,
}: PropsWithChildren<MessageFieldProps>) {
  const run = useRun()
  if (!useCanEditState()) return children
  const setField = (value: number | boolean) =>
    applyEdit(run, { kind: 'SetMessageField', message, field: name, value })
  const label = t(/* id: fieldOfMessage */ '{field} of the message', { field: getMessageProperty(name) })
  if (typeof current === 'boolean') {
    const flip = () => {
      const error = setField(!current)
      if (error !== null) showToast(error, 'bad')
    }
    return (
      <span className="inline-edit">
        <button
          type="button"
          role="switch"
          aria-checked={current}
          aria-label={label}
          title={t('Change to {value}', { value: `${!current}` })}
          onClick={flip}
        >
          {children}
        </button>
      </span>
    )
  }
  const value: EditableValue = {
    label,
    isNumeric: true,
    getText: () => `${current}`,
    commit: (text) => applyParsed(parseWholeNumber(text), setField),
  }
  // The UI command that edits a message opens its term.
  return (
    <InlineEdit value={value} field={name === 'term' ? 'message' : undefined}>
      {children}
    </InlineEdit>
  )
}
