import { createStore } from 'zustand/vanilla'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { prefersReducedMotion } from '#engine/client/run/frame-loop.ts'
import { Run } from '#engine/client/run/run.ts'
import { type FrameSourcePort, startSimulationWorker } from '#engine/client/workers/simulation-client.ts'
import { isPlayingOn, pausePlayback, resumePlayback } from '#services/actions/playback.ts'
import { startLesson } from '#services/lesson-player/lesson-state.ts'
import { retryLinkInNewerVersion } from '#services/offline/outdated-page.ts'
import { currentUrlFragment } from '#services/routing/navigation.ts'
import {
  adoptLinkSpeed,
  describeMissingStage,
  getLinkIntroduction,
  openOnSummary,
  playUpToSharedMoment,
  showLinkIntroduction,
} from '#services/sharing/link-introduction.ts'
import { offerWalkthrough } from '#services/sharing/link-walkthrough.ts'
import { showSavedAnswers } from '#services/sharing/saved-answers.ts'
import { getSeenSummaryStore } from '#services/summary/open-summary.ts'
import { getErrorMessage } from '#services/ui-state/errors.ts'
import { closeDialog, setToast, showToast, uiStore } from '#services/ui-state/ui-store.ts'
import { type EmbedContent, loadEmbedContent } from './embed-content.ts'
import {
  executeHostPageCommand,
  forwardEventsToHostPage,
  type HostCommand,
  type PostToHost,
} from './host-page.ts'
import type { EmbedOptions } from './options.ts'

/** What an embed shows, and the run that plays it. */
interface EmbeddedRun {
  readonly run: Run
  readonly content: EmbedContent
  /** The URL fragment that the content came from. */
  readonly fragment: string
  /** Counts the successful loads, from 1. As a React key, it remounts the player even for the same fragment. */
  readonly key: number
}

interface SessionState {
  /** The result of the last successful load, or `null` if there has been none. */
  readonly loaded: EmbeddedRun | null
  /** Why the last load failed. It is set only while nothing is loaded. */
  readonly error: string | null
}

/** The commands that decide whether the run plays. */
const PLAYBACK_COMMANDS: readonly unknown[] = ['play', 'pause', 'step', 'seek']
/** The commands whose effect does not depend on the position, so that they need not wait for a long seek. */
const ABSOLUTE_COMMANDS: readonly unknown[] = ['load', 'pause', 'seek']

/**
 * Loads an embed's content and executes the host page's commands, strictly in the order of their arrival. A
 * request that fails is reported as an `error` message and changes nothing.
 */
export class EmbedSession {
  readonly state = createStore<SessionState>()(() => ({ loaded: null, error: null }))
  private readonly options: EmbedOptions
  private readonly post: PostToHost
  private readonly startWorker: () => FrameSourcePort
  /** Resolves when every command received so far is done. */
  private queue = Promise.resolve()
  private closeRun: (() => void) | null = null
  private isClosed = false
  private isVisible = false
  /** Whether playback is to start once the embed is visible and loaded: for `autoplay`, or because it was interrupted. */
  private isWaitingToPlay: boolean

  constructor(
    options: EmbedOptions,
    post: PostToHost,
    startWorker: () => FrameSourcePort = startSimulationWorker,
  ) {
    this.options = options
    this.post = post
    this.startWorker = startWorker
    this.isWaitingToPlay = options.autoplay && !prefersReducedMotion()
  }

  /** Executes a command once all earlier ones have taken effect. Resolves when it has been executed, and never rejects. */
  execute(command: HostCommand): Promise<void> {
    return this.enqueue(() => this.executeNow(command), ABSOLUTE_COMMANDS.includes(command.whitewater))
  }

  /** Pauses playback while the embed is hidden, and resumes it afterward. A new session is hidden. */
  setVisible(isVisible: boolean): void {
    this.isVisible = isVisible
    if (isVisible) void this.enqueue(async () => this.playIfWaiting())
    else if (this.run !== null) {
      this.isWaitingToPlay ||= isPlayingOn(this.run)
      pausePlayback(this.run)
    }
  }

  /** Stops the simulation and discards the commands that are waiting. */
  close(): void {
    this.isClosed = true
    this.closeRun?.()
  }

  private get run(): Run | null {
    return this.state.getState().loaded?.run ?? null
  }

  /** Runs a task after the earlier ones, and after the seek that they have begun. Reports its error message, if any. */
  private enqueue(task: () => Promise<unknown>, overtakesLongSeek = false): Promise<void> {
    this.queue = this.queue
      .then(() => this.run && waitForSeek(this.run, overtakesLongSeek))
      .then(() => (this.isClosed ? null : task()))
      .catch(getErrorMessage)
      .then((error) => {
        if (typeof error === 'string') this.post('error', { sentence: error })
      })
    return this.queue
  }

  private playIfWaiting(): void {
    if (!this.isWaitingToPlay || !this.isVisible || this.run === null) return
    this.isWaitingToPlay = false
    resumePlayback(this.run)
  }

  /** Resolves to an error message, or to `null` on success. */
  private async executeNow(command: HostCommand): Promise<string | null> {
    if (command.whitewater !== 'load') {
      const error = await executeHostPageCommand(this.run, command, this.post)
      if (error === null && PLAYBACK_COMMANDS.includes(command.whitewater)) {
        this.isWaitingToPlay = false
        if (command.whitewater !== 'pause') closeSummary(this.run)
      }
      return error
    }
    const { src } = command
    if (typeof src !== 'string') return '“load” needs “src”: the address of a scenario.'
    // Only the part from `#` on matters, so a link made by any copy of the app works.
    const fragment = src.replace(/^[^#]*/, '')
    return this.load(fragment)
  }

  /** Loads and shows the content at a URL fragment. Resolves to an error message, or else to `null`. */
  private async load(fragment: string): Promise<string | null> {
    const content = await loadEmbedContent(fragment, this.options).catch(() =>
      t('This content could not be loaded. Check your connection, then reload the page.'),
    )
    if (typeof content === 'string') return this.handleLoadError(content, fragment)
    if (!this.isClosed) await this.show(content, fragment)
    return null
  }

  /** Shows the user why a load failed. Resolves to `error`, or to `null` if the session has been closed. */
  private async handleLoadError(error: string, fragment: string): Promise<string | null> {
    // The link may need a newer version of the app, which a reload would fetch. Try that only for the iframe's own URL
    // and while nothing is loaded, because a reload would lose whatever the host page has loaded by command.
    const canReload = this.state.getState().loaded === null && fragment === currentUrlFragment()
    if (canReload) await retryLinkInNewerVersion()
    if (this.isClosed) return null
    if (this.state.getState().loaded === null) this.state.setState({ error })
    else showToast(error)
    return error
  }

  /** Replaces the run with one for `content`, which plays if that did. Resolves when it can be drawn or has failed. */
  private async show(content: EmbedContent, fragment: string): Promise<void> {
    this.isWaitingToPlay ||= this.run !== null && isPlayingOn(this.run)
    closeSummary(this.run)
    this.closeRun?.()
    const run = startPausedRun(content, this.startWorker)
    if (content.linkOptions.opensSummary) {
      this.isWaitingToPlay = false
      openOnSummary(run)
    }
    const stopForwarding = forwardEventsToHostPage(run, this.post)
    this.closeRun = () => {
      stopForwarding()
      run.close()
    }
    const key = (this.state.getState().loaded?.key ?? 0) + 1
    this.state.setState({ loaded: { run, content, fragment, key }, error: null })
    // Invalid options belong to the iframe, not to the content, so they are reported only with the first load.
    const optionProblems = key === 1 ? this.options.problems : []
    setToast(null)
    this.warn(joinSentences(...optionProblems, content.notice))
    await waitForSeek(run, true)
    if (content.comparison === null) this.warn(describeMissingStage(run, run.state.getState().scenario.view))
    this.playIfWaiting()
  }

  private warn(notice: string): void {
    if (notice === '') return
    showToast(notice)
    this.post('warning', { sentence: notice })
  }
}

/** Closes the summary, if it is open. The run stays where it is, even if the reader has played a part before. */
function closeSummary(run: Run | null): void {
  if (run === null || uiStore.getState().dialog !== 'summary') return
  getSeenSummaryStore(run).setState({ origin: null })
  closeDialog()
}

/**
 * Starts a paused run at the content's opening position. A link with a lead-in opens shortly before the position that
 * was shared, and pressing Play then plays up to that position.
 */
function startPausedRun(
  { scenario, lesson, linkOptions }: EmbedContent,
  startWorker: () => FrameSourcePort,
): Run {
  const introduction = getLinkIntroduction({ scenario, ...linkOptions })
  const { leadIn } = introduction
  const run = new Run({ ...scenario, view: leadIn?.from ?? scenario.view })
  run.state.setState({ selection: scenario.view.selection })
  pausePlayback(run)
  run.player.start()
  run.start(startWorker)
  adoptLinkSpeed(run, linkOptions)
  showLinkIntroduction(run, introduction)
  if (leadIn !== null) playUpToSharedMoment(run, leadIn.to, { startsPaused: true })
  else if (lesson === null) void showSavedAnswers(run, scenario.view)
  if (lesson === null) void offerWalkthrough(run, scenario.view)
  else void startLesson(run, lesson.lesson, lesson.index)
  return run
}

/**
 * Resolves when the run shows where it was last sent, or has failed.
 * @param overtakesLongSeek Whether it is enough that the run shows some progress. A seek far ahead can take minutes.
 */
const waitForSeek = ({ player, state }: Run, overtakesLongSeek: boolean): Promise<void> =>
  new Promise((resolve) => {
    const finish = () => {
      unsubscribe()
      resolve()
    }
    const check = () => {
      const { frame, seekProgress } = state.getState()
      if (overtakesLongSeek && frame !== null && seekProgress !== null) finish()
    }
    const unsubscribe = state.subscribe(check)
    check()
    void player.settled().then(finish)
  })
