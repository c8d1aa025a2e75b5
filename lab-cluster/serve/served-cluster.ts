// What the commands `why`, `packet` and `machine` need of a served cluster: its objects by name, and its lab methods.
import { homedir } from 'node:os';
import path from 'node:path';
import { LAB_PATH, type ServedMethod } from '../host/gateway.ts';
import type { LabMethods } from '../host/protocol.ts';
import { nearestName, type ObjectList, type Status } from '../index.ts';
import { collectionPath, objectPath, type Resource, resourceByPlural } from '../kubectl/resources.ts';
import type { ClusterArguments } from './arguments.ts';
import { kindNamed } from './condition.ts';
import { errorCode } from './error-code.ts';
import { type ClusterClient, openKubeconfig } from './kubeconfig-client.ts';
import type { Output } from './run.ts';

/** Returns the exit code of `use`. If that throws an error, it prints the error and returns 1. */
export async function withCluster(args: ClusterArguments, output: Output, use: (client: ClusterClient) => Promise<0 | 1>): Promise<0 | 1> {
  let client: ClusterClient | undefined;
  try {
    client = openKubeconfig(args.kubeconfig ?? defaultKubeconfig(), args.context);
    return await use(client);
  } catch (error) {
    output.err(`error: ${problemOf(error, client)}`);
    return 1;
  } finally {
    client?.close();
  }
}

export async function callLab<M extends ServedMethod>(
  client: ClusterClient,
  method: M,
  params: LabMethods[M]['params'],
): Promise<LabMethods[M]['result']> {
  const { code, text } = await client.send(`${LAB_PATH}${method}`, params);
  if (code === 200) return (JSON.parse(text) as { result: LabMethods[M]['result'] }).result;
  throw new Error(code === 404 ? `${client.server} is no cluster of this release of kubelab` : messageIn(text, code));
}

export interface Target {
  readonly resource: Resource;
  readonly namespace: string | undefined;
  readonly name: string;
}

/** `object`: `pod/web` or `pod/shop/web`. */
export function targetOf(object: string, namespace: string): Target {
  const [word = '', ...names] = object.split('/');
  const name = names.at(-1) ?? '';
  if (name === '' || names.length > 2 || names[0] === '')
    throw new Error(`"${object}" is not an object: write KIND/NAME, for example pod/web`);
  const resource = resourceByPlural(kindNamed(word)?.plural ?? '');
  if (resource === undefined) throw new Error(`the server doesn't have a resource type "${word}"`);
  return { resource, namespace: resource.namespaced ? (names.length === 2 ? names[0] : namespace) : undefined, name };
}

/** `namespace/name`, or the name alone. */
export function keyOf({ namespace, name }: Target): string {
  return namespace === undefined ? name : `${namespace}/${name}`;
}

/** Throws an error that suggests a similar name if the object does not exist. */
export async function mustExist(client: ClusterClient, { resource, namespace, name }: Target): Promise<void> {
  const { code, text } = await client.send(objectPath(resource, namespace, name));
  if (code === 200) return;
  const message = messageIn(text, code);
  if (code !== 404) throw new Error(message);
  const list = await client.send(collectionPath(resource, namespace));
  const names = list.code === 200 ? (JSON.parse(list.text) as ObjectList).items.map(({ metadata }) => metadata.name) : [];
  const near = nearestName(name, names);
  throw new Error(`${message}${near === undefined ? '' : `. Did you mean ${near}?`}`);
}

function messageIn(text: string, code: number): string {
  const unknown = `the cluster answered with status ${code}`;
  try {
    return (JSON.parse(text) as Status).message || unknown;
  } catch {
    return unknown;
  }
}

function defaultKubeconfig(): string {
  const [first = ''] = (process.env['KUBECONFIG'] ?? '').split(path.delimiter);
  return first === '' ? path.join(homedir(), '.kube', 'config') : first;
}

function problemOf(error: unknown, client: ClusterClient | undefined): string {
  if (errorCode(error) === 'ECONNREFUSED') return `no cluster answers at ${client?.server}. Start one with "kubelab serve"`;
  return error instanceof Error ? error.message : String(error);
}
