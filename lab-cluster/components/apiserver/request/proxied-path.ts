// Splits the path of a request to the subresource `proxy`. What follows `proxy` belongs to the server behind it, so it
// may contain anything, also empty parts.

const PROXY = /^\/api\/v1\/(?:namespaces\/[^/]+\/(?:pods|services)|nodes)\/[^/]+\/proxy(?=\/|$)/;

/** The path up to `proxy`. Other paths stay as they are. */
export function resourcePath(path: string): string {
  return path.includes('/proxy') ? (PROXY.exec(path)?.[0] ?? path) : path;
}

/**
 * The path for the server behind the proxy. Empty if nothing follows `proxy`. Go decodes it, and escapes only what it
 * must.
 */
export function proxiedPath(path: string): string {
  return path.slice(resourcePath(path).length).replace(/%([\da-f]{2})/gi, (escaped, digits: string) => {
    const character = String.fromCharCode(Number.parseInt(digits, 16));
    return /[\w$&+,./:;=@~-]/.test(character) ? character : escaped.toUpperCase();
  });
}
