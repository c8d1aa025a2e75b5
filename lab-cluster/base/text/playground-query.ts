// Recognises a link that was written by hand, such as `#/playground?run=kubectl+get+nodes`.

/** Returns what follows the `?`, or undefined for any other link. `address` may be only a fragment. */
export function playgroundQueryOf(address: string): string | undefined {
  return /^(?:[^#]*#)?\/playground\/?\?(.*)/s.exec(address.trim())?.[1];
}
