// What the commands of crictl share: calls of the runtime, errors, the search by id, and the output formats.
import type { Task } from '../../../../base/sim/sim.ts';
import { type ContainerRecord, containerTable } from '../../runtime/container-table.ts';
import {
  type CriOperation,
  type CriOperations,
  type CriReply,
  type CriSandbox,
  runtimeAddress,
} from '../../runtime/cri.ts';
import type { Call } from '../node-tool.ts';

export interface CriCommand {
  /** As in `NodeTool`. */
  readonly options: string;
  readonly stopsAtOperand?: boolean;
  run(call: Call): Task<number>;
}

/** Ends crictl with this message and the code 1. */
export class Fatal extends Error {}

export const SHORT_ID = 13;
const CALL_MS = 3_600_000;

export function* ask<Op extends CriOperation>(
  { sim, ctx, machine }: Call,
  op: Op,
  request: CriOperations[Op]['request'],
): Task<CriOperations[Op]['answer']> {
  const sent = yield* sim.net.call<CriReply<CriOperations[Op]['answer']>>(
    runtimeAddress(machine.name),
    { op, ...request },
    ctx,
    CALL_MS,
  );
  if (!sent.ok) throw new Fatal('rpc error: code = Unavailable desc = connection error: the runtime does not answer');
  if (!sent.value.ok) throw new Fatal(`rpc error: code = ${sent.value.error.code} desc = ${sent.value.error.message}`);
  return sent.value.value;
}

/** By the beginning of its id. A name is no id. */
export function findContainer({ machine }: Call, id = ''): ContainerRecord {
  return findById(containerTable(machine).containers, id, 'container');
}

export function findSandbox({ machine }: Call, id = ''): CriSandbox {
  return findById(containerTable(machine).sandboxes, id, 'sandbox');
}

function findById<T>(all: ReadonlyMap<string, T>, id: string, what: string): T {
  if (id === '') throw new Fatal('ID cannot be empty');
  const [found, second] = [...all].filter(([key]) => key.startsWith(id));
  if (found !== undefined && second === undefined) return found[1];
  const [code, why] =
    found === undefined ? ['NotFound', 'not found'] : ['Unknown', `multiple IDs found with provided prefix: ${id}`];
  throw new Fatal(
    `getting ${what} status: rpc error: code = ${code} desc = an error occurred when try to find ${what} "${id}": ${why}`,
  );
}

/** The ids that a command names. It needs at least one. */
export function idsOf({ operands }: Call): readonly string[] {
  return operands.length === 0 ? [''] : operands;
}

/** Prints JSON, YAML, or the fields that a template such as `{{.info.pid}}` names. */
export function printData(call: Call, data: object): Task<number> {
  const format = call.value('output') ?? 'json';
  if (format === 'json') return call.print(JSON.stringify(data, undefined, 2));
  if (format === 'yaml') return call.print(yamlLines(data));
  if (format !== 'go-template') throw new Fatal(`unsupported output format "${format}"`);
  const text = (call.value('template') ?? '').replace(/\{\{\s*([^{}]*?)\s*\}\}/g, (_, path: string) => {
    if (!/^(?:\.\w+)+$/.test(path))
      throw new Fatal('kubelab knows only fields in templates, such as {{.info.pid}}. Pipe the JSON into jq.');
    const value = path
      .split('.')
      .slice(1)
      .reduce<unknown>((inside, key) => (inside as Record<string, unknown> | undefined)?.[key], data);
    return value === undefined ? '<no value>' : typeof value === 'string' ? value : JSON.stringify(value);
  });
  return call.print(text);
}

function yamlLines(data: object): string[] {
  return Object.entries(data).flatMap(([key, value]: [string, unknown]) => {
    if (value === undefined) return [];
    const head = Array.isArray(data) ? '-' : `${key}:`;
    if (typeof value !== 'object' || value === null || Object.keys(value).length === 0) {
      const isPlain =
        typeof value === 'string' &&
        /^[A-Za-z/][\w./@-]*(?::[\w.]+)*$/.test(value) &&
        !/^(?:true|false|null)$/.test(value);
      return [`${head} ${isPlain ? value : JSON.stringify(value)}`];
    }
    const inside = yamlLines(value);
    if (Array.isArray(data)) return inside.map((line, at) => `${at === 0 ? '-' : ' '} ${line}`);
    return [head, ...inside.map((line) => (Array.isArray(value) ? line : `  ${line}`))];
  });
}
