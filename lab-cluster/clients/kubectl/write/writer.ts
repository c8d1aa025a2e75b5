// What all writing commands share: the flags for dry runs and validation, the requests that carry them, and the printed
// result.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { withLastApplied, withoutVersion } from '../apply-object.ts';
import type { Query } from '../cli/builder.ts';
import type { Context } from '../cli/context.ts';
import { fail } from '../cli/errors.ts';
import type { CommandLine, Flags } from '../cli/flags.ts';
import { createPrinter, type Printer, printFlags } from '../print/printer.ts';
import { collectionPath, objectPath, type Resource } from '../resources.ts';
import { isMap, type JsonMap } from '../values.ts';
import type { PatchType } from './local-patch.ts';
import { typed } from './typed-object.ts';

export const dryRunFlag = {
  'dry-run': {
    type: 'string',
    default: 'none',
    bare: 'unchanged',
    values: ['client', 'server', 'none'],
    help: 'client: only print the object. server: let the server check the request, but store nothing.',
  },
} as const satisfies Flags;

export const managerFlag = {
  'field-manager': {
    type: 'string',
    help: 'The name under which the server records the fields that this command sets.',
  },
} as const satisfies Flags;

export const validateFlag = {
  validate: {
    type: 'string',
    default: 'strict',
    bare: 'strict',
    values: ['strict', 'warn', 'ignore'],
    help: 'What unknown or duplicate fields cause: strict (an error), warn or ignore.',
  },
} as const satisfies Flags;

export const saveConfigFlag = {
  'save-config': {
    type: 'boolean',
    help: 'Store the object in an annotation, so that kubectl apply can change it later.',
  },
} as const satisfies Flags;

export const recordFlag = {
  record: { type: 'boolean', isHidden: true, help: 'Store the command in the annotation kubernetes.io/change-cause.' },
} as const satisfies Flags;

export const allFlag = {
  all: { type: 'boolean', help: 'Select all objects of the type in the namespace.' },
} as const satisfies Flags;

export const writeFlags = { ...printFlags, ...dryRunFlag, ...managerFlag } as const satisfies Flags;

export interface Place extends Pick<Query, 'namespace' | 'name'> {
  readonly resource: Resource;
}

export const CHANGE_CAUSE = 'kubernetes.io/change-cause';
const VALIDATIONS: ReadonlyMap<unknown, string> = new Map(
  Object.entries({ strict: 'Strict', true: 'Strict', warn: 'Warn', ignore: 'Ignore', false: 'Ignore' }),
);

/** `manager` is the default of `--field-manager`. */
export function* createWriter(ctx: Context, line: CommandLine, manager = ''): Task<Writer> {
  if (line.given.has('record'))
    yield* ctx.complain('Flag --record has been deprecated, --record will be removed in the future\n');
  const mode = String(line.flags['dry-run'] ?? 'none');
  if (mode === 'unchanged')
    yield* logWarning(ctx, 'helpers.go:731', '--dry-run is deprecated and can be replaced with --dry-run=client.');
  else if (mode === 'true' || mode === 'false') {
    const advice = `--dry-run=${mode} is deprecated (boolean value) and can be replaced with --dry-run=${mode === 'true' ? 'client' : 'none'}.`;
    yield* logWarning(ctx, 'helpers.go:746', advice);
  } else if (!['none', 'server', 'client'].includes(mode))
    fail(`Invalid dry-run value (${mode}). Must be "none", "server", or "client".`);
  return new Writer(
    ctx,
    line,
    manager,
    mode === 'server' ? mode : mode === 'none' || mode === 'false' ? 'none' : 'client',
  );
}

/** Writes a warning in the format of Kubernetes' logs. */
function logWarning(ctx: Context, source: string, text: string): Task<void> {
  const date = new Date(ctx.dateMs).toISOString();
  const pid = String(ctx.process.pid).padStart(7);
  return ctx.complain(`W${date.slice(5, 7)}${date.slice(8, 10)} ${date.slice(11, 23)}000 ${pid} ${source}] ${text}\n`);
}

function withAnnotation(object: JsonMap, key: string, value: string): JsonMap {
  const metadata = isMap(object['metadata']) ? object['metadata'] : {};
  const annotations = isMap(metadata['annotations']) ? metadata['annotations'] : {};
  return { ...object, metadata: { ...metadata, annotations: { ...annotations, [key]: value } } };
}

export class Writer {
  readonly ctx: Context;
  readonly dryRun: 'none' | 'client' | 'server';
  /** Nothing is sent to the server. */
  readonly isLocal: boolean;
  /** The parameters of each write. */
  readonly query: Readonly<Record<string, string>>;
  readonly #line: CommandLine;
  readonly #printer: Printer;

  constructor(ctx: Context, line: CommandLine, manager: string, dryRun: Writer['dryRun']) {
    const { validate, local } = line.flags;
    const fieldValidation = VALIDATIONS.get(validate);
    if (validate !== undefined && fieldValidation === undefined)
      fail(
        `invalid - validate option "${String(validate)}"; must be one of: strict (or true), warn, ignore (or false)`,
      );
    if (local === true && dryRun === 'server')
      fail('cannot specify --local and --dry-run=server - did you mean --dry-run=client?');
    const fieldManager = String(line.flags['field-manager'] ?? '') || manager;
    this.ctx = ctx;
    this.dryRun = dryRun;
    this.isLocal = dryRun === 'client' || local === true;
    this.query = {
      ...(dryRun === 'server' && { dryRun: 'All' }),
      ...(fieldManager !== '' && { fieldManager }),
      ...(fieldValidation !== undefined && { fieldValidation }),
    };
    this.#line = line;
    this.#printer = createPrinter(ctx, line.flags);
  }

  /** What follows the verb of a result. */
  get suffix(): string {
    return { none: '', client: ' (dry run)', server: ' (server dry run)' }[this.dryRun];
  }

  /** Prints `pod/web OPERATION`, or the object in the format of `-o`. */
  report(object: object, operation: string): Task<void> {
    return this.ctx.print(this.#printer(object, `${operation}${this.suffix}`));
  }

  /** Like `report`, for commands that use Go's types. Their JSON and KYAML have the fields in the order of the type. */
  reportTyped(object: object, operation: string): Task<void> {
    const { output } = this.#line.flags;
    if (output !== 'json' && output !== 'kyaml') return this.report(object, operation);
    return this.ctx.print(this.#printer(typed(object as JsonMap), operation, 'given'));
  }

  /** Adds the annotations that `--save-config` and `--record` ask for. `encode` writes the saved text. */
  annotated(object: JsonMap, encode?: (object: JsonMap) => string): JsonMap {
    const { flags } = this.#line;
    const saved = flags['save-config'] === true ? withLastApplied(object, encode) : object;
    return flags['record'] === true ? withAnnotation(saved, CHANGE_CAUSE, this.changeCause) : saved;
  }

  /** The command line as `--record` stores it. */
  get changeCause(): string {
    const { args, flags, given } = this.#line;
    const words = [...given].map((name) => `--${name}=${name === 'token' ? 'CLASSIFIED' : String(flags[name])}`);
    return [this.ctx.commandPath, ...args, ...words].join(' ');
  }

  *create({ resource, namespace }: Omit<Place, 'name'>, body: object): Task<KubeObject> {
    return this.isLocal
      ? (body as KubeObject)
      : yield* this.#send('POST', collectionPath(resource, namespace), withoutVersion(body));
  }

  *replace(place: Place, body: object, subresource = ''): Task<KubeObject> {
    return this.isLocal ? (body as KubeObject) : yield* this.#send('PUT', subpath(place, subresource), body);
  }

  /** `body` is a value or the text that the user wrote. */
  patch(place: Place, type: PatchType, body: unknown, subresource = ''): Task<KubeObject> {
    return this.#send(
      'PATCH',
      subpath(place, subresource),
      body,
      `application/${type}-patch+${type === 'apply' ? 'yaml' : 'json'}`,
    );
  }

  #send(method: 'POST' | 'PUT' | 'PATCH', path: string, body: unknown, type = 'application/json'): Task<KubeObject> {
    const force = this.#line.flags['force-conflicts'] === true ? { force: 'true' } : {};
    const text = typeof body === 'string' ? body : JSON.stringify(body);
    return this.ctx.request({
      method,
      path,
      query: { ...this.query, ...force },
      headers: { 'content-type': type },
      body: text,
    });
  }
}

export function subpath({ resource, namespace, name = '' }: Place, subresource = ''): string {
  return `${objectPath(resource, namespace, name)}${subresource === '' ? '' : `/${encodeURIComponent(subresource)}`}`;
}
