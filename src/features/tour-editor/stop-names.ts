import type { HighlightTarget, TourStep } from '../../core/scenario/tour-step.ts'
import { formatServerName } from '../../ui/components/format.ts'

/** Returns the first line of a step's text, or of its question if it has no text. */
export function formatTourStepLabel({ text, question }: TourStep): string {
  const words = text.replaceAll('**', '').trim() || question?.text || 'No words yet'
  return words.split('\n', 1)[0] ?? words
}

export function formatTarget(target: HighlightTarget): string {
  switch (target.kind) {
    case 'server':
      return formatServerName(target.server)
    case 'entry':
      return target.server === null
        ? `Entry ${target.index}`
        : `Entry ${target.index} of ${formatServerName(target.server)}`
    case 'link':
      return `Link ${formatServerName(target.from)}–${formatServerName(target.to)}`
    case 'message':
      return `Message from ${endpointName(target.message.from)} to ${endpointName(target.message.to)}`
  }
}

const endpointName = (id: number): string => (id <= 9 ? formatServerName(id) : `C${id - 10}`)
