// The service worker downloads the editor and the interpreter only for those who have opened Build Raft.
// Pages and service workers of different versions meet, so the cache's name and the message must never change.

/** Names a deployment's cache of these files. That it exists, even empty, records that Build Raft was opened. */
export const getBuildRaftCacheName = (scopeUrl: string): string => `whitewater-lab ${scopeUrl}`

/** Asks a service worker to fill that cache. */
export const CACHE_BUILD_RAFT_MESSAGE = 'cache lab'
