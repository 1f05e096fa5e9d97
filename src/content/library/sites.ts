import { msg } from '#core/i18n/translate.ts'
import {
  buildPutCommand,
  buildScenarioViewState,
  clientRequest,
  expireElectionTimer,
  scriptItemAtMs,
} from '#core/scenario/script-builders.ts'
import { SITE_PRESETS, type SitePreset } from '#core/scenario/site-presets.ts'
import { defineExampleScenarioVariants } from './entry.ts'

/** Returns a script that loses and restores two sites in turn: `other`, and then `first`, which has the leader S1. */
const loseEachSite = ({ layout }: SitePreset, first: string, other: string) => [
  scriptItemAtMs(0, { kind: 'SetSites', ...layout }),
  scriptItemAtMs(10, expireElectionTimer(1)),
  scriptItemAtMs(100, { kind: 'CrashSite', site: other }),
  scriptItemAtMs(110, clientRequest(1, buildPutCommand('x', '1'))),
  scriptItemAtMs(200, { kind: 'RestartSite', site: other }),
  scriptItemAtMs(350, { kind: 'CrashSite', site: first }),
  scriptItemAtMs(1100, { kind: 'RestartSite', site: first }),
]

/** Example scenarios in which five servers lose a whole site. It takes three sites to survive the loss of any one. */
export const siteFailureExamples = defineExampleScenarioVariants(
  'Unreliable networks',
  { seed: 7, servers: 5, view: buildScenarioViewState(95, 5) },
  {
    id: 'two-data-centers',
    title: msg('Two data centers'),
    description: msg(
      'However you divide the servers between two sites, one site has at least half of them. If that site fails, the remaining servers are not a majority (§5.2).',
    ),
    watchFor: msg('Watch what happens when each site fails.'),
    steps: [
      [160, msg('West is down, but East has three of the five servers, so S1 **can still commit**.')],
      [351, msg('West has recovered. Now East fails.')],
      [1000, msg('S4 and S5 keep starting elections, but **two votes are not a majority** of five. §5.2')],
      [1600, msg('The cluster has a leader again only because East has recovered.')],
    ],
    script: loseEachSite(SITE_PRESETS.twoDataCenters, 'East', 'West'),
  },
  {
    id: 'three-zones',
    title: msg('Three availability zones'),
    description: msg(
      'With three sites, you can put at most two of the five servers in each. Whichever site fails, a majority remains (§5.2).',
    ),
    watchFor: msg('Watch what happens when one site fails and then another.'),
    steps: [
      [160, msg('Zone B is down, but three of the five servers are up, so S1 **can still commit**.')],
      [351, msg('Zone B has recovered. Now Zone A fails, taking the leader down with it.')],
      [
        1000,
        msg('The other two zones have three servers between them, enough to **elect a new leader**. §5.2'),
      ],
    ],
    script: loseEachSite(SITE_PRESETS.threeZones, 'Zone A', 'Zone B'),
  },
)
