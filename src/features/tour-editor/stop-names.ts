import type { HighlightTarget, TourStep } from '../../core/scenario/stops.ts'
import { serverName } from '../../ui/components/format.ts'

/** What a stop is called in a list: how its words begin. */
export function formatTourStepLabel({ text, question }: TourStep): string {
  const words = text.replaceAll('**', '').trim() || question?.text || 'No words yet'
  return words.split('\n', 1)[0] ?? words
}

/** What a stop points at, in a few words. */
export function formatTarget(target: HighlightTarget): string {
  switch (target.kind) {
    case 'server':
      return serverName(target.server)
    case 'entry':
      return target.server === null
        ? `Entry ${target.index}`
        : `Entry ${target.index} of ${serverName(target.server)}`
    case 'link':
      return `Link ${serverName(target.from)}–${serverName(target.to)}`
    case 'message':
      return `Message from ${endpointName(target.message.from)} to ${endpointName(target.message.to)}`
  }
}

const endpointName = (id: number): string => (id <= 9 ? serverName(id) : `C${id - 10}`)
