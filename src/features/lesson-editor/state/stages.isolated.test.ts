import { expect, test } from 'vitest'
import { formatLesson } from '#content/lessons/markdown/format-lesson.ts'
import { STAGE_NAMES } from '#content/lessons/markdown/stage.ts'
import { parseLessonFile } from '#content/user-lessons/lesson-file.ts'
import { millis } from '#core/base/ids.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import {
  buildPutCommand,
  clientRequest,
  crashServer,
  scriptItemAtMs,
} from '#core/simulation/model/script-builders.ts'
import { sourceText } from '#dev/testing/source-text.ts'
import { stubAnimationFrames } from '#engine/client/run/testing/animation-frames.ts'
import { Stepper } from '#narrator/testing/stepper.ts'
import { getShownStep, updateStep } from '../model/edits.ts'
import { getCaptionPosition, getPlayheadPosition } from './moments.ts'
import { listProblems } from './problems.ts'

stubAnimationFrames()

/** S2 rejects a request at 10 ms, and replaces its second entry at 30 ms. */
const writeLesson = (stage: string, at = '30 ms') => `---
title: A repair
---

\`\`\`scenario
settings: {latencyMin: 10 ms, latencyMax: 10 ms}
initial:
  - {currentTerm: 3, votedFor: S1, isLeader: true, log: [1, 3]}
  - {currentTerm: 3, votedFor: S1, log: [1, 2]}
  - {currentTerm: 3, votedFor: S1, log: [1, 3]}
\`\`\`

## Step
> at: ${at}
> stage: ${stage}
`
const STAGE_LINE = 15

function read(text: string) {
  const parsed = parseLessonFile(text)
  return parsed.ok ? parsed.lesson : expect.unreachable(parsed.sentence)
}

test.each([...Object.entries(STAGE_NAMES), ['backUp', 'back-up']])(
  '%s is read from “%s”, and survives saving',
  (stage, name) => {
    expect(read(formatLesson(read(writeLesson(name)))).steps[0]?.stage).toBe(stage)
  },
)

test('a stage that occurs is no problem', async () => {
  expect(await listProblems(writeLesson('append'))).toEqual([])
})

test.each([
  [
    'is unknown',
    writeLesson('erase'),
    sourceText('unknownName', { name: 'erase', choices: Object.values(STAGE_NAMES).join(', ') }),
  ],
  [
    'comes later',
    writeLesson('delete', '25 ms'),
    sourceText('stageIsElsewhere', { name: 'delete', time: '30 ms' }),
  ],
  ['never occurs', writeLesson('step down'), sourceText('stageNotFound', { name: 'step down' })],
  [
    'has a decision',
    `${writeLesson('back up', '20 ms')}> be: S2\n> decide: append\n\n### Well?\n`,
    sourceText('stageWithTask'),
  ],
])('a stage that %s is reported at its line', async (_, text, sentence) => {
  expect(await listProblems(text)).toEqual([{ line: STAGE_LINE, sentence }])
})

test('moving a step takes the stage at the playhead, or clears it', async () => {
  const draft = { lesson: read(writeLesson('match')), index: 0 }
  const stepper = await Stepper.open(getShownStep(draft)?.scene ?? expect.unreachable())
  const { run } = stepper
  const moveHere = () => getShownStep(updateStep(draft, getPlayheadPosition(run)))
  await run.player.seek({ at: millis(30), skip: null, stage: 'match' })
  await stepper.press(1, 1)
  expect(moveHere()).toMatchObject({ at: millis(30), stage: 'delete' })
  await run.player.seek({ kind: 'time', at: millis(35) })
  expect(moveHere()).not.toHaveProperty('stage')
  expect(getShownStep(updateStep(draft, { text: 'Reworded.' }))?.stage).toBe('match')
})

test('a pause at Auto speed keeps the stage that is being read, and nothing that comes after it', async () => {
  const script = [
    scriptItemAtMs(200, clientRequest(3, buildPutCommand('x', '1'))),
    scriptItemAtMs(457, crashServer(1)),
  ]
  const stepper = await Stepper.open({ ...FRESH_SCENARIO, script })
  const { player } = stepper.run
  await player.seek({ kind: 'time', at: millis(500) })
  const learn = player.schedule.beats.find(({ stage }) => stage === 'learn') ?? expect.unreachable()
  await player.seek({ schedule: player.schedule, viewingMs: learn.endMs - 1 })
  expect(player.now).toBeGreaterThan(learn.position.at)
  expect(getCaptionPosition(stepper.run)).toMatchObject({ at: learn.position.at, stage: 'learn' })
  const crash = player.schedule.beats.at(-1) ?? expect.unreachable()
  await player.seek({ schedule: player.schedule, viewingMs: player.schedule.viewingTimeOfEvent(crash) - 1 })
  expect(getPlayheadPosition(stepper.run)).toEqual({ at: millis(457), skip: 0 })
})
