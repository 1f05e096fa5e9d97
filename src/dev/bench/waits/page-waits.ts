import { createImageId } from '#content/lessons/image-text.ts'
import { millis } from '#core/base/ids.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import { serializeBackup } from '#services/backup/backup-file.ts'
import { writeProgramUpTo } from '#tools/build-raft/model/stages/testing/staged-program.ts'
import { encodeExperimentLink } from '#tools/experiments/model/experiment-file.ts'
import { encodeLinkFor } from '../common/checkouts.ts'
import { buildExperiment } from '../common/experiment-metrics.ts'
import { drawImages, formatLongLesson } from '../common/long-lesson.ts'
import { buildHomework } from './homework.ts'
import { linkToRun, listLogs, traceRun } from './inputs.ts'
import type { PrepareWait } from './time-on-page.ts'
import type { User } from './user.ts'
import type { Wait } from './wait.ts'

type PageWait = Wait<PrepareWait>

/** An ordinary run, with a partition, a crash and three commands. It plays for 136 s. */
const STALE_HEARTBEAT =
  '#w0.anuEkTkBBgIfAAAABBdBIHBhcnRpdGlvbiBhbmQgYSBjcmFzaAcH-pxJcQQBAXgBMe22CgEJAgIDBAMBAgUBAnEEAQF5ATIBAxmiBPelTwEiucgaAQ3L5RYBcQYBAXgBMwjzrMQBAgAAFAkrEM_z'
const LECTURE = '#/learn/raft-in-45-minutes'

const PAGES = [
  '#/',
  '#/scenario/figure-8',
  '#/learn',
  '#/learn/two-leaders',
  '#/learn/practice/vote/1',
  LECTURE,
  '#/teach',
  '#/write/raft-in-90-minutes',
  '#/homework',
  '#/board',
  '#/trace',
  '#/build',
  'embed.html#/scenario/figure-8',
  'embed.html#/learn/two-leaders',
]

/** The palette's names of the dialogs and panes whose content does not depend on the length of the run. */
const DIALOGS = ['Open a scenario', 'Open the settings', 'Break a rule', 'Force a new configuration', 'Help']

/** The keys that open something whose content does. */
const RUN_VIEWS = { 'the debugger': 'd', 'Why?': 'y', Export: 's', Present: 'p' }

/** What a user of the page or of an embed waits for. */
export const PAGE_WAITS: readonly PageWait[] = [
  ...['Video', 'GIF'].map(
    (format): PageWait => ({
      name: `stale-heartbeat as ${format}`,
      rounds: 1,
      async perform(user) {
        await user.open(STALE_HEARTBEAT)
        await user.press('s')
        await user.click(format, 'radio')
        await user.page.getByRole('combobox', { name: 'Episode' }).selectOption('Whole run')
        await user.settle()
        return () => user.save('Save')
      },
    }),
  ),
  {
    name: 'the 45-minute lecture as PowerPoint',
    async perform(user) {
      await user.open(LECTURE)
      await shareLesson(user, /^PowerPoint/)
      return () => user.save('PowerPoint')
    },
  },
  {
    name: 'Make slides of stale-heartbeat',
    async perform(user) {
      await user.open(STALE_HEARTBEAT)
      await user.click('Present')
      return () => user.click('Make slides…', 'menuitem').then(() => user.click('Create lesson'))
    },
  },
  {
    name: 'the first search',
    async perform(user) {
      await user.open(STALE_HEARTBEAT)
      return async () => {
        await user.page.keyboard.press('Control+k')
        await user.page.waitForFunction(() => document.activeElement?.role === 'combobox')
        await user.page.keyboard.insertText('why is a majority enough')
        await user.read(/\d+ results/)
      }
    },
  },

  ...PAGES.map(
    (address): PageWait => ({ name: `open ${address}`, perform: async (user) => () => user.open(address) }),
  ),
  ...DIALOGS.map(
    (name): PageWait => ({
      name: `dialog: ${name}`,
      async perform(user) {
        await user.open(STALE_HEARTBEAT)
        await user.findCommand(name)
        return () => user.press('Enter')
      },
    }),
  ),

  ...['index.html', 'embed.html'].map(
    (file): PageWait => ({
      name: `open ${file} at {size} s`,
      size: 10,
      async perform(user, seconds) {
        const link = await linkToRun(user.checkout, seconds)
        return () => user.open(file + link)
      },
    }),
  ),
  ...Object.entries(RUN_VIEWS).map(([name, key]) => inRun(name, async (user) => () => user.press(key))),
  inRun('Share', async (user) => () => user.click('Share')),
  inRun('save a PNG', async (user) => {
    await user.press('s')
    await user.click('PNG', 'radio')
    return () => user.save('Save')
  }),
  inRun('What if', async (user) => {
    await user.click('Cluster options')
    return () => user.click(/^What if…/, 'menuitem')
  }),
  inRun('Ask about progress', async (user) => {
    await user.findCommand('Ask about this moment')
    await user.press('Enter')
    return () => user.click('Can the cluster still make progress?').then(() => user.read(/Show example/))
  }),
  inRun('Make slides, its dialog,', async (user) => {
    await user.click('Present')
    return () => user.click('Make slides…', 'menuitem')
  }),
  ...(['voteTwice', 'commitOldTerms'] as const).map(
    (bug): PageWait => ({
      name: `Find a violation, ${bug}`,
      async perform(user) {
        const scenario = { ...DEFAULT_SCENARIO, settings: { ...DEFAULT_SCENARIO.settings, [bug]: true } }
        await user.open(await encodeLinkFor(user.checkout, scenario, millis(1)))
        await user.findCommand('Find a violation')
        await user.press('Enter')
        return () => user.click('Start').then(() => user.read(/Found after/))
      },
    }),
  ),

  {
    name: 'open a lesson file of {size} steps',
    size: 8,
    perform: (user, steps) => chooseLesson(user, steps),
  },
  {
    name: 'open a lesson file with {size} images',
    size: 3,
    perform: (user, images) => chooseLesson(user, 2, images),
  },
  inLesson('edit', async (user) => () => user.click('Edit')),
  inLesson('print', async (user) => {
    await shareLesson(user, /^PowerPoint/)
    return () => user.click('Print / PDF')
  }),
  inLesson('save a web page of', async (user) => {
    await shareLesson(user, /^Web page/)
    return () => user.save('Save as a web page')
  }),
  { name: 'restore {size} lessons with an image each', size: 3, perform: chooseBackup },
  {
    name: 'back up {size} lessons with an image each',
    size: 3,
    async perform(user, count) {
      await (await chooseBackup(user, count))()
      return () => user.save('Back up')
    },
  },
  { name: 'grade {size} result files', size: 20, perform: chooseResults },
  {
    name: 'save {size} grades for Excel',
    isNew: true,
    size: 20,
    async perform(user, count) {
      await (await chooseResults(user, count))()
      return () => user.save('Export Excel')
    },
  },

  {
    name: 'log board, {size} entries',
    size: 3,
    perform: async (user, length) => async () => {
      await user.open(
        `#/board/${listLogs(length)
          .map((log) => `-${log.join('-')}`)
          .join('.')}`,
      )
      await user.read(/Who can win/)
    },
  },
  {
    name: 'check the trace of a run of {size} s',
    size: 10,
    async perform(user, seconds) {
      await user.open('#/trace')
      const choose = await user.browse('Open a trace', {
        name: 'raft.ndjson',
        buffer: await traceRun(user.checkout, seconds),
      })
      return () => choose().then(() => user.read(/No problems/))
    },
  },
  {
    name: 'experiment, {size} runs',
    size: 500,
    async perform(user, runs) {
      const link = await encodeExperimentLink(buildExperiment(runs))
      return async () => {
        await user.open(`#/experiments/${link}`)
        await user.page.waitForFunction(() => document.querySelector('progress')?.position === 1)
      }
    },
  },
  ...[1, 8].map(
    (stage): PageWait => ({
      name: `Build Raft, up to stage ${stage}`,
      async perform(user) {
        await user.open(`#/build/${stage}`)
        await user.page.getByRole('textbox', { name: 'Code' }).press('ControlOrMeta+a')
        await user.page.keyboard.insertText(writeProgramUpTo(stage))
        return () => user.click('Run').then(() => user.read(/(Stage \d|All stages) passed/))
      },
    }),
  ),
]

/** Returns a wait in the simulator, after a short and a long run. */
export function inRun(name: string, prepare: PrepareWait): PageWait {
  return {
    name: `${name} at {size} s`,
    size: 3,
    async perform(user, seconds) {
      await user.open(await linkToRun(user.checkout, seconds))
      return prepare(user, seconds)
    },
  }
}

/** Returns a wait in a teacher's own lesson, both a short and a long one. */
function inLesson(name: string, prepare: PrepareWait): PageWait {
  return {
    name: `${name} a lesson of {size} steps`,
    size: 4,
    async perform(user, steps) {
      await (await chooseLesson(user, steps))()
      return prepare(user, steps)
    },
  }
}

async function chooseLesson(user: User, steps: number, images = 0): ReturnType<PrepareWait> {
  await user.open('#/teach')
  const choose = await user.browse('Open file…', {
    name: 'lesson.md',
    buffer: Buffer.from(formatLongLesson(steps, await drawImages(user.page, images))),
  })
  return async () => {
    await choose()
    await user.page.waitForURL(/#\/learn\//)
    await user.settle()
  }
}

/** Opens a lesson's Share dialog, and expands one of its rows. */
async function shareLesson(user: User, row: RegExp): Promise<void> {
  await user.click('More')
  await user.click('Share…', 'menuitem')
  const closedRow = user.page.getByRole('button', { name: row, expanded: false })
  if (await closedRow.isVisible()) await closedRow.click()
  await user.settle()
}

async function chooseBackup(user: User, lessonCount: number): ReturnType<PrepareWait> {
  await user.open('#/teach')
  const images = Object.fromEntries(
    (await drawImages(user.page, lessonCount)).map((url) => [createImageId(url), url]),
  )
  const lessons = Object.entries(images).map(([id, url]) => {
    // A saved lesson only refers to its image, and a backup leaves out the images that no lesson refers to.
    const text = formatLongLesson(20, [url]).replace(`[${id}]: ${url}`, '')
    return { id, savedAt: 1, text, version: {}, undo: [], redo: [] }
  })
  const buffer = Buffer.from(serializeBackup({ lessons, scenarios: [], images, entries: {} }))
  const choose = await user.browse('Restore…', { name: 'work.backup.json', buffer })
  return () => choose().then(() => user.read(/The backup is added/))
}

async function chooseResults(user: User, count: number): ReturnType<PrepareWait> {
  const { link, files, fullScore } = await buildHomework(count)
  await user.open(`#/grade/${link}`)
  const choose = await user.browse(/^Add files/, ...files)
  return async () => {
    await choose()
    await user.read(new RegExp(`Students graded: ${count} `))
    const fullScoreCount = await user.page.getByText(`${fullScore} / ${fullScore}`, { exact: true }).count()
    if (fullScoreCount !== count) throw new Error(`Only ${fullScoreCount} students got the full score.`)
  }
}
