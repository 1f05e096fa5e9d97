// Checks that the pictures of the built-in steps are finished, and agree with each other and with what the text has explained.

import { expect, test } from 'vitest'
import { READY_LECTURES } from '#content/lectures/ready-lectures.ts'
import { splitByTestSize } from '#core/base/testing/test-size.ts'
import { isFigureId } from '#core/scenario/step.ts'
import { centerOf } from '../common/geometry.ts'
import { buildLogsScene } from '../logs/scene/logs-scene.ts'
import { buildRingScene } from '../ring/scene/ring-scene.ts'
import { BUILT_IN_LESSONS, listRestingPictures, type RestingPicture } from '../testing/resting-pictures.ts'
import { findStepProblems } from '../testing/step-problems.ts'
import { buildFigure } from './figures/build-figure.ts'
import { buildLog } from './scene/log-row.ts'

const PANE = { width: 1216, height: 490, minFontSize: 20 }

const getOptions = ({ moment, subject, step }: RestingPicture) => ({
  ...PANE,
  moment,
  subject,
  omitted: step.omits ?? [],
  isStill: true,
  isAtRest: true,
})
const getSteps = (id: string) => BUILT_IN_LESSONS.find((lesson) => lesson.id === id)?.steps ?? []

/** Lists the entries that the logs, Figure 1 and a close-up's rows draw for a step. An entry in flight has no server. */
function listDrawnEntries(picture: RestingPicture) {
  const { servers } = picture.moment.frame
  const inLogs = buildLogsScene(picture.moment, getOptions(picture)).rows.flatMap(({ server, cells }) =>
    cells.map(({ entry, look }) => ({ server, index: entry.index, look })),
  )
  const { shapes } = buildFigure(['state-machines'], getOptions(picture))
  const discs = shapes.filter((shape) => shape.kind === 'server')
  const inFigure = shapes
    .filter((shape) => shape.kind === 'entry')
    .filter(({ look }) => look !== 'command')
    .map(({ box, index, look }) => {
      const owner = discs.find((disc) => Math.abs(centerOf(disc.box).y - centerOf(box).y) < 0.001)
      return { server: owner && servers[owner.disc.id - 1], index, look }
    })
  const grid = { x: 0, pitch: 60, first: 1, last: 64, fontSize: 20 }
  const inCloseUp = servers.flatMap((server) =>
    buildLog(server, grid, { y: 0, height: 50 }, { targets: [], hasOpenQuestion: false })
      .filter((shape) => shape.kind === 'entry')
      .map(({ index, look }) => ({ server, index, look })),
  )
  return [...inLogs, ...inFigure, ...inCloseUp]
}

test.for(splitByTestSize(BUILT_IN_LESSONS, BUILT_IN_LESSONS.length))(
  'in $id, each step rests on a finished picture of its subject, where solid means known to be committed',
  { tags: 'sized' },
  ({ id, steps }) => {
    const pictures = listRestingPictures(steps)
    expect.soft(pictures.flatMap((picture) => findStepProblems(picture, id))).toEqual([])
    const wrong = pictures.flatMap((picture) =>
      listDrawnEntries(picture)
        // An entry that is not on disk yet is hollow in either case.
        .filter(({ look }) => look !== 'unwritten')
        .filter(
          ({ server, index, look }) =>
            (look === 'committed' || look === 'skipped') !== index <= (server?.commitIndex ?? 0),
        )
        .map(
          ({ server, index, look }) =>
            `${picture.name}: entry ${index} on S${server?.id} is drawn as ${look}`,
        ),
    )
    expect(wrong).toEqual([])
  },
)

const INTRODUCTIONS = [
  ...READY_LECTURES,
  ...['raft-in-ten-minutes', 'replicated-state-machine'].map((id) => ({ id, steps: getSteps(id) })),
]

test.for(INTRODUCTIONS)(
  '$id says what solid means before it rests on both solid and pale entries',
  { tags: 'slow' },
  ({ steps }) => {
    const explainedAt = steps.findIndex(({ text }) => /solid once its server knows/.test(text))
    expect(explainedAt).toBeGreaterThanOrEqual(0)
    for (const picture of listRestingPictures(steps.slice(0, explainedAt)))
      expect(
        listDrawnEntries(picture).map(({ look }) => look),
        picture.name,
      ).not.toEqual(expect.arrayContaining(['stored', 'committed']))
  },
)

test.for(READY_LECTURES)(
  'no figure of $id names a role before the slide that teaches it',
  { tags: 'slow' },
  ({ steps }) => {
    for (const role of ['leader', 'follower', 'candidate']) {
      const earlier = steps.slice(
        0,
        steps.findIndex(({ teaches }) => teaches.includes(role)),
      )
      for (const picture of listRestingPictures(earlier.filter(({ shows }) => shows.some(isFigureId)))) {
        const { shapes } = buildFigure(picture.step.shows.filter(isFigureId), getOptions(picture))
        const texts = shapes.flatMap((shape) => (shape.kind === 'text' ? shape.text : []))
        expect(texts.join().toLowerCase(), picture.step.id).not.toContain(role)
      }
    }
  },
)

test('once the introduction’s old leader has stepped down, only that decision is labeled', () => {
  const healing = getSteps('raft-in-ten-minutes').filter(({ id }) => id === 'heal')
  const outcome = listRestingPictures(healing).at(-1) ?? expect.unreachable()
  const { decisions, messages } = buildRingScene(outcome.moment, getOptions(outcome))
  expect(decisions.map(({ server }) => server)).toEqual([1])
  expect(messages.filter(({ label }) => label !== null)).toEqual([])
})
