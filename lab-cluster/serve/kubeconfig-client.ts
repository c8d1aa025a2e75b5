// Sends requests to the cluster of a kubeconfig, as its user. It connects only to this computer, where `kubelab serve` listens.
import { readFileSync } from 'node:fs';
import https from 'node:https';
import path from 'node:path';
import { parse } from 'yaml';
import { errorCode } from './error-code.ts';

export interface ClusterClient {
  readonly server: string;
  /** With a body, the request is a POST of its JSON. */
  send(url: string, body?: object): Promise<{ readonly code: number; readonly text: string }>;
  close(): void;
}

type Entry = Readonly<Record<string, unknown>>;

const THIS_COMPUTER: ReadonlySet<string> = new Set(['127.0.0.1', 'localhost', '[::1]']);
const TIMEOUT_MS = 10_000;

/** Throws an error with a clear message if the file has no usable cluster. */
export function openKubeconfig(file: string, wanted?: string): ClusterClient {
  const config = readConfig(file);
  const context = wanted ?? textOf(config['current-context']);
  if (context === '') throw new Error(`${file} has no current context. Name one with --context, or start a cluster with "kubelab serve"`);
  const { cluster: clusterName, user: userName } = entryIn(config, 'context', context, file);
  const cluster = entryIn(config, 'cluster', textOf(clusterName), file);
  const user = entryIn(config, 'user', textOf(userName), file);
  const server = textOf(cluster['server']);
  if (!isOnThisComputer(server)) {
    throw new Error(
      `the context ${context} leads to ${server || 'no server'}. This command explains only clusters on this computer, from "kubelab serve"`,
    );
  }
  const folder = path.dirname(path.resolve(file));
  const [ca, cert, key] = [
    fileIn(cluster, 'certificate-authority', folder),
    fileIn(user, 'client-certificate', folder),
    fileIn(user, 'client-key', folder),
  ];
  const agent = new https.Agent({ keepAlive: true, ...(ca && { ca }), ...(cert && { cert }), ...(key && { key }) });
  const token = textOf(user['token']);
  const headers = token === '' ? {} : { authorization: `Bearer ${token}` };
  return { server, send: (url, body) => send(`${server}${url}`, body, { agent, headers }), close: () => agent.destroy() };
}

function readConfig(file: string): Entry {
  let text: string;
  try {
    text = readFileSync(file, 'utf8');
  } catch (error) {
    const isMissing = errorCode(error) === 'ENOENT';
    throw new Error(
      isMissing
        ? `the kubeconfig ${file} does not exist. "kubelab serve" starts a cluster and prints its kubeconfig`
        : `the kubeconfig ${file} cannot be read: ${String(error)}`,
    );
  }
  let config: unknown;
  try {
    config = parse(text);
  } catch (error) {
    throw new Error(`${file} is not valid YAML: ${error instanceof Error ? error.message.split('\n')[0] : ''}`);
  }
  if (!isEntry(config)) throw new Error(`${file} is not a kubeconfig`);
  return config;
}

/** Finds an entry of the lists `contexts`, `clusters` and `users`. */
function entryIn(config: Entry, kind: 'context' | 'cluster' | 'user', name: string, file: string): Entry {
  const list: unknown = config[`${kind}s`];
  const found: unknown = Array.isArray(list) ? list.find((each: unknown) => isEntry(each) && each['name'] === name) : undefined;
  const entry = isEntry(found) ? found[kind] : undefined;
  if (!isEntry(entry)) throw new Error(`${file} has no ${kind} with the name "${name}"`);
  return entry;
}

function isEntry(value: unknown): value is Entry {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function textOf(value: unknown): string {
  return typeof value === 'string' ? value : '';
}

function isOnThisComputer(server: string): boolean {
  return URL.canParse(server) && new URL(server).protocol === 'https:' && THIS_COMPUTER.has(new URL(server).hostname);
}

/** The contents are in the field `NAME-data`, or in the file that the field `NAME` names. */
function fileIn(entry: Entry, name: string, folder: string): Buffer | undefined {
  const data = textOf(entry[`${name}-data`]);
  if (data !== '') return Buffer.from(data, 'base64');
  const file = textOf(entry[name]);
  return file === '' ? undefined : readFileSync(path.resolve(folder, file));
}

function send(url: string, body: object | undefined, options: https.RequestOptions): ReturnType<ClusterClient['send']> {
  return new Promise((resolve, reject) => {
    const request = https.request(url, { ...options, method: body === undefined ? 'GET' : 'POST', timeout: TIMEOUT_MS }, (response) => {
      const parts: Buffer[] = [];
      response.on('data', (part: Buffer) => parts.push(part));
      response.on('end', () => resolve({ code: response.statusCode ?? 0, text: Buffer.concat(parts).toString() }));
      response.on('error', reject);
    });
    request.on('timeout', () => request.destroy(new Error(`no answer within ${TIMEOUT_MS / 1000} s`)));
    request.on('error', reject);
    request.end(body && JSON.stringify(body));
  });
}
