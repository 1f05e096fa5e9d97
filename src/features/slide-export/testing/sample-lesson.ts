/** A lesson with a text step, most kinds of question and a plain step, in two sections. */
export const SAMPLE_LESSON_TEXT = `---
title: Week <3> & more
---

# Rules

## Agenda {#agenda}
> focus: text

Today:

| Rule | Why |
|---|---|
| **One vote** | One leader |

1. Elections
2. Logs

<!-- Start on time. -->

# Runs

\`\`\`scenario
servers: 3
script:
  - 10 ms: time-out S1
\`\`\`

## One crash is survived {#choice}
> at: 90 ms

S1 won **a majority**.

### Can the others elect a leader?

- [x] Yes
  Two of three are a majority.
- [ ] No
  Not every vote is needed.

<!-- Most will say yes. -->

## A crash {#what-if}
> whatIf: crash S1
> until: 900 ms

### What if S1 crashes?

Another server takes over.

## Candidates {#winners}
> ask: winners

### Who can win?

\`\`\`scenario
servers: 3
script:
  - 95 ms: time-out S2
\`\`\`

## The vote {#vote}
> at: 100 ms
> be: S3
> decide: vote

### Do you vote for S2?

S3 has not voted yet.

\`\`\`scenario
servers: 3
break: [vote-twice]
\`\`\`

## Two leaders {#goal}
> at: 100 ms
> goal: {leaders: 2+}
> allow: [time-out]
> solution: [time-out S1, time-out S2]

### Elect two leaders.

Both got a majority.

\`\`\`scenario
initial:
  - {name: Ada}
  - {name: Bob}
  - {name: Cy}
servers: 3
\`\`\`

## Named servers {#named}
> at: 1 ms

They have names.
`
