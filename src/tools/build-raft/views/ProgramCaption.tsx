import { useState } from 'react'
import { formatClaim } from '#content/narration/facts/claim.ts'
import { listFactClaims } from '#content/narration/facts/describe-fact.ts'
import { formatNodeList } from '#content/narration/node-list.ts'
import { formatNodeName, serverId } from '#core/base/ids.ts'
import { t, tInContext } from '#core/i18n/translate.ts'
import { useRun, useRunState } from '#ui/components/hooks/run-context.ts'
import type { CallSummary } from '../model/playback/call-summary.ts'
import type { ProgramView } from '../model/playback/program-playback.ts'
import { describeProgramFault } from '../model/stages/faults.ts'
import { useFailureHere, useProgramError, useShownEvent } from './program-context.ts'
import './build-raft.css'

/**
 * Shows the call that the displayed event made, with its arguments and effects, or else what the simulator did. The
 * usual captions would explain why Raft acts correctly, which a learner's program may not do.
 */
export function ProgramCaption() {
  const run = useRun()
  const playing = useRunState((state) => state.playing)
  const hasEnded = useRunState(({ frame }) => frame?.end != null && run.isCurrentFrame(frame))
  const isAtStart = useRunState(({ frame }) => frame?.eventCount === 0)
  const event = useShownEvent()
  const error = useProgramError()
  const isFailure = useFailureHere() !== null || error !== null
  return (
    <section
      // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard has to be able to scroll it
      tabIndex={0}
      className="build-raft-caption"
      aria-label={tInContext('heading', 'Now')}
      aria-live={playing ? 'off' : 'polite'}
      data-failure={isFailure}
    >
      {error !== null ? (
        <FailedCall error={error} />
      ) : (
        <>
          {hasEnded && (
            <p>
              <b>{t('This run has too many events or messages to continue.')}</b>
            </p>
          )}
          {isAtStart && <p>{t('The servers have started, and their election timers are running.')}</p>}
          {event?.fact && (
            <p>
              <b>{formatClaim(listFactClaims(event.fact).statement)}</b>
            </p>
          )}
          {event?.calls.slice(0, MAX_CALLS).map((call, i) => (
            <Call key={i} call={call} />
          ))}
        </>
      )}
    </section>
  )
}

const MAX_CALLS = 20
const MAX_VALUE_LENGTH = 400

/** Shows an error in the program, with the call in which it happened and the output up to that point. */
function FailedCall({ error }: { readonly error: NonNullable<ProgramView['error']> }) {
  const isServerStart = error.call.start !== undefined
  return (
    <>
      {!isServerStart && <CallHeading {...error.call} />}
      <ul>
        <Output lines={error.inspection?.output ?? []} />
      </ul>
      <p>
        <b>{t('Line {line}', { line: error.line })}</b> <span>{describeProgramFault(error.fault)}</span>
      </p>
    </>
  )
}

/** Formats a JSON value as a JavaScript literal. Long lists, and objects more than `depth` levels down, are cut off. */
function formatValue(value: unknown, depth = 4): string {
  if (typeof value !== 'object' || value === null)
    return typeof value === 'string' ? `'${value}'` : String(value)
  if (depth === 0) return '…'
  const items = Object.entries(value).map(
    ([key, item]) => (Array.isArray(value) ? '' : `${key}: `) + formatValue(item, depth - 1),
  )
  const text = items.join(', ')
  const shortened = text.length > MAX_VALUE_LENGTH ? `${text.slice(0, MAX_VALUE_LENGTH)}…` : text
  return Array.isArray(value) ? `[${shortened}]` : `{${shortened}}`
}

/** The position of `request` in the arguments `(peer, request, reply)`. Other handlers take at most one argument. */
const REQUEST_ARGUMENT_INDEX = 1

/**
 * Shows a call as code, on one line until the user expands it. On that line, a reply handler's `request` is
 * abbreviated to leave space for the reply.
 */
function CallHeading({ server, handler, args }: Pick<CallSummary, 'server' | 'handler' | 'args'>) {
  const [isOpen, setOpen] = useState(false)
  const values = args.map((value, i) =>
    i === REQUEST_ARGUMENT_INDEX && !isOpen ? '{…}' : formatValue(value),
  )
  const call = (
    <code>
      <b>{`${formatNodeName(serverId(server))}.${handler}`}</b>
      {`(${values.join(', ')})`}
    </code>
  )
  if (args.length === 0) return <p className="build-raft-call">{call}</p>
  return (
    <details
      className="build-raft-call"
      open={isOpen}
      onToggle={({ currentTarget }) => setOpen(currentTarget.open)}
    >
      <summary>{call}</summary>
    </details>
  )
}

const Output = ({ lines }: { readonly lines: readonly string[] }) =>
  lines.map((text, i) => (
    <li key={i} className="build-raft-output">
      <code>{`› ${text}`}</code>
    </li>
  ))

/** Describes what a call did apart from changing fields and printing, with one phrase for each effect. */
function describeEffects(call: CallSummary): string[] {
  const { handler, isMissing, sends, applies, returned, persists, resetsTimer } = call
  const sentKinds = [...new Set(sends.map(({ kind }) => kind))]
  const recipientsOf = (kind: string) => [
    ...new Set(sends.filter((sent) => sent.kind === kind).map(({ peer }) => serverId(peer))),
  ]
  return [
    returned !== null && t('returned {value}', { value: formatValue(returned) }),
    ...sentKinds.map((kind) =>
      t('sent {kind} to {servers}', { kind, servers: formatNodeList(recipientsOf(kind)) }),
    ),
    ...applies.map(({ index, command }) =>
      t('applied {command} at index {index}', { index, command: formatValue(command) }),
    ),
    isMissing && t('The class has no method named {name}.', { name: handler }),
    resetsTimer && t('reset its timer'),
    persists &&
      (call.changedAfterSave === undefined
        ? t('saved to disk')
        : t('saved to disk, and then changed {name}', { name: call.changedAfterSave })),
  ].filter((text) => text !== false)
}

function Call({ call }: { readonly call: CallSummary }) {
  const { handler, isMissing, changes, output } = call
  // `onStart` is optional, so its absence is not worth a mention.
  if (handler === 'onStart' && isMissing) return null
  const effects = describeEffects(call)
  return (
    <>
      <CallHeading {...call} />
      <ul>
        <Output lines={output} />
        {changes.map(({ name, from, to }) => (
          <li key={name}>
            <code>
              {`${name} ${from} → `}
              <b>{to}</b>
            </code>
          </li>
        ))}
        {effects.map((text, i) => (
          <li key={i}>{text}</li>
        ))}
        {changes.length + effects.length === 0 && <li>{t('no visible effect')}</li>}
      </ul>
    </>
  )
}
