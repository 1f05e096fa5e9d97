import type { Micros } from '../base/ids.ts'
import { Unreadable } from './bytes.ts'
import { seal, unseal } from './envelope.ts'
import { readPayload, writePayload } from './payload.ts'
import type { Scenario } from './scenario.ts'
import { validate } from './validate.ts'

/** Chat programs cut at 2,000 characters. */
export const LINK_BUDGET = 1900

export type LinkProblem = 'cut short' | 'newer version' | 'not a scenario'

export type Decoded =
  | { readonly ok: true; readonly scenario: Scenario; readonly stateHash: number | null }
  | { readonly ok: false; readonly problem: LinkProblem; readonly sentence: string }

/** Whether a link, with its address, is short enough to be sent in a chat. */
export const fitsLink = (link: string): boolean => link.length <= LINK_BUDGET

/** The part of a link from `#` on, `#w1.…`. `stateHash` is that of the world at the view's position. */
export const encodeLink = (scenario: Scenario, stateHash: number | null): Promise<string> =>
  seal('w', writePayload(scenario, stateHash))

/** Opens what `encodeLink` made, despite white space in it or punctuation after it. */
export async function decodeLink(fragment: string): Promise<Decoded> {
  const payload = await unseal('w', fragment)
  if (payload === 'too long') return no('not a scenario', 'It is too long.')
  if (payload === 'damaged') return no('not a scenario')
  return typeof payload === 'string' ? no(payload) : scenarioIn(payload)
}

function scenarioIn(payload: Uint8Array): Decoded {
  try {
    const { scenario, stateHash } = readPayload(payload)
    const checked = validate(scenario)
    if (!checked.ok) return no('not a scenario', checked.sentence)
    return { ok: true, scenario: checked.scenario, stateHash }
  } catch (error) {
    if (!(error instanceof Unreadable)) throw error
    return no(error.why === 'newer' ? 'newer version' : 'not a scenario')
  }
}

const SENTENCES: Readonly<Record<LinkProblem, string>> = {
  'cut short': 'This link was cut short: its end is missing. Ask for it again, or for a file.',
  'newer version': 'This link was made by a newer version of the program. Reload the page to get it.',
  'not a scenario': 'This link does not hold a scenario.',
}

const no = (problem: LinkProblem, detail?: string): Decoded => ({
  ok: false,
  problem,
  sentence: detail === undefined ? SENTENCES[problem] : `${SENTENCES[problem]} ${detail}`,
})

/** This problem shows only once the scenario is played. */
export const replaysDifferently = (at: Micros): string =>
  `This scenario replays differently here: by ${at / 1000} ms its history is not the one the link was made from.`
