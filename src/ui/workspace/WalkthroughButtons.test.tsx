import { cleanup, fireEvent, render, screen } from '@testing-library/react'
import { afterEach, expect, test } from 'vitest'
import { millis } from '#core/base/ids.ts'
import { Run } from '#engine/client/run/run.ts'
import { getLinkIntroductionStore } from '#services/sharing/link-introduction.ts'
import { getWalkthroughStore } from '#services/sharing/link-walkthrough.ts'
import { RunContext } from '../hooks/run-context.ts'
import { WalkthroughButtons } from './WalkthroughButtons.tsx'

afterEach(cleanup)

test('at the end of the walkthrough, one more click on the step button does not rewind', () => {
  const run = new Run()
  getLinkIntroductionStore(run).setState({ walkthroughEnd: { at: millis(400), skip: null, selection: null } })
  getWalkthroughStore(run).setState({ hasArrived: true })
  render(
    <RunContext value={run}>
      <WalkthroughButtons />
    </RunContext>,
  )
  const step = screen.getByText('Step through')
  expect(step.getAttribute('aria-disabled')).toBe('true')
  fireEvent.click(step)
  expect(getWalkthroughStore(run).getState().isFollowing).toBe(false)
  fireEvent.click(screen.getByText('Play from the start'))
  expect(getWalkthroughStore(run).getState()).toEqual({ isFollowing: true, hasArrived: false })
})
