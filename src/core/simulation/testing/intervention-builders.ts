// Shorthand, like that in `script-builders.ts`, for the interventions that only tests write.

import { millis, serverId } from '../../base/ids.ts'
import type { Intervention } from '../model/script.ts'
import type { Settings } from '../model/settings.ts'

/** Builds an intervention that restarts a server without its vote, or with an empty disk. */
export const restartWithDataLoss = (server: number, loses: 'vote' | 'disk'): Intervention => ({
  kind: 'RestartWithout',
  server: serverId(server),
  loses,
})

/** Builds an intervention that restarts a server without the last `count` entries on its disk. */
export const restartWithoutTail = (server: number, count: number): Intervention => ({
  kind: 'RestartWithoutTail',
  server: serverId(server),
  count,
})

/** Builds an intervention that stalls one server's disk for `duration` milliseconds. */
export const stallDisk = (server: number, duration: number): Intervention => ({
  kind: 'StallDisk',
  server: serverId(server),
  duration: millis(duration),
})

/** Builds an intervention that requests adding a server as a permanent learner (Thesis §4.2.1). */
export const addLearner = (server: number): Intervention => ({ kind: 'AddLearner', server: serverId(server) })

/** Builds an intervention that requests making a learner a voter. */
export const promoteLearner = (server: number): Intervention => ({
  kind: 'PromoteLearner',
  server: serverId(server),
})

/** Builds an intervention that makes the given running servers the whole configuration, without a quorum. */
export const forceSurvivors = (...survivors: readonly number[]): Intervention => ({
  kind: 'ForceConfiguration',
  survivors: survivors.map(serverId),
})

/** Builds an intervention that sets one server's disk write latency, in milliseconds. */
export const setDiskLatency = (server: number, latency: number): Intervention => ({
  kind: 'SetDisk',
  server: serverId(server),
  latency: millis(latency),
})

/** Builds an intervention that changes the given settings during a run. */
export const changeSettingsIntervention = (settings: Partial<Settings>): Intervention => ({
  kind: 'Change',
  settings,
})
