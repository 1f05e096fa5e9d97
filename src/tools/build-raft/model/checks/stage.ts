/** The number of each stage of Build Raft. A rule of Raft is checked from the stage that teaches it onward. */
export const STAGE = {
  askForVotes: 1,
  vote: 2,
  heartbeats: 3,
  replicate: 4,
  repair: 5,
  keepCommitted: 6,
  crash: 7,
  badNetwork: 8,
} as const
