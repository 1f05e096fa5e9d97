import { SOLUTION_PROGRAM } from '#tools/build-raft/model/stages/programs.ts'
import { serializeExperiment } from '#tools/experiments/model/experiment-file.ts'
import { buildExperiment } from '../common/experiment-metrics.ts'
import { linkToRun, listLogs, traceRun } from './inputs.ts'
import type { ListArguments } from './time-command.ts'
import type { Wait } from './wait.ts'

/** What a user of the command line waits for. */
export const COMMAND_WAITS: readonly Wait<ListArguments>[] = [
  ...[[], ['--all', '--json'], ['--trace']].map(
    (options): Wait<ListArguments> => ({
      name: `${['whitewater sim', ...options].join(' ')}, a run of {size} s`,
      size: 10,
      perform: async (checkout, seconds) => ['sim', await linkToRun(checkout, seconds), ...options],
    }),
  ),
  ...['vote-twice', 'commit-old-terms'].map(
    (bug): Wait<ListArguments> => ({
      name: `whitewater search, ${bug}`,
      perform: () => ['search', '--break', bug],
    }),
  ),
  {
    name: 'whitewater trace, a run of {size} s',
    size: 10,
    perform: async (checkout, seconds) => ['trace', await traceRun(checkout, seconds)],
  },
  {
    name: 'whitewater logs, {size} entries',
    size: 3,
    perform: (_, length) => ['logs', ...listLogs(length).map((log) => log.join(','))],
  },
  {
    name: 'whitewater experiment, {size} runs',
    size: 500,
    perform: (_, runs) => ['experiment', Buffer.from(serializeExperiment(buildExperiment(runs)))],
  },
  { name: 'whitewater build-raft, all stages', perform: () => ['build-raft', Buffer.from(SOLUTION_PROGRAM)] },
]
