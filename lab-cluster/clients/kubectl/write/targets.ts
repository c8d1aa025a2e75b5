// Finds the objects that a writing command changes, and handles each of them, also after an error.
import { structJsonText } from '../../../api/shared/go/go-values.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Task } from '../../../base/sim/sim.ts';
import {
  findObjects,
  type Found,
  planQueries,
  type Query,
  selectedFiles,
  type Selection,
  type Target,
} from '../cli/builder.ts';
import type { Context } from '../cli/context.ts';
import { caught, fail, failIfAny, KubectlError, statusError } from '../cli/errors.ts';
import type { Flags } from '../cli/flags.ts';
import { objectsOfFile } from '../cli/manifest-files.ts';
import { type JsonMap, stringAt } from '../values.ts';

export const localFlag = {
  local: { type: 'boolean', help: 'Change the objects of -f and print them, without asking the server.' },
} as const satisfies Flags;

export interface Manifest extends Query {
  readonly name: string;
  readonly manifest: JsonMap;
  readonly source: string;
}

export interface Manifests {
  readonly manifests: readonly Manifest[];
  readonly errors: KubectlError[];
}

const LOCAL_NEEDS_FILE = `you must specify resources by --filename when --local is set.
Example resource specifications include:
   '-f rsrc.yaml'
   '--filename=rsrc.json'`;

export function hasFiles({ filename = [], kustomize = '' }: Selection): boolean {
  return filename.length > 0 || kustomize !== '';
}

/** Reads the objects of `-f` for a command that takes no other arguments. */
export function* readManifests(ctx: Context, selection: Selection & { readonly validate?: string }): Task<Manifests> {
  const { args = [], selector = '', validate = 'strict' } = selection;
  if (args.length > 0) throw ctx.usageError(`Unexpected args: [${args.join(' ')}]`);
  if (!hasFiles(selection)) fail('must specify one of -f and -k');
  const isValidated = validate !== 'false' && validate !== 'ignore';
  const found: (Query | KubectlError)[] = [];
  for (const file of yield* selectedFiles(ctx, selection))
    for (const object of objectsOfFile(file)) {
      const missing = ['apiVersion', 'kind'].filter((key) => !stringAt(object, key)).map((key) => `${key} not set`);
      if (object instanceof KubectlError) found.push(object);
      else if (isValidated && missing.length > 0) found.push(invalidManifest(file.source, missing));
      else
        found.push(
          ...(yield* planQueries(ctx, { selector, files: [{ source: file.source, text: structJsonText(object, 0) }] }))
            .queries,
        );
    }
  return {
    manifests: found.filter((query): query is Manifest => !(query instanceof KubectlError)),
    errors: found.filter((query) => query instanceof KubectlError),
  };
}

function invalidManifest(source: string, problems: readonly string[]): KubectlError {
  const text = problems.length > 1 ? `[${problems.join(', ')}]` : problems.join('');
  const advice = 'if you choose to ignore these errors, turn validation off with --validate=false';
  return new KubectlError(`error validating "${source}": error validating data: ${text}; ${advice}`);
}

/** Like `findObjects`. With `--local` the objects are those of the files. */
export function* findTargets(
  ctx: Context,
  selection: Selection & { readonly local?: boolean },
): Task<Omit<Found, 'isSingle'>> {
  if (selection.all === true && selection.selector) fail('cannot set --all and --selector at the same time');
  if (selection.local !== true) return yield* findObjects(ctx, selection);
  if (!hasFiles(selection) || (selection.args ?? []).length > 0) fail(LOCAL_NEEDS_FILE);
  const targets: Target[] = [];
  const errors: KubectlError[] = [];
  for (const file of yield* selectedFiles(ctx, selection))
    for (const object of objectsOfFile(file)) {
      const files = [{ source: file.source, text: structJsonText(object, 0) }];
      for (const query of object instanceof KubectlError ? [object] : (yield* planQueries(ctx, { files })).queries) {
        if (query instanceof KubectlError) errors.push(query);
        else
          targets.push({
            ...query,
            name: query.name ?? '',
            object: { metadata: {}, ...(object as JsonMap) } as unknown as KubeObject,
          });
      }
    }
  return { targets, errors };
}

/** Calls `act` for each item. Then it fails with `errors` and the errors of the calls, if there are any. */
export function* forEach<T>(
  items: readonly T[],
  errors: readonly KubectlError[],
  act: (item: T) => Task<void>,
): Task<void> {
  const all = [...errors];
  for (const item of items) {
    try {
      yield* act(item);
    } catch (error) {
      all.push(caught(error));
    }
  }
  failIfAny(all);
}

/** Runs a request for a manifest, and names the file in its error: `error when creating "web.yaml": …`. */
export function* withSource<T>(doing: string, source: string | undefined, task: Task<T>): Task<T> {
  try {
    return yield* task;
  } catch (thrown) {
    const error = caught(thrown);
    if (source === undefined) throw error;
    const prefix = `error when ${doing} ${JSON.stringify(source)}: `;
    throw error.status === undefined
      ? new KubectlError(`${prefix}${error.message}`)
      : statusError(error.status, prefix);
  }
}

/** Runs a task, and turns its error into a plain one that begins with `prefix`. */
export function* withPrefix<T>(prefix: string, task: Task<T>): Task<T> {
  try {
    return yield* task;
  } catch (thrown) {
    if (prefix === '') throw thrown;
    return fail(`${prefix}${caught(thrown).message}`);
  }
}

/** Separates `pod web a=b c-` into the objects and the changes. `what` names the changes in errors. */
export function splitChanges(
  args: readonly string[],
  what: string,
): { readonly objects: string[]; readonly changes: string[] } {
  const isChange = (arg: string): boolean => arg.indexOf('=') > 0 || (arg.endsWith('-') && arg !== '-');
  const first = args.some(isChange) ? args.findIndex(isChange) : args.length;
  const late = args.slice(first).find((arg) => !isChange(arg));
  if (late !== undefined) fail(`all resources must be specified before ${what} changes: ${late}`);
  return { objects: args.slice(0, first), changes: args.slice(first) };
}
