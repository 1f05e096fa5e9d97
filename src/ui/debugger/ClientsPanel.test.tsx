import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import { clientId, micros, serverId } from '#core/base/ids.ts'
import type { ClientOperation } from '#core/simulation/cluster/clients.ts'
import { Run } from '#engine/client/run/run.ts'
import { RunContext } from '../components/hooks/run-context.ts'
import { ClientOperationRow } from './ClientsPanel.tsx'

const operation: ClientOperation = {
  serial: 1,
  command: { kind: 'Put', key: 'x', value: '3' },
  session: null,
  issuedIn: 0,
  issuedAt: micros(1000),
  tried: [],
  attempt: 1,
  sentAt: micros(1000),
  server: serverId(3),
  state: 'waiting',
  dueAt: micros(81_000),
  result: null,
  cause: 4,
}

function markupOf(changes: Partial<ClientOperation>): string {
  const row = <ClientOperationRow client={clientId(11)} operation={{ ...operation, ...changes }} />
  return renderToStaticMarkup(<RunContext value={new Run()}>{row}</RunContext>)
}

/** Renders a row as plain text, without its button labels. */
function textOf(changes: Partial<ClientOperation>): string {
  return markupOf(changes)
    .replace(/<button.*?<\/button>/g, '')
    .replace(/<[^>]*>/g, '')
}

// The elapsed time is filled in by an effect, so static markup has a double space in its place.
test.for<[string, Partial<ClientOperation>]>([
  ['waiting  for S3', {}],
  ['waiting  for S3, attempt 2', { attempt: 2 }],
  ['done, from S3 after 80 ms', { state: 'answered' }],
  ['gave up after 80 ms; the command may still take effect', { state: 'given up' }],
])('a command is %s', ([text, changes]) => {
  expect(textOf(changes)).toContain(`x←3${text}`)
})

test('only a finished command offers to show the moment it finished', () => {
  const states = ['waiting', 'backing off', 'no session', 'answered', 'given up'] as const
  expect(states.filter((state) => markupOf({ state }).includes('Show'))).toEqual(['answered', 'given up'])
})
