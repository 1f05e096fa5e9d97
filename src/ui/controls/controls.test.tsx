// Operates the ring, the action bar and the playback bar together, by pointer and by keyboard.

import { act, fireEvent, render, screen } from '@testing-library/react'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { runAnimationFrame } from '#app/testing/browser-stubs.ts'
import {
  button,
  choose,
  click,
  firePointer,
  isDisabled,
  isPlaying,
  listInterventions,
  playFor,
  playUntilPaused,
  press,
  readTimeMs,
  readToast,
  renderControls,
  seekSlider,
  setReducedMotion,
  wait,
} from '#app/testing/render-controls.tsx'
import { millis } from '#core/base/ids.ts'
import { FRESH_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import { HOLD_DELAY } from '#core/simulation/cluster/message-progress.ts'
import { scriptItemAt } from '#core/simulation/testing/observed-run.ts'
import { sourceText } from '#dev/testing/source-text.ts'
import type { Run } from '#engine/client/run/run.ts'
import { preferencesStore } from '#services/ui-state/preferences.ts'
import { openDialog } from '#services/ui-state/ui-store.ts'
import { ignoreStraySecondTaps } from '../components/double-tap.ts'
import { DebuggerOpenContext } from '../components/hooks/debugger-context.ts'
import { RunContext, useRunState } from '../components/hooks/run-context.ts'
import { useFocusRecovery } from '../components/keyboard/focus.ts'
import { useGlobalShortcuts, useKeyboardCommands } from '../components/keyboard/use-keyboard-commands.ts'
import { timelineCamera } from '../debugger/timeline/camera.ts'
import { attachTimelineGestures } from '../debugger/timeline/gestures.ts'
import { Timeline } from '../debugger/timeline/Timeline.tsx'
import { TimelineCanvas } from '../debugger/timeline/timeline-canvas.ts'
import { VariablesTable } from '../debugger/variables/VariablesTable.tsx'
import { RingPane } from '../pictures/ring/RingPane.tsx'
import { ActionBar } from './actions/ActionBar.tsx'
import { EditableArrival } from './editing/EditableArrival.tsx'
import { PlaybackBar } from './playback/PlaybackBar.tsx'
import { SINGLE_EVENT_BINDINGS } from './playback/step-commands.ts'
// Loaded on demand in the app. Here, that would count as the time of the first test that opens a menu or a tool.
import '../components/menu/MenuPopup.tsx'
import './actions/MembershipControls.tsx'
import './actions/ToolControls.tsx'

function Controls({ hasRing = false, hasDebugger = false }) {
  useKeyboardCommands({ bindings: hasDebugger ? SINGLE_EVENT_BINDINGS : [] })
  return (
    <DebuggerOpenContext value={hasDebugger}>
      {hasRing && <RingPane />}
      <ActionBar />
      <PlaybackBar hasClock={hasDebugger} />
    </DebuggerOpenContext>
  )
}

function ControlsThatTrackFocus() {
  useFocusRecovery()
  return <Controls />
}

function ControlsWithGlobalShortcuts() {
  useGlobalShortcuts()
  return <ControlsThatTrackFocus />
}

/** Renders the two bars for a fresh cluster that is paused at `ms`. S3 leads from 183 ms on. */
const renderBars = (ms: number, changes?: Partial<Scenario>) => renderControls(<Controls />, ms, changes)
const renderDebugger = (ms: number, changes?: Partial<Scenario>) =>
  renderControls(<Controls hasDebugger />, ms, changes)
const renderRing = (ms: number, changes?: Partial<Scenario>) =>
  renderControls(<Controls hasRing />, ms, changes)

/** S1 asks for votes at 1 ms. The requests arrive at 11 ms, and the votes at 21 ms. */
const ELECTION = {
  servers: 3,
  settings: { ...FRESH_SCENARIO.settings, latencyMin: millis(10), latencyMax: millis(10) },
  script: [scriptItemAt(1, { kind: 'TimeOut', server: 1 })],
}
/** A client then sends a write at 100 ms, which is committed at 130 ms. */
const ELECTION_AND_WRITE = {
  ...ELECTION,
  script: [
    ...ELECTION.script,
    scriptItemAt(100, { kind: 'Command', server: 1, command: { kind: 'Put', key: 'x', value: '1' } }),
  ],
}
/** When the requests of `ELECTION` are halfway. */
const IN_FLIGHT_MS = 6

const query = (selector: string) => document.querySelector(selector) ?? expect.unreachable(selector)
const server = (id: number) => query(`[role=button][aria-label^="S${id},"]`)
const getFrame = (run: Run) => run.state.getState().frame ?? expect.unreachable()
const countEvents = (run: Run) => getFrame(run).eventCount
const hasMenu = () => document.querySelector('[role=menu]') !== null
const listMenuItems = () => [...document.querySelectorAll('[role=menuitem]')].map((item) => item.textContent)
/** Returns the name of the row that the action bar shows, which is "Actions" if nothing is selected. */
const readActionRow = () => document.querySelector('.action-bar [role=toolbar]')?.ariaLabel

/** Returns the viewport coordinates of a point in the ring's drawing. */
function toViewport(x: number, y: number) {
  const { left, top } = query('.ring-pane').getBoundingClientRect()
  return { clientX: left + x, clientY: top + y }
}

function locateMessage() {
  const transform = query('.ring-message').getAttribute('transform') ?? ''
  const [x = 0, y = 0] = transform.match(/[\d.]+/g)?.map(Number) ?? []
  return toViewport(x + 5, y + 5)
}

/** Returns the middle of the link between S1 and S2. */
function locateLink() {
  const read = (name: string) => Number(query('line.link').getAttribute(name))
  return toViewport((read('x1') + read('x2')) / 2, (read('y1') + read('y2')) / 2)
}

async function clickRingAt(at: MouseEventInit): Promise<void> {
  firePointer(query('.ring-svg'), 'down', at)
  firePointer(query('.ring-svg'), 'up', at)
  await click(query('.ring-svg'), at)
}

/** Returns whether the browser would show its own menu. */
async function rightClick(element: Element, at: MouseEventInit = {}): Promise<boolean> {
  firePointer(element, 'down', { ...at, button: 2 })
  const showsBrowserMenu = fireEvent.contextMenu(element, at)
  await wait()
  return showsBrowserMenu
}

/** Replaces the text of the focused field, and presses a key. */
function type(value: string, key = 'Enter'): Promise<void> {
  fireEvent.change(document.activeElement ?? expect.unreachable(), { target: { value } })
  return press(key)
}

async function pressMenuKey(): Promise<void> {
  await press('ContextMenu')
  fireEvent.contextMenu(document.activeElement ?? document.body)
  await wait()
}

/** Starts to record the listeners of `target`. Returns a function that lists the event types of those that remain. */
function trackListeners(target: EventTarget): () => string[] {
  const add = vi.spyOn(target, 'addEventListener')
  const remove = vi.spyOn(target, 'removeEventListener')
  onTestFinished(() => {
    add.mockRestore()
    remove.mockRestore()
  })
  const captures = (options?: boolean | EventListenerOptions) =>
    typeof options === 'object' ? options.capture === true : options === true
  return () =>
    add.mock.calls.flatMap(([type, listener, options]) => {
      const isAborted = typeof options === 'object' && options.signal?.aborted === true
      const isRemoved = remove.mock.calls.some(
        (call) => call[0] === type && call[1] === listener && captures(call[2]) === captures(options),
      )
      return isAborted || isRemoved ? [] : [type]
    })
}

describe('a press on a server', () => {
  const FINGER = { pointerType: 'touch' }

  test('opens its menu when a finger lifts after half a second, and clicks nothing', async () => {
    await renderRing(10, { servers: 3 })
    firePointer(server(2), 'down', FINGER)
    firePointer(server(2), 'move', { ...FINGER, clientX: 5 })
    await wait(550)
    expect(hasMenu(), 'it could still become a drag').toBe(false)
    firePointer(server(2), 'up', FINGER)
    await wait()
    expect([hasMenu(), readActionRow()]).toEqual([true, 'S2'])
    const wouldClick = fireEvent.touchEnd(server(2))
    expect(wouldClick).toBe(false)
  })

  test.for([
    ['is a tap', FINGER, 'up', {}],
    ['turns into a scroll', FINGER, 'cancel', {}],
    ['drifts away', FINGER, 'move', { clientX: 30 }],
    ['is of a second finger', { ...FINGER, isPrimary: false }, 'move', {}],
    ['is of the mouse', {}, 'move', {}],
  ] as const)('opens no menu if it %s', async ([, pointer, phase, at]) => {
    await renderRing(10, { servers: 3 })
    firePointer(server(2), 'down', pointer)
    await wait(100)
    firePointer(server(2), phase, { ...pointer, ...at })
    await wait(1000)
    firePointer(server(2), 'up', pointer)
    await wait()
    expect([hasMenu(), readActionRow()]).toEqual([false, 'Actions'])
  })
})

describe('the context menu', { tags: 'slow' }, () => {
  test('of a server acts on that server, lets the run play on, and ends the selection', async () => {
    const run = await renderRing(10, { servers: 3 })
    await press('Space')
    expect(await rightClick(server(2))).toBe(false)
    expect([readActionRow(), isPlaying()]).toEqual(['S2', true])
    await choose('Crash')
    expect(listInterventions(run)).toEqual([{ kind: 'Crash', server: 2 }])
    expect([hasMenu(), readActionRow()]).toEqual([false, 'Actions'])
  })

  test('of a message freezes time until an item is chosen', async () => {
    const run = await renderRing(IN_FLIGHT_MS, { ...ELECTION, servers: 2 })
    // A pointer would already pause as it goes down, so only the keyboard shows what the menu does.
    await press('n', 'Space')
    expect(isPlaying()).toBe(true)
    await pressMenuKey()
    expect([hasMenu(), run.state.getState().isFrozen]).toEqual([true, true])
    await choose('Hold')
    expect(listInterventions(run)[1]).toMatchObject({ kind: 'Delay', by: HOLD_DELAY, message: { to: 2 } })
    expect([isPlaying(), run.state.getState().isFrozen]).toEqual([true, false])
  })

  test('of a link offers the states that the link is not in', async () => {
    const run = await renderRing(10, { servers: 3 })
    await rightClick(query('.ring-svg'), locateLink())
    expect(listMenuItems()).toEqual(['Cut both', 'Cut S1→S2', 'Cut S2→S1'])
    await choose('Cut S2→S1')
    expect(getFrame(run).cuts).toEqual([[2, 1]])
  })

  test('is the browser’s own on the background', async () => {
    await renderRing(10, { servers: 3 })
    expect([await rightClick(query('.ring-svg'), toViewport(1, 1)), hasMenu()]).toEqual([true, false])
  })

  test('is the browser’s own in a lesson, which allows no edits', async () => {
    await renderControls(<RingPane isLesson />, 10, { servers: 3 })
    expect([await rightClick(server(1)), hasMenu()]).toEqual([true, false])
  })

  test.for([
    ['focused', 'S3', [() => press('2'), () => (server(3) as HTMLElement).focus()]],
    ['selected', 'S2', [() => (server(3) as HTMLElement).focus(), () => press('2')]],
  ] as const)('opens by its key for the server that was %s last', async ([, name, moves]) => {
    await renderRing(10, { servers: 3 })
    for (const move of moves) await move()
    await pressMenuKey()
    expect([hasMenu(), readActionRow()]).toEqual([true, name])
  })
})

describe('on the ring', () => {
  test('a click or Enter selects a server, and a second one or the background deselects it', async () => {
    await renderRing(10, { servers: 3 })
    await click(server(2))
    expect([readActionRow(), server(2).ariaPressed]).toEqual(['S2', 'true'])
    await click(server(2))
    expect(readActionRow()).toBe('Actions')
    fireEvent.keyDown(server(3), { key: 'Enter' })
    expect(readActionRow()).toBe('S3')
    await clickRingAt(toViewport(1, 1))
    expect(readActionRow()).toBe('Actions')
  })

  test.for([
    ['a playing run plays on', ['Space'], true],
    ['a paused run stays paused', [], false],
    ['a run that was playing a step stays paused', ['ArrowRight'], false],
  ] as const)('a click holds a message, and after Drop %s', async ([, keys, playsOn]) => {
    const run = await renderRing(IN_FLIGHT_MS, ELECTION)
    await press(...keys)
    await clickRingAt(locateMessage())
    expect([readActionRow(), isPlaying()]).toEqual(['Message', false])
    await click('Drop')
    expect(getFrame(run).inFlightMessages).toHaveLength(1)
    expect([readActionRow(), isPlaying()]).toEqual(['Actions', playsOn])
  })

  test.for([
    ['a moment ago catches it', 0, 'Message'],
    ['a second ago selects the link', 1000, expect.stringMatching(/link/i)],
  ] as const)('a click where a message was %s', async ([, delayMs, row]) => {
    const run = await renderRing(IN_FLIGHT_MS, { ...ELECTION, servers: 2 })
    const spot = locateLink()
    void run.player.seek({ kind: 'time', at: millis(10) })
    await wait(delayMs)
    await clickRingAt(spot)
    expect(readActionRow()).toEqual(row)
  })

  test('playback slows down while the pointer is on a message', async () => {
    await renderRing(3, ELECTION)
    await press('Space')
    const measureProgressMs = async () => {
      const startMs = readTimeMs()
      await playFor(300)
      return readTimeMs() - startMs
    }
    firePointer(query('.ring-svg'), 'move', { ...locateMessage(), buttons: 0 })
    const slowMs = await measureProgressMs()
    fireEvent.pointerLeave(query('.ring-pane'))
    expect(await measureProgressMs()).toBeGreaterThan(2 * slowMs)
  })

  test('a click selects a link, whose buttons cut and restore it', async () => {
    const run = await renderRing(10, { servers: 3 })
    await clickRingAt(locateLink())
    expect(isDisabled('Restore')).toBe(true)
    await click('Cut S1→S2')
    expect([getFrame(run).cuts, button('Cut S1→S2').ariaPressed]).toEqual([[[1, 2]], 'true'])
    await click('Cut both')
    expect(getFrame(run).cuts).toHaveLength(2)
    await click('Restore')
    expect(getFrame(run).cuts).toEqual([])
  })

  test('the pointer names the message or link under it', async () => {
    await renderRing(IN_FLIGHT_MS, { ...ELECTION, servers: 2 })
    const readTooltipAt = (at: MouseEventInit) => {
      firePointer(query('.ring-svg'), 'move', { ...at, buttons: 0 })
      return query('.ring-pane').getAttribute('title')
    }
    expect(readTooltipAt(locateMessage())).toMatch(/RequestVote.*S1.*S2/)
    expect(readTooltipAt(toViewport(1, 1))).toBe('')
    await press('n', 'Delete')
    expect(readTooltipAt(locateLink())).toMatch(/link.*S1.*S2/i)
  })

  test('the partition tool moves each clicked server to the next side', async () => {
    const run = await renderRing(10, { servers: 3 })
    await press('c')
    expect(isDisabled('Partition')).toBe(true)
    for (const id of [2, 3, 3]) await click(server(id))
    expect(query('.action-bar').textContent).toContain('S1 | S2 | S3')
    await click(server(3))
    await click('Partition')
    expect(listInterventions(run)).toEqual([{ kind: 'Partition', groups: [[1, 3], [2]] }])
    expect(readActionRow()).toBe('Actions')
  })
})

describe('the action bar', () => {
  test.for([
    ['Crash S2', 'Restart S2', ['Crash', 'Restart']],
    ['Isolate S2', 'Heal all links', ['Isolate', 'Heal']],
  ] as const)('turns %s into %s', async ([first, second, kinds]) => {
    const run = await renderBars(10)
    await press('2')
    await click(first)
    await click(second)
    expect(listInterventions(run)).toMatchObject([{ kind: kinds[0], server: 2 }, { kind: kinds[1] }])
  })

  test('pauses and resumes a server from its menu', async () => {
    const run = await renderBars(10)
    await press('2')
    for (const label of ['Pause', 'Resume']) {
      await click('More for S2')
      await choose(label)
    }
    expect(listInterventions(run)).toEqual(['Pause', 'Resume'].map((kind) => ({ kind, server: 2 })))
  })

  test('offers one way to heal, whether the selected server is the isolated one or not', async () => {
    await renderBars(10)
    const listHealButtons = () =>
      screen.getAllByRole('button', { name: /^Heal/ }).map(({ ariaLabel }) => ariaLabel)
    await press('2', 'i')
    expect(listHealButtons()).toEqual(['Heal all links'])
    await press('3')
    expect(listHealButtons()).toEqual(['Heal the network'])
  })

  test('says why a server that is down cannot be paused or time out', async () => {
    const run = await renderBars(10)
    await press('2', 'x')
    await click('Time out S2')
    expect([readToast(), listInterventions(run).length]).toEqual(['S2 is down.', 1])
    await click('More for S2')
    expect(screen.getByRole('menuitem', { name: /^Pause.*S2 is down/ }).ariaDisabled).toBe('true')
  })

  test.for([
    [['Send heartbeats now'], { kind: 'Heartbeat', server: 1 }],
    [['Cut or restore links', 'S2 → S1'], { kind: 'Cut', from: 2, to: 1 }],
    [
      ['Disk and clock', 'Stall the disk for', '2 s'],
      { kind: 'StallDisk', server: 1, duration: millis(2000) },
    ],
    [
      ['Outside Raft’s assumptions', 'Restart without its vote'],
      { kind: 'RestartWithout', server: 1, loses: 'vote' },
    ],
  ] as const)('applies %j from the menu of the selected server', async ([labels, intervention]) => {
    const run = await renderBars(50, ELECTION)
    await press('1')
    await click('More for S1')
    await choose(...labels)
    expect(listInterventions(run).slice(1)).toEqual([intervention])
  })

  test.for([
    ['Duplicate', [2, 2, 3]],
    ['Deliver', [1, 3]],
    ['Drop others', [2]],
  ] as const)('applies %s to the selected message', async ([label, recipients]) => {
    const run = await renderBars(IN_FLIGHT_MS, ELECTION)
    await press('n')
    await click(label)
    expect(
      getFrame(run)
        .inFlightMessages.map(({ message }) => message.to)
        .sort(),
    ).toEqual(recipients)
  })

  test('ignores the second click of a double-click if another button has moved under it', async () => {
    onTestFinished(ignoreStraySecondTaps())
    const run = await renderBars(300)
    await press('2')
    await click('Deselect')
    await click('Send a command', { detail: 2 })
    expect(listInterventions(run)).toEqual([])
    await click('Send a command', { detail: 3 })
    expect(listInterventions(run)[0]?.kind).toBe('Command')
  })

  test('takes a double-click on Crash the leader for one click', async () => {
    await renderBars(10)
    await click('Crash the leader')
    await click(/^Waiting/, { detail: 2 })
    expect(query('.action-bar').textContent).toContain('Waiting')
  })

  test.for([
    ['another click', () => click(/^Waiting/)],
    ['Escape', () => press('Escape')],
  ] as const)('cancels a waiting action at %s', async ([, cancel]) => {
    await renderBars(10)
    await click('Split the network')
    expect(query('.action-bar').textContent).toContain('Waiting')
    await cancel()
    expect(query('.action-bar').textContent).toContain('Split the network')
  })

  test('restarts the chosen one of several crashed servers', async () => {
    const run = await renderBars(10, {
      script: [1, 2].map((id) => scriptItemAt(id, { kind: 'Crash', server: id })),
    })
    await click('Restart')
    await choose('Restart S2')
    expect(listInterventions(run).slice(2)).toEqual([{ kind: 'Restart', server: 2 }])
  })

  test('asks the leader to remove a server whose box the members tool has cleared', async () => {
    const run = await renderBars(300, ELECTION_AND_WRITE)
    await press('m')
    await wait()
    expect(isDisabled('Change')).toBe(true)
    await click(screen.getByRole('checkbox', { name: 'S3' }))
    await click('Change')
    expect(listInterventions(run)).toContainEqual(expect.objectContaining({ add: [], remove: [3] }))
  })

  test('cuts the power with the crash tool, and then restarts all servers', async () => {
    const run = await renderBars(10, { servers: 2 })
    const listStates = () => getFrame(run).servers.map(({ state }) => state)
    await press('x')
    await click('Power cut')
    expect(listStates()).toEqual(['down', 'down'])
    await click('Restart all')
    expect(listStates()).toEqual(['up', 'up'])
    await click('Close the tool')
    expect(readActionRow()).toBe('Actions')
  })
})

describe('shortcuts', () => {
  test.for([
    [['2', 'x'], [{ kind: 'Crash', server: 2 }]],
    [
      ['x', '2', '2'],
      [
        { kind: 'Crash', server: 2 },
        { kind: 'Restart', server: 2 },
      ],
    ],
    [['2', 't'], [{ kind: 'TimeOut', server: 2 }]],
    [['t', '4'], [{ kind: 'TimeOut', server: 4 }]],
    [
      ['2', 'i', 'h'],
      [{ kind: 'Isolate', server: 2 }, { kind: 'Heal' }],
    ],
    [['x', 'x', '2'], []],
    [['x', 'v', '2'], []],
    [['5', '6', 'x'], [{ kind: 'Crash', server: 5 }]],
    [['2', 'Control+x', 'Alt+x'], []],
  ] as const)('%j adds the interventions %j', async ([keys, interventions]) => {
    const run = await renderBars(10)
    await press(...keys)
    expect(listInterventions(run)).toEqual(interventions)
  })

  test('I asks for a server if none is selected', async () => {
    await renderBars(10)
    await press('i')
    expect(readToast()).toBe(sourceText('selectServerFirst'))
  })

  test('Escape closes the tool first, and then clears the selection', async () => {
    await renderBars(10)
    await press('2', 'c', 'Escape')
    expect(readActionRow()).toBe('S2')
    await press('Escape')
    expect(readActionRow()).toBe('Actions')
  })

  test('N pauses and goes around the messages in flight, and Delete drops one and plays on', async () => {
    const run = await renderBars(IN_FLIGHT_MS, ELECTION)
    await press('Space')
    for (const route of [/S1.*S2/, /S1.*S3/, /S1.*S2/]) {
      await press('n')
      expect(query('.action-bar').textContent).toMatch(route)
    }
    expect(isPlaying()).toBe(false)
    await press('Delete')
    expect(listInterventions(run)[1]).toMatchObject({ kind: 'Drop', message: { from: 1, to: 2 } })
    expect([readActionRow(), isPlaying()]).toEqual(['Actions', true])
  })

  test('a step after N ends the wait, so that the next edit leaves the run paused', async () => {
    const run = await renderBars(IN_FLIGHT_MS, ELECTION)
    await press('Space', 'n', 'ArrowLeft', '2', 'x')
    expect([listInterventions(run).at(-1)?.kind, isPlaying()]).toEqual(['Crash', false])
  })

  test('Enter opens a field for a command to the selected server, in which keys are not shortcuts', async () => {
    const run = await renderBars(10)
    await press('2', 'Enter')
    const field = query('.action-bar input')
    expect(document.activeElement).toBe(field)
    await press('x', 'Space')
    expect([listInterventions(run), isPlaying()]).toEqual([[], false])
    fireEvent.change(field, { target: { value: 'x=7' } })
    await click('Send to S2')
    expect(listInterventions(run)).toMatchObject([{ kind: 'Command', server: 2, command: { value: '7' } }])
  })

  test.for([
    ['Send to S2', 'a follower', 50, ['2'], 2],
    ['Send to S1', 'the leader', 50, ['1'], 1],
    ['Send to the leader', 'nothing', 50, [], 1],
    ['Send to any server', 'nothing', IN_FLIGHT_MS, [], null],
  ] as const)(
    'a typed command goes where “%s” says, with %s selected',
    async ([label, , ms, keys, recipient]) => {
      const run = await renderBars(ms, ELECTION)
      await press(...keys, 'Enter')
      fireEvent.change(query('.action-bar input'), { target: { value: 'x=7' } })
      await click(label)
      const commands = listInterventions(run).filter(({ kind }) => kind === 'Command')
      expect(commands).toMatchObject([{ server: recipient }])
    },
  )

  test('unmounting removes every listener that mounting added to the window and the document', async () => {
    // React adds a permanent listener of its own in the first render, so the tracking starts after that.
    const run = await renderControls(null, 10)
    const trackers = [window, document].map(trackListeners)
    const listListeners = () => trackers.flatMap((list) => list())
    const { unmount } = render(
      <RunContext value={run}>
        <ControlsWithGlobalShortcuts />
      </RunContext>,
    )
    expect(listListeners()).toEqual(expect.arrayContaining(['keydown', 'focusin']))
    unmount()
    // The frame loop has one such listener for the life of the page. Adding it again has no effect.
    expect(listListeners().filter((type) => type !== 'visibilitychange')).toEqual([])
  })

  test('Space is left to a button that has the keyboard’s focus', async () => {
    await renderBars(10)
    button('Send a command').focus()
    await press('Space')
    expect(isPlaying()).toBe(false)
  })

  test('Space still plays after a click has focused a button', async () => {
    await renderControls(<ControlsThatTrackFocus />, 10)
    const clicked = button('Send a command')
    // jsdom does not know that focus from a click is not `:focus-visible`.
    const matches = clicked.matches.bind(clicked)
    Object.assign(clicked, {
      matches: (selector: string) => selector !== ':focus-visible' && matches(selector),
    })
    clicked.focus()
    await press('Space')
    expect(isPlaying()).toBe(true)
  })

  test('a shortcut keeps the key from the browser, and other keys reach it', async () => {
    await renderBars(10)
    const reachesBrowser = (key: string) => fireEvent.keyDown(document.body, { key })
    expect([reachesBrowser(' '), reachesBrowser('q')]).toEqual([false, true])
  })

  test('none works behind a modal dialog', async () => {
    await renderBars(10)
    act(() => openDialog('help'))
    await press('Space', '2')
    expect([isPlaying(), readActionRow()]).toEqual([false, 'Actions'])
  })

  test('with single-key shortcuts turned off, digits do nothing and Space still plays', async () => {
    await renderBars(10)
    act(() => preferencesStore.setState({ singleKeys: false }))
    await press('Space', '2')
    expect([isPlaying(), readActionRow()]).toEqual([true, 'Actions'])
  })
})

describe('undo and redo', () => {
  test('their buttons are enabled while there is an edit to act on, and return to its time', async () => {
    const run = await renderBars(300)
    const look = () => [listInterventions(run).length, isDisabled('Undo'), isDisabled('Redo'), readTimeMs()]
    expect(look()).toEqual([0, true, true, 300])
    await press('2', 'x', 'Home')
    expect(look()).toEqual([1, false, true, 0])
    await click('Undo')
    expect(look()).toEqual([0, true, false, 300])
    await press('Home')
    await click('Redo')
    expect(look()).toEqual([1, false, true, 300])
    expect(getFrame(run).servers[1]?.state).toBe('down')
  })

  test.for(['Control+Shift+z', 'Control+y'])(
    'Control+z takes back one edit, and %s repeats it',
    async (redo) => {
      const run = await renderBars(10)
      await press('2', 't', 'x', 'Control+z')
      expect(listInterventions(run)).toMatchObject([{ kind: 'TimeOut' }])
      await press(redo)
      expect(listInterventions(run)).toMatchObject([{ kind: 'TimeOut' }, { kind: 'Crash' }])
    },
  )

  test('a new edit leaves nothing to redo', async () => {
    await renderBars(10)
    await press('2', 'x', 'Control+z', 't')
    expect(isDisabled('Redo')).toBe(true)
  })
})

describe('the playback bar', () => {
  test('its button and Space play and pause', async () => {
    await renderBars(10)
    await click('Play')
    expect(isPlaying()).toBe(true)
    await press('Space')
    expect(isPlaying()).toBe(false)
  })

  test('the menu and the bracket keys set the speed, which stops at the slowest', async () => {
    await renderBars(10)
    const readSpeed = () => button(/^Speed/).ariaLabel
    await press(']')
    expect(readSpeed()).toBe('Speed 2×')
    await click(/^Speed/)
    expect(query('[role=menuitemradio][aria-checked=true]').textContent).toContain('2×')
    await choose('0.5×')
    expect(readSpeed()).toBe('Speed 0.5×')
    await press('[', '[')
    expect(readSpeed()).toBe('Speed 0.25×')
  })

  test('› plays one step and pauses, and ‹ returns from it as far as the start', async () => {
    await renderBars(0, ELECTION)
    expect(isDisabled('Step back')).toBe(true)
    await click('Step forward')
    expect(isPlaying()).toBe(true)
    await playUntilPaused()
    expect(readTimeMs()).toBe(1)
    await click('Step back')
    expect([readTimeMs(), isPlaying(), isDisabled('Step back')]).toEqual([0, false, true])
  })

  test('› during playback stops at the next step', async () => {
    await renderBars(IN_FLIGHT_MS, ELECTION)
    await press('Space')
    await click('Step forward')
    await playUntilPaused()
    expect(readTimeMs()).toBe(11)
  })

  test('‹ during playback pauses at the previous step', async () => {
    await renderBars(IN_FLIGHT_MS, ELECTION)
    await press('Space')
    await click('Step back')
    expect([readTimeMs(), isPlaying()]).toEqual([1, false])
  })

  test('a run that a violation has ended can be stepped back, but not played or changed', async () => {
    // S2 forgets its vote for S1, and elects S3 in the same term.
    const script = [
      scriptItemAt(0, { kind: 'Cut', from: 1, to: 3 }),
      ...ELECTION.script,
      scriptItemAt(12, { kind: 'RestartWithout', server: 2, loses: 'vote' }),
      scriptItemAt(13, { kind: 'TimeOut', server: 3 }),
    ]
    await renderBars(50, { ...ELECTION, script })
    expect(['Step back', 'Play', 'Step forward'].map(isDisabled)).toEqual([false, true, true])
    await press('Space', '2')
    expect([isPlaying(), isDisabled('Crash S2')]).toEqual([false, true])
  })

  const onSlider = (key: string) => () => {
    seekSlider().focus()
    return press(key)
  }

  // At 11 ms, a step stops inside the first of two events, where a voter takes the term.
  test.for([
    ['→', false, 'step', () => press('ArrowRight')],
    ['Page Down', false, 'step', () => press('PageDown')],
    ['Shift+→', false, 'event', () => press('Shift+ArrowRight')],
    ['Shift and ›', false, 'event', () => click('Step forward', { shiftKey: true })],
    ['↑ on the seek bar', false, 'step', onSlider('ArrowUp')],
    ['Shift+→ on the seek bar', false, 'event', onSlider('Shift+ArrowRight')],
    ['→', true, 'event', () => press('ArrowRight')],
    ['Shift+→', true, 'step', () => press('Shift+ArrowRight')],
    ['›', true, 'event', () => click('Next event')],
    ['→ on the seek bar', true, 'event', onSlider('ArrowRight')],
  ] as const)('%s (debugger: %s) moves forward by one %s', async ([, hasDebugger, unit, move]) => {
    setReducedMotion(true)
    const run = await renderControls(<Controls hasDebugger={hasDebugger} />, IN_FLIGHT_MS, ELECTION)
    const before = countEvents(run)
    await move()
    expect([readTimeMs(), countEvents(run) - before]).toEqual([11, 1])
    expect(run.state.getState().stage).toBe(unit === 'step' ? 'roleChange' : undefined)
  })

  test.for([
    ['←', false, 'step', () => press('ArrowLeft')],
    ['Page Up', false, 'step', () => press('PageUp')],
    ['Shift+←', false, 'event', () => press('Shift+ArrowLeft')],
    ['↓ on the seek bar', false, 'step', onSlider('ArrowDown')],
    ['←', true, 'event', () => press('ArrowLeft')],
    ['Shift+←', true, 'step', () => press('Shift+ArrowLeft')],
    ['‹', true, 'event', () => click('Previous event')],
  ] as const)('%s (debugger: %s) moves back by one %s', async ([, hasDebugger, unit, move]) => {
    const run = await renderControls(<Controls hasDebugger={hasDebugger} />, 11, ELECTION)
    const before = countEvents(run)
    await move()
    expect(before - countEvents(run)).toBe(1)
    expect(run.state.getState().stage).toBe(unit === 'step' ? 'roleChange' : undefined)
  })

  test.for([
    ['anywhere', press],
    ['on the seek bar', (key: string) => onSlider(key)()],
  ] as const)('%s, Home pauses at the start and End at the latest event', async ([, pressKey]) => {
    await renderBars(300)
    await press('Space')
    await pressKey('Home')
    expect([readTimeMs(), isPlaying()]).toEqual([0, false])
    await press('Space')
    await pressKey('End')
    expect(readTimeMs()).toBeGreaterThan(290)
    expect(isPlaying()).toBe(false)
  })

  test.for([
    ['Previous election', 21],
    ['Previous intervention', 1],
    ['Next intervention', 100],
    ['Next commit', 130],
  ] as const)('“%s” pauses at %i ms', async ([label, ms]) => {
    await renderDebugger(50, ELECTION_AND_WRITE)
    await press('Space')
    await click('Jump to')
    await choose(label)
    expect([readTimeMs(), isPlaying()]).toEqual([ms, false])
  })

  test('a jump that finds nothing stays in place, and says so', async () => {
    await renderDebugger(10)
    await click('Jump to')
    await choose('Previous commit')
    expect([readTimeMs(), readToast()]).toEqual([10, expect.stringContaining('no earlier commit')])
  })

  test('the clock pauses for typing, refuses what is not a time, and goes to a time in ms', async () => {
    await renderDebugger(10)
    await press('Space')
    await click(screen.getByTitle(/^Edit the current time/))
    expect(isPlaying()).toBe(false)
    const pausedAtMs = readTimeMs()
    await type('soon')
    expect([query('.playback-bar input').ariaInvalid, readTimeMs()]).toEqual(['true', pausedAtMs])
    await type('250.5 ms')
    expect(readTimeMs()).toBe(250.5)
  })
})

describe('the seek bar', () => {
  const BAR = new DOMRect(100, 0, 800, 40)

  /** Renders a run with an election and a later command. jsdom has neither layout nor pointer capture. */
  async function renderSeekBar(): Promise<void> {
    await renderBars(300, ELECTION_AND_WRITE)
    let hasCapture = false
    Object.assign(query('.seek-bar'), {
      getBoundingClientRect: () => BAR,
      setPointerCapture: () => {
        hasCapture = true
      },
      hasPointerCapture: () => hasCapture,
    })
  }

  const at = (percent: number) => ({ clientX: BAR.left + (BAR.width * percent) / 100 })
  const readPercent = () => Math.round(Number.parseFloat(seekSlider().style.getPropertyValue('--now')))
  const listMarks = () => [...document.querySelectorAll<HTMLElement>('[aria-label=Episodes] button')]
  const electionMark = () => listMarks()[0] ?? expect.unreachable()

  async function point(element: Element, ...rest: [Parameters<typeof firePointer>[1], PointerEventInit]) {
    firePointer(element, ...rest)
    await wait()
  }

  test('the playhead follows the pointer from the press to the release', async () => {
    await renderSeekBar()
    await point(seekSlider(), 'down', at(20))
    expect(readPercent()).toBe(20)
    await point(seekSlider(), 'move', at(-5))
    expect(readTimeMs()).toBe(0)
    await point(seekSlider(), 'move', at(10))
    expect(readPercent()).toBe(10)
    await point(seekSlider(), 'up', at(10))
    await point(seekSlider(), 'move', at(30))
    expect(readPercent()).toBe(10)
  })

  test('a seek does not pause playback', async () => {
    await renderSeekBar()
    await press('Space')
    await point(seekSlider(), 'down', at(0))
    expect(readTimeMs()).toBeLessThanOrEqual(1)
    expect(isPlaying()).toBe(true)
  })

  test('a right-click does not seek', async () => {
    await renderSeekBar()
    await point(seekSlider(), 'down', { ...at(10), button: 2 })
    expect(readTimeMs()).toBe(300)
  })

  test('a press on an episode seeks only once it becomes a drag', async () => {
    await renderSeekBar()
    await point(electionMark(), 'down', at(10))
    await point(electionMark(), 'move', at(10.5))
    expect(readTimeMs()).toBe(300)
    await point(electionMark(), 'move', at(15))
    expect(readPercent()).toBe(15)
  })

  test('a click on an episode replays it, and pauses before the next', async () => {
    await renderSeekBar()
    await click(electionMark())
    expect(isPlaying()).toBe(true)
    expect(readTimeMs()).toBeLessThanOrEqual(1)
    await playUntilPaused()
    expect(readTimeMs()).toBeGreaterThanOrEqual(21)
    expect(readTimeMs()).toBeLessThan(100)
  })

  test('a run that was playing goes on after the replay of an episode', async () => {
    await renderSeekBar()
    await press('Space', ']', ']')
    await click(electionMark())
    await playFor(6000)
    expect(readTimeMs()).toBeGreaterThan(100)
    expect(isPlaying()).toBe(true)
  })

  test('the episodes are one tab stop, in which the arrow keys move the focus and not the playhead', async () => {
    await renderSeekBar()
    const [first, last] = listMarks()
    expect(listMarks().map(({ tabIndex }) => tabIndex)).toEqual([-1, 0])
    act(() => last?.focus())
    await press('ArrowLeft')
    expect([document.activeElement, first?.tabIndex, readTimeMs()]).toEqual([first, 0, 300])
    await press('End')
    expect(document.activeElement).toBe(last)
  })
})

function EditableValues() {
  useKeyboardCommands()
  const flight = useRunState(({ frame }) => frame?.inFlightMessages.find(({ message }) => message.to === 2))
  return (
    <DebuggerOpenContext value={true}>
      <VariablesTable />
      {flight && <EditableArrival flight={flight}>Arrival</EditableArrival>}
    </DebuggerOpenContext>
  )
}

describe('editing a value in place', () => {
  const renderValues = () => renderControls(<EditableValues />, IN_FLIGHT_MS, ELECTION)
  const editVariable = (variable: string) =>
    click(screen.getByTitle(`Edit ${sourceText('variableOfServer', { variable, server: 'S2' })}`))

  test.for([
    ['Enter', 7],
    ['Escape', 0],
  ] as const)('typing 7 and %s leaves the term at %i', async ([key, term]) => {
    const run = await renderValues()
    await editVariable('currentTerm')
    await type('7', key)
    expect([getFrame(run).servers[1]?.currentTerm, document.querySelector('input')]).toEqual([term, null])
  })

  test('an impossible value stays in its field, and changes nothing', async () => {
    const run = await renderValues()
    await editVariable('commitIndex')
    await type('99')
    expect([query('input').ariaInvalid, listInterventions(run).length]).toEqual(['true', 1])
  })

  test('nothing can be edited during playback', async () => {
    await renderValues()
    await press('Space')
    expect(screen.queryAllByTitle(/^Edit/)).toEqual([])
  })

  test.for([
    ['15', [{ kind: 'Delay', by: millis(4) }]],
    ['8', [{ kind: 'Expedite', by: millis(3) }]],
    ['6', [{ kind: 'Deliver' }]],
    ['5', []],
  ] as const)('at 6 ms, changing an arrival from 11 to %s ms adds %j', async ([text, interventions]) => {
    const run = await renderValues()
    await click(screen.getByText('Arrival'))
    await type(text)
    expect(listInterventions(run).slice(1)).toMatchObject(interventions)
  })
})

test('the timeline leaves a click on a marker to the marker', () => {
  const plot = Object.assign(document.createElement('div'), { setPointerCapture: vi.fn() })
  const circle = plot.appendChild(document.createElement('button')).appendChild(document.createElement('i'))
  const seek = vi.fn()
  const ignore = () => undefined
  attachTimelineGestures(plot, {
    click: seek,
    hover: ignore,
    leave: ignore,
    dragStart: ignore,
    drag: ignore,
    dragEnd: ignore,
    pan: ignore,
    zoom: ignore,
  })
  for (const phase of ['down', 'up'] as const) firePointer(circle, phase)
  expect(plot.setPointerCapture).not.toHaveBeenCalled()
  expect(seek).not.toHaveBeenCalled()
  for (const phase of ['down', 'up'] as const) firePointer(plot, phase)
  expect(seek).toHaveBeenCalledOnce()
})

describe('a drag of the playhead to the edge of the timeline', { tags: 'slow' }, () => {
  /** Renders a timeline that shows about 125 ms and paints nothing. jsdom has neither a canvas nor fonts. */
  async function renderTimeline(): Promise<Run> {
    const context = { measureText: () => ({ width: 0 }) }
    const spies = [
      vi.spyOn(HTMLCanvasElement.prototype, 'getContext').mockReturnValue(context as never),
      vi.spyOn(TimelineCanvas.prototype, 'show').mockReturnValue(undefined),
    ]
    Object.assign(document, { fonts: { ready: Promise.resolve() } })
    onTestFinished(() => {
      for (const spy of spies) spy.mockRestore()
      Reflect.deleteProperty(document, 'fonts')
    })
    const run = await renderControls(<Timeline />, 10, { servers: 1 })
    act(() => timelineCamera.fit(millis(100)))
    return run
  }

  /** Whether the run seeks in the next animation frame. `wait` would never return while every frame seeks. */
  function seeksByItself({ player }: Run): boolean {
    const seek = vi.spyOn(player, 'seek')
    act(() => runAnimationFrame(20))
    const hasSought = seek.mock.calls.length > 0
    seek.mockRestore()
    return hasSought
  }

  test.for(['up', 'cancel'] as const)('keeps seeking until pointer%s, and no longer', async (phase) => {
    const run = await renderTimeline()
    const plot = query('.timeline-plot')
    const { left } = plot.getBoundingClientRect()
    const edge = { clientX: left + plot.clientWidth - 5 }
    firePointer(plot, 'down', { clientX: left + 100 })
    firePointer(plot, 'move', edge)
    expect([seeksByItself(run), seeksByItself(run)]).toEqual([true, true])
    firePointer(plot, phase, edge)
    firePointer(plot, 'move', { clientX: edge.clientX - 10, buttons: 0 })
    expect([seeksByItself(run), timelineCamera.isScrubbing]).toEqual([false, false])
  })
})
