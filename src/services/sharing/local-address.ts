/**
 * Matches the host names that mean this computer, as `URL` normalizes them: `localhost` and its subdomains,
 * `127.x.x.x`, `0.0.0.0`, `[::]`, `[::1]`, and `[::ffff:7f…]`, which is `127.x.x.x` mapped into IPv6.
 */
const LOOPBACK_HOST = /^((.+\.)?localhost\.?|127(\.\d+){3}|0\.0\.0\.0|\[::(1|ffff:7f\w\w:\w+)?\])$/

/**
 * Whether a URL works only on this computer, because its host is this computer or it is not a web address, as
 * with `file:`. An address in a private network counts as reachable by others.
 */
export const isLocalAddress = ({ protocol, hostname }: URL): boolean =>
  !/^https?:$/.test(protocol) || LOOPBACK_HOST.test(hostname)
