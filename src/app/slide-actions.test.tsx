// @module-tag long/slide-actions
// Acts on presented slides, and checks that the picture shows whatever the captions then name or count.

import { act } from '@testing-library/react'
import { dequal } from 'dequal'
import { useLayoutEffect, useState } from 'react'
import { beforeEach, describe, expect, test, vi } from 'vitest'
import { currentLeader } from '#analysis/queries/cluster.ts'
import { BUILT_IN_LECTURES, READY_TOPICS } from '#content/lectures/ready-topics.ts'
import type { Lesson, LessonStep } from '#content/lessons/lesson.ts'
import { sampleByTestSize } from '#core/base/testing/test-size.ts'
import { findUnseen, readCaption, readPicture } from '#dev/testing/caption-evidence.ts'
import type { Run } from '#engine/client/run/run.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { PresentedSlide } from '#features/presentation/slides/PresentedSlide.tsx'
import { undoEdit } from '#services/actions/edit.ts'
import { setPlaying } from '#services/actions/playback.ts'
import { requestQuickAction } from '#services/actions/quick-actions.ts'
import { cancelWaitingActions } from '#services/actions/waiting-actions.ts'
import { fillBarSlots, pressBarButton } from '#services/commands/bar-buttons.ts'
import {
  getCurrentStep,
  getLessonStore,
  jumpToStep,
  type LessonPosition,
  startLesson,
} from '#services/lesson-player/lesson-state.ts'
import { startPresenting } from '#services/ui-state/ui-store.ts'
import { EventCaption } from '#ui/caption/EventCaption.tsx'
import { getCaptionStore, loadCaptionSentences } from '#ui/caption/use-caption.ts'
import { useRun } from '#ui/components/hooks/run-context.ts'
import { listServerActions } from '#ui/controls/actions/server-actions.ts'
import { runAnimationFrame } from './testing/browser-stubs.ts'
import { playFor, renderControls, wait } from './testing/render-controls.tsx'

const LECTURES = [...READY_TOPICS, ...BUILT_IN_LECTURES.filter(({ id }) => id === 'raft-in-45-minutes')]

// The real hook renders in every animation frame. This one lets `act` batch them, which is ten times as fast.
beforeEach(async () => {
  vi.spyOn(await import('#ui/pictures/common/use-moment.ts'), 'usePlaybackMoment').mockImplementation(
    useBatchedMoment,
  )
})

function useBatchedMoment() {
  const { player } = useRun()
  const [moment, setMoment] = useState(() => player.getMoment())
  useLayoutEffect(() => player.onTick(() => setMoment(player.getMoment())), [player])
  return moment
}

async function present(lesson: Lesson, index: number): Promise<Run> {
  await loadCaptionSentences()
  const slide = <PresentedSlide minFontSize={20} eventText={<EventCaption hasHeadline={false} />} />
  const run = await renderControls(slide, 0)
  await perform(() => {
    startPresenting()
    void startLesson(run, lesson, index)
  })
  return run
}

function presentTopic(id: string, isWanted: (step: LessonStep, index: number) => boolean): Promise<Run> {
  const lesson = LECTURES.find((lecture) => lecture.id === id) ?? expect.unreachable()
  return present(lesson, lesson.steps.findIndex(isWanted))
}

async function perform(action: () => unknown): Promise<void> {
  act(() => void action())
  await wait()
}

const returnToSlide = (run: Run) =>
  perform(() => {
    cancelWaitingActions(run, { isRequested: true })
    run.state.setState({ tool: 'select', selection: null })
    void jumpToStep(run, getLessonStore(run).getState().index)
  })

/** Returns the state on screen, which during a stage has only a part of its last event. */
const getFrame = ({ player }: Run): Frame => player.getMoment()?.frame ?? expect.unreachable()
const countLogs = () => readPicture()('.logs-row').length

test('on a slide about elections, a command brings the logs, which stay until the presenter returns', async () => {
  const run = await presentTopic('split-vote', (_, index) => index === 2)
  await perform(() => requestQuickAction(run, 'crashLeader'))
  await playFor(2000)
  expect(countLogs()).toBe(0)
  await perform(() => requestQuickAction(run, 'send'))
  expect(countLogs()).toBe(5)
  await perform(() => cancelWaitingActions(run))
  await perform(() => run.player.seek({ kind: 'time', at: getFrame(run).lastEventAt }))
  await perform(() => undoEdit(run))
  await perform(() => run.player.seek({ kind: 'events', eventCount: 1 }))
  expect(countLogs()).toBe(5)
  await returnToSlide(run)
  expect(countLogs()).toBe(0)
})

/** What an open question hides: warnings, the rules that answer it, and which side of a partition has a majority. */
const GIVEAWAYS =
  '.status-chips .chip, .step-rules:not([data-withheld]), .partition-side:is(.majority, .minority)'

test('an action reveals nothing that an open question hides', async () => {
  const run = await presentTopic(
    'figure-8',
    ({ question, targets }) => question?.kind === 'choice' && targets.length > 0,
  )
  const listGiveaways = () => readPicture()(`${GIVEAWAYS}, .logs-drawing .tally`)
  await perform(() => requestQuickAction(run, 'split'))
  await perform(() => requestQuickAction(run, 'send'))
  await playFor(3000)
  expect(countLogs()).toBe(5)
  expect(listGiveaways()).toEqual([])
  await perform(() => getLessonStore(run).setState({ isAnswerRevealed: true }))
  expect(readPicture()('.logs-drawing .tally')).not.toEqual([])
  expect(readPicture()(GIVEAWAYS)).not.toEqual([])
})

/** These are tried on the leader and on another server, and the rest on the first of the two that allows them. */
const BOTH_SERVERS = ['crash', 'isolate', 'membership']

/** Lists the action bar's buttons, the directed actions, and each action in a server's menu. */
function listActions(run: Run): [name: string, perform: () => void][] {
  const frame = getFrame(run)
  // A slide that shows a violation has stopped its run, and offers no actions.
  if (frame.end !== null) return []
  const leader = currentLeader(frame.servers)
  const others = frame.servers.filter((server) => server !== leader)
  const buttons = Object.values(fillBarSlots(frame, run.state.getState().scenario)).flat()
  const recipients = others.slice(0, 1).map(({ id }) => id)
  const serverActions = [...(leader ? [leader] : []), ...others.slice(-1)].flatMap((server) =>
    listServerActions(run, frame, server).flatMap(({ kind, disabledReason, onSelect }) => {
      // A submenu's first choice is often the present value.
      const choose = typeof onSelect === 'function' ? onSelect : onSelect.at(-1)?.onSelect
      // `command` only opens a box for typing one.
      return disabledReason === null && choose && kind !== 'command' ? [{ kind, server, choose }] : []
    }),
  )
  return [
    ['play on', () => undefined],
    ...buttons.map((button): [string, () => void] => [button.kind, () => pressBarButton(run, button)]),
    ['split the vote', () => requestQuickAction(run, { kind: 'splitVote' })],
    ['crash during a write', () => requestQuickAction(run, { kind: 'crashDuringWrite', recipients })],
    ...serverActions
      .filter(
        ({ kind }, i) =>
          BOTH_SERVERS.includes(kind) || i === serverActions.findIndex((other) => other.kind === kind),
      )
      .map(({ kind, server, choose }): [string, () => void] => [`${kind} S${server.id}`, choose]),
  ]
}

/** How long to watch after each action, in the viewer's time. */
const WATCH_MS = 15_000
const FRAME_MS = 100

/** Plays on, and yields each new caption once it is on screen with its picture. */
async function* watchCaptions(run: Run): AsyncGenerator<string> {
  const getText = () => getCaptionStore(run).getState().text
  act(() => setPlaying(run, true))
  for (let ms = 0; ms < WATCH_MS && run.state.getState().playing;) {
    const shown = ms === 0 ? undefined : getText()
    await act(async () => {
      do {
        runAnimationFrame(FRAME_MS)
        await vi.advanceTimersByTimeAsync(FRAME_MS)
        ms += FRAME_MS
      } while (ms < WATCH_MS && run.state.getState().playing && getText() === shown)
    })
    if (readCaption() !== '') yield readCaption()
  }
}

function isSameSlide(...slides: [LessonPosition, LessonPosition]): boolean {
  const [a, b] = slides.map((slide) => {
    const { scene, at, skip, stage, shows, omits, targets, question, rules } = getCurrentStep(
      slide,
    ) as LessonStep
    return [scene, at, skip, stage, shows, omits, targets, question, rules]
  })
  return dequal(a, b)
}

describe('whatever a caption names or counts is visible', { tags: 'slow' }, () => {
  const slides = LECTURES.flatMap((lesson) =>
    lesson.steps.flatMap(({ scene }, index) =>
      scene ? { lesson, index, name: `${lesson.id} ${index + 1}` } : [],
    ),
  )
  // The topics share many of their slides with the lecture.
  const distinct = slides.filter(
    (slide, i) => !slides.slice(0, i).some((earlier) => isSameSlide(earlier, slide)),
  )
  test.for(sampleByTestSize(distinct, 40))('after each action on $name', async ({ lesson, index }) => {
    const run = await present(lesson, index)
    const problems = new Set<string>()
    const captions = new Set<string>()
    const actions = listActions(run)
    for (const [name, action] of actions) {
      await perform(action)
      for await (const caption of watchCaptions(run)) {
        captions.add(`${name}: ${caption}`)
        for (const unseen of findUnseen(caption, getFrame(run)))
          problems.add(`${name} hides ${unseen}: ${caption}`)
      }
      await returnToSlide(run)
    }
    expect(captions.size).toBeGreaterThanOrEqual(actions.length / 2)
    expect([...problems]).toEqual([])
  })
})
