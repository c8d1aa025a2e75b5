// `kubectl set env`: sets, removes and lists the environment variables of containers.
import type { EnvVar } from '../../../api/core/pod/spec/container.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { latinOfBase64 } from '../../../base/text/base64.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { toText } from '../../../unix/bytes.ts';
import { fileFlags, findObjects, selectorFlag, type Target } from '../cli/builder.ts';
import { defineCommand } from '../cli/command.ts';
import type { Context } from '../cli/context.ts';
import { caught, fail, failIfAny } from '../cli/errors.ts';
import { valueAt } from '../values.ts';
import { changeObjects, containersNamed, podSpecIn } from '../write/change-objects.ts';
import { findTargets, forEach, hasFiles, localFlag } from '../write/targets.ts';
import { checkVariableName, cut } from '../write/flag-values.ts';
import { allFlag, createWriter, writeFlags } from '../write/writer.ts';

export const setEnv = defineCommand({
  name: 'env',
  summary: 'Update environment variables on a pod template',
  usage: 'RESOURCE/NAME KEY_1=VAL_1 ... KEY_N=VAL_N',
  example: 'kubectl set env deployment/web COLOR=blue OLD-\nkubectl set env deployment/web --from=configmap/settings',
  completes: 'objects',
  flags: {
    ...writeFlags,
    ...fileFlags,
    ...selectorFlag,
    ...allFlag,
    ...localFlag,
    containers: { type: 'string', short: 'c', default: '*', help: 'The containers to change. The name may contain *.' },
    env: { type: 'array', short: 'e', help: 'A variable, as KEY=VALUE, or - to read variables from standard input.' },
    from: { type: 'string', help: 'A ConfigMap or Secret whose keys become variables, as TYPE/NAME.' },
    keys: { type: 'strings', help: 'The keys of --from to use.' },
    prefix: { type: 'string', help: 'A text before the name of each variable.' },
    list: { type: 'boolean', help: 'Print the variables.' },
    resolve: { type: 'boolean', help: 'With --list: print the values from ConfigMaps and Secrets.' },
    overwrite: { type: 'boolean', default: true, help: 'Allow a new value for an existing variable.' },
  },
  *run(ctx, line) {
    const { args, flags } = line;
    const writer = yield* createWriter(ctx, line, 'kubectl-set');
    const isChange = (arg: string): boolean => arg.includes('=') || arg.endsWith('-');
    const objects = args.filter((arg) => !isChange(arg));
    if (args.slice(0, objects.length).some(isChange))
      fail(`all resources must be specified before environment changes: ${args.join(' ')}`);
    if (objects.length === 0 && !hasFiles(flags))
      fail('one or more resources must be specified as <resource> <name> or <resource>/<name>');
    if (flags.list && flags.output !== '') fail('--list and --output may not be specified together');
    if (flags.keys.length > 0 && flags.from === '')
      fail('when specifying --keys, a configmap or secret must be provided with --from');
    const { added, removed } = yield* readChanges(ctx, [...flags.env, ...args.filter(isChange)]);
    if (flags.from !== '') added.push(...(yield* referencesTo(ctx, flags.from, flags.keys)));
    const variables = added.map((variable) => ({ ...variable, name: `${flags.prefix}${variable.name}` }));
    const found = yield* findTargets(ctx, { ...flags, isTyped: true, args: objects });
    for (const target of found.targets)
      if (containersNamed(podSpecIn(target.object, target), flags.containers).length === 0)
        yield* ctx.warn(
          `${target.object.kind}/${target.name} does not have any containers matching ${JSON.stringify(flags.containers)}`,
        );
    if (flags.list) return yield* forEach(found.targets, found.errors, (target) => list(ctx, target, flags));
    yield* changeObjects(writer, found, {
      operation: 'env updated',
      errorPrefix: 'failed to patch env update to pod template: ',
      edit(copy, target) {
        for (const container of containersNamed(podSpecIn(copy, target), flags.containers)) {
          const present = container.env ?? [];
          const replacement = (old: EnvVar): EnvVar | undefined => variables.findLast(({ name }) => name === old.name);
          const clash = flags.overwrite
            ? undefined
            : present.find((old) => replacement(old) && replacement(old)?.value !== old.value);
          if (clash !== undefined)
            fail(
              `${target.resource.plural}/${target.name} '${clash.name}' already has a value (${clash.value ?? ''}), and --overwrite is false`,
            );
          const merged = new Map([...present, ...variables].map((variable) => [variable.name, variable]));
          const env = [...merged.values()].filter(({ name }) => !removed.includes(name));
          Object.assign(container, { env });
          if (env.length === 0) Reflect.deleteProperty(container, 'env');
        }
      },
    });
  },
});

function* readChanges(
  ctx: Context,
  texts: readonly string[],
): Task<{ readonly added: EnvVar[]; readonly removed: readonly string[] }> {
  const piped = texts.includes('-')
    ? (yield* ctx.readInput()).split(/\r?\n/).map((line) => line.replace(/#.*/, ''))
    : [];
  const all = texts.flatMap((text) => (text === '-' ? piped.filter((line) => line.includes('=')) : [text]));
  const removed = all
    .filter((text) => !text.includes('='))
    .map((text) => (text.endsWith('-') ? text.slice(0, -1) : fail(`unknown environment variable: ${text}`)));
  const added = all
    .filter((text) => text.includes('='))
    .map((text) => {
      const [name, value = ''] = cut(text, '=');
      checkVariableName(name);
      if (removed.includes(name))
        fail('can not both modify and remove the same environment variable in the same command');
      return { name, ...(value !== '' && { value }) };
    });
  return { added, removed };
}

function* referencesTo(ctx: Context, from: string, keys: readonly string[]): Task<readonly EnvVar[]> {
  const { targets, errors } = yield* findObjects(ctx, { args: [from] });
  failIfAny(errors);
  const variables: EnvVar[] = [];
  for (const { object, name: source } of targets) {
    if (object.kind !== 'ConfigMap' && object.kind !== 'Secret') fail('unsupported resource specified in --from');
    for (const key of Object.keys(valueAt(object, ['data']) ?? {}).sort()) {
      if (keys.length > 0 && !keys.includes(key)) continue;
      const name = key.replace(/\W/g, '_').toUpperCase();
      if (name !== key) yield* ctx.warn(`key ${key} transferred to ${name}`);
      variables.push({
        name,
        valueFrom: { [object.kind === 'Secret' ? 'secretKeyRef' : 'configMapKeyRef']: { name: source, key } },
      });
    }
  }
  return variables;
}

function* list(
  ctx: Context,
  target: Target,
  flags: { readonly containers: string; readonly resolve: boolean },
): Task<void> {
  const problems: string[] = [];
  for (const container of containersNamed(podSpecIn(target.object, target), flags.containers)) {
    yield* ctx.print(`# ${target.object.kind} ${target.name}, container ${container.name}\n`);
    for (const { name, value = '', valueFrom } of container.env ?? []) {
      let shown = valueFrom === undefined ? value : undefined;
      try {
        if (valueFrom !== undefined && flags.resolve) shown = yield* resolved(ctx, target, valueFrom);
      } catch (error) {
        problems.push(`error retrieving reference for ${name}: ${caught(error).message}\n`);
      }
      yield* ctx.print(shown === undefined ? `# ${name} from ${sourceText(valueFrom ?? {})}\n` : `${name}=${shown}\n`);
    }
  }
  yield* ctx.complain(problems.join(''));
  if (problems.length > 0) fail('failed to retrieve valueFrom references');
}

type Source = NonNullable<EnvVar['valueFrom']>;

function sourceText({ configMapKeyRef, secretKeyRef, fieldRef, resourceFieldRef }: Source): string {
  if (configMapKeyRef !== undefined) return `configmap ${configMapKeyRef.name}, key ${configMapKeyRef.key}`;
  if (secretKeyRef !== undefined) return `secret ${secretKeyRef.name}, key ${secretKeyRef.key}`;
  return fieldRef === undefined ? `resource field ${resourceFieldRef?.resource}` : `field path ${fieldRef.fieldPath}`;
}

// Simplified: only ConfigMaps and Secrets are resolved. A field of the pod is listed by its path.
function* resolved(
  ctx: Context,
  { namespace }: Target,
  { configMapKeyRef, secretKeyRef }: Source,
): Task<string | undefined> {
  const { name = '', key } = configMapKeyRef ?? secretKeyRef ?? {};
  if (key === undefined) return undefined;
  const type = secretKeyRef === undefined ? 'configmap' : 'secret';
  const object = yield* ctx.request<KubeObject>({
    method: 'GET',
    path: `/api/v1/namespaces/${namespace}/${type}s/${encodeURIComponent(name)}`,
  });
  const value = valueAt(object, ['data', key]);
  if (typeof value !== 'string')
    return fail(`key ${key} not found in ${type === 'secret' ? type : 'config map'} ${name}`);
  return type === 'secret' ? toText(latinOfBase64(value)) : value;
}
