// Sends requests to the cluster of a kubeconfig, as its user. It connects only to this computer, where `kubelab serve`
// listens.
import { readFileSync } from 'node:fs';
import { Agent, request as httpsRequest, type RequestOptions } from 'node:https';
import path from 'node:path';
import { isMap, type JsonMap } from '../clients/kubectl/values.ts';
import { currentContextOf, type KubeconfigFile, readKubeconfigs } from './kubeconfig-files.ts';

export interface ClusterClient {
  readonly server: string;
  /** The namespace of the context. */
  readonly namespace: string;
  /** With a body, the request is a POST of its JSON. */
  send(url: string, body?: object): Promise<{ readonly code: number; readonly text: string }>;
  close(): void;
}

/** The request has timed out. */
export class NoAnswer extends Error {}

interface Entry {
  readonly fields: JsonMap;
  /** Relative paths in the fields start in the folder of their file. */
  readonly folder: string;
}

const THIS_COMPUTER: ReadonlySet<string> = new Set(['127.0.0.1', 'localhost', '[::1]']);
/** A POST asks for work that grows with the cluster, such as packing its volumes into a session file. */
const TIMEOUTS_MS = { GET: 10_000, POST: 600_000 };

/** Throws an error with a clear message if the merged files have no usable cluster. */
export function openKubeconfig(paths: readonly string[], wanted?: string): ClusterClient {
  const files = readKubeconfigs(paths);
  if (files.length === 0) {
    const problem =
      paths.length === 0 ? 'KUBECONFIG names no file' : `the kubeconfig ${paths.join(path.delimiter)} does not exist`;
    throw new Error(`${problem}. "kubelab serve" starts a cluster and prints its kubeconfig`);
  }
  const context = wanted ?? currentContextOf(files);
  if (context === undefined)
    throw new Error(
      `${namesOf(files)} has no current context. Name one with --context, or start a cluster with "kubelab serve"`,
    );
  const { fields } = entryIn(files, 'context', context);
  const cluster = entryIn(files, 'cluster', textOf(fields['cluster']));
  const user = entryIn(files, 'user', textOf(fields['user']));
  const server = textOf(cluster.fields['server']);
  if (!isOnThisComputer(server)) {
    throw new Error(
      `the context ${context} leads to ${server || 'no server'}. This command explains only clusters on this computer, from "kubelab serve"`,
    );
  }
  const [ca, cert, key] = [
    fileIn(cluster, 'certificate-authority'),
    fileIn(user, 'client-certificate'),
    fileIn(user, 'client-key'),
  ];
  const agent = new Agent({ keepAlive: true, ...(ca && { ca }), ...(cert && { cert }), ...(key && { key }) });
  const token = textOf(user.fields['token']);
  const headers = token === '' ? {} : { authorization: `Bearer ${token}` };
  const namespace = textOf(fields['namespace']) || 'default';
  return {
    server,
    namespace,
    send: (url, body) => send(`${server}${url}`, body, { agent, headers }),
    close: () => agent.destroy(),
  };
}

/** Finds an entry of the lists `contexts`, `clusters` and `users`, in the first file that has it. */
function entryIn(files: readonly KubeconfigFile[], kind: 'context' | 'cluster' | 'user', name: string): Entry {
  for (const { file, config } of files) {
    const list = config[`${kind}s`];
    const found: unknown = Array.isArray(list)
      ? list.find((each: unknown) => isMap(each) && each['name'] === name)
      : undefined;
    const fields = isMap(found) ? found[kind] : undefined;
    if (isMap(fields)) return { fields, folder: path.dirname(path.resolve(file)) };
  }
  throw new Error(`${namesOf(files)} has no ${kind} with the name "${name}"`);
}

function namesOf(files: readonly KubeconfigFile[]): string {
  return files.map(({ file }) => file).join(path.delimiter);
}

function textOf(value: unknown): string {
  return typeof value === 'string' ? value : '';
}

function isOnThisComputer(server: string): boolean {
  return URL.canParse(server) && new URL(server).protocol === 'https:' && THIS_COMPUTER.has(new URL(server).hostname);
}

/** The contents are in the field `NAME-data`, or in the file that the field `NAME` names. */
function fileIn({ fields, folder }: Entry, name: string): Buffer | undefined {
  const data = textOf(fields[`${name}-data`]);
  if (data !== '') return Buffer.from(data, 'base64');
  const file = textOf(fields[name]);
  return file === '' ? undefined : readFileSync(path.resolve(folder, file));
}

function send(url: string, body: object | undefined, options: RequestOptions): ReturnType<ClusterClient['send']> {
  const method = body === undefined ? 'GET' : 'POST';
  const timeout = TIMEOUTS_MS[method];
  return new Promise((resolve, reject) => {
    const request = httpsRequest(url, { ...options, method, timeout }, (response) => {
      const parts: Buffer[] = [];
      response.on('data', (part: Buffer) => parts.push(part));
      response.on('end', () => resolve({ code: response.statusCode ?? 0, text: Buffer.concat(parts).toString() }));
      response.on('error', reject);
    });
    request.on('timeout', () => request.destroy(new NoAnswer(`no answer within ${timeout / 1000} s`)));
    request.on('error', reject);
    request.end(body && JSON.stringify(body));
  });
}
