import { lazyComponent } from '../../lazy/lazy-component.tsx'

/** `GoalBar`, loaded on demand, because it runs the simulator on the page. */
export const LazyGoalBar = lazyComponent(() => import('./GoalBar.tsx').then((module) => module.GoalBar))

/** `GoalTask`, loaded on demand. */
export const LazyGoalTask = lazyComponent(() => import('./GoalTask.tsx').then((module) => module.GoalTask))
