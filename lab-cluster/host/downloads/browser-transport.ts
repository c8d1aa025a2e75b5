// Downloads with a browser's fetch. It reaches only hosts that allow other sites to read their files (CORS).
import type { Transport } from './transport.ts';

const RAW = 'https://raw.githubusercontent.com';
const MIRRORS: readonly (readonly [RegExp, string])[] = [
  [/^https:\/\/(?:www\.)?(?:k8s|kubernetes)\.io\/examples\//, `${RAW}/kubernetes/website/main/content/en/examples/`],
  [/^https:\/\/github\.com\/([^/?]+\/[^/?]+)\/raw\//, `${RAW}/$1/`],
];
/** These always redirect. */
const GITHUB_FILES = /^https:\/\/github\.com\/[^/?]+\/[^/?]+\/(?:archive|releases\/(?:latest\/)?download)\//;

export function createBrowserTransport(send: typeof fetch): Transport {
  return {
    obstacleTo: ({ href }) =>
      GITHUB_FILES.test(href) ? 'GitHub does not let web pages read its archives and release files' : undefined,
    mirrorOf({ href }) {
      const mirror = MIRRORS.find(([pattern]) => pattern.test(href));
      return mirror && new URL(href.replace(...mirror));
    },
    async get({ url, headers, signal }) {
      const anonymous = { credentials: 'omit', referrerPolicy: 'no-referrer', cache: 'no-store' } as const;
      const response = await send(url.href, { ...anonymous, redirect: 'manual', headers, signal }).catch(() => {
        throw new Error(`${url.host} cannot be reached, or does not let web pages read its files`);
      });
      // Simplified: the target is hidden, so neither the rules nor the user could approve it.
      if (response.type === 'opaqueredirect')
        throw new Error(`${url.host} redirects to an address that a web page cannot check`);
      const received: Record<string, string> = {};
      response.headers.forEach((value, name) => (received[name] = value));
      // The browser has decoded the body.
      delete received['content-encoding'];
      return { status: response.status, headers: received, body: chunksOf(response) };
    },
  };
}

/** Safari cannot iterate over a stream. */
async function* chunksOf({ body }: Response): AsyncGenerator<Uint8Array> {
  const reader = body?.getReader();
  for (let part = await reader?.read(); part?.done === false; part = await reader?.read()) yield part.value;
}
