/**
 * Downloads the code that slides otherwise load on demand, so that a lecture can finish if the connection drops.
 * Experiments are not listed, because their feature preloads them through its `experimentPreloader`. Never rejects.
 */
export const preloadSlideParts = (): Promise<unknown> =>
  Promise.allSettled([
    import('../close-up/CloseUp.tsx'),
    import('../close-up/Figure.tsx'),
    import('#narrator/caption-text.ts'),
    import('../cluster/decision/DecisionBoard.tsx'),
    import('../cluster/playback/EditableClock.tsx'),
    import('../cluster/ring/BugsChip.tsx'),
    import('../cluster/ring/drawing/StepMarks.tsx'),
    import('../cluster/ring/gestures/Gestures.tsx'),
    import('../cluster/why/WhyAnswer.tsx'),
    import('#content/algorithm/demonstrations/explain-demonstration.ts'),
    import('../components/menu/MenuPopup.tsx'),
    import('../debugger/DebuggerTabs.tsx'),
    import('./question/DecisionFeedback.tsx'),
    import('./goal/GoalBar.tsx'),
    import('./goal/GoalTask.tsx'),
    import('./question/MajorityPicker.tsx'),
    import('./step/StepRules.tsx'),
  ])
