import { useLayoutEffect } from 'react'
import type { SafetyViolation } from '../../../core/check/properties.ts'
import type { Frame } from '../../../engine/protocol/protocol.ts'
import { formatServerName } from '../../components/format.ts'
import { logCellElementId } from '../logs/places.ts'
import { logIndexesInViolation, serversInViolation } from './blame.ts'

/**
 * Outlines the servers and log cells involved in a violation. It injects a stylesheet, so the stage and log
 * components need not know about violations. A compacted entry maps to its snapshot's cell.
 */
export function ViolationOutlines({ violation, servers }: Pick<Frame, 'violation' | 'servers'>) {
  const rules = violation === null ? '' : outlineRules(violation, servers)
  // The Content Security Policy blocks <style> elements.
  useLayoutEffect(() => {
    const sheet = new CSSStyleSheet()
    sheet.replaceSync(rules)
    document.adoptedStyleSheets.push(sheet)
    return () => {
      document.adoptedStyleSheets = document.adoptedStyleSheets.filter((one) => one !== sheet)
    }
  }, [rules])
  return null
}

function outlineRules(violation: SafetyViolation, servers: Frame['servers']): string {
  const rules = serversInViolation(violation).flatMap((id) => {
    const glyph = `.server[aria-label^="${formatServerName(id)},"]`
    return [
      `${glyph} .server-halo{stroke:var(--bad);stroke-width:4;stroke-dasharray:12 5;opacity:1 !important}`,
      `.logs-names > :nth-child(${id}){color:var(--bad) !important;text-decoration:underline;text-decoration-thickness:2px}`,
      ...logIndexesInViolation(violation).flatMap((index) => cellRules(servers[id - 1], index, glyph)),
    ]
  })
  return rules.join('')
}

function cellRules(server: Frame['servers'][number] | undefined, index: number, glyph: string): string[] {
  if (server === undefined) return []
  const { id, lastIndex, snapshot } = server
  const cell = logCellElementId(id, Math.max(index, snapshot?.lastIncludedIndex ?? 0))
  const fromEnd = lastIndex - index + 1
  const inTail = `${glyph} .server-tail > rect:nth-last-of-type(${fromEnd}){stroke:var(--bad) !important;stroke-width:3.4}`
  return [
    `#${cell}{outline:3px solid var(--bad);outline-offset:1px;z-index:2}`,
    ...(fromEnd > 0 ? [inTail] : []),
  ]
}
