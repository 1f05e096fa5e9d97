// @module-tag slow

import { screen, waitFor, within } from '@testing-library/react'
import { userEvent } from '@testing-library/user-event'
import { describe, expect, test } from 'vitest'
import {
  LEADER_THAT_CANNOT_HEAR,
  UNSYNCED_COMMIT_AFTER_OLD_TERM_COMMIT,
} from '#analysis/causes/testing/cases.ts'
import { RULE_TEXT } from '#content/algorithm/rule-text.ts'
import { getReason } from '#content/reasons/reasons.ts'
import { millis } from '#core/base/ids.ts'
import { DEFAULT_SCENARIO, FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import {
  buildPutCommand,
  clientRequest,
  crashServer,
  expireElectionTimer,
  isolateServer,
  scriptItemAtMs,
} from '#core/simulation/model/script-builders.ts'
import { setDiskLatency } from '#core/simulation/testing/intervention-builders.ts'
import { inOrder, sourcePattern, sourceText } from '#dev/testing/source-text.ts'
import { button, clickButton, expectText, region, server } from './testing/controls.ts'
import { click, playUntil, press, renderScenario } from './testing/render-app.tsx'
import {
  afterOneWrite,
  caption,
  chooseFromMenu,
  eventList,
  libraryScenario,
  playUntilPaused,
  readTexts,
  readTimeMs,
  renderDebugger,
  runEndBanner,
  seekTo,
} from './testing/simulator.ts'

const page = () => document.body
const sidePanel = () => screen.getByRole('complementary', { name: 'Side panel' })
const currentRow = () => sidePanel().querySelector<HTMLElement>('[aria-current=step]') ?? expect.unreachable()
/** Returns the last list item of the side panel that contains a text. */
const row = (text: string) =>
  [...sidePanel().querySelectorAll('li')].findLast(({ textContent }) => textContent.includes(text)) ??
  expect.unreachable(text)
const logCells = (name: RegExp) => within(region('Logs')).queryAllByRole('gridcell', { name })
const variables = () => screen.getByRole('table', { name: 'Variables' })

const S3_MISSES_A_WRITE = [
  scriptItemAtMs(300, isolateServer(3)),
  scriptItemAtMs(300, clientRequest(1, buildPutCommand('x', '2'))),
]

describe('the Algorithm panel', () => {
  const heading = () => sidePanel().querySelector('.algorithm h2')
  const renderRejectedAppend = () => renderDebugger(libraryScenario('figure-7'), 54.4, 'algorithm')

  test('shows the deciding rule with its values, and highlights what it used', async () => {
    await renderRejectedAppend()
    await expectText(heading, '(f) handles AppendEntries from S1')
    await expectText(() => row(RULE_TEXT['appendEntries.term'].text), 'term 8 = currentTerm 8')
    await expectText(currentRow, 'log[10].term 3 ≠ prevLogTerm 6 reply success = false')
    // The run's first repair is told in stages, which outline the two entries themselves.
    expect(region('Logs').querySelectorAll('.mismatch')).toHaveLength(2)

    const ownTerm = RULE_TEXT['leader.ownTerm'].text
    await clickButton('Leaders', sidePanel())
    await clickButton(ownTerm, row(ownTerm))
    await expectText(() => row(ownTerm), getReason('leader.ownTerm').text)
    await clickButton('Next time', row(ownTerm))
    await expectText(
      currentRow,
      `log[10].term 6 ≠ currentTerm 8 ${sourceText('doNotCommitYet', { index: 10 })}`,
    )
    expect(readTexts('[data-highlighted]', variables())).toEqual(['8', '0'])
    expect(readTexts('.highlighted', region('Logs'))).toContainEqual(expect.stringMatching(/^S1, entry 10:/))
  })

  test('pauses at each hit of a breakpoint, and goes back to the previous one', async () => {
    const run = await renderRejectedAppend()
    const breakpoint = () => button(/^Breakpoint/, row(RULE_TEXT['appendEntries.truncate'].text))
    await click(breakpoint())
    await expectText(sidePanel, '1 breakpoint')
    await playUntilPaused(run)
    await expectText(currentRow, 'delete entries 4–11')
    const first = readTimeMs()
    await playUntilPaused(run)
    await expectText(heading, '(e) handles AppendEntries from S1')
    await expectText(currentRow, 'Paused at this breakpoint')
    await clickButton('Previous time', currentRow())
    expect(readTimeMs()).toBe(first)
    await clickButton('Previous time', currentRow())
    await expectText(page, sourceText('ruleNotEarlier'))
    await clickButton('Clear all', sidePanel())
    expect(breakpoint().ariaPressed).toBe('false')
    await clickButton('Previous event', region('Playback'))
    expect(logCells(/^\(f\), entry 4:.*about to be deleted/)).toHaveLength(1)
  })

  test('marks the rule that a bug breaks, with what the server did instead', async () => {
    await renderDebugger(libraryScenario('figure-7', { voteWithoutComparing: true }), 21.81, 'algorithm')
    await expectText(currentRow, 'Broken by your settings')
    await expectText(currentRow, 'lastLogTerm 6 < own last term 7 skip the check')
    await expectText(() => row(RULE_TEXT['requestVote.grant'].text), 'votedFor ← S1')
  })

  test('lists only the enabled extensions, and no rule for a crash', async () => {
    await renderDebugger({ ...afterOneWrite({ preVote: true }), script: [] }, 1, 'algorithm')
    await expectText(heading, 'The rules of Raft')
    expect(sidePanel().textContent).toContain('PreVote')
    expect(sidePanel().textContent).not.toContain('CheckQuorum')
    await press('x')
    await click(server(2))
    await expectText(heading, 'No rule was evaluated')
    await expectText(sidePanel, sourceText('crashed', { server: 'S2' }))
  })
})

describe('the Safety panel', () => {
  const safetyChip = () => button(/safety properties hold/, region('Cluster'))
  const chain = () => screen.getByRole('list', { name: 'How it happened' })
  const staleValue = sourceText('onlyPossibleValues', { key: 'x', values: '2' })

  test('a stale read pauses playback, with its evidence and its causes', async () => {
    const violationMs = 716.2
    const run = await renderDebugger(libraryScenario('stale-read'), 700, 'safety')
    expect(safetyChip().ariaLabel).toBe('Safe: 5 of 5 safety properties hold')
    await playUntilPaused(run)
    expect(readTimeMs()).toBe(violationMs)
    await expectText(runEndBanner, sourceText('playbackStops'))
    await expectText(runEndBanner, staleValue)
    expect(safetyChip().ariaLabel).toBe('1 violated: 5 of 5 safety properties hold, 1 more violated')
    await expectText(() => row('Linearizability'), 'violated')
    await expectText(() => row('Exactly-Once Semantics'), 'holds')

    await click(chain().querySelector('button') ?? expect.unreachable())
    const first = readTimeMs()
    expect(first).toBeLessThan(violationMs)
    expect(runEndBanner()).toBeNull()
    await expectText(() => row('Linearizability'), 'holds')
    await expectText(
      sidePanel,
      `${sourceText('propertyViolated', { property: 'Linearizability' })} at 716.2 ms`,
    )
    await clickButton('Later', sidePanel())
    expect(readTimeMs()).toBeGreaterThan(first)
    await clickButton('Earlier', sidePanel())
    expect(readTimeMs()).toBe(first)
    await clickButton('Jump to this event', sidePanel())
    expect(readTimeMs()).toBe(violationMs)

    await clickButton('Continue')
    await playUntil(() => run.player.now > millis(violationMs + 20))
    await waitFor(() => expect(runEndBanner()).toBeNull())
    await clickButton(/at 716.2/, row('Linearizability'))
    expect(readTimeMs()).toBe(violationMs)
  })

  test('losing a committed entry ends the run and marks the entry', async () => {
    await playUntilPaused(
      await renderDebugger(libraryScenario('figure-8-overwritten', { commitOldTerms: true }), 420, 'safety'),
    )
    const marked = () => logCells(/^S5, entry [12]:/).map((cell) => cell.matches('.violation'))
    await expectText(runEndBanner, sourceText('runStops'))
    expect(safetyChip().ariaLabel).toBe('1 violated: 4 of 5 safety properties hold')
    await expectText(() => row('Leader Completeness'), 'violated')
    expect(marked()).toEqual([false, true])
    await clickButton(/^Show all \d+ steps$/, sidePanel())
    await expectText(chain, sourcePattern('committedEntries', { server: 'S1' }))
    await clickButton('Rewind one event', sidePanel())
    expect(runEndBanner()).toBeNull()
    expect(safetyChip().ariaLabel).toBe('Safe: 5 of 5 safety properties hold')
  })

  test('without sessions, a command applied twice is reported but does not pause playback', async () => {
    await playUntilPaused(await renderDebugger(libraryScenario('lost-reply'), 500, 'safety'))
    await expectText(runEndBanner, staleValue)
    await expectText(() => row('Exactly-Once Semantics'), sourceText('sessionsOff'))
    await click(within(row('Exactly-Once Semantics')).getByRole('button'))
    await expectText(sidePanel, sourceText('playbackContinues'))
    await expectText(safetyChip, '5 of 5 hold')
    expect(runEndBanner()).toBeNull()
  })
})

describe('faults', () => {
  test('a power cut loses unsynced entries, and the setting is blamed', async () => {
    const run = await renderScenario(afterOneWrite({ replyBeforeFsync: true, flushDelay: millis(5000) }), 300)
    expect(logCells(/entry 2: .*not on its disk yet/)).toHaveLength(3)
    await chooseFromMenu('More actions', /^Crash or restart servers/)
    await clickButton('Power cut')
    expect(logCells(/entry 2:/)).toHaveLength(0)
    await clickButton('Restart all')
    await playUntilPaused(run)
    await expectText(runEndBanner, sourceText('causedByReplyBeforeFsync'))
  })

  test('a disk is stalled, slowed down, truncated and wiped', async () => {
    await renderScenario(afterOneWrite(), 300)
    await press('3')
    await chooseFromMenu('More for S3', 'Disk and clock', /^Stall the disk/, '2 s')
    expect(server(3).ariaLabel).toContain('disk stalled')
    await chooseFromMenu('More for S3', /^Disk and clock.*disk stalled/, /^End the disk stall/)
    expect(server(3).ariaLabel).not.toContain('disk stalled')
    await chooseFromMenu('More for S3', 'Disk and clock', /^Disk latency/)
    await click(await screen.findByRole('menuitemradio', { name: /^20\sms/ }))
    await expectText(caption, sourcePattern('diskLatency', { duration: '20.0 ms' }))
    await chooseFromMenu('More for S3', /^Outside Raft/, 'Restart without', 'its last entry')
    expect(logCells(/^S3, entry/)).toHaveLength(1)
    await chooseFromMenu('More for S3', /^Outside Raft/, /^Restart with an empty disk/)
    expect(logCells(/^S3, entry/)).toHaveLength(0)
  })

  test('a stale read at an isolated follower is blamed on the option', async () => {
    const run = await renderScenario(afterOneWrite({ followerReads: 'stale' }, S3_MISSES_A_WRITE), 390)
    await press('3')
    await chooseFromMenu('More for S3', /^Read x from this server/)
    await playUntilPaused(run)
    await expectText(
      runEndBanner,
      sourceText('repliedWith', { server: 'S3', operation: 'C1’s get x', result: 'x is 1' }),
    )
    await expectText(runEndBanner, sourceText('staleFollowerRead'))
  })

  test('forcing a configuration shows the loss first, and is blamed for it afterward', async () => {
    const crashes = [1, 2].map((id) => scriptItemAtMs(400, crashServer(id)))
    const run = await renderScenario(afterOneWrite({}, [...S3_MISSES_A_WRITE, ...crashes]), 900)
    await clickButton('Force recovery…')
    const dialog = screen.getByRole('dialog', { name: 'Force a new configuration' })
    const survivor = (name: RegExp) => within(dialog).getByRole<HTMLInputElement>('checkbox', { name })
    expect(survivor(/S1/).disabled).toBe(true)
    await expectText(() => dialog, sourcePattern('forcedLoss', { entries: 'entry 3' }))
    expect(readTexts('li', dialog)).toEqual(['x←2 (entry 3)'])
    await click(survivor(/S3/))
    expect(button('Force configuration', dialog).ariaDisabled).toBe('true')
    await click(survivor(/S3/))
    await clickButton('Force configuration', dialog)
    await playUntilPaused(run)
    await expectText(runEndBanner, sourceText('configurationForced', { server: 'S3', voters: 'S3' }))
    await expectText(runEndBanner, sourceText('forcingLostWrites', { writes: 'x←2 (entry 3)' }))
  })

  test('a client next to an isolated server loses its requests to the others', async () => {
    const run = await renderDebugger(
      { ...FRESH_SCENARIO, script: [scriptItemAtMs(1, isolateServer(2))] },
      10,
      'events',
    )
    await chooseFromMenu('Cluster options', 'Settings')
    await clickButton('Sites')
    await userEvent.selectOptions(screen.getByRole('combobox', { name: 'Location of C1' }), 'next to S2')
    await press('{Escape}')
    await click(server(4))
    await clickButton('Send a command to S4')
    // An empty box sends the command that it suggests.
    await press('{Enter}')
    await seekTo(run, 50)
    expect(button(/^Client C1/).ariaLabel).toContain('next to S2')
    await click(screen.getByRole('tab', { name: 'Events' }))
    await expectText(
      eventList,
      inOrder(
        sourcePattern('clientSent', { command: 'x←1', server: 'S4' }),
        sourcePattern('lostToCut', { message: /C1’s .*/, recipient: 'S4' }),
      ),
    )
  })

  test('a leader sends heartbeats on demand, and one of them can be picked from the list and dropped', async () => {
    const run = await renderDebugger(FRESH_SCENARIO, 1000, 'messages')
    const leader =
      run.state.getState().frame?.servers.find(({ role }) => role === 'leader') ?? expect.unreachable()
    const listed = () => readTexts('.message-list li')
    const before = listed().length
    await click(server(leader.id))
    await chooseFromMenu(`More for S${leader.id}`, 'Send heartbeats now')
    await clickButton('Messages')
    expect(listed()).toHaveLength(before + 4)
    expect(listed().at(-1)).toMatch(new RegExp(`^S${leader.id} → S\\d AppendEntries Heartbeat`))
    expect(listed().at(-1)).toMatch(/in [\d.]+\sms$/)
    await click(row('Heartbeat').querySelector('button') ?? expect.unreachable())
    await clickButton('Drop')
    await clickButton('Messages')
    expect(listed()).toHaveLength(before + 3)
  })

  test('a custom partition cuts the links between its sides, which count only running servers', async () => {
    await renderDebugger(FRESH_SCENARIO, 50, 'events')
    await chooseFromMenu('More actions', /^Choose servers to split off/)
    expect(button('Partition').ariaDisabled).toBe('true')
    await click(server(1))
    await click(server(2))
    await clickButton('Partition')
    await expectText(eventList, sourcePattern('partition'))
    await expectText(() => region('Cluster'), '6 links cut')
    const sides = () =>
      within(region('Cluster'))
        .getAllByRole('img', { name: /ority/ })
        .map(({ ariaLabel }) => ariaLabel)
    await playUntil(() => document.querySelector('.partition-side[opacity="1"]'))
    expect(sides()).toEqual(['S3, S4, S5. Majority: 3 of 5', 'S1, S2. Minority: 2 of 5'])
    await press('3x')
    expect(sides()[0]).toBe('S3, S4, S5. Minority: 2 of 5')
  })
})

test('the variables mark what a crash changed, after opening a link and after stepping', async () => {
  await renderDebugger(afterOneWrite({}, [scriptItemAtMs(300, crashServer(1))]), 300, 'events')
  expect(readTexts('[data-changed]', variables())).toEqual(['2→lost', '2→lost'])
  await press('{ArrowLeft}')
  await expectText(variables, 'In S1’s memory')
  await press('{ArrowRight}')
  expect(readTexts('[data-changed]', variables())).toEqual(['2→lost', '2→lost'])
})

test('entries that are retained behind a snapshot stay in the logs', async () => {
  await renderScenario(afterOneWrite({ snapshotAt: 2, retainedEntries: 1 }), 300)
  expect(logCells(/entry 2: .*covered by the snapshot but retained/)).toHaveLength(3)
  expect(logCells(/snapshot of entries 1 to 2/)).toHaveLength(3)
})

test('Why? names every cut that keeps a leader from a majority', async () => {
  await renderScenario(LEADER_THAT_CANNOT_HEAR, 1500)
  await expectText(caption, sourceText('statusOneWay', { server: 'S3' }))
  await press('y')
  await clickButton('What led here')
  const causes = readTexts('li', region('Why?'))
  expect(causes.filter((text) => text.includes('Intervention'))).toEqual([
    expect.stringMatching(inOrder('S2', 'S3')),
    expect.stringMatching(inOrder('S1', 'S3')),
  ])
})

test('a violation is not blamed on a bug that it does not need', async () => {
  await renderDebugger(UNSYNCED_COMMIT_AFTER_OLD_TERM_COMMIT, 647, 'safety')
  await expectText(runEndBanner, 'Reply before fsync')
  await expectText(() => document.querySelector('.safety-violation .causal-chain'), 'Reply before fsync')
  expect(document.querySelector('.safety-violation')?.textContent).not.toContain('breaks a rule')
})

test('Why? traces an election to a slow disk, and moves the playhead only to visit a cause', async () => {
  const script = [
    scriptItemAtMs(1, expireElectionTimer(1)),
    scriptItemAtMs(200, setDiskLatency(1, 1000)),
    scriptItemAtMs(200, clientRequest(1, buildPutCommand('x', '1'))),
  ]
  await renderScenario({ ...DEFAULT_SCENARIO, servers: 3, seed: 1, script }, 426)
  const slowDisk = sourceText('diskLatency', { server: 'S1', duration: '1000.0 ms' })
  await press('y')
  await clickButton('What led here')
  const causes = region('Why?')
  expect(readTexts('li', causes)).toEqual(
    [
      caption().querySelector('b')?.textContent ?? expect.unreachable(),
      sourcePattern('heldForDisk', { messages: 'Heartbeats from S1 to S2', count: 2, from: 'S1' }),
      inOrder(slowDisk, 'Intervention'),
    ].map((pattern) => expect.stringMatching(pattern)),
  )
  expect(readTimeMs()).toBe(426)
  await clickButton(/Intervention/, causes)
  expect(readTimeMs()).toBe(200)
  await expectText(() => causes.querySelector('[aria-current=step]'), slowDisk)
  await clickButton(/^Back to 426/, causes)
  expect(readTimeMs()).toBe(426)
  await clickButton('Play', region('Playback'))
  expect(screen.queryByRole('region', { name: 'Why?' })).toBeNull()
})
