import { LANGUAGES } from '#content/locales/languages.ts'
import { t } from '#core/i18n/translate.ts'
import type { Run } from '#engine/client/run/run.ts'
import { CONSTANT_RATES } from '#engine/client/run/state.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import {
  addServerToCluster,
  crashAllServers,
  crashServerAndDropMessages,
  healAllLinks,
  restartAllServers,
  toggleServerIsolation,
} from '../actions/cluster.ts'
import { canEditRun, redoEdit } from '../actions/edit.ts'
import {
  changePlaybackSpeed,
  clearBreakpoints,
  type JumpTarget,
  pauseAtTime,
  seekToAdjacentEventOfKind,
  seekToStart,
  setConstantSpeed,
  setPlaybackSpeed,
  stepPlayback,
  stepPlaybackByEvent,
  togglePlayback,
} from '../actions/playback.ts'
import { findOfferedRetry, requestQuickAction } from '../actions/quick-actions.ts'
import { findRepairToReplay, replayEpisode } from '../actions/replay.ts'
import { cancelWaitingActions, expectsLeader, undoLastClick } from '../actions/waiting-actions.ts'
import { closeWhy, isWhyOpen, toggleWhy } from '../actions/why.ts'
import { getLessonStore, goToAdjacentStep } from '../lesson-player/lesson-state.ts'
import { getOpenGoal, revealAnswerOrAdvance } from '../lesson-player/questions.ts'
import { canDropSelectedMessage, dropSelectedMessage, selectNextMessage } from '../selection/message-keys.ts'
import {
  applyDraftPartition,
  applyDraftWrite,
  applyRingToolToServer,
  getSelectedServerId,
  openClientCommandInput,
  resetRingTool,
  setSelection,
  toggleRingTool,
} from '../selection/selection.ts'
import { requestLanguageSwitch } from '../ui-state/language-switch.ts'
import { toggleTheme } from '../ui-state/preferences.ts'
import { showToast, stopPresenting } from '../ui-state/ui-store.ts'
import type { UiCommand } from './command.ts'

/** Lists the commands under one heading of the keyboard help dialog. */
const inGroup = (group: NonNullable<UiCommand['group']>, commands: readonly UiCommand[]): UiCommand[] =>
  commands.map((command) => ({ ...command, group }))

/**
 * The built-in UI commands, such as play, crash and undo. Feature modules register the others. An entry without `run`
 * only declares a label and keys, and a view supplies its handler.
 */
export const BUILT_IN_UI_COMMANDS: readonly UiCommand[] = [
  ...inGroup('time', [
    { id: 'time.play', label: t('Play or pause'), keys: ['Space'], run: togglePlayback },
    {
      id: 'time.stepForward',
      label: t('Step forward'),
      keys: ['ArrowRight', 'PageDown'],
      run: (run, key) => (key === 'PageDown' ? stepLessonOrPlayback(run, 1) : stepPlayback(run, 1)),
    },
    {
      id: 'time.stepBack',
      label: t('Step back'),
      keywords: [t('rewind, go back in time')],
      keys: ['ArrowLeft', 'PageUp'],
      run: (run, key) => (key === 'PageUp' ? stepLessonOrPlayback(run, -1) : stepPlayback(run, -1)),
    },
    {
      id: 'time.nextEvent',
      label: t('Next event'),
      keys: ['Shift+ArrowRight'],
      run: (run) => stepPlaybackByEvent(run, 1),
    },
    {
      id: 'time.previousEvent',
      label: t('Previous event'),
      keys: ['Shift+ArrowLeft'],
      run: (run) => stepPlaybackByEvent(run, -1),
    },
    {
      id: 'time.slower',
      label: t('Slower'),
      keywords: [t('slow down the animation, speed')],
      keys: ['['],
      run: (run) => changePlaybackSpeed(run, 1),
    },
    {
      id: 'time.faster',
      label: t('Faster'),
      keywords: [t('speed up the animation')],
      keys: [']'],
      run: (run) => changePlaybackSpeed(run, -1),
    },
    { id: 'time.start', label: t('Go to the start'), keys: ['Home'], run: seekToStart },
    {
      id: 'time.end',
      label: t('Go to the latest moment'),
      keys: ['End'],
      run: (run) => pauseAtTime(run, run.records.simulatedTo),
    },
    {
      id: 'time.replayRepair',
      label: t('Replay the repair'),
      enabled: (run) => findInFrame(run, findRepairToReplay) !== null,
      run(run) {
        const repair = findInFrame(run, findRepairToReplay)
        if (repair !== null) void replayEpisode(run, repair)
      },
    },
    {
      id: 'time.why',
      label: t('Why? Explain the selection or the caption'),
      keys: ['y'],
      run: toggleWhy,
    },
  ]),
  { id: 'time.goTo', label: t('Go to a time…'), keywords: [t('clock')] },
  { id: 'time.autoSpeed', label: t('Use Auto speed'), run: (run) => setPlaybackSpeed(run, 1) },
  {
    id: 'time.constantSpeed',
    label: t('Use a constant speed'),
    keywords: [t('real time')],
    run: (run) => setConstantSpeed(run, CONSTANT_RATES[0]),
  },
  ...createJumpCommands('Election', 'election', t('Previous election'), t('Next election')),
  ...createJumpCommands('Commit', 'commit', t('Previous commit'), t('Next commit')),
  ...createJumpCommands('Intervention', 'act', t('Previous intervention'), t('Next intervention')),
  ...inGroup('servers', [
    {
      id: 'cluster.selectServer',
      label: t('Select a server'),
      keys: [...'123456789'],
      keyboardOnly: true,
      run: selectByDigit,
    },
    {
      id: 'tool.crash',
      label: t('Crash or restart a server'),
      keys: ['x'],
      enabled: canEditRun,
      run: (run) => toggleRingTool(run, 'crash'),
    },
    {
      id: 'tool.timeout',
      label: t('Make a server time out and start an election'),
      keys: ['t'],
      enabled: canEditRun,
      run: (run) => toggleRingTool(run, 'timeout'),
    },
    {
      id: 'tool.elect',
      label: t('Elect a server'),
      keywords: [t('make it the leader, win the election')],
      keys: ['e'],
      enabled: canDirectRun,
      run: (run) => toggleRingTool(run, 'elect'),
    },
    {
      id: 'cluster.isolate',
      label: t('Isolate or reconnect the selected server'),
      keys: ['i'],
      enabled: canEditRun,
      run: isolateSelected,
    },
  ]),
  ...inGroup('ring', [
    { id: 'tool.select', label: t('Return to the Select tool'), keys: ['v'], run: resetRingTool },
    {
      id: 'tool.partition',
      label: t('Choose servers to split off'),
      keys: ['c'],
      enabled: canEditRun,
      run: (run) => toggleRingTool(run, 'partition'),
    },
    {
      id: 'tool.members',
      label: t('Change the members'),
      keys: ['m'],
      enabled: canEditRun,
      run: (run) => toggleRingTool(run, 'members'),
    },
    {
      id: 'cluster.selectMessage',
      label: t('Select the next message in flight'),
      keys: ['n'],
      run: selectNextMessage,
    },
    {
      id: 'cluster.dropMessage',
      label: t('Drop the selected message'),
      keys: ['Delete', 'Backspace'],
      enabled: canDropSelectedMessage,
      run: dropSelectedMessage,
    },
    createQuickCommand('send', t('Send a command')),
    {
      id: 'cluster.retry',
      label: t('Retry the unanswered command'),
      enabled: (run) => canEditRun(run) && findInFrame(run, findOfferedRetry) !== null,
      run: (run) => requestQuickAction(run, 'retry'),
    },
    createQuickCommand('crashLeader', t('Crash the leader')),
    {
      id: 'cluster.crashLeaderAndDrop',
      label: t('Crash the leader and drop its messages'),
      enabled: canEditRun,
      run: (run) => crashServerAndDropMessages(run, 'leader'),
    },
    {
      id: 'tool.write',
      label: t('Crash during a write…'),
      keywords: [t('partial replication, uncommitted entry')],
      enabled: canDirectRun,
      run: (run) => toggleRingTool(run, 'write'),
    },
    createSplitVoteCommand('splitVote', t('Split the vote')),
    createSplitVoteCommand('crashAndSplitVote', t('Crash the leader and split the vote')),
    createQuickCommand('split', t('Split the network')),
    { id: 'cluster.heal', label: t('Heal the network'), keys: ['h'], enabled: canEditRun, run: healAllLinks },
    {
      id: 'cluster.powerCut',
      label: t('Power cut: crash all servers'),
      enabled: canEditRun,
      run: crashAllServers,
    },
    {
      id: 'cluster.restartAll',
      label: t('Restart all servers'),
      enabled: canEditRun,
      run: restartAllServers,
    },
    // A button toggles the command input. The Enter key only opens it, or confirms what a tool has picked.
    {
      id: 'tool.command',
      label: t('Type a client command'),
      keys: ['Enter'],
      enabled: canEditRun,
      run: (run, shortcut) => (shortcut === undefined ? toggleRingTool(run, 'command') : handleEnter(run)),
    },
  ]),
  ...inGroup('page', [
    {
      id: 'page.undo',
      label: t('Undo'),
      keys: ['Control+z'],
      enabled: (run) => run.state.getState().undoable.length > 0,
      run: undoLastClick,
    },
    {
      id: 'page.redo',
      label: t('Redo'),
      keys: ['Control+Shift+z', 'Control+y'],
      enabled: (run) => run.state.getState().redoable.length > 0,
      run: redoEdit,
    },
    {
      id: 'page.cancel',
      label: t('Exit a tool, clear the selection or close a dialog'),
      keys: ['Escape'],
      order: 100,
      keyboardOnly: true,
      run: handleEscape,
    },
  ]),
  {
    id: 'time.clearBreakpoints',
    label: t('Clear all breakpoints'),
    enabled: (run) => run.state.getState().breakpoints.length > 0,
    run: clearBreakpoints,
  },
  {
    id: 'cluster.addLearner',
    label: t('Add learner'),
    keywords: [t('non-voting member'), t('read replica')],
    enabled: canEditRun,
    run: (run) => addServerToCluster(run, 'learner'),
  },
  {
    id: 'page.theme',
    label: t('Switch between the light and dark themes'),
    keywords: [t('dark mode')],
    run: toggleTheme,
  },
  ...LANGUAGES.map(
    ({ locale, name }): UiCommand => ({
      id: `language.${locale}`,
      label: t('Language: {name}', { name }),
      // In English too, for someone who cannot read the current language.
      keywords: ['language', locale],
      run: () => requestLanguageSwitch(locale),
    }),
  ),
  { id: 'pane.state', label: t('Show or hide the logs and variables') },
  { id: 'pane.side', label: t('Show or hide the debugger'), keys: ['d'], group: 'page', order: 5 },
  { id: 'pane.timeline', label: t('Show or hide the timeline') },
  { id: 'pane.reset', label: t('Reset the layout') },
  // In a lesson, these keys show the debugger's panels. The main simulator uses the `pane.*` commands
  // instead.
  ...inGroup('presentation', [
    { id: 'debugger.algorithm', label: t('Show or hide the algorithm'), keys: ['a'] },
    { id: 'debugger.variables', label: t('Show or hide the variables'), keys: ['d'] },
  ]),
  {
    id: 'step.next',
    label: t('Next step'),
    keys: ['Space', 'Enter', 'ArrowRight', 'PageDown'],
  },
  { id: 'step.back', label: t('Previous step'), keys: ['ArrowLeft', 'PageUp'] },
  { id: 'step.goTo', label: t('Go to a step'), keyboardOnly: true, keys: [...'123456789'] },
]

/** Whether the directed actions are offered. They need the built-in Raft, and would solve a goal for the learner. */
export function canDirectRun(run: Run): boolean {
  return run.capabilities.canEditServers && getOpenGoal(getLessonStore(run).getState()) === null
}

/** Looks for something in the frame that a run shows. Returns `null` while there is no frame. */
function findInFrame<T>(run: Run, find: (run: Run, frame: Frame) => T | null): T | null {
  const { frame } = run.state.getState()
  return frame && find(run, frame)
}

function createQuickCommand(action: 'send' | 'crashLeader' | 'split', label: string): UiCommand {
  return {
    id: `cluster.${action}`,
    label,
    enabled: canEditRun,
    run: (run) => requestQuickAction(run, action),
  }
}

/** One action has two commands, so that its label can say whether it crashes a leader. Only the one that fits is enabled. */
function createSplitVoteCommand(name: 'splitVote' | 'crashAndSplitVote', label: string): UiCommand {
  return {
    id: `cluster.${name}`,
    label,
    keywords: [t('tie, tied election')],
    enabled: (run) => canDirectRun(run) && expectsLeader(run) === (name === 'crashAndSplitVote'),
    run: (run) => requestQuickAction(run, { kind: 'splitVote' }),
  }
}

/** Creates the commands that seek to the previous and the next event of one kind. */
function createJumpCommands(
  name: 'Election' | 'Commit' | 'Intervention',
  landmark: JumpTarget,
  previousLabel: string,
  nextLabel: string,
): UiCommand[] {
  const jump = (direction: 1 | -1) => (run: Run) => void seekToAdjacentEventOfKind(run, landmark, direction)
  return [
    { id: `time.previous${name}`, label: previousLabel, run: jump(-1) },
    { id: `time.next${name}`, label: nextLabel, run: jump(1) },
  ]
}

/**
 * Moves to the lesson's next (1) or previous (−1) step, as a presenter's remote does. If there is no such
 * step, it acts like the › or ‹ button of playback.
 */
export function stepLessonOrPlayback(run: Run, direction: 1 | -1): void {
  const moved = direction === 1 ? revealAnswerOrAdvance(run) : goToAdjacentStep(run, -1)
  if (!moved) void stepPlayback(run, direction)
}

/** Whether anything is selected, or a tool other than `select` is active. Escape clears these first. */
export function hasActiveRingToolOrSelection(run: Run): boolean {
  const { tool, selection, selectedLink, selectedSite } = run.state.getState()
  return tool !== 'select' || selection !== null || selectedLink !== null || selectedSite !== null
}

/**
 * Ends the first of these that is active: a tool, "Why?", a selection, the waiting actions, present mode. The speaker
 * window's Escape arrives without a `key`, and never ends the presentation.
 */
function handleEscape(run: Run, key?: string): void {
  if (run.state.getState().tool !== 'select') resetRingTool(run)
  else if (isWhyOpen(run)) closeWhy(run)
  else if (hasActiveRingToolOrSelection(run)) setSelection(run, null)
  else if (!cancelWaitingActions(run, { isRequested: true }) && key !== undefined) stopPresenting()
}

function handleEnter(run: Run): void {
  const { tool } = run.state.getState()
  if (tool === 'write') applyDraftWrite(run)
  else if (tool === 'partition') applyDraftPartition(run)
  else openClientCommandInput(run)
}

/** Acts like a click on the server with this number, if there is one. */
function selectByDigit(run: Run, digit?: string): void {
  const serverNumber = Number(digit)
  const serverCount = run.state.getState().frame?.servers.length ?? 0
  if (serverNumber <= serverCount) applyRingToolToServer(run, serverNumber)
}

function isolateSelected(run: Run): void {
  const server = getSelectedServerId(run)
  if (server === null) showToast(t(/* id: selectServerFirst */ 'Select a server first.'))
  else toggleServerIsolation(run, server)
}
