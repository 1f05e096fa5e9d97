/** The names and addresses of the computer itself, as `URL` writes them. `::ffff:7f…` is 127/8 mapped into IPv6. */
const LOOPBACK_HOST = /^((.+\.)?localhost\.?|127(\.\d+){3}|0\.0\.0\.0|\[::(1|ffff:7f\w\w:\w+)?\])$/

/** Whether a URL works only on this computer: it is on loopback, or not on the web at all. A private network counts as reachable. */
export const isLocalAddress = ({ protocol, hostname }: URL): boolean =>
  !/^https?:$/.test(protocol) || LOOPBACK_HOST.test(hostname)
