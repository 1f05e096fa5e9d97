// @vitest-environment jsdom
// @module-tag slow
// Slides in the whole app, with a clicker, which sends PageDown and PageUp.

import { screen } from '@testing-library/react'
import { expect, test, vi } from 'vitest'
import { millis } from '#core/base/ids.ts'
import { encodeUrlFragment } from '#core/scenario/encoding/url-fragment.ts'
import { Run } from '#engine/client/run/run.ts'
import { sourceText } from '#tooling/testing/source-text.ts'
import { clickButton, queryServer, server } from './testing/controls.ts'
import { click, playUntil, press, renderApp } from './testing/render-app.tsx'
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
  const findLeaderName = () => screen.getByRole('button', { name: /^S1,/ }).getAttribute('aria-label')
  const before = findLeaderName()
  await clickButton('Send a command')
  expect(screen.queryByRole('button', { name: 'Pause' })).not.toBeNull()
  expect(findLeaderName()).toBe(before)
  await press('{PageDown}')
  await clickButton('Play')
  let frameCount = 0
  await playUntil(() => ++frameCount > 20)
  await clickButton('Pause')
  await clickButton('Send a command')
  expect(screen.queryByRole('button', { name: 'Pause' })).toBeNull()
  expect(findLeaderName()).not.toBe(before)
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

test('a figure stays on its slide and follows a crash', async () => {
  await present('> at: 200 ms\n> focus: [roles, terms]')
  const readFigure = () => document.querySelector('[data-close-up] [role=img]')?.getAttribute('aria-label')
  await expect.poll(readFigure).toContain('Leader: S1')
  await clickButton('Crash the leader')
  await playUntil(() => readFigure()?.includes('crashed: S1') === true)
  await press('{PageDown}')
  expect(readFigure()).toContain('Leader: S1')
})

test('the title is never shown on the way to a question, or in place of it', async () => {
  await present(
    '> at: 200 ms\n> answer: [S1]\n\nTime has passed.\n\n### Who leads?\n\nS1 is still the leader.',
    1,
  )
  await press('{PageDown}')
  expect(readTexts('.slide-words')).toEqual(['Time has passed.'])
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
