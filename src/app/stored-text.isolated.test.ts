import { afterAll, expect, test, vi } from 'vitest'
import { importInChinese } from '#content/locales/testing/chinese.ts'

async function loadPage() {
  return {
    ...(await import('#tools/experiments/model/experiment-file.ts')),
    ...(await import('#tools/experiments/model/built-in.ts')),
    ...(await import('#content/library/library.ts')),
    ...(await import('#core/scenario/file.ts')),
    ...(await import('#core/scenario/link.ts')),
    ...(await import('#core/scenario/site-presets.ts')),
    ...(await import('#core/scenario/stored-text.ts')),
    ...(await import('#services/persistence/names.ts')),
    ...(await import('#services/sharing/library-links.ts')),
    ...(await import('#services/sharing/built-in-links.ts')),
  }
}

const english = await loadPage()
const chinese = await importInChinese(loadPage)
const HAN = /\p{Script=Han}/u

afterAll(() => {
  vi.resetModules()
  vi.unstubAllGlobals()
})

test('built-in content is stored identically in every language', () => {
  const listStored = (page: typeof english) => [
    page.SCENARIO_LIBRARY.map(({ scenario }) => scenario),
    page.BUILT_IN_EXPERIMENTS.map((experiment) => page.serializeExperiment(experiment)),
    Object.values(page.SITE_PRESETS).map(({ layout }) => layout),
  ]
  expect(listStored(chinese)).toEqual(listStored(english))
})

test('a library scenario that was shared in one language is recognized in the other', async () => {
  for (const { id, scenario } of english.SCENARIO_LIBRARY.filter(
    ({ scenario }) => scenario.steps.length > 0,
  )) {
    const decoded = await chinese.decodeScenarioLink(await english.encodeScenarioLink(scenario, null))
    expect(decoded.ok && (await chinese.findBuiltInScenarioUrlFragment(decoded.scenario))).toContain(id)
  }
})

test('stored names and steps are shown in the reader’s language', () => {
  const { SCENARIO_LIBRARY, BUILT_IN_EXPERIMENTS, SITE_PRESETS } = english
  const scenarios = [...SCENARIO_LIBRARY, ...BUILT_IN_EXPERIMENTS].map(({ scenario }) => scenario)
  const names = [
    ...scenarios.map(({ name }) => name),
    ...BUILT_IN_EXPERIMENTS.map(({ title }) => title),
    ...Object.values(SITE_PRESETS).flatMap(({ layout }) => layout.sites.map(({ name }) => name)),
  ]
  for (const name of names) expect(chinese.translateStoredName(name)).toMatch(HAN)
  for (const { text } of scenarios.flatMap(({ steps }) => steps)) {
    expect(english.translateStepText(text)).toBe(text)
    expect(chinese.translateStepText(text)).toMatch(HAN)
    expect(chinese.translateStepText(text)).not.toMatch(/Watch|Count/)
  }
})

test('text that a user wrote is shown as it is', () => {
  for (const text of ['My {own} <b>lesson', 'Look here. **Now S1 wins.**', 'constructor', '我的课'])
    expect([chinese.translateStoredName(text), chinese.translateStepText(text)]).toEqual([text, text])
})

test('Chinese names and steps of the maximum length survive links and files', async () => {
  const { scenario: original } = english.SCENARIO_LIBRARY[1] ?? expect.unreachable()
  const steps = original.steps.map((step) => ({ ...step, text: '“领导者”𠮷。'.repeat(75) }))
  const scenario = { ...original, name: '选举（一）'.repeat(16), steps }
  const link = await chinese.encodeScenarioLink(scenario, null)
  expect(await english.decodeScenarioLink(link)).toMatchObject({ ok: true, scenario })
  expect(english.parseScenarioFile(chinese.serializeScenario(scenario))).toEqual({ ok: true, scenario })
  expect(english.toScenarioFileName('日志修复（图 7）')).toBe('日志修复-图-7.whitewater.json')
})
