// Checks that any picture of the logs must pass. Each returns a description of every problem that it finds.

import { type Box, boxesOverlap, inflate } from '../../common/geometry.ts'
import type { PictureSubject } from '../../common/subject.ts'
import { type LogsScene, listShapeGroups } from '../scene/logs-scene.ts'
import type { Shape } from '../scene/shapes.ts'

/** Runs every check on the picture of a step that has come to rest. */
export const findProblemsAtRest = (scene: LogsScene, subject: PictureSubject): string[] => [
  ...findHiddenSubject(scene, subject),
  ...findHalfFaded(scene),
  ...findOverlaps(scene),
  ...findClipped(scene),
  ...findDroppedValues(scene),
]

interface NamedBox {
  readonly name: string
  readonly box: Box
}

const listShapes = (scene: LogsScene): Shape[] => [
  ...scene.indexes.map(({ label }) => label),
  ...listShapeGroups(scene).flatMap(({ shapes }) => shapes),
]

const nameOf = (shape: Shape): string =>
  'text' in shape
    ? `“${shape.text}”`
    : 'look' in shape
      ? shape.look
      : 'style' in shape
        ? shape.style
        : shape.kind

const nameBoxes = (shapes: readonly Shape[]): NamedBox[] =>
  shapes.flatMap((shape) =>
    shape.kind === 'path' || shape.kind === 'rect' || shape.opacity < 0.5
      ? []
      : [{ name: nameOf(shape), box: shape.box }],
  )

const listRowBoxes = ({ rows }: LogsScene): NamedBox[] =>
  rows.flatMap(({ server: { id }, nameBox, cells, machine }) => [
    { name: `the name of S${id}`, box: nameBox },
    ...cells
      .filter(({ opacity }) => opacity === 1)
      .map(({ entry, box }) => ({ name: `S${id}[${entry.index}]`, box })),
    ...(machine === null ? [] : [{ name: `the state machine of S${id}`, box: machine.box }]),
  ])

/** Finds what leaves the pane, and text that is too small. */
export function findClipped(scene: LogsScene): string[] {
  const shapes = listShapes(scene)
  const isOutside = ({ x, y, width, height }: Box) =>
    !(x >= 0 && y >= 0 && x + width <= scene.width && y + height <= scene.height)
  return [
    ...[...nameBoxes(shapes), ...listRowBoxes(scene)]
      .filter(({ box }) => isOutside(box))
      .map(({ name }) => `${name} is clipped`),
    ...shapes.flatMap((shape) =>
      'text' in shape && shape.fontSize < scene.minFontSize - 0.01 ? [`“${shape.text}” is small`] : [],
    ),
  ]
}

/** Finds the words, entries and tallies that overlap. Snapshots are exempt, because they cross rows on their way. */
export function findOverlaps(scene: LogsScene): string[] {
  // An empty place may hold words.
  const shapes = listShapes(scene).filter(
    (shape) => shape.kind !== 'snapshot' && !(shape.kind === 'entry' && shape.look === 'expected'),
  )
  // A label's box includes its padding, and the space above and below its letters, so shrink each box by a pixel.
  const boxes = [...listRowBoxes(scene), ...nameBoxes(shapes)].map(({ name, box }) => ({
    name,
    box: inflate(box, -1),
  }))
  return boxes.flatMap((a, i) =>
    boxes
      .slice(i + 1)
      .filter((b) => boxesOverlap(a.box, b.box))
      .map((b) => `${a.name} overlaps ${b.name}`),
  )
}

/** Finds the state machines that leave out a value without an ellipsis. */
export function findDroppedValues({ rows }: LogsScene): string[] {
  return rows.flatMap(({ server, machine }) => {
    const lines = machine?.texts.map(({ text }) => text) ?? []
    if (lines.at(-1)?.endsWith('…')) return []
    const written = lines.join(', ').replaceAll(' = ', '=').split(', ')
    return (machine?.store ?? [])
      .filter(([key, value]) => !written.includes(`${key}=${value}`))
      .map(([key]) => `S${server.id} drops ${key}`)
  })
}

/** Finds the shaded bands that extend to an empty gutter beside their row. A stage shades just its follower's row. */
export function findEmptyBands(scene: LogsScene): string[] {
  const contents = listShapes(scene).flatMap((shape) =>
    shape.kind === 'path' || shape.opacity === 0 || nameOf(shape) === 'card' || nameOf(shape) === 'column'
      ? []
      : [shape.box],
  )
  return scene.rows.flatMap(({ server, nameBox }) => {
    const band = scene.marks.find(
      (shape) => shape.kind === 'rect' && shape.style === 'card' && boxesOverlap(shape.box, nameBox),
    )
    if (band?.kind !== 'rect' || band.opacity < 1) return []
    const isCenteredOnRow = Math.abs(band.box.y + band.box.height / 2 - (nameBox.y + nameBox.height / 2)) < 1
    if (isCenteredOnRow) return []
    const row = { ...nameBox, width: scene.width }
    const isUsed = contents.some((box) => boxesOverlap(box, band.box) && !boxesOverlap(inflate(box, -1), row))
    return isUsed ? [] : [`the band of S${server.id} is empty`]
  })
}

function findHalfFaded(scene: LogsScene): string[] {
  const fractions = [
    ...listShapes(scene).map((shape) => [nameOf(shape), shape.opacity] as const),
    ...scene.rows.flatMap(({ server, opacity, cells, snapshot, machine }) =>
      [
        opacity,
        ...cells.flatMap((cell) => [cell.opacity, cell.previous?.opacity ?? 0]),
        ...[snapshot?.opacity, snapshot?.highlight, machine?.highlight].map((value) => value ?? 0),
      ].map((value) => [`a part of S${server.id}`, value] as const),
    ),
  ]
  return fractions.filter(([, value]) => value !== 0 && value !== 1).map(([name]) => `${name} is half faded`)
}

function findHiddenSubject({ rows }: LogsScene, { entries }: PictureSubject): string[] {
  return rows.flatMap(({ server: { id, lastIndex }, cells, snapshot }) =>
    entries
      .filter(({ server, index }) => (server ?? id) === id && index <= lastIndex)
      .filter(({ index }) => index > (snapshot?.snapshot.lastCompactedIndex ?? 0))
      .filter(({ index }) => !cells.some(({ entry, opacity }) => entry.index === index && opacity === 1))
      .map(({ index }) => `S${id}[${index}] is hidden`),
  )
}
