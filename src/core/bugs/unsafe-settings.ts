// The values of ordinary settings that depart from Raft. Real systems offer them, to trade safety for speed.

import { isMember } from '../raft/clients/follower-reads.ts'
import { sendReadResult } from '../raft/clients/reads.ts'
import type { RaftSettings } from '../raft/model/settings.ts'
import { hasCommittedInCurrentTerm } from '../raft/replication/commit.ts'
import { ownEntryChecked } from '../raft/reports/commitment.ts'
import { unsafely } from './extensions.ts'
import type { Patch } from './patch.ts'

interface UnsafeSettingPatch extends Patch {
  readonly key: keyof RaftSettings
  readonly isOn: (settings: RaftSettings) => boolean
}

/** What each unsafe value changes. */
export const UNSAFE_SETTING_PATCHES: readonly UnsafeSettingPatch[] = [
  {
    key: 'reads',
    isOn: ({ reads }) => reads === 'local',
    override: (correct, report) => ({
      onReadRequest(server, request, context) {
        if (request.follower !== undefined) return correct.onReadRequest(server, request, context)
        context.rules?.report('read.confirm', false, { quorum: null })
        report.breaksLast(context)
        sendReadResult(server, request, unsafely({ kind: 'local' }), context)
      },
    }),
  },
  {
    key: 'followerReads',
    isOn: ({ followerReads }) => followerReads === 'stale',
    override: (_, report) => ({
      acceptFollowerRead(server, { from: client, serial }, key, context) {
        if (!isMember(server)) return false
        context.rules?.report('read.askLeader', true, { leaderId: null })
        report.breaksLast(context)
        sendReadResult(server, { client, serial, key }, unsafely({ kind: 'stale' }), context)
        return true
      },
    }),
  },
  {
    key: 'membership',
    isOn: ({ membership }) => membership === 'jump',
    override: (correct, report) => ({
      findReasonToRefuseChange(server, target, changedCount, context) {
        const reason = correct.findReasonToRefuseChange(server, target, changedCount, context)
        return reason === 'NotOneAtATime' && report.breaksLast(context) ? null : reason
      },
    }),
  },
  {
    key: 'changeAfterOwnEntry',
    isOn: ({ changeAfterOwnEntry, membership }) => !changeAfterOwnEntry && membership !== 'joint',
    override: (_, report) => ({
      mustHoldChange(server, context) {
        ownEntryChecked(server, 'membership.ownEntry', false, context)
        // A jump is unsafe with or without this rule.
        if (!hasCommittedInCurrentTerm(server) && context.settings.membership === 'single')
          report.breaksLast(context)
        return false
      },
    }),
  },
]
