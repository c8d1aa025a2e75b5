// Checks the host name of a request. Web pages can make a browser send requests to 127.0.0.1 under another name (DNS
// rebinding). So the servers on this computer accept only a few names.

const SERVER_HOSTS = new Set(['127.0.0.1', 'localhost', '[::1]']);

/** `host` is the Host header, or `:authority` in HTTP/2. Returns a sentence about the problem, or undefined. */
export function hostProblem(host: string | undefined, port: number): string | undefined {
  if (host === undefined || host === '') return 'this request names no host';
  const match = /^(\[[0-9a-f:.]+\]|[^:[\]]+)(?::(\d{1,5}))?$/i.exec(host);
  const name = match?.[1]?.toLowerCase() ?? '';
  if (SERVER_HOSTS.has(name) && Number(match?.[2] ?? 443) === port) return undefined;
  return `this server is https://127.0.0.1:${port} and answers for no other host`;
}

/** A longer head is no ordinary request of a browser. */
const MAX_HEAD_BYTES = 256 * 1024;

/**
 * Checks the first bytes of a connection to a program in the cluster. `more`: the head of an HTTP request is not
 * complete. `foreign`: a browser sends the request under a name that may belong to a web page. Other programs may use
 * any name, for example to test the virtual hosts of nginx. Only browsers always send `Accept-Language`, and no script
 * can remove it. `proxyHosts` are the names of the editor's own proxy, which passes on the browser's Host header.
 */
export function checkFirstBytes(
  bytes: string,
  proxyHosts?: ReadonlySet<string>,
): 'more' | 'http' | 'foreign' | 'other' {
  if (!/^[A-Z]{1,20}(?: |$)/.test(bytes)) return 'other';
  const end = bytes.indexOf('\r\n\r\n');
  if (end < 0) return bytes.length < MAX_HEAD_BYTES ? 'more' : 'foreign';
  const head = bytes.slice(0, end);
  if (!/^[A-Z]+ \S+ HTTP\/1\.[01]\r\n/.test(`${head}\r\n`)) return 'other';
  const host = /^host:[ \t]*(.*?)(?::\d+)?[ \t]*$/im.exec(head)?.[1]?.toLowerCase() ?? '';
  return isOwnHost(host, proxyHosts) || !/^accept-language:/im.test(head) ? 'http' : 'foreign';
}

/** Whether no web page can have this name. It is in lower case, and has no port. */
export function isOwnHost(host: string, proxyHosts: ReadonlySet<string> | undefined): boolean {
  return (
    SERVER_HOSTS.has(host) || proxyHosts?.has(host) === true || host.endsWith('.localhost') || /^[\d.]+$/.test(host)
  );
}
