// The steps that several demonstrations share, built on `script-builders.ts`.

import { millis } from '#core/base/ids.ts'
import { buildGetCommand, buildPutCommand, clientRequest } from '#core/scenario/script-builders.ts'
import type { Intervention } from '#core/simulation/model/script.ts'

/** Builds an intervention in which the client asks a server to write `value` to `key`. */
export const put = (server: number, key: string, value: string): Intervention =>
  clientRequest(server, buildPutCommand(key, value))

/** Builds an intervention in which the client asks a server for the value of `key`. */
export const get = (server: number, key: string): Intervention => clientRequest(server, buildGetCommand(key))

/** Builds an intervention that delays the nth message (counting from 1) from one server to another by `ms`. */
export const delay = (from: number, to: number, n: number, ms: number): Intervention => ({
  kind: 'Delay',
  message: { from, to, n, copy: 0 },
  by: millis(ms),
})
