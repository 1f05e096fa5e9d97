// Implements the values of ordinary settings that depart from Raft, such as reads without a quorum. Real systems offer
// them, to trade safety for speed.
//
// Each is a patch, whose `override` replaces functions of the Raft core and receives the originals as `correct`. When
// a patch departs from Raft, `report.breaksLast` marks the rule that was reported last as broken in the Algorithm
// panel.

import { isMember } from '../raft/clients/follower-reads.ts'
import { sendReadResult } from '../raft/clients/reads.ts'
import type { RaftSettings } from '../raft/model/settings.ts'
import { hasCommittedInCurrentTerm } from '../raft/replication/commit.ts'
import { ownEntryChecked } from '../raft/reports/commitment.ts'
import { asReadMethod } from './extensions.ts'
import type { Patch } from './patch.ts'

interface UnsafeSettingPatch extends Patch {
  /** The setting that has an unsafe value. */
  readonly key: keyof RaftSettings
  readonly isOn: (settings: RaftSettings) => boolean
}

/** What each unsafe value changes. */
export const UNSAFE_SETTING_PATCHES: readonly UnsafeSettingPatch[] = [
  // A leader answers a read from its own state, without confirming that it still leads (Thesis §6.4).
  {
    key: 'reads',
    isOn: ({ reads }) => reads === 'local',
    override: (correct, report) => ({
      onReadRequest(server, request, context) {
        // A follower's request for a readIndex is still handled safely.
        if (request.follower !== undefined) return correct.onReadRequest(server, request, context)
        context.rules?.report('read.confirm', false, { quorum: null })
        report.breaksLast(context)
        sendReadResult(server, request, asReadMethod({ kind: 'local' }), context)
      },
    }),
  },
  // A follower answers a read from its own state, without asking the leader for a readIndex.
  {
    key: 'followerReads',
    isOn: ({ followerReads }) => followerReads === 'stale',
    override: (_, report) => ({
      acceptFollowerRead(server, { from: client, serial }, key, context) {
        if (!isMember(server)) return false
        context.rules?.report('read.askLeader', true, { leaderId: null })
        report.breaksLast(context)
        sendReadResult(server, { client, serial, key }, asReadMethod({ kind: 'stale' }), context)
        return true
      },
    }),
  },
  // A leader changes several members at once, without joint consensus (§6).
  {
    key: 'membership',
    isOn: ({ membership }) => membership === 'jump',
    override: (correct, report) => ({
      findReasonToRefuseChange(server, target, changedCount, context) {
        const reason = correct.findReasonToRefuseChange(server, target, changedCount, context)
        if (reason !== 'NotOneAtATime') return reason
        report.breaksLast(context)
        return null
      },
    }),
  },
  // A leader changes the membership before it has committed an entry of its own term.
  {
    key: 'changeAfterOwnEntry',
    isOn: ({ changeAfterOwnEntry, membership }) => !changeAfterOwnEntry && membership !== 'joint',
    override: (_, report) => ({
      mustHoldChange(server, context) {
        ownEntryChecked(server, 'membership.ownEntry', false, context)
        // Mark the rule only for single-server changes. Changing several members at once is unsafe either way.
        if (!hasCommittedInCurrentTerm(server) && context.settings.membership === 'single')
          report.breaksLast(context)
        return false
      },
    }),
  },
]
