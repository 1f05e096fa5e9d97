// @module-tag slow

import { screen, waitFor, within } from '@testing-library/react'
import { userEvent } from '@testing-library/user-event'
import { beforeEach, describe, expect, test, vi } from 'vitest'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { GLOSSARY } from '#content/narration/glossary.ts'
import { millis } from '#core/base/ids.ts'
import { BUG_REQUIREMENTS } from '#core/scenario/bugs/requirements.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import { crashServer, scriptItemAtMs } from '#core/simulation/model/script-builders.ts'
import { inOrder, sourcePattern, sourceText } from '#dev/testing/source-text.ts'
import type { Run } from '#engine/client/run/run.ts'
import { button, clickButton, expectText, region, runCommand, server } from './testing/controls.ts'
import { click, press, renderApp, renderScenario, settled } from './testing/render-app.tsx'
import {
  afterOneWrite,
  bugsChip,
  caption,
  chooseFromMenu,
  libraryScenario,
  playUntilPaused,
  readTexts,
  renderDebugger,
  seekTo,
} from './testing/simulator.ts'

const NEW_SEED = 7

beforeEach(async () => {
  vi.spyOn(await import('#services/persistence/random.ts'), 'randomSeed').mockReturnValue(NEW_SEED)
})

const dialog = (name: string) => screen.getByRole('dialog', { name })
const field = (name: string | RegExp) => screen.getByRole<HTMLInputElement>('textbox', { name })
const radio = (name: string, group: string) =>
  within(screen.getByRole('radiogroup', { name: group })).getByRole('radio', { name })
const countServers = () => region('Cluster').querySelectorAll('.server').length

/** Replaces a field's text, and leaves the focus in it. */
async function fill(input: HTMLElement, text: string): Promise<void> {
  await userEvent.clear(input)
  await userEvent.paste(text)
  await settled()
}

async function select(name: string, option: string): Promise<void> {
  await userEvent.selectOptions(screen.getByRole('combobox', { name }), option)
  await settled()
}

/** Opens the link that the Share dialog offers. */
async function openSharedLink(): Promise<Run> {
  await clickButton('Share')
  await waitFor(() => expect(field('Link').value).toContain('#w'))
  const { hash } = new URL(field('Link').value)
  await press('{Escape}')
  return renderApp(hash)
}

describe('the thing to do next', () => {
  const listPrimaryButtons = () => readTexts('.button.primary')

  test('is to send a command, even when there are two sides to send it to', async () => {
    await renderScenario(FRESH_SCENARIO, 400)
    expect(listPrimaryButtons()).toHaveLength(1)
    await clickButton('Split the network')
    await waitFor(() => expect(screen.getAllByRole('button', { name: /^Send to/ })).toHaveLength(2))
    expect(listPrimaryButtons().length).toBeLessThanOrEqual(1)
    await press('p')
    await waitFor(() => expect(button('Exit present mode')).toBeTruthy())
    expect(listPrimaryButtons()).toEqual([])
  })

  test('is to play a shared run from its start, until it is changed', async () => {
    await renderScenario(afterOneWrite(), 600)
    await openSharedLink()
    await waitFor(() => expect(listPrimaryButtons().join().trim()).toBe('Play from the start'))
    await clickButton('Crash the leader')
    await waitFor(() => expect(listPrimaryButtons()).toEqual(['Send a command']))
  })

  test('may be to break a rule, which is among the actions', async () => {
    await renderApp()
    await chooseFromMenu('More actions', /^Break a rule/)
    expect(await screen.findByRole('dialog', { name: 'Break a rule' })).toBeTruthy()
  })
})

describe('settings', () => {
  const settings = () => dialog('Settings')

  test('a slow heartbeat gets a warning, deposes the leader, and can be undone', async () => {
    const run = await renderScenario(FRESH_SCENARIO, 300)
    await chooseFromMenu('Cluster options', /^Settings/)
    const heartbeat = () => field('Heartbeat interval')
    const defaultValue = heartbeat().value
    await fill(heartbeat(), '400')
    await expectText(settings, sourceText('slowHeartbeatWarning', { interval: '400 ms', timeout: '150 ms' }))
    await press('{Enter}')
    await expectText(caption, 'heartbeat interval 400.0 ms')
    await seekTo(run, 1500)
    expect(server(1).ariaLabel).toMatch(/term [3-9]/)
    await clickButton(/^Undo/, region('Playback'))
    expect(heartbeat().value).toBe(defaultValue)
    await clickButton(/^Redo/, region('Playback'))
    expect(heartbeat().value).toBe('400')
    await clickButton('Reset this page', settings())
    expect(heartbeat().value).toBe(defaultValue)
    await expectText(settings, 'No warnings')

    await fill(field('RPC timeout'), '0')
    await expectText(
      () => within(settings()).getByRole('alert'),
      sourceText('settingOutOfRange', { min: '1 ms', max: '60,000 ms' }),
    )
    expect(field('RPC timeout').ariaInvalid).toBe('true')
  })

  test('an unsafe option is flagged in the dialog and on the ring', async () => {
    await renderScenario(FRESH_SCENARIO, 300)
    await chooseFromMenu('Cluster options', /^Settings/)
    await clickButton('Raft options', settings())
    await click(screen.getByRole('radio', { name: 'local (unsafe)' }))
    await expectText(settings, sourceText('localReadsWarning'))
    await expectText(settings, '1 warning')
    expect(bugsChip()?.ariaLabel).toBe('1 bug added: Answer reads locally')
    await clickButton('Reset this page', settings())
    expect(bugsChip()).toBeNull()
  })

  test('PreVote survives a later visit and a link, and keeps a timeout from raising the term', async () => {
    await renderScenario(FRESH_SCENARIO, 300)
    await runCommand('PreVote')
    await click(radio('on', 'PreVote'))
    await expectText(caption, 'PreVote on')
    await clickButton('Close', settings())
    await renderApp()
    const run = await openSharedLink()
    await press('1t')
    await expectText(caption, sourceText('asksForPreVotes', { server: 'S1' }))
    await seekTo(run, 400)
    expect(server(1).ariaLabel).toMatch(/follower.*term 1/)
  })

  test('bugs travel with a link, and are flagged until they are turned off', async () => {
    const ownTerm = BUG_REQUIREMENTS.commitOldTerms
    await renderScenario(FRESH_SCENARIO, 300)
    await chooseFromMenu('Cluster options', /^Break a rule/)
    await fill(screen.getByRole('searchbox'), ownTerm)
    await click(radio('Broken', ownTerm))
    await expectText(caption, sourceText('bugTurnedOn', { rule: ownTerm }))
    await fill(screen.getByRole('searchbox'), 'majorities overlapping')
    await click(radio('Broken', 'Keep old and new majorities overlapping'))
    await openSharedLink()
    await clickButton('2 bugs added: Commit old entries by counting and Jump between configurations')
    await clickButton('Enforce all')
    expect(bugsChip()).toBeNull()
  })

  test('a bug that is not listed leads to the working solution in Build Raft', async () => {
    await renderScenario(FRESH_SCENARIO, 300)
    await chooseFromMenu('Cluster options', /^Break a rule/)
    const link = () => within(dialog('Break a rule')).getByRole('link', { name: /Build Raft/ })
    expect(link().getAttribute('href')).toBe('#/build/solution')
    await fill(screen.getByRole('searchbox'), 'xyzzy')
    expect(screen.queryAllByRole('radio', { name: 'Broken' })).toEqual([])
    expect(link().getAttribute('href')).toBe('#/build/solution')
  })

  test('two data centers are edited, shared, and kept by a smaller cluster', async () => {
    const site = (name: string) => button(new RegExp(`^Site ${name}`), region('Cluster')).ariaLabel
    await renderScenario(FRESH_SCENARIO, 300)
    await chooseFromMenu('Cluster options', /^Settings/)
    await clickButton('Sites', settings())
    await clickButton(/^Two data centers/, settings())
    expect(site('East')).toMatch(/with S1, S2 and S3$/)
    await expectText(settings, 'No warnings')
    await select('Site of S1', 'West')
    await select('Location of C2', 'in West')
    await fill(field(/Between East and West/), '0')
    await expectText(settings, sourcePattern('invalidSiteLatency'))
    await fill(field(/Between East and West/), '90')
    await press('{Enter}')
    await expectText(
      settings,
      inOrder(
        sourceText('siteLatencyWarning', { site: 'East', other: 'West', latency: '90 ms' }),
        sourcePattern('slowVoteWarning'),
      ),
    )

    await openSharedLink()
    expect(site('West')).toMatch(/with S1, S4 and S5$/)
    await expectText(() => region('Cluster'), '90 ms')
    expect(button(/^Client C2/).ariaLabel).toContain('in West')
    await chooseFromMenu('Cluster options', /5 servers/, /3 servers/)
    expect(site('West')).toMatch(/with S3$/)
  })

  test('link latencies are typed one after another, skipping a crashed server, and shared', async () => {
    const latencies = [25, 10, 30, 15, 5, 20]
    await renderScenario({ ...FRESH_SCENARIO, script: [scriptItemAtMs(0, crashServer(1))] }, 1)
    await runCommand('Edit link latencies')
    const cell = () => field(/S2 and S3/)
    await fill(cell(), '0')
    await press('{Enter}')
    await expectText(settings, sourcePattern('invalidLinkLatency'))
    await press('{Escape}')
    expect(cell().value).toBe('')
    await press('25/40{Tab}')
    expect(readTexts('.ring-pane .link-latency')).toEqual(['S2→S3 25 msS3→S2 40 ms'])
    await clickButton('Reset this page', settings())
    expect(cell().value).toBe('')

    await click(cell())
    for (const ms of latencies) await press(`${ms}{Enter}`)
    const run = await openSharedLink()
    expect(readTexts('.ring-pane .link-latency')).toEqual(latencies.map((ms) => `${ms} ms`))
    const link = { kind: 'SetLink', settings: { latencyMin: millis(20), latencyMax: millis(20), loss: 0 } }
    expect(run.state.getState().scenario.script.slice(-2)).toMatchObject([
      { act: { ...link, from: 4, to: 5 } },
      { act: { ...link, from: 5, to: 4 } },
    ])
  })
})

describe('scenarios', () => {
  const state = () => region(/^(LessonState|Current step)$/)
  const stepsOf = (id: string) => SCENARIO_LIBRARY.find((entry) => entry.id === id)?.scenario.steps ?? []
  /** Waits for the text of a 1-based step, up to its first subscript or citation. */
  function expectStep(id: string, number: number): Promise<void> {
    const { text } = stepsOf(id)[number - 1] ?? expect.unreachable()
    return expectText(state, text.replaceAll('**', '').replace(/(_|§|Thesis).*/s, ''))
  }

  test('the library lists every scenario, and opens one paused at its first step', async () => {
    const run = await renderApp()
    await clickButton(/^Scenarios/)
    const cards = readTexts('button', dialog('Scenarios'))
    expect(SCENARIO_LIBRARY.filter(({ title }) => !cards.some((card) => card.startsWith(title)))).toEqual([])
    await clickButton(/^Lost before it was written/, dialog('Scenarios'))
    const { name, view } = libraryScenario('unwritten')
    expect(document.title).toBe(`${name} — Whitewater`)
    await expectStep('unwritten', 1)
    expect(run.state.getState().playing).toBe(false)
    expect(run.player.now).toBe(view.at)
  })

  test('a scenario plays to its last step and offers the next one, and closing its steps keeps the moment', async () => {
    const run = await renderApp('#/scenario/maintenance/2')
    await expectStep('maintenance', 2)
    await press(' ')
    await playUntilPaused(run)
    await expectStep('maintenance', 3)
    expect(run.player.now).toBe(stepsOf('maintenance')[2]?.at)
    await clickButton(/^Next: /)
    await expectStep('maintenance-transfer', 1)
    await clickButton('Close the steps')
    expect(caption().textContent).not.toBe('')
    expect(run.player.now).toBe(stepsOf('maintenance-transfer')[0]?.at)
  })

  test('an intervention removes the later steps, and undo restores them', async () => {
    await renderApp('#/scenario/unwritten/1')
    await press('d')
    await press('2x')
    await expectText(state, sourceText('isDown', { server: 'S2' }))
    expect(within(state()).queryAllByRole('listitem').length).toBeLessThanOrEqual(1)
    await press('{Control>}z{/Control}')
    expect(within(state()).getAllByRole('listitem')).toHaveLength(stepsOf('unwritten').length)
  })

  test('the form for a new cluster sets the size and validates the seed', async () => {
    const run = await renderScenario(FRESH_SCENARIO, 1)
    await clickButton(/^Scenarios/)
    const form = screen.getByRole('form', { name: 'New cluster' })
    await click(within(form).getByRole('radio', { name: /9/ }))
    await fill(field(/Seed/), 'minus one')
    await expectText(() => form, sourceText('invalidSeed'))
    expect(button('Start', form)).toHaveProperty('disabled', true)
    await fill(field(/Seed/), '31')
    await clickButton('Start', form)
    expect(countServers()).toBe(9)
    expect(run.state.getState().scenario.seed).toBe(31)
  })

  test('another cluster size gets a new seed and names the settings that it keeps, and the edited scenario can be reopened', async () => {
    const run = await renderScenario(afterOneWrite({ voteTwice: true, snapshotAt: 3 }), 300)
    await press('2x')
    await chooseFromMenu('Cluster options', /3 servers/, /7 servers/)
    expect(countServers()).toBe(7)
    expect(run.state.getState().scenario.seed).toBe(NEW_SEED)
    await screen.findByText(/Settings kept: .*snapshots after 3 entries/)
    await expectText(bugsChip, '1 bug added')
    await clickButton('Reopen')
    expect(server(2).ariaLabel).toContain('crashed')
  })

  test('a demonstration blames the mistake, tells the harm, and then adds the rule', async () => {
    await renderScenario(FRESH_SCENARIO, 300)
    await chooseFromMenu('Cluster options', /^Break a rule/)
    await fill(screen.getByRole('searchbox'), 'match-own-last-index')
    await clickButton(/^See it fail/)
    const step = () => region('Current step')
    const harm = sourcePattern('demonstratedViolation', { property: 'Leader Completeness' })
    await clickButton('Next')
    await expectText(step, 'S1 makes the mistake')
    expect(step().textContent).not.toMatch(harm)
    await press('{ArrowRight}{ArrowRight}')
    await expectText(step, harm)
    await press('{ArrowRight}{ArrowRight}')
    await expectText(step, 'With the rule')
  })

  test('in a split vote, voters name their candidates, and the caption links to the paper', async () => {
    await renderDebugger(libraryScenario('split-vote'), 174, 'events')
    expect(server(1).ariaLabel).toContain('follower, voted for S5')
    expect(readTexts('[data-status-of="1"], [data-status-of="3"]')).toEqual(['voted for S5', 'voted for S2'])
    expect(readTexts('.ring-pane .tally')).toHaveLength(3)
    expect(readTexts('.ring-pane .tally.reached')).toEqual([])
    await expectText(caption, /^Split vote: nobody has the 3 votes to win term 1/)
    const { href, target, rel } = within(caption()).getByRole<HTMLAnchorElement>('link', {
      name: /^§5\.2.*leader election/,
    })
    expect([href, target, rel]).toEqual(['https://raft.github.io/raft.pdf#page=5', '_blank', 'noreferrer'])
  })
})

describe('the command palette', () => {
  test('defines terms, says when nothing matches, and keeps its keys from the simulator', async () => {
    const run = await renderScenario(FRESH_SCENARIO, 300)
    await press('{Control>}k{/Control}')
    await fill(screen.getByRole('combobox'), 'matchindex')
    const { definition } = GLOSSARY.find(({ word }) => word === 'matchIndex') ?? expect.unreachable()
    await expectText(() => document.querySelector('[role=option]'), definition)
    const count = screen.getAllByRole('option').length
    await expectText(() => dialog('Command palette'), sourceText('resultCount', { count }))
    await fill(screen.getByRole('combobox'), 'marmalade')
    await press(' xyzzy')
    await expectText(() => dialog('Command palette'), sourceText('noMatches', { query: 'marmalade xyzzy' }))
    await press('{Enter}{Escape}')
    expect(screen.queryByRole('dialog')).toBeNull()
    expect(run.state.getState()).toMatchObject({ playing: false, isEdited: false })
  })
})

describe('membership', () => {
  const members = () => screen.getByRole('group', { name: 'Members of the cluster' })
  const member = (id: number) => within(members()).getByRole<HTMLInputElement>('checkbox', { name: `S${id}` })

  test('a server is added, survives a later visit and a link, and is removed again', async () => {
    const first = await renderScenario(afterOneWrite(), 300)
    await chooseFromMenu('More actions', /^Change the members/)
    await clickButton('Add S4', members())
    expect(member(4).checked).toBe(false)
    await seekTo(first, 600)
    expect(member(4).checked).toBe(true)
    const label = server(4).ariaLabel

    await seekTo(await renderApp(), 600)
    const run = await openSharedLink()
    expect(server(4).ariaLabel).toBe(label)
    await runCommand('S4: Remove from the cluster')
    await seekTo(run, 700)
    expect(server(4).ariaLabel).toContain('not a member')
    await press('m')
    expect(member(4).checked).toBe(false)
    await press('{Control>}z{/Control}')
    expect(member(4).checked).toBe(true)
  })

  test('changing several members at once requires joint consensus', async () => {
    const run = await renderScenario(afterOneWrite(), 300)
    await press('m')
    await click(member(2))
    await click(member(3))
    expect(button('Change', members()).ariaDisabled).toBe('true')
    await expectText(members, sourceText('oneMemberAtATime'))
    await clickButton(/Settings/, members())
    await click(screen.getByRole('radio', { name: 'joint consensus' }))
    await clickButton('Close', dialog('Settings'))
    await clickButton('Change', members())
    await seekTo(run, 420)
    for (const id of [2, 3]) expect(server(id).ariaLabel).toContain('not a member')
    await click(member(1))
    await expectText(members, sourceText('needsAMember'))
  })

  test('a learner is added, labeled and promoted', async () => {
    const run = await renderScenario(afterOneWrite(), 300)
    await press('m')
    await clickButton('Add learner')
    await seekTo(run, 600)
    expect(server(4).ariaLabel).toMatch(/learner.*committed to 3/)
    expect(readTexts('[data-status-of="4"]').join()).toContain('Learner')
    await clickButton('Promote S4')
    await seekTo(run, 900)
    expect(server(4).ariaLabel).toContain('follower')
    await expectText(() => region('Cluster'), /3 of S1–\u2060?S4/)
    expect(screen.queryByRole('button', { name: 'Promote S4' })).toBeNull()
  })

  test('a learner is added from the palette, and promoted from its menu', async () => {
    const run = await renderScenario(afterOneWrite(), 300)
    await runCommand('Add learner')
    await seekTo(run, 600)
    await chooseFromMenu('More for S4', /^Promote to voter/)
    await seekTo(run, 900)
    expect(server(4).ariaLabel).toContain('follower')
  })

  test('only the leader can transfer leadership', async () => {
    const run = await renderScenario(afterOneWrite(), 300)
    await press('2')
    await clickButton('More for S2')
    await screen.findByRole('menuitem', { name: 'Pause' })
    expect(screen.queryByRole('menuitem', { name: /^Transfer leadership/ })).toBeNull()
    await press('{Escape}')
    await click(server(1))
    await chooseFromMenu('More for S1', /^Transfer leadership to/, 'S2')
    await seekTo(run, 400)
    expect(server(2).ariaLabel).toContain('leader, term 2')
  })
})
