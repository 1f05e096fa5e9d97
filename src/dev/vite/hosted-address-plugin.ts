import type { Plugin } from 'vite'
import { parseHostedAddress } from '#services/sharing/hosted-address.ts'

/**
 * Builds the public address of the app into its code. A link that a user shares from `localhost` can then point to the
 * public copy, which other people can open.
 */
export const hostedAddressPlugin = (): Plugin => ({
  name: 'whitewater-hosted-address',
  config: () => ({ define: { 'import.meta.env.WHITEWATER_ADDRESS': JSON.stringify(readHostedAddress()) } }),
})

/**
 * Returns the address in `WHITEWATER_ADDRESS=https://example.org/raft/ npm run build`, or empty if it is not set.
 * @throws If it is not an address that others can reach.
 */
export function readHostedAddress(text = process.env['WHITEWATER_ADDRESS'] ?? ''): string {
  if (text.trim() === '') return ''
  const parsed = parseHostedAddress(text)
  if (parsed.ok) return parsed.address
  throw new Error(`WHITEWATER_ADDRESS must be an http or https address that others can reach, not "${text}"`)
}
