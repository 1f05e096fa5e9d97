import { t } from '#core/i18n/translate.ts'

/** The editor's source for a lesson that starts from `LESSON_TEMPLATE`. */
export const NEW_LESSON_SOURCE = 'new'
/** What precedes a library scenario's ID in the editor's source, because a lesson may have the same ID. */
export const SCENARIO_SOURCE_PREFIX = 'scenario.'

/** A small lesson that shows the main parts of the format. */
export const LESSON_TEMPLATE = `---
title: ${t('My lesson')}
---

\`\`\`scenario
servers: 3
script:
  - 10 ms: time-out S1
  - 100 ms: put x 1 to S1
\`\`\`

## ${t('A leader')} {#leader}
> at: 90 ms
> highlight: [S1]
> expect: {leaders: [S1]}

${t('S1 has won the election, so it is the **leader**.')}

<!-- ${t('Speaker notes go in a comment.')} -->

## ${t('A question')} {#question}
> at: 200 ms
> focus: [logs]
> expect: {committed: 1}

### ${t('How many servers must store an entry before this leader commits it?')}

- [x] ${t('Two')}
  ${t('Two of three are a majority.')}
- [ ] ${t('All three')}
  ${t('Then a single crash would stop the cluster.')}

## ${t('A task')} {#task}
> allow: [crash]
> goal: {happened: [elected]}
> solution: [crash S1]

### ${t('Get another server elected.')}
`
