// @module-tag slow
import { expect, test } from 'vitest'
import { SEARCHABLE_BUGS } from '#analysis/search/bugs.ts'
import { describeOptionalFaults } from '#content/counterexample/optional-fault-text.ts'
import { describeSettingsChange } from '#content/narration/settings.ts'
import { millis } from '#core/base/ids.ts'
import { decodeScenarioLink } from '#core/scenario/link.ts'
import { runCli } from './testing/run-cli.ts'

function search(...args: string[]) {
  const { status, stdout, stderr } = runCli('search', args)
  return { status, stdout, stderr: stderr.trim(), lines: stdout.trimEnd().split('\n') }
}

test('finds a counterexample for a bug and prints a working link to it', async () => {
  const { status, lines } = search('--break', 'count-minority', '--seconds', '5', '--seed', '4')
  expect(status).toBe(0)
  expect(lines[0]).toMatch(/^Found in [\d,]+ scenarios?, [\d,]+ events, [\d,]+ a second, [\d.]+ s\.$/)
  expect(lines[1]).toMatch(/^Shrunk from \d+ interventions to \d+ in [\d.]+ s\.$/)
  expect(lines[3]).toMatch(/^Count a minority as a majority: /)
  const link = lines.at(-1) ?? ''
  expect(await decodeScenarioLink(link)).toMatchObject({ ok: true, scenario: { name: lines[3] } })
  const sim = runCli('sim', [link])
  expect([sim.status, sim.stderr]).toEqual([1, ''])
  expect(sim.stdout).toContain(lines.at(-3))
})

test('--json prints a single object', () => {
  const { stdout } = search('--break', 'vote-twice', '--property', 'OneVote', '--json')
  const { finding, scenario, captions, link, sizes } = JSON.parse(stdout)
  expect(finding.kind).toBe('OneVote')
  expect(scenario.script).toHaveLength(sizes.after)
  expect(captions.at(-1).event).toBe(finding.event)
  expect(link).toMatch(/^#w[01]\./)
})

test('prints search statistics when it finds no violation', () => {
  const { status, lines } = search('--seconds', '1')
  expect(status).toBe(0)
  expect(lines).toEqual([expect.stringMatching(/^No violation in [\d,]+ scenarios, [\d,]+ events, /)])
})

test('reports a failure to recover with a working link, and exits with 1', async () => {
  const { status, stdout } = search('--property', 'Recovery', '--set', 'heartbeatInterval=400000', '--json')
  const { finding, scenario, link } = JSON.parse(stdout)
  expect(status).toBe(1)
  expect(finding).toMatchObject({ kind: 'Recovery', obstacle: { kind: 'UnstableLeader' } })
  expect(await decodeScenarioLink(link)).toMatchObject({ ok: true, scenario })
})

test('says which optional faults it tried, and exits with 0 if every run recovered', () => {
  const { status, stdout } = search('--property', 'Recovery', '--faults', 'sites', '--seconds', '1')
  expect(status).toBe(0)
  expect(stdout).toContain(describeOptionalFaults(['sites']))
})

test('looks for a failure to recover if a bug harms only progress, and names the settings that it took', () => {
  const { status, stdout } = search('--break', 'reset-timer-on-refusal', '--seconds', '60')
  expect(status).toBe(1)
  expect(stdout).toContain(describeSettingsChange({ electionTimeoutMax: millis(160) }))
})

test.each(['--help', '-h'])('%s lists the options and the breakable rules', (option) => {
  const { status, stdout, stderr } = search(option)
  expect([status, stderr]).toEqual([0, ''])
  expect(stdout).toMatch(/^Usage: search[\s\S]*--seconds/)
  const listed = [...stdout.matchAll(/^ {2}(\w[\w-]+) {2}/gm)].map(([, name]) => name)
  expect(listed.toSorted()).toEqual(SEARCHABLE_BUGS.map(({ name }) => name).toSorted())
})

test.each([
  [['--break', 'physics'], /^There is no rule "physics" to break\. Use --help /],
  [['--break', 'twice-vote'], /Similar names: vote-twice, /],
  [['--property', 'Beauty'], /^There is no property "Beauty"\. There are: any, ElectionSafety, /],
  [['--seconds', 'few'], /^--seconds needs a whole number from 1 to 86400, not "few"\.$/],
  [['--seed', '-1'], /--seed/],
  [['--faults', 'floods'], /floods.*sites, learners/],
  [['--set', 'speed=3'], /^--set .*speed=3/],
  [['--set', 'preVote=maybe'], /preVote/],
  [['--fast'], /--fast[\s\S]*Usage: search/],
])('%j is a usage error', (args, message) => {
  const { status, stdout, stderr } = search(...args)
  expect([status, stdout]).toEqual([2, ''])
  expect(stderr).toMatch(message)
})
