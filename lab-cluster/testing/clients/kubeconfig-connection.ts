// Connects over HTTPS to the cluster of a kubeconfig, as its user.
import { readFileSync } from 'node:fs';
import https from 'node:https';
import { parse } from 'yaml';
import type { Connection } from '../oracle/oracle-protocol.ts';

type Entry = Readonly<Record<string, string>>;

interface Kubeconfig {
  readonly clusters: readonly { readonly cluster: Entry }[];
  readonly users: readonly { readonly user: Entry }[];
}

/** Uses the first cluster and the first user of the file. Watches are not supported. */
export function createKubeconfigConnection(file: string): Connection {
  const { clusters, users } = parse(readFileSync(file, 'utf8')) as Kubeconfig;
  const cluster = clusters[0]?.cluster ?? {};
  const user = users[0]?.user ?? {};
  const read = (entry: Entry, name: string): Buffer =>
    entry[`${name}-data`] === undefined
      ? readFileSync(entry[name] ?? '')
      : Buffer.from(entry[`${name}-data`] ?? '', 'base64');
  const agent = new https.Agent({
    keepAlive: true,
    ca: read(cluster, 'certificate-authority'),
    cert: read(user, 'client-certificate'),
    key: read(user, 'client-key'),
  });
  return {
    send: ({ method, path, headers, body }) =>
      new Promise((resolve, reject) => {
        // Node sends no content-length for the body of a DELETE.
        const length = body === undefined ? {} : { 'content-length': String(Buffer.byteLength(body)) };
        const options = { method, headers: { ...headers, ...length }, agent };
        const request = https.request(`${cluster['server']}${path}`, options, (response) => {
          const parts: Buffer[] = [];
          response.on('data', (part: Buffer) => parts.push(part));
          response.on('end', () => {
            const flat = Object.entries(response.headers).map(([name, value]) => [name, String(value ?? '')]);
            resolve({
              status: response.statusCode ?? 0,
              headers: Object.fromEntries(flat),
              text: Buffer.concat(parts).toString(),
            });
          });
        });
        request.on('error', reject);
        request.end(body);
      }),
    watch: () => Promise.reject(new Error('not supported')),
    wait: () => Promise.resolve(),
  };
}
