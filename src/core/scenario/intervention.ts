import {
  type Address,
  type ClientId,
  isServer,
  type Micros,
  MOST_COPIES,
  MOST_SERVERS,
  type ServerId,
} from '../base/ids.ts'
import { revealed } from '../base/visible.ts'
import type { Command } from '../raft/commands.ts'
import { type FieldTypes, INTERVENTIONS, type Intervention, type MessageName } from '../simulation/script.ts'
import { fault } from './fault.ts'
import {
  type Kinds,
  list,
  oneOf,
  orNull,
  type Part,
  record,
  text,
  time,
  union,
  whole,
  wholeOrNull,
} from './part.ts'
import { linkSettings, someSettings } from './settings-part.ts'

const MOST = 1_000_000_000
const LONGEST_WORD = 16

export const moment = time<Micros>(0, 1_000_000_000_000)
export const count = whole<number>(0, MOST)
export const server: Part<ServerId> = { ...whole(1, MOST_SERVERS), serversIn: (id) => [id] }

/** Counts characters as people do: an emoji is one. */
const isWord = (value: string): boolean => [...value].length <= LONGEST_WORD && revealed(value) === value
const key = text(
  (value) => isWord(value) && value.trim() !== '',
  `must be 1 to ${LONGEST_WORD} visible characters`,
)
const value = text(isWord, `must be at most ${LONGEST_WORD} visible characters`)

export const command = union<Command>('command', {
  Put: [1, { key, value }],
  Get: [2, { key }],
  Delete: [3, { key }],
  CompareAndSet: [4, { key, expected: value, value }],
})

const address: Part<Address> = {
  ...whole(1, 16),
  faultIn: (id) =>
    Number.isInteger(id) && (id as number) >= 1 && (id as number) <= 16 && id !== 10
      ? null
      : fault('must be a server, 1 to 9, or a client, 11 to 16'),
}

/** As links named messages at first. */
export const longMessage: Part<MessageName> = {
  ...record<MessageName>({ from: address, to: address, n: whole(1, MOST), copy: whole(0, MOST_COPIES) }),
  serversIn: ({ from, to }) => [...new Set([from, to])].filter((id) => isServer(id as Address)),
}

/** Both ends, from 1 to 16, in one byte. Most messages are no copies; the lowest bit says which are. */
export const message: Part<MessageName> = {
  ...longMessage,
  write(to, { from: sender, to: receiver, n, copy }) {
    to.byte((sender - 1) * 16 + receiver - 1).varint(n * 2 + (copy > 0 ? 1 : 0))
    if (copy > 0) to.varint(copy)
  },
  read(from) {
    const ends = from.byte()
    const head = from.varint()
    const copy = head % 2 === 1 ? from.varint() : 0
    return { from: (ends >> 4) + 1, to: (ends & 15) + 1, n: Math.floor(head / 2), copy }
  },
}

const FIELDS: { readonly [Type in keyof FieldTypes]: Part<FieldTypes[Type]> } = {
  server,
  anyServer: wholeOrNull(server),
  servers: list(server, MOST_SERVERS),
  groups: list(list(server, MOST_SERVERS), MOST_SERVERS),
  client: whole<ClientId>(11, 12),
  serial: whole(1, MOST),
  command,
  message,
  time: moment,
  clockRate: whole(100, 10_000),
  diskLatency: wholeOrNull(whole<Micros>(0, 10_000_000)),
  storage: oneOf(['vote', 'disk']),
  settings: someSettings,
  linkSettings: orNull(linkSettings),
}

const kinds = Object.fromEntries(
  Object.entries(INTERVENTIONS).map(([kind, [number, fields]]) => {
    const parts = Object.entries(fields).map(([name, type]) => [name, FIELDS[type]])
    return [kind, [number, Object.fromEntries(parts)]]
  }),
) as unknown as Kinds<Intervention>

const anyKind = union<Intervention>('intervention', kinds, {
  Drop: [15, { message: longMessage }],
  Delay: [16, { message: longMessage, by: moment }],
  Duplicate: [17, { message: longMessage }],
  Deliver: [18, { message: longMessage }],
})

/** From 32 on, a number stands for a kind and its server. Of these kinds, the table's number is only read. */
const ON_SERVER = ['Crash', 'Restart', 'Pause', 'Resume', 'TimeOut', 'Heartbeat', 'Isolate'] as const
const FIRST_ON_SERVER = 32

type OnServer = Extract<Intervention, { kind: (typeof ON_SERVER)[number] }>
const isOnServer = (act: Intervention): act is OnServer => ON_SERVER.some((kind) => kind === act.kind)

export const intervention: Part<Intervention> = {
  ...anyKind,
  write(to, act) {
    if (!isOnServer(act)) anyKind.write(to, act)
    else to.varint(FIRST_ON_SERVER + ON_SERVER.indexOf(act.kind) * MOST_SERVERS + act.server - 1)
  },
  read(from) {
    const number = from.varint()
    const place = number - FIRST_ON_SERVER
    const kind = ON_SERVER[Math.floor(place / MOST_SERVERS)]
    return kind === undefined
      ? anyKind.readFields(number, from)
      : { kind, server: (place % MOST_SERVERS) + 1 }
  },
}
