import { useLayoutEffect, useRef } from 'react'
import type { RuleId } from '#core/raft/model/rules.ts'
import { listBugsBreakingRule } from '#core/scenario/bugs/catalog.ts'
import { BugField } from './BugField.tsx'
import { useDraftSettings } from './use-draft-settings.ts'
import './bugs.css'

/**
 * Lists the deliberate bugs that break one rule of Raft, each with a switch. The list opens under the rule's row in the
 * Algorithm panel, and scrolls its first item into view.
 */
export function RuleBugs({ rule }: { rule: RuleId }) {
  const editor = useDraftSettings()
  const list = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => void list.current?.firstElementChild?.scrollIntoView({ block: 'nearest' }), [])
  return (
    <div className="rule-bugs" ref={list}>
      {listBugsBreakingRule(rule).map((bug) => (
        <BugField key={bug.name} bug={bug} editor={editor} />
      ))}
    </div>
  )
}
