import { expect, test } from 'vitest'
import { formatClusterLogs, parseClusterLogs } from './board-text.ts'
import { findLikelyReading } from './likely-reading.ts'

test.for([
  ['S1: 144\nS2: 134\nS3: 13', 'S1: 1 4 4\nS2: 1 3 4\nS3: 1 3'],
  ['S1: 112 term 12\nS2: 11', 'S1: 1 1 2 term 12\nS2: 1 1'],
  ['┌────┬───┬───┐\n│ S1 │ 1 │ 2 │\n├────┼───┼───┤\n│ S2 │ 1 │   │\n└────┴───┴───┘', 'S1: 1 2\nS2: 1'],
  ['S1: 1 1 2  <- leader, just elected\nS2: 1 1  // missed the last one', 'S1: 1 1 2 leader\nS2: 1 1'],
  ['Here are my logs after the crash:\nS1: 10 12 (was cut off)\nS2: 10', 'S1: 10 12\nS2: 10'],
  ['| Server | Log |\n|---|---|\n| S1 | 144 |\n| S2 | 13 |', 'S1: 1 4 4\nS2: 1 3'],
  ['S1: 1 2 (leader, term 3)\nS2: 1 (crashed)\nS3: 1 // slow', 'S1: 1 2 leader term 3\nS2: 1 down\nS3: 1'],
  ['S1: 1 2 <- current leader, I think\nS2: 1 (missing entry 2)', 'S1: 1 2 leader\nS2: 1'],
  ['Question 3: consider these logs\nS1: 1 4\nS2: 1', 'S1: 1 4\nS2: 1'],
  ['index 123\nS1: 144\nS2: 134', 'S1: 1 4 4\nS2: 1 3 4'],
  ['S1：144\nS2：134', 'S1: 1 4 4\nS2: 1 3 4'],
  ['- **S1**: 144,\n- **S2**: 134.', 'S1: 1 4 4\nS2: 1 3 4'],
  [
    'S1: [a(T1), b(T2)]  ← leader in T2, since crashed\nS2: [a(T1), b(T2)]  ← got b\nS3: [a(T1), c(T3)]  ← won T3',
    'S1: 1:a 2:b\nS2: 1:a 2:b\nS3: 1:a 3:c',
  ],
  ['S1: 1 2 <- leader, but crashed\nS2: 1 <- leader in T1', 'S1: 1 2\nS2: 1'],
  ['S1: 1 2 (3 votes)\nS2: 1   was cut off\nS3: 1 // 1 entry behind', 'S1: 1 2\nS2: 1\nS3: 1'],
  ['idx 1 2 3\nleader term 1 1 3\nfollower term 1 1 2', 'leader 1 1 3\n1 1 2'],
  ['S1: 144; S2: 134', 'S1: 1 4 4\nS2: 1 3 4'],
] as const)('%j is refused, but has a likely reading', ([text, meant]) => {
  const expected = parseClusterLogs(meant)
  expect(parseClusterLogs(text).ok).toBe(false)
  expect(formatClusterLogs(findLikelyReading(text) ?? [])).toBe(
    expected.ok && formatClusterLogs(expected.board),
  )
})

test.for(['S1: 1 ? 2', 'S1: 1 2\nS1: 1', 'what is this thing'])('%j has no likely reading', (text) => {
  expect(findLikelyReading(text)).toBeNull()
})
