// @module-tag slow
// Slides in the whole app, with a clicker, which sends PageDown and PageUp.

import { act, fireEvent, screen } from '@testing-library/react'
import { describe, expect, test, vi } from 'vitest'
import { getDemonstrationId } from '#content/lessons/lesson.ts'
import { millis } from '#core/base/ids.ts'
import { encodeUrlFragment } from '#core/scenario/encoding/url-fragment.ts'
import { sourceText } from '#dev/testing/source-text.ts'
import { Run } from '#engine/client/run/run.ts'
import { getUpcomingSlide } from '#features/presentation/control/navigation.ts'
import { addLesson, updateLesson } from '#services/lessons/saved-lessons.ts'
import { visitLesson } from '#ui/caption/why/visit-lesson.ts'
import { executeUiCommand, getActiveViewRun } from '#ui/components/extensions/command-table.ts'
import { clickButton, queryServer, server } from './testing/controls.ts'
import { click, playUntil, press, renderApp, settled } from './testing/render-app.tsx'
import { readTexts } from './testing/simulator.ts'

const SCENARIO = `\`\`\`scenario
servers: 3
script:
  - 5 ms: time-out S1
  - 100 ms: put x 1 to S1
\`\`\``
const IDLE_SCENARIO = `\`\`\`scenario
initial:
  - {currentTerm: 1, votedFor: S1, isLeader: true}
  - {currentTerm: 1, votedFor: S1}
\`\`\``
const FIRST = '## Start\n> at: 90 ms\n\nS1 leads.'
const LAST = '## Last\n> focus: text\n\n- Done'
const GOAL = `> goal: {down: [S2]}
> allow: [crash S2, time-out]
> solution: [crash S2]

### Stop a follower.

1. A hint.

Two servers are enough. They are a majority.`

/** Presents a lesson at the step that has `step` below its title. */
const present = (step: string, stepNumber = 2) =>
  presentText([SCENARIO, FIRST, `## The giveaway\n${step}`, LAST].join('\n\n'), stepNumber)

async function presentText(steps: string, stepNumber: number): Promise<void> {
  const text = `---\ntitle: Week 3\n---\n\n${steps}\n`
  const id = (await encodeUrlFragment('m', new TextEncoder().encode(text))).slice(1)
  await renderApp(`#/learn/${id}/${stepNumber}`)
  await press('p')
}

const readTitle = () => readTexts('.slide-heading').join()
const isPlaying = () => document.querySelector('[data-animating]') !== null

/** Returns the words of the slide, and what its picture tells a screen reader. */
const readSlide = () => [
  ...readTexts('.slide-words, .slide-position'),
  ...[...document.querySelectorAll('.slide-picture [aria-label]')].map((part) =>
    part.getAttribute('aria-label'),
  ),
]

const ACTIONS = ['Crash the leader', 'Split the network', 'Send a command']

async function expectEitherKeyReturns(): Promise<void> {
  const before = readSlide()
  for (const [i, action] of ACTIONS.entries()) {
    await clickButton(action)
    expect(readSlide()).not.toEqual(before)
    await press(i % 2 === 0 ? '{PageDown}' : '{PageUp}')
    expect(readSlide()).toEqual(before)
  }
}

test.for([
  ['the ring', '> at: 200 ms'],
  ['the logs alone', '> at: 200 ms\n> focus: [logs]\n> omit: [ring]'],
  ['a close-up', '> at: 200 ms\n> focus: [variables]\n> highlight: [commitIndex]'],
  ['a question', '> answer: [S1]\n\n### Who leads?\n\nS1 won the election.'],
  ['a decision', '> at: 100 ms\n> be: S2\n> decide: append\n\n### Do you accept?'],
  ['a goal', GOAL],
])('one press returns from a crash, a cut or a command on a slide with %s', async ([, step = '']) => {
  await present(step)
  await expectEitherKeyReturns()
  if (!step.includes('###')) return
  await press('{PageDown}')
  await playUntil(() => !isPlaying() && screen.queryByRole('button', { name: 'Pause' }) === null)
  await expectEitherKeyReturns()
})

test('an action that has to wait for a leader plays the run, and one press drops it', async () => {
  await present('> at: 95 ms\n\n```scenario\nservers: 3\n```\n\n## No leader\n> at: 1 ms', 3)
  const before = readSlide()
  await clickButton('Crash the leader')
  expect(screen.queryByRole('button', { name: 'Pause' })).not.toBeNull()
  await press('{PageDown}')
  expect(readSlide()).toEqual(before)
  expect(screen.queryByRole('button', { name: 'Crash the leader' })).not.toBeNull()
})

test('a command plays a slide on, but stops at the append if the presenter has paused', async () => {
  await present('> at: 200 ms')
  const findLeaderName = () => server(1).getAttribute('aria-label')
  const before = findLeaderName()
  await clickButton('Send a command')
  expect(screen.queryByRole('button', { name: 'Pause' })).not.toBeNull()
  await press('{PageDown}')
  await clickButton('Play')
  let frameCount = 0
  await playUntil(() => ++frameCount > 20)
  await clickButton('Pause')
  await clickButton('Send a command')
  expect(screen.queryByRole('button', { name: 'Pause' })).toBeNull()
  expect(findLeaderName()).not.toBe(before)
})

test('on a slide, a command and a crash leave the entry on the leader alone', async () => {
  await present('> at: 200 ms')
  await clickButton('Send a command')
  await clickButton('Crash the leader')
  await playUntil(() => document.body.textContent?.includes('has crashed'))
  expect(document.body.textContent).toContain('no other server has it')
})

test('after a slide has played on, one press returns to its open question', async () => {
  await present('> answer: [S1]\n\n### Who leads?\n\nS1 won the election.')
  const before = readSlide()
  await clickButton('Play')
  await playUntil(() => readTitle() !== 'Who leads?')
  await press('{PageDown}')
  expect(readSlide()).toEqual(before)
})

test('a cut takes the ring to show it, in place of a close-up of variables', async () => {
  await present('> at: 200 ms\n> focus: [variables]\n> highlight: [commitIndex]')
  await expect.poll(() => document.querySelector('[data-close-up]')).not.toBeNull()
  await clickButton('Split the network')
  expect(document.querySelector('[data-close-up]')).toBeNull()
})

test('a scene that starts with a leader does not claim to need one', async () => {
  await presentText(`${IDLE_SCENARIO}\n\n## Heartbeats\n> at: 90 ms\n> highlight: [S1]`, 1)
  await clickButton('Play')
  await playUntil(() => !readTitle().startsWith('Heartbeats'))
  expect(readTitle()).toBe(sourceText('statusLeads', { server: 'S1' }))
})

test('heartbeats go on under their slide’s words, also in a copy, until the next slide', async () => {
  const copy = '```include\nlesson: raft-in-45-minutes\nsteps: [heartbeats, failures]\ntitle: Alive\n```'
  const start = vi.spyOn(Run.prototype, 'start')
  await presentText(`${LAST}\n\n${copy}`, 2)
  const run = start.mock.contexts.at(-1) as Run
  const expectHeartbeats = async () => {
    await playUntil(() => run.player.now > millis(400))
    expect([readTitle(), run.state.getState().playing]).toEqual(['Alive', true])
  }
  await expectHeartbeats()
  await clickButton('Crash the leader')
  await press('{PageDown}')
  await expectHeartbeats()
  await press('{PageDown}')
  expect([readTitle(), run.state.getState().playing]).toEqual([
    expect.stringMatching(/^Raft tolerates/),
    false,
  ])
  await press('{PageUp}')
  await expectHeartbeats()
  await press('p')
  expect([run.player.now, run.state.getState().playing]).toEqual([millis(156), false])
})

test('only the presenter’s timeouts are shown as forced', async () => {
  await present('> at: 5.5 ms')
  const isForced = () => document.querySelector('.slide')?.textContent.includes('forced to time out')
  expect(server(1).getAttribute('aria-label')).toMatch(/candidate/i)
  expect(isForced()).toBe(false)
  await click(server(2))
  await clickButton(/Time out|Trigger/)
  await playUntil(isForced)
})

test('a figure stays on its slide and follows a crash, until entries matter', async () => {
  await presentText(`${IDLE_SCENARIO}\n\n## Roles\n> at: 50 ms\n> focus: [roles, terms]\n\n${LAST}`, 1)
  const readFigure = () => document.querySelector('[data-close-up] [role=img]')?.getAttribute('aria-label')
  await expect.poll(readFigure).toContain('Leader: S1')
  await clickButton('Crash the leader')
  await playUntil(() => readFigure()?.includes('crashed: S1') === true)
  await clickButton('Send a command')
  expect(readFigure()).toBeUndefined()
  await press('{PageDown}')
  expect(readFigure()).toContain('Leader: S1')
})

test('the title is never shown on the way to a question, or in place of it', async () => {
  await present(
    '> at: 200 ms\n> answer: [S1]\n\nTime has passed.\n\n### Who leads?\n\nS1 is still the leader.',
    1,
  )
  await press('{PageDown}')
  expect(readTexts('.slide-words')).toEqual(['Time has passed'])
  expect(readTitle()).toBe('Time has passed')
  await playUntil(() => !isPlaying())
  expect(readTitle()).toBe('Who leads?')
  await press('{PageDown}')
  expect(readTitle()).toBe('S1 is still the leader')
})

test('a goal is explained once its solution has played, and offers no hint', async () => {
  await present(GOAL)
  expect(readTexts('.slide-words')).toEqual(['Stop a follower.'])
  expect(screen.queryByText(/Hint|Reset/)).toBeNull()
  await press('{PageDown}')
  await playUntil(() => !isPlaying())
  expect(readTitle()).toBe('Two servers are enough')
  expect(queryServer(2, 'crashed')).not.toBeNull()
})

test('an allowed move is an attempt at the goal, which the clicker takes back unless it succeeds', async () => {
  await present(GOAL)
  const before = readSlide()
  await click(server(3))
  await clickButton(/time.? ?out/i)
  expect(queryServer(3, 'candidate')).not.toBeNull()
  expect(readTitle()).toBe('Stop a follower.')
  await press('{PageDown}')
  expect(readSlide()).toEqual(before)
  await clickButton('Moves')
  await click(await screen.findByRole('menuitem', { name: 'Crash S2' }))
  await playUntil(() => readTitle() === 'Two servers are enough')
  await press('{PageDown}')
  expect(readTitle()).toBe('Last')
})

test.for(['{Escape}', '{PageDown}', '{PageUp}'])(
  '%s returns from a comparison to the slide that was still playing, as the speaker window predicts',
  async (key) => {
    await present('> at: 200 ms', 1)
    const run = getActiveViewRun() ?? expect.unreachable()
    await press('{PageDown}')
    act(() => executeUiCommand(run, 'whatIf.start'))
    await settled()
    expect(getUpcomingSlide(run)).toEqual({ index: 1, kind: 'step' })
    await press(key)
    expect([readTitle(), run.player.now]).toEqual(['The giveaway', millis(200)])
    await press('{PageDown}')
    expect(readTitle()).toBe('Last')
  },
)

test('after one Escape too many in a detour, Present goes on at the same slide', async () => {
  await present('> at: 200 ms')
  const run = getActiveViewRun() ?? expect.unreachable()
  act(() => visitLesson(run, getDemonstrationId('vote-twice')))
  await settled()
  expect(readTitle()).toMatch(/^The bug/)
  await press('{Escape}{Escape}')
  expect(readTitle()).toBe('')
  await clickButton(/^Present/)
  expect(readTitle()).toBe('The giveaway')
})

test('a citation on a slide opens no other tab', async () => {
  await present('> at: 200 ms')
  await press('y')
  expect(readTexts('.why').join()).toContain('§')
  expect(document.querySelector('[target=_blank]')).toBeNull()
})

test('a comparison is headed by its question and then by its explanation', async () => {
  await present(
    '> whatIf: crash S1\n> until: 600 ms\n\n### What if S1 crashes?\n\nAnother server takes over.',
  )
  await press('{PageDown}')
  expect(readTexts('h1')).toEqual(['What if S1 crashes?'])
  await press('{PageDown}')
  expect(readTexts('h1')).toEqual(['Another server takes over'])
  await press('{PageDown}')
  expect(readTitle()).toBe('Last')
})

test('a command brings the logs to a question’s comparison', async () => {
  await present('> whatIf: crash S2\n> until: 600 ms\n\n### What if S2 crashes?\n\nNothing changes.')
  await press('{PageDown}')
  expect(document.querySelectorAll('.what-if .logs')).toHaveLength(0)
  await clickButton('Send a command')
  await playUntil(() => document.querySelectorAll('.what-if .logs').length === 2)
})

test.for([
  ['the logs alone', '> at: 200 ms\n> focus: [logs]\n> omit: [ring, terms]'],
  ['a close-up', '> at: 200 ms\n> focus: [variables]'],
  ['a figure', '> at: 200 ms\n> focus: [roles]'],
  ['a decision', '> at: 100 ms\n> be: S2\n> decide: append\n> omit: [terms]\n\n### Do you accept?'],
  ['the ring alone', '> at: 200 ms\n> omit: [terms]'],
])('an action brings the ring and the logs to a slide with %s', async ([, step = '']) => {
  await present(step)
  const countPanes = () =>
    document.querySelectorAll('.step-picture:not([data-omits]) :is(.ring-pane, .logs)').length
  for (const action of ['Send a command', 'Crash the leader']) {
    await clickButton(action)
    expect(countPanes()).toBe(2)
    await press('{PageDown}')
    expect(countPanes()).toBe(0)
  }
})

describe('a clicker', () => {
  const QUESTION = '> answer: [S1]\n\n### Who leads?\n\nS1 won the election.'

  test.for([
    ['a question', QUESTION],
    ['who can win', '> ask: winners\n\n### Who can win?'],
    ['a decision', '> at: 100 ms\n> be: S2\n> decide: append\n\n### Do you accept?'],
    ['a goal', GOAL],
  ])('goes back through the answer to %s', async ([, step = '']) => {
    await present(step)
    const question = readSlide()
    await press('{PageDown}')
    await playUntil(() => !isPlaying() && screen.queryByRole('button', { name: 'Pause' }) === null)
    const answer = readSlide()
    expect(answer).not.toEqual(question)
    await press('{ArrowDown}')
    expect(readTitle()).toBe('Last')
    await press('{PageUp}')
    expect(readSlide()).toEqual(answer)
    await press('{ArrowUp}')
    expect(readSlide()).toEqual(question)
    await press('{PageUp}')
    expect(readTitle()).toBe('Start')
  })

  test('does not give away the answer to a question that was skipped', async () => {
    await present(QUESTION, 3)
    await press('{PageUp}')
    expect(readTitle()).toBe('Who leads?')
  })

  async function type(...events: KeyboardEventInit[]): Promise<void> {
    for (const event of events) fireEvent.keyDown(document.body, event)
    await settled()
  }

  test('blanks the screen and jumps to a step under a French or Russian layout', async () => {
    await present('> at: 200 ms')
    const shift = { key: 'Shift', shiftKey: true }
    const frenchPeriod = [shift, { key: '.', code: 'Comma', shiftKey: true }]
    for (const keys of [[{ key: 'и', code: 'KeyB' }], [{ key: ':', code: 'Period' }], frenchPeriod]) {
      await type(...keys)
      expect(document.querySelector('.presentation-blank')).not.toBeNull()
      await type(...keys)
      expect(document.querySelector('.presentation-blank')).toBeNull()
    }
    await type({ key: '"', code: 'Digit3' }, { key: 'Enter' })
    expect(readTitle()).toBe('Last')
    await type({ key: '&', code: 'Digit1' }, shift, { key: '2', code: 'Digit2', shiftKey: true })
    expect(readTexts('.presentation-typed b')).toEqual(['12'])
  })
})

test('a digit names a server while a tool waits for one, and a slide afterward', async () => {
  await present('> at: 200 ms')
  await press('x')
  await press('2')
  expect(server(2).getAttribute('aria-label')).toMatch(/crashed/)
  await press('3')
  expect(readTexts('.presentation-typed b')).toEqual(['3'])
})

test('a slide goes on playing after its QR code', async () => {
  await present('> at: 200 ms', 1)
  for (const key of ['{PageDown}', 'q']) await press(key)
  expect(document.querySelector('.qr-dialog')).not.toBeNull()
  await press('{PageDown}')
  expect(isPlaying()).toBe(true)
  await playUntil(() => !isPlaying())
  expect(readTitle()).toBe('The giveaway')
})

describe('a saved lesson', () => {
  const ASKED = '## Asked\n> answer: [S1]\n\n### Who leads?\n\nS1 won the election.'
  const INSERTED = '## Inserted\n> focus: text\n\n- New'
  const write = (...steps: string[]) => `---\ntitle: Week 3\n---\n\n${[SCENARIO, ...steps].join('\n\n')}\n`

  async function edit(id: string, text: string): Promise<void> {
    act(() => updateLesson(id, text))
    await settled()
  }

  test('keeps its ID in the address, and reopens at the same slide', async () => {
    const id = addLesson(write(FIRST, LAST))
    await renderApp(`#/learn/${id}`)
    await press('p')
    expect(location.hash).toBe(`#/learn/${id}/start`)
    await renderApp(location.hash)
    expect(readTitle()).toBe('Start')
    await press('{PageUp}')
    await renderApp(location.hash)
    expect(readTexts('h1')).toEqual(['Week 3'])
    expect(readTexts('.slide-heading')).toEqual([])
    await renderApp(`#/learn/${id}/2`)
    const address = location.hash
    await renderApp('#/teach')
    await edit(id, write(FIRST, INSERTED, LAST))
    await renderApp(address)
    expect(readTitle()).toBe('Last')
  })

  test('follows edits without leaving its slide, or hiding the answer on it', async () => {
    const id = addLesson(write(FIRST, ASKED, LAST))
    await renderApp(`#/learn/${id}/asked`)
    await press('p{PageDown}')
    const readPosition = () => readTexts('.presentation-position').join()
    await edit(id, write(INSERTED, FIRST, ASKED, LAST))
    await expect.poll(readPosition).toContain('3 / 4')
    expect(readTitle()).toBe('S1 won the election')
    await edit(id, write(INSERTED, FIRST, LAST))
    await expect.poll(readTitle).toBe('Last')
    expect(location.hash).toBe(`#/learn/${id}/last`)
  })

  test('holds an edit back while the presenter tries something out', async () => {
    const id = addLesson(write(FIRST, LAST))
    await renderApp(`#/learn/${id}/start`)
    await press('p')
    await clickButton('Crash the leader')
    await edit(id, write(FIRST.replace('S1 leads.', 'S1 is in charge.'), LAST))
    expect(queryServer(1, 'crashed')).not.toBeNull()
    await press('{PageDown}')
    await expect.poll(() => readTexts('.slide-words').join()).toContain('S1 is in charge.')
  })
})

test('the sides of a partition do not say which is the majority until the question is answered', async () => {
  await renderApp('#/learn/raft-in-45-minutes/minority')
  await press('p')
  expect(readTexts('.partition-side').sort()).toEqual(['2 servers', '3 servers'])
  expect(readSlide().join()).not.toMatch(/m(aj|in)ority/i)
  await press('{PageDown}')
  expect(readSlide()).toEqual(
    expect.arrayContaining(['S1, S2. Minority: 2 of 5', 'S3, S4, S5. Majority: 3 of 5']),
  )
})

test('each server of the majority that stores the entry gets a copy of it', async () => {
  await renderApp('#/learn/raft-in-45-minutes/figure-9')
  await press('p')
  expect(readTexts('.majority-entry')).toEqual(['x←2'])
  await press('{PageDown}')
  expect(readTexts('.majority-entry')).toEqual(['x←2', 'x←2', 'x←2'])
})
