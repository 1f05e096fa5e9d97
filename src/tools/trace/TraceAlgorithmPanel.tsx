import { useMemo } from 'react'
import { RULE_IDS, RULE_TEXT } from '#content/algorithm/rule-text.ts'
import { t } from '#core/i18n/translate.ts'
import type { RuleId } from '#core/raft/model/rules.ts'
import { seekToEvent } from '#services/actions/playback.ts'
import { useRun } from '#ui/components/hooks/run-context.ts'
import { tRich } from '#ui/components/rich-message.ts'
import { PaperSectionLink } from '#ui/components/rich-text.tsx'
import { RuleList } from '#ui/debugger/algorithm/RuleList.tsx'
import type { RuleResult } from '#ui/debugger/algorithm/RuleRow.tsx'
import { formatTraceLines } from './model/text/summary.ts'
import { useCurrentTraceFinding, useTrace, useTraceFindings } from './trace-context.ts'
import '#ui/debugger/algorithm/algorithm.css'

/**
 * The rules of basic Raft: those that need no setting to enable them, except for membership changes and leadership
 * transfer. A trace does not say which extensions its program implements.
 */
const BASIC_RULES = RULE_IDS.filter(
  (id) => RULE_TEXT[id].isEnabled === undefined && !/^(membership|transfer)\./.test(id),
)

/** Lists the rules of Figure 2, and marks the one that the problem at the current trace event violates. */
export function TraceAlgorithmPanel() {
  const run = useRun()
  const { playback } = useTrace()
  const problem = useCurrentTraceFinding()
  const [firstFinding] = useTraceFindings()
  const brokenRule = problem?.algorithmRule ?? null
  // An extension's rule is listed only while it is the broken one.
  const rules =
    brokenRule === null || BASIC_RULES.includes(brokenRule) ? BASIC_RULES : [...BASIC_RULES, brokenRule]
  const line = problem === null ? '' : formatTraceLines(playback.metadata, [problem.line])
  const results = useMemo(() => {
    const byRule = new Map<RuleId, readonly RuleResult[]>()
    if (problem?.algorithmRule)
      byRule.set(problem.algorithmRule, [{ outcome: 'broken', condition: problem.detail, action: '' }])
    return byRule
  }, [problem])
  return (
    <div className="algorithm">
      <div className="algorithm-heading">
        {problem === null ? (
          <>
            <h2>{t('The rules of Raft')}</h2>
            <p>
              {t(
                /* id: traceLacksRules */ 'A trace does not record which rules your program evaluated, so only violations are marked.',
              )}
            </p>
            {firstFinding !== undefined && (
              <p className="algorithm-actions">
                <button type="button" onClick={() => seekToEvent(run, firstFinding.eventCount)}>
                  {firstFinding.severity === 'problem'
                    ? t('Go to the first problem')
                    : t('Go to the first warning')}
                </button>
              </p>
            )}
          </>
        ) : (
          <>
            <h2>
              {problem.severity === 'problem'
                ? t('{line} violates a rule', { line })
                : t('{line} has a warning', { line })}
            </h2>
            <p>{problem.sentence}</p>
            {brokenRule === null && (
              <p>
                {tRich('This finding does not correspond to any single rule below. See {citation}.', {
                  citation: <PaperSectionLink rule={problem.section} />,
                })}
              </p>
            )}
          </>
        )}
      </div>
      <RuleList rules={rules} results={results} deciding={brokenRule} />
    </div>
  )
}
