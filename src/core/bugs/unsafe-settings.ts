import { isMember } from '../raft/clients/follower-reads.ts'
import { sendReadResult } from '../raft/clients/reads.ts'
import type { RaftSettings } from '../raft/model/settings.ts'
import { hasCommittedInCurrentTerm } from '../raft/replication/commit.ts'
import { ownEntryChecked as reportOwnEntryCheck } from '../raft/reports/commitment.ts'
import { asReadMethod } from './extensions.ts'
import type { Patch } from './patch.ts'

interface UnsafeSettingPatch extends Patch {
  /** The setting that has an unsafe value. */
  readonly key: keyof RaftSettings
  readonly isOn: (settings: RaftSettings) => boolean
}

/**
 * What each unsafe value of an ordinary setting changes, such as reads without a quorum. Real systems offer these
 * values, to trade safety for speed.
 */
export const UNSAFE_SETTING_PATCHES: readonly UnsafeSettingPatch[] = [
  // A leader answers a read from its own state, without confirming that it still leads (Thesis §6.4).
  {
    key: 'reads',
    isOn: ({ reads }) => reads === 'local',
    override: (correct, brokenRules) => ({
      onReadRequest(server, request, context) {
        // A follower's request for a readIndex is still handled safely.
        if (request.follower !== undefined) return correct.onReadRequest(server, request, context)
        context.rules?.report('read.confirm', /* tookEffect */ false, { quorum: null })
        brokenRules.breaksLast(context)
        // The core's type lists only the safe ways to read, so `asReadMethod` casts this unsafe one.
        sendReadResult(server, request, asReadMethod({ kind: 'local' }), context)
      },
    }),
  },
  // A follower answers a read from its own state, without asking the leader for a readIndex.
  {
    key: 'followerReads',
    isOn: ({ followerReads }) => followerReads === 'stale',
    override: (_, brokenRules) => ({
      acceptFollowerRead(server, { from: client, serial }, key, context) {
        if (!isMember(server)) return false
        context.rules?.report('read.askLeader', /* tookEffect */ true, { leaderId: null })
        brokenRules.breaksLast(context)
        sendReadResult(server, { client, serial, key }, asReadMethod({ kind: 'stale' }), context)
        return true
      },
    }),
  },
  // A leader changes several members at once, without joint consensus (§6).
  {
    key: 'membership',
    isOn: ({ membership }) => membership === 'jump',
    override: (correct, brokenRules) => ({
      findReasonToRefuseChange(server, target, changedCount, context) {
        const reason = correct.findReasonToRefuseChange(server, target, changedCount, context)
        if (reason !== 'NotOneAtATime') return reason
        brokenRules.breaksLast(context)
        return null
      },
    }),
  },
  // A leader changes the membership before it has committed an entry of its own term.
  {
    key: 'changeAfterOwnEntry',
    isOn: ({ changeAfterOwnEntry, membership }) => !changeAfterOwnEntry && membership !== 'joint',
    override: (_, brokenRules) => ({
      mustHoldChange(server, context) {
        const mustWait = false
        reportOwnEntryCheck(server, 'membership.ownEntry', mustWait, context)
        // Mark the rule only for single-server changes. Changing several members at once is unsafe either way.
        if (!hasCommittedInCurrentTerm(server) && context.settings.membership === 'single')
          brokenRules.breaksLast(context)
        return mustWait
      },
    }),
  },
]
