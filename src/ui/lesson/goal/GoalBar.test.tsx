import { act, cleanup, fireEvent, render, screen, within } from '@testing-library/react'
import { afterEach, expect, test, vi } from 'vitest'
import { findSolutionEnd, withGoalMoves } from '#analysis/goals/attempt.ts'
import { buildGoal, buildMoves } from '#analysis/goals/testing/build-goal.ts'
import type { Lesson, StepDetails } from '#content/lessons/lesson.ts'
import { BLANK_LESSON, BLANK_STEP } from '#content/lessons/lesson.ts'
import { millis, serverId } from '#core/base/ids.ts'
import type { GoalQuestion } from '#core/scenario/goal.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import { HOLD_DELAY } from '#core/simulation/cluster/message-progress.ts'
import {
  buildPutCommand,
  clientRequest,
  crashServer,
  expireElectionTimer,
  restartServer,
} from '#core/simulation/model/script-builders.ts'
import { sourceText } from '#dev/testing/source-text.ts'
import { Run } from '#engine/client/run/run.ts'
import {
  runStubbedAnimationFrames,
  stubAnimationFrames,
} from '#engine/client/run/testing/animation-frames.ts'
import { InProcessSimulationWorker } from '#engine/worker/testing/in-process-worker.ts'
import { undoEdit } from '#services/actions/edit.ts'
import { getGoalPlayer } from '#services/lesson-player/goal-player.ts'
import {
  getLessonStore,
  goToAdjacentStep,
  isAtStep,
  returnToStep,
  startLesson,
} from '#services/lesson-player/lesson-state.ts'
import { revealAnswerOrAdvance } from '#services/lesson-player/questions.ts'
import { applyRingToolToServer, type PictureTarget, selectTarget } from '#services/selection/selection.ts'
import { RunContext } from '../../components/hooks/run-context.ts'
import { getNextLabel } from '../navigation/StepNavigation.tsx'
import { GoalBar } from './GoalBar.tsx'
import { GoalTask } from './GoalTask.tsx'
import { listGoalMenuItems } from './goal-actions.ts'
import { GoalReachedContext } from './goal-reached.ts'

stubAnimationFrames()
let run: Run
afterEach(() => {
  cleanup()
  run.close()
  sessionStorage.clear()
})

/** Plays a lesson with a goal at 300 ms, when S3 leads, and a second step at which its solution has reached it. */
async function renderGoal(
  question: GoalQuestion,
  settings = {},
  { deadEnd, ...fields }: Partial<Lesson> & Pick<StepDetails, 'deadEnd'> = {},
) {
  const step = { ...BLANK_STEP, at: millis(300), question }
  const cluster = { ...FRESH_SCENARIO, settings: { ...FRESH_SCENARIO.settings, ...settings } }
  const scene = withGoalMoves(cluster, step, question.solution)
  const steps = [
    { ...step, scene, ...(deadEnd && { deadEnd }) },
    { ...BLANK_STEP, scene, ...findSolutionEnd(scene, step, question) },
  ]
  const port = new InProcessSimulationWorker()
  run = new Run({ ...scene })
  run.player.pause()
  run.state.setState({ autoRate: 4 })
  void startLesson(run, { ...BLANK_LESSON, id: 'goal', steps, ...fields })
  run.player.start()
  run.start(() => port)
  const onReached = vi.fn()
  render(
    <RunContext value={run}>
      <GoalReachedContext value={onReached}>
        <GoalBar />
        <GoalTask question={question} Reply={({ text }) => <p>{text}</p>} />
      </GoalReachedContext>
    </RunContext>,
  )
  /** Does something, and lets playback run until it pauses. */
  const perform = async (action: () => unknown) => {
    await act(async () => void (await action()))
    await act(async () => {
      for (let idle = 0; idle < 10; idle = run.state.getState().playing ? 0 : idle + 1) {
        runStubbedAnimationFrames()
        await port.respondToAll()
      }
    })
  }
  const clickServer = (id: number) => perform(() => applyRingToolToServer(run, id))
  await perform(() => {})
  return {
    scene,
    onReached,
    perform,
    click: (name: string) => perform(() => fireEvent.click(screen.getByRole('button', { name }))),
    clickServer,
    /** Selects a server, and presses its first action. */
    async actOnServer(id: number) {
      await clickServer(id)
      // The first button is Deselect.
      const [, action = expect.unreachable()] = within(
        screen.getByRole('toolbar', { name: `S${id}` }),
      ).getAllByRole('button')
      await perform(() => fireEvent.click(action))
    },
  }
}

const getLessonState = () => getLessonStore(run).getState()
const getStatus = () => screen.getByRole('status').textContent
const listLeaders = () =>
  run.state.getState().frame?.servers.flatMap(({ id, role }) => (role === 'leader' ? id : []))
const listButtons = () => screen.getAllByRole('button').map(({ textContent }) => textContent)

const TWO_LEADERS = buildGoal({
  goal: { violations: { atLeast: ['ElectionSafety'] } },
  allow: ['time-out'],
  solution: buildMoves(expireElectionTimer(1), expireElectionTimer(2)),
})

test('the instruction stays for the whole attempt, and the servers invite a click until a move', async () => {
  const { click, actOnServer } = await renderGoal({ ...TWO_LEADERS, solution: [] })
  const invitesClick = () => document.querySelector('[data-invites-click]') !== null
  const instruction = screen.getByText('Select a server to make it time out.')
  await click('Play')
  expect([instruction.isConnected, invitesClick(), getStatus()]).toEqual([
    true,
    true,
    sourceText('goalPaused'),
  ])
  await actOnServer(4)
  expect([instruction.isConnected, invitesClick()]).toEqual([true, false])
})

test('Play and Reset appear only when they can help', async () => {
  const buttons = [1, 2].map((id) => expireElectionTimer(id))
  const moves = ['Time out S1', 'Time out S2']
  const { click } = await renderGoal({ ...TWO_LEADERS, allow: [], buttons, hints: [] }, { voteTwice: true })
  expect(listButtons()).toEqual(moves)
  await click('Time out S1')
  expect(listButtons()).toEqual([...moves, 'Reset'])
  await click('Time out S1')
  expect(listButtons()).toEqual([...moves, 'Play', 'Reset'])
})

test('once waiting is enough, Next skips to the goal that the user has earned', async () => {
  const write = clientRequest(3, buildPutCommand('x', '1'))
  const goal = { happened: [{ kind: 'write-acknowledged', server: null }] } as const
  const { perform, onReached } = await renderGoal(
    buildGoal({ goal, allow: [], buttons: [write], solution: buildMoves(write), hints: [] }),
  )
  expect([listButtons(), screen.getByRole('button').className]).toEqual([
    ['Send x←1 to S3'],
    expect.stringContaining('primary'),
  ])
  await act(async () => fireEvent.click(screen.getByRole('button')))
  expect(getNextLabel(run, getLessonState())).toBe('Skip ahead')
  await perform(() => revealAnswerOrAdvance(run))
  expect([getLessonState().index, getStatus()]).toEqual([0, sourceText('goalReached')])
  expect(onReached).toHaveBeenCalledOnce()
})

test('moves that belong together but were made apart lead to a reset', { tags: 'slow' }, async () => {
  const { click, actOnServer } = await renderGoal(TWO_LEADERS, { voteTwice: true })
  await actOnServer(4)
  await click('Play')
  await actOnServer(5)
  expect(getStatus()).toBe(sourceText('goalMoveAtOnce'))
})

test('time waits between the moves, any solution counts, and the next step shows the lesson’s own', {
  tags: 'slow',
}, async () => {
  const { scene, onReached, perform, actOnServer } = await renderGoal(TWO_LEADERS, { voteTwice: true })
  await actOnServer(4)
  expect([run.player.now, getStatus()]).toEqual([millis(300), sourceText('goalFrozen')])
  await actOnServer(5)
  expect([listLeaders(), getStatus()]).toEqual([[4, 5], sourceText('goalReached')])
  expect(onReached).toHaveBeenCalledWith(run.state.getState().scenario.script)
  expect(screen.getByText(TWO_LEADERS.reply)).toBeDefined()

  const times: number[] = []
  run.state.subscribe(({ frame }) => times.push(frame?.time ?? 0))
  await perform(() => revealAnswerOrAdvance(run))
  expect([getLessonState().index, isAtStep(run, getLessonState()), listLeaders()]).toEqual([1, true, [1, 2]])
  expect(run.state.getState().scenario.script).toEqual(scene.script)
  expect(Math.min(...times), 'nothing is replayed').toBeGreaterThan(millis(310))
})

test('Next plays the solution first, which does not count as reaching the goal', {
  tags: 'slow',
}, async () => {
  const { onReached, perform, actOnServer } = await renderGoal(TWO_LEADERS, { voteTwice: true })
  await actOnServer(4)
  await perform(() => revealAnswerOrAdvance(run))
  expect([getLessonState().index, getLessonState().attempt?.phase, listLeaders()]).toEqual([
    0,
    'shown',
    [1, 2],
  ])
  expect(onReached).not.toHaveBeenCalled()
  await perform(() => revealAnswerOrAdvance(run))
  expect([getLessonState().index, isAtStep(run, getLessonState())]).toEqual([1, true])
  await perform(() => goToAdjacentStep(run, -1))
  expect([getLessonState().attempt?.phase, run.player.now, listLeaders()]).toEqual([
    'ready',
    millis(300),
    [3],
  ])
})

test('Next skips to the end of a solution that is playing, and shows the reply before it moves on', async () => {
  const { perform } = await renderGoal(TWO_LEADERS, { voteTwice: true })
  await act(async () => void revealAnswerOrAdvance(run))
  expect([getLessonState().attempt?.phase, screen.queryByText(TWO_LEADERS.reply)]).toEqual(['showing', null])
  await perform(() => revealAnswerOrAdvance(run))
  expect([getLessonState().index, getLessonState().attempt?.phase, listLeaders()]).toEqual([
    0,
    'shown',
    [1, 2],
  ])
  expect(screen.queryByText(TWO_LEADERS.reply)).not.toBeNull()
})

test('Play does not run the solution, a failed attempt says so, and Reset starts over', async () => {
  const { perform, click, actOnServer } = await renderGoal(TWO_LEADERS, { voteTwice: true })
  await click('Hint')
  await perform(() => getGoalPlayer(run).play())
  expect([run.player.now > millis(300), listLeaders()]).toEqual([true, [3]])
  await actOnServer(1)
  await actOnServer(1)
  expect(getStatus()).toBe(sourceText('goalMoveAtOnce'))
  await click('Reset')
  expect([run.player.now, run.state.getState().scenario.script]).toEqual([millis(300), []])
  expect(TWO_LEADERS.hints.map((hint) => screen.queryByText(hint) !== null)).toEqual([true, false])
})

test('a named attempt continues after a reload, until it is reset or reaches the goal', {
  tags: 'slow',
}, async () => {
  const reload = (attemptName = 'ada') => {
    cleanup()
    run?.close()
    return renderGoal(TWO_LEADERS, { voteTwice: true }, { attemptName })
  }
  const readAttempt = () => [getLessonState().attempt?.phase, run.state.getState().scenario.script.length]
  await (await reload()).actOnServer(4)
  await reload('bob')
  expect(readAttempt()).toEqual(['ready', 0])
  const { actOnServer } = await reload()
  expect(readAttempt()).toEqual(['trying', 1])
  await actOnServer(5)
  expect([listLeaders(), getStatus()]).toEqual([[4, 5], sourceText('goalReached')])

  const again = await reload()
  expect(readAttempt()).toEqual(['ready', 0])
  await again.actOnServer(4)
  await again.click('Reset')
  await reload()
  expect(readAttempt()).toEqual(['ready', 0])
})

test('the user’s moves outlast everything but Reset', { tags: 'slow' }, async () => {
  const open = () => renderGoal(TWO_LEADERS, { voteTwice: true }, { attemptName: 'ivy' })
  const readAttempt = () => [getLessonState().attempt?.phase, run.state.getState().scenario.script]
  const { actOnServer, click, perform } = await open()
  await perform(() => revealAnswerOrAdvance(run))
  expect(screen.queryByRole('button', { name: 'Back to your moves' })).toBeNull()
  await click('Try it yourself')
  await actOnServer(1)
  const own = readAttempt()
  expect(own).toEqual(['trying', [expect.objectContaining({ act: expireElectionTimer(1) })]])

  await perform(() => revealAnswerOrAdvance(run))
  expect(listLeaders()).toEqual([1, 2])
  await click('Back to your moves')
  expect(readAttempt()).toEqual(own)

  await perform(() => revealAnswerOrAdvance(run))
  await click('Try it yourself')
  await click('Back to your moves')
  expect(readAttempt()).toEqual(own)

  // A presenter's Escape does this.
  await perform(() => void returnToStep(run))
  expect(readAttempt()).toEqual(['ready', []])
  await click('Back to your moves')
  expect(readAttempt()).toEqual(own)

  await perform(() => void returnToStep(run))
  await perform(() => revealAnswerOrAdvance(run))
  cleanup()
  run.close()
  const reloaded = await open()
  expect(readAttempt()).toEqual(own)
  await reloaded.click('Reset')
  expect(screen.queryByRole('button', { name: 'Back to your moves' })).toBeNull()
})

test('moves at a lesson’s goal outlast a reload, another step and a fresh start, but not a change of the goal', async () => {
  const reload = (question = TWO_LEADERS) => {
    cleanup()
    run.close()
    return renderGoal(question, { voteTwice: true })
  }
  const readScript = () => run.state.getState().scenario.script
  const isOffered = () => screen.queryByRole('button', { name: 'Back to your moves' }) !== null
  await (await renderGoal(TWO_LEADERS, { voteTwice: true })).actOnServer(1)
  const own = readScript()
  expect(own).toHaveLength(1)
  await reload({ ...TWO_LEADERS, goal: { down: [3] } })
  expect(isOffered()).toBe(false)

  const { click, perform } = await reload()
  expect(readScript()).toEqual([])
  await perform(() => getGoalPlayer(run).play())
  await click('Reset')
  await perform(() => goToAdjacentStep(run, 1))
  await perform(() => goToAdjacentStep(run, -1))
  await click('Back to your moves')
  expect(readScript()).toEqual(own)

  await perform(() => undoEdit(run))
  await click('Reset')
  expect([readScript(), isOffered()]).toEqual([[], false])
})

test('a reload plays the last move’s effects again', { tags: 'slow' }, async () => {
  const write = clientRequest(3, buildPutCommand('x', '1'))
  const goal = buildGoal({ goal: { down: [3] }, buttons: [write], solution: buildMoves(crashServer(3)) })
  await (await renderGoal(goal, {}, { attemptName: 'eve' })).click('Send x←1 to S3')
  const { now } = run.player
  cleanup()
  run.close()
  await renderGoal(goal, {}, { attemptName: 'eve' })
  expect([run.player.now, run.state.getState().frame?.highestCommitIndex]).toEqual([now, 1])
})

test('only the allowed actions are offered, and the cluster reacts to each', { tags: 'slow' }, async () => {
  const write = clientRequest(3, buildPutCommand('x', '1'))
  const { click, clickServer } = await renderGoal(
    buildGoal({
      goal: { happened: [{ kind: 'write-acknowledged', server: null }], down: [3] },
      buttons: [write],
      solution: buildMoves(write, 100, crashServer(3)),
    }),
  )
  await click('Send x←1 to S3')
  expect([run.state.getState().frame?.highestCommitIndex, getLessonState().attempt?.phase]).toEqual([
    1,
    'trying',
  ])
  await clickServer(3)
  expect(listButtons()).toEqual(['', 'Crash', 'Time out', 'Hint'])
  await click('Crash')
  expect(getStatus()).toBe(sourceText('goalReached'))
})

test('a move out of order reminds the user of Reset, and a server offers its only command', {
  tags: 'slow',
}, async () => {
  const write = clientRequest(3, buildPutCommand('x', '1'))
  const { actOnServer } = await renderGoal(
    buildGoal({
      goal: { happened: [{ kind: 'write-acknowledged', server: null }], down: [1] },
      allow: [],
      buttons: [crashServer(1), write],
      solution: buildMoves(crashServer(1), 100, write),
    }),
  )
  await actOnServer(3)
  expect([run.state.getState().frame?.highestCommitIndex, getStatus()]).toEqual([1, sourceText('goalNotYet')])
})

test('a run that a violation has stopped asks for a reset', { tags: 'slow' }, async () => {
  const { click, actOnServer } = await renderGoal(
    { ...TWO_LEADERS, goal: { terms: { atLeast: 9 } } },
    { voteTwice: true },
  )
  await actOnServer(1)
  await actOnServer(2)
  while (listButtons().includes('Play')) await click('Play')
  expect(getStatus()).toBe(sourceText('goalRunEnded'))
})

test('the first move counts, although it is made at the time of the step', async () => {
  const goal = { happened: [{ kind: 'crashed', server: 1 }] } as const
  const { actOnServer } = await renderGoal(
    buildGoal({ goal, allow: ['crash'], solution: buildMoves(crashServer(1)) }),
  )
  await actOnServer(1)
  expect([run.player.now, getStatus()]).toEqual([millis(300), sourceText('goalReached')])
})

test('when every button needs a server that is down, the attempt is called a dead end', {
  tags: 'slow',
}, async () => {
  const write = clientRequest(3, buildPutCommand('x', '1'))
  const { click } = await renderGoal(
    buildGoal({
      goal: { happened: [{ kind: 'write-acknowledged', server: null, times: 2 }], down: [3] },
      allow: [],
      buttons: [write, crashServer(3)],
      solution: buildMoves(write, 100, write, 100, crashServer(3)),
    }),
  )
  await click('Send x←1 to S3')
  expect(getStatus()).toBe(sourceText('goalPaused'))
  await click('Crash S3')
  expect(getStatus()).toBe(sourceText('goalDeadEnd'))
})

test.for([
  [false, 'goalDeadEnd'],
  [true, 'goalAttemptFailed'],
] as const)(
  'a step’s dead end is announced with its hint until a reset (impossible: %s)',
  { tags: 'slow' },
  async ([isImpossible, status]) => {
    const question = buildGoal({
      goal: { down: [2, 4] },
      allow: [],
      buttons: [1, 2, 4].map((id) => crashServer(id)),
      solution: [],
      hints: ['Spare S1.'],
      isImpossible,
    })
    const { click } = await renderGoal(question, {}, { deadEnd: { down: [1, 2] } })
    await click('Crash S2')
    expect(screen.queryByText('Spare S1.')).toBeNull()
    await click('Crash S1')
    expect(getStatus()).toBe(sourceText(status))
    expect(screen.queryByText('Spare S1.')).not.toBeNull()
    await click('Reset')
    await click('Crash S4')
    expect(getStatus()).toBe(sourceText(isImpossible ? 'goalHolds' : 'goalPaused'))
  },
)

test('a crash is no dead end if a button restarts the server', async () => {
  const buttons = [crashServer(1), restartServer(1)]
  const { click } = await renderGoal(buildGoal({ goal: { down: [2] }, allow: [], buttons, solution: [] }))
  await click('Crash S1')
  expect(getStatus()).not.toBe(sourceText('goalDeadEnd'))
})

test('giving up on an impossible goal leaves the attempt on screen', async () => {
  const { perform, actOnServer } = await renderGoal({ ...TWO_LEADERS, solution: [], isImpossible: true })
  await actOnServer(1)
  await perform(() => revealAnswerOrAdvance(run))
  expect(screen.getByText(TWO_LEADERS.reply)).toBeDefined()
  expect(run.state.getState().scenario.script.map(({ act }) => act)).toEqual([expireElectionTimer(1)])
})

test.for([
  [['delay'], 'Delay', millis(50)],
  [['delay', 'deliver'], 'Hold', HOLD_DELAY],
] as const)('a goal that allows %s offers %s', async ([allow, label, by]) => {
  const { perform, click, actOnServer } = await renderGoal({
    ...TWO_LEADERS,
    time: 'manual',
    allow: ['time-out', ...allow],
  })
  await actOnServer(1)
  const message = run.state.getState().frame?.inFlightMessages[0]?.id ?? expect.unreachable()
  await perform(() => selectTarget(run, { kind: 'message', message }))
  await click(label)
  expect(run.state.getState().scenario.script.at(-1)?.act).toEqual({ kind: 'Delay', message, by })
})

const SERVER: PictureTarget = { kind: 'server', server: serverId(1) }
const LINK: PictureTarget = { kind: 'link', link: [serverId(1), serverId(2)] }

test.each([
  ['crash', SERVER, LINK, 'Crash', ['Crash']],
  ['cut-link', LINK, SERVER, 'Cut the link between S1 and S2', ['Cut', 'Cut']],
] as const)(
  'if only %s is allowed, selecting makes no move, and the menu offers nothing else',
  async (control, target, other, label, moves) => {
    const { perform, click } = await renderGoal(
      buildGoal({ goal: { down: [2] }, allow: [control], solution: [] }),
    )
    const listMoves = () => run.state.getState().scenario.script.map(({ act }) => act.kind)
    const frame = run.state.getState().frame ?? expect.unreachable()
    expect(listGoalMenuItems(run, frame, target)).toMatchObject([{ label }])
    expect(listGoalMenuItems(run, frame, other)).toEqual([])
    await perform(() => selectTarget(run, target))
    expect(listMoves()).toEqual([])
    await click(label)
    expect(listMoves()).toEqual(moves)
  },
)
