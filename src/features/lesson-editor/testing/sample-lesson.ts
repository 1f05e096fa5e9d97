/** A handwritten lesson with every kind of piece, with comments, and with fields that the form lacks. */
export const SAMPLE_LESSON = `---
# Ask Ana about the title.
title: Week 1
minutes: 12
---

<!-- Last taught in May. -->

# Elections

\`\`\`scenario
id: start
servers: 3
script:
  # S1 is the first to time out.
  - 10 ms: time-out S1
  - 100 ms: put x 1 to S1   # the first command
\`\`\`

## Your vote
> at: 11 ms
> be: S2
> decide: vote

### Do you vote for S1?

## A leader {#leader}
> at: 90 ms
> highlight: [S1]   # the winner
> expect: {leaders: [S1]}
> rules: [leader.ownTerm]

S1 has won the election,
so it is the **leader**.

<!-- Pause here. -->

## Three rules
> focus: text

- One vote
  - in each term
- Random timeouts

## A question {#question}
> at: 200 ms
> focus: [logs]

### How many servers must store an entry?

- [x] Two
  Two of three are a majority.
- [ ] All three

## A task {#task}
> allow: [crash]
> goal: {happened: [elected]}
> solution: [crash S1]

### Get another server elected.

## After the task

There is a new leader.

# Safety

\`\`\`include
lesson: is-a-majority-enough
\`\`\`

\`\`\`scenario
from: start
until: 50 ms
\`\`\`

## Without the command
> at: 300 ms

Nothing is in the logs.

## Recap

- A leader needs a majority.
`
