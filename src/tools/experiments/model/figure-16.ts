// Figure 16 of the Raft paper (§9.3) plots how long a cluster takes to replace a crashed leader. When an experiment
// reproduces it, the results show the paper's numbers beside ours, and explain why they differ.

import { t } from '#core/i18n/translate.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { FIGURE_16_SCENARIO } from './built-in.ts'
import type { ExperimentDefinition } from './definition.ts'

/** The results that the text of §9.3 gives, by range of election timeouts in milliseconds. */
const PAPER_RESULTS: Readonly<Record<string, string>> = {
  '150-150': t('over 10,000 ms'),
  '150-155': t('median 287 ms'),
  '150-200': t('max 513 ms'),
  '12-24': t('mean 35 ms, max 152 ms'),
}

/**
 * Whether an experiment measures what Figure 16 of the paper does. The scenario is recognized by its name and the
 * length of its script, so its settings may differ.
 */
export const isFigure16Setup = ({ metric, scenario }: ExperimentDefinition): boolean =>
  metric === 'time-without-leader' &&
  scenario.name === FIGURE_16_SCENARIO.name &&
  scenario.script.length === FIGURE_16_SCENARIO.script.length

/** Returns what the paper reports for a series of a Figure 16 setup, or `null` if it reports nothing. */
export function findPaperResult({ servers, settings }: Scenario): string | null {
  if (servers !== FIGURE_16_SCENARIO.servers) return null
  const timeoutRangeMs = `${settings.electionTimeoutMin / 1000}-${settings.electionTimeoutMax / 1000}`
  return PAPER_RESULTS[timeoutRangeMs] ?? null
}

/** The main reason for the difference, which is shown without being asked for. */
export const FIGURE_16_SUMMARY = t(
  'Our times exceed the paper’s mainly because our assumed latency of 7–8 ms splits many votes; at 2–3 ms, they come close.',
)

/** Explains how our setup differs from the paper's, in paragraphs. docs/experiments.md has the measurements. */
export const FIGURE_16_NOTES: readonly string[] = [
  t(
    'As in §9.3 of the paper, the leader of a five-server cluster sends a round of heartbeats and crashes at a random time before the next round. The heartbeat interval is half of the shortest election timeout, and the followers’ logs differ in length.',
  ),
  t(
    'Two of the four followers cannot win an election because their logs are too short. In the paper, the broadcast time was about 15 ms, including a disk write. The paper does not break that time down, so we attribute all of it to the network: 7–8 ms each way.',
  ),
  t(
    'That assumption is the main reason our times are longer than the paper’s. Any server that times out before the first RequestVote reaches it becomes a rival candidate, and 7–8 ms exceeds the entire spread of the 150–155 ms range. Lower the latency to 2–3 or 3–4 ms, and the results come close to the paper’s. The authors’ cluster had gigabit Ethernet and SSDs, so voting may well have been that fast, but the paper does not report enough detail to confirm this.',
  ),
]
