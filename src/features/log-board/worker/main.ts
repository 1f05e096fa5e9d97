import { unreachable } from '#core/base/assert.ts'
import { analyzeLogBoard } from '../model/analyze.ts'
import { listLogEntryOverwritePlans } from '../model/entry-loss.ts'
import { buildEntryLossScenario } from '../model/text/scenarios.ts'
import type { LogAnalysisRequest, LogAnalysisResponse } from './protocol.ts'

self.onmessage = ({ data }: MessageEvent<LogAnalysisRequest>) => self.postMessage(handleRequest(data))

function handleRequest(request: LogAnalysisRequest): LogAnalysisResponse {
  const { board } = request
  switch (request.kind) {
    case 'analysis':
      return { kind: 'analysis', result: analyzeLogBoard(board), losses: listLogEntryOverwritePlans(board) }
    case 'lossScenario':
      return {
        kind: 'lossScenario',
        run: buildEntryLossScenario(board, request.start, request.loss, request.cell),
      }
    default:
      return unreachable(request)
  }
}
