/**
 * The logs of each "Read the logs" puzzle as they are written in its URL, easiest first. Dots separate the servers,
 * each digit is the term of one entry, and `d` marks a server that is down. So in `1.13.11d`, S2's entries are from
 * terms 1 and 3, and S3 is down. The list is the output of `generateLogPuzzles`, and a test checks that the two agree.
 */
export const LOG_PUZZLES: readonly string[] = [
  '112.111.1',
  '3.44.4',
  '1113.21.222',
  '44.46.4',
  '11.1.111',
  '1.13.11d',
  '111.22.2225d.226.221',
  '12.12222.1222',
  '2244.2246.224',
  '24444446.24554d.24558',
  '13333.15.13',
  '1111.11.114d',
  '22556d.22.222',
  '114.116.14',
  '33.35.3336.33.38',
  '2.22224.2225.2.1',
  '11345d.1134.114',
  '1244.124446.1244447d',
  '46.45.4558.49.455',
  '24.35d.336',
]

/** Returns the ID under which a solved puzzle is saved in the user's progress. */
export const puzzleProgressId = (logs: string): string => `board/${logs}`
