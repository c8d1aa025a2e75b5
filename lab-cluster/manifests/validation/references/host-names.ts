// Finds where a text has the name of a Service as a host. The model of the application reads the addresses. Pure.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { hostsInLine } from '../../application/addresses.ts';
import { serviceHostOf } from '../../application/links/service-host.ts';
import { Surroundings } from '../../application/surroundings.ts';
import { literalPattern } from './places.ts';

/** It takes the place of one occurrence of the name, so that the host which the model finds shows where it was. */
const MARK = 'kubelabmark';
/** It takes the place of a variable such as `$(POD_NAMESPACE)`. */
const OWN_NAMESPACE = 'kubelabown';
const MAX_LINE = 2000;

/**
 * `outside`: a part of another host, such as `db.example.com`, or the scheme, user or path of a URL. `word`: nothing
 * suggests a host.
 */
export type HostUse =
  | { readonly is: 'service'; readonly namespace: string | undefined; readonly onlyWithPort: number | undefined }
  | { readonly is: 'outside' | 'word' };

export interface HostContext {
  /** The variable or key that holds the text. */
  readonly key?: string | undefined;
  /** The words around it, if it is one word of a command. */
  readonly before?: string;
  readonly after?: string;
}

export function hostUseAt(
  text: string,
  index: number,
  name: string,
  { key, before = '', after = '' }: HostContext,
): HostUse {
  const head = `${before}${text.slice(Math.max(0, index - MAX_LINE), index)}`.replace(/^[^]*\n/, '');
  const tail = `${text.slice(index + name.length, index + MAX_LINE)}${after}`.replace(/\r?\n[^]*/, '');
  // nginx prefers an upstream block to a host of the same name.
  if (
    /_pass\s+(?:\w+:\/\/)?$/.test(head) &&
    !/^[.:]/.test(tail) &&
    new RegExp(`upstream\\s+${literalPattern(name)}[\\s{]`).test(text)
  )
    return { is: 'word' };
  const line = `${head.replace(/\$[({]\w+[)}]\.$/, 'pod-0.')}${MARK}${tail.replace(/^\.\$[({]?\w*(?:NAMESPACE|NS)\b[)}]?/, `.${OWN_NAMESPACE}`)}`;
  const host = hostsInLine(line, key).find((each) => each.includes(MARK));
  const isInUrl = /^:\/\/|^[^\s/]*@/.test(tail) || /:\/\/[^\s,;/]+\/[^\s,;?]*$/.test(head);
  if (host === undefined) return { is: isInUrl ? 'outside' : 'word' };
  const wants = serviceHostOf(host.replace(/\.$/, ''), undefined, surroundingsOf(host))?.wants;
  if (wants?.name !== MARK) return { is: 'outside' };
  const namespace = wants.namespace === OWN_NAMESPACE ? undefined : wants.namespace;
  return { is: 'service', namespace, onlyWithPort: host === MARK ? decidingPort(line, key) : undefined };
}

/**
 * The port, if nothing else suggests a host. The login `admin:1234` and the owner `postgres:999` have the same form.
 */
function decidingPort(line: string, key: string | undefined): number | undefined {
  const [withPort, port] = new RegExp(`${MARK}:(\\d+)`).exec(line) ?? [];
  const isHostAnyway = withPort === undefined || hostsInLine(line.replace(withPort, MARK), key).includes(MARK);
  return isHostAnyway ? undefined : Number(port);
}

/** In `db-0.db.shop`, the number of the pod shows that the last part is a namespace. */
function surroundingsOf(host: string): Surroundings {
  const namespace = /^[^.]+-\d+\.[^.]+\.([^.]+)$/.exec(host)?.[1] ?? 'default';
  const objects = [
    { apiVersion: 'v1', kind: 'Service', metadata: { name: MARK } },
    { apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace } },
  ] as KubeObject[];
  return new Surroundings({ scope: 'files', objects });
}

/** Kubernetes gives each pod variables such as `MY_DB_SERVICE_HOST` for the Service `my-db`. */
export function variablePrefixOf(name: string): string {
  return name.toUpperCase().replaceAll('-', '_');
}

export function variableOffsets(text: string, name: string): readonly number[] {
  if (!text.includes('_SERVICE_')) return [];
  const variable = new RegExp(`(?<=\\$[({]?)${literalPattern(variablePrefixOf(name))}_SERVICE_(?:HOST|PORT)`, 'g');
  return Array.from(text.matchAll(variable), ({ index }) => index);
}
