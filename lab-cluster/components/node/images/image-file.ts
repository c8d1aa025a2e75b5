// Parses an image file (YAML) into a definition, or into a list of problems. docs/reference/image-files.md describes
// the format.
import { parseDocument } from 'yaml';
import { operatorOf } from '../../operators/read-operator.ts';
import { webhookRulesOf } from '../../operators/webhook-rules.ts';
import { FieldReader } from '../../../api/shared/yaml/field-reader.ts';
import { conditionOf, dataOf, rangeOf } from './conditions/read-conditions.ts';
import {
  COMPONENTS,
  type FileState,
  type ImageDefinition,
  type ImageExit,
  type ImageRoute,
  type LogEntry,
  type NeededWrite,
  type TagRule,
  type VersionChange,
} from './image-definition.ts';
import { parseImageReference } from './image-reference.ts';
import { programTraitsOf } from './program-traits.ts';
import { variantEntriesOf, withVariant } from './variants.ts';

export type ImageFile =
  | { readonly ok: true; readonly image: ImageDefinition }
  /** `ports[0]: must be a whole number from 1 to 65535, not "http"` */
  | { readonly ok: false; readonly problems: readonly string[] };

const MB = 1_000_000;
const DEFAULT_START_MS = 200;
const DEFAULT_STOP = { afterMs: 100, code: 0 } as const;

export function readImageText(text: string): ImageFile {
  const document = parseDocument(text, { stringKeys: true });
  const [error] = document.errors;
  if (error !== undefined) return { ok: false, problems: [`not valid YAML: ${error.message.split('\n')[0] ?? ''}`] };
  return readImage(document.toJS({ maxAliasCount: 0 }));
}

/** Like `readImageText`, for YAML that is already parsed. */
export function readImage(value: unknown): ImageFile {
  const problems: string[] = [];
  const file = FieldReader.of(value, problems);
  const entries = variantEntriesOf(file);
  const image = definitionOf(file);
  if (problems.length > 0 || image === undefined) return { ok: false, problems };
  if (entries.length === 0) return { ok: true, image };
  const describedTags = [...(image.describedTags ?? []), ...entries.flatMap(({ tags }) => tags)];
  const variants = entries.flatMap(({ tags, fields }, index) => {
    const own: string[] = [];
    const variant = definitionOf(FieldReader.of(withVariant(value, fields), own));
    problems.push(...own.map((problem) => `variants[${index}].${problem}`));
    return variant === undefined ? [] : [{ tags, image: { ...variant, describedTags } }];
  });
  return problems.length === 0 ? { ok: true, image: { ...image, describedTags, variants } } : { ok: false, problems };
}

function definitionOf(file: FieldReader): ImageDefinition | undefined {
  const repository = repositoryOf(file, 'image', file.requiredText('image'));
  const aliases = file.texts('aliases').map((name) => repositoryOf(file, 'aliases', name) ?? '');
  const tags = file.group('tags', tagRule);
  const sizeMB = file.number('sizeMB', 0, 100_000);
  const ports = file.has('ports') ? file.ports('ports') : undefined;
  const page = file.text('page');
  const requestLog = file.text('requestLog');
  const workingDir = file.text('workingDir');
  const server = file.has('server') ? file.requiredTexts('server') : undefined;
  const component = file.choice('component', COMPONENTS);
  const operator = file.group('operator', operatorOf);
  const onlyWith = file.text('onlyWith');
  const webhookRules = webhookRulesOf(file);
  const command = file.has('command') ? file.requiredTexts('command') : undefined;
  const exit = file.group('exit', exitOf);
  const requiredEnv = file.group('requiredEnv', requiredEnvOf);
  const data = file.group('data', dataOf);
  const optionFiles = file.texts('optionFiles');
  const withdrawn = file.text('withdrawn');
  const definition = {
    ...programTraitsOf(file),
    aliases,
    extraPullMs: file.duration('extraPullTime') ?? 0,
    tlsPorts: file.ports('tlsPorts'),
    protocol: file.choice('protocol', ['http', 'tcp']) ?? 'http',
    routes: file.items('routes', routesOf).flat(),
    configuredBy: file.texts('configuredBy'),
    ...(optionFiles.length > 0 && { optionFiles }),
    startMs: file.duration('startTime') ?? DEFAULT_START_MS,
    memoryBytes: file.quantity('memory') ?? 0,
    requestMs: file.duration('requestTime') ?? 0,
    writes: file.items('writes', writeOf),
    logs: file.items('logs', logEntry),
    stop: stopOf(file),
    executables: file.texts('executables'),
    tools: file.texts('tools'),
    accounts: file.texts('accounts'),
    processes: file.texts('processes'),
    contents: file.choice('contents', ['any', 'none', 'busybox', 'debian']) ?? 'any',
    args: file.choice('args', ['options', 'command']) ?? 'options',
    interactive: file.flag('interactive') ?? false,
    files: file.textMap('files'),
    env: file.textMap('env'),
    user: userOf(file),
    conditions: file
      .items('conditions', (entry) => conditionOf(entry, { hasData: data !== undefined }))
      .flatMap((each) => each ?? []),
    volumes: volumesOf(file),
    lacks: file.textMap('lacks'),
    versions: file.items('versions', versionChange),
    ...(data === undefined ? {} : { data }),
    ...(tags === undefined ? {} : { tags }),
    ...(file.has('describedTags') && { describedTags: file.requiredTexts('describedTags') }),
    ...(sizeMB === undefined ? {} : { sizeBytes: sizeMB * MB }),
    ...(ports === undefined ? {} : { ports }),
    ...(file.has('portFrom') && { portFrom: file.requiredTexts('portFrom') }),
    ...(file.has('scriptTools') && { scriptTools: file.requiredTexts('scriptTools') }),
    ...(withdrawn === undefined ? {} : { withdrawn }),
    ...(file.has('healthPorts') && { healthPorts: file.ports('healthPorts') }),
    ...(file.has('healthPaths') && { healthPaths: file.items('healthPaths', healthPathsOf) }),
    ...(page === undefined ? {} : { page }),
    ...(requestLog === undefined ? {} : { requestLog }),
    ...(server === undefined ? {} : { server }),
    ...(component === undefined ? {} : { component }),
    ...(operator === undefined ? {} : { operator }),
    ...(onlyWith === undefined ? {} : { onlyWith }),
    ...(webhookRules === undefined ? {} : { webhookRules }),
    ...(command === undefined ? {} : { command }),
    ...(workingDir === undefined ? {} : { workingDir }),
    ...(exit === undefined ? {} : { exit }),
    ...(requiredEnv === undefined ? {} : { requiredEnv }),
  } as const;
  if (file.has('portFrom') && !ports?.length) file.addProblem('portFrom', 'needs a default port in ports');
  file.rejectUnknownFields();
  return repository === undefined ? undefined : { repository, ...definition };
}

function healthPathsOf(item: FieldReader): NonNullable<ImageDefinition['healthPaths']>[number] {
  if (!item.has('port')) item.addProblem('port', 'is required');
  return { port: item.number('port', 1, 65_535) ?? 0, paths: item.requiredTexts('paths') };
}

function requiredEnvOf(group: FieldReader): NonNullable<ImageDefinition['requiredEnv']> {
  return {
    anyOf: group.requiredTexts('anyOf'),
    exit: {
      afterMs: group.duration('after') ?? DEFAULT_START_MS,
      code: group.number('code', 0, 255) ?? 1,
      ...messageOf(group),
    },
  };
}

function repositoryOf(file: FieldReader, field: string, name: string | undefined): string | undefined {
  if (name === undefined) return undefined;
  const reference = parseImageReference(name);
  const rest = name.slice(name.lastIndexOf('/') + 1);
  if (reference !== undefined && !/[:@]/.test(rest)) return reference.repository;
  file.addProblem(
    field,
    `must be the name of an image without tag or digest, such as nginx or registry.example.com/shop/api, not "${name}"`,
  );
  return undefined;
}

function tagRule(group: FieldReader): TagRule {
  return {
    ...(group.has('exact') && { exact: group.texts('exact') }),
    newest: group.texts('newest'),
    lines: group.texts('lines'),
    words: group.texts('words'),
    ...(group.flag('onlyReleases') === true && { onlyReleases: true }),
  };
}

function exitOf(group: FieldReader): ImageExit {
  return { afterMs: group.duration('after') ?? 0, code: group.number('code', 0, 255) ?? 0, ...messageOf(group) };
}

function messageOf(group: FieldReader): { readonly message?: string } {
  const message = group.text('message');
  return message === undefined ? {} : { message };
}

function versionChange(entry: FieldReader): VersionChange {
  return {
    ...rangeOf(entry),
    env: entry.textMap('env'),
    lacks: entry.textMap('lacks'),
    volumes: entry.has('volumes') ? volumesOf(entry) : undefined,
    user: entry.has('user') ? userOf(entry) : undefined,
    userName: entry.text('userName'),
  };
}

function volumesOf(file: FieldReader): readonly string[] {
  const paths = file.texts('volumes');
  if (paths.some((path) => !/^\/.*[^/]$/.test(path)))
    file.addProblem('volumes', 'must be absolute paths without a / at the end');
  return paths;
}

function userOf(file: FieldReader): NonNullable<ImageDefinition['user']> {
  const text = file.text('user');
  const [, uid, gid = uid] = /^(\d{1,9})(?::(\d{1,9}))?$/.exec(text ?? '') ?? [];
  if (text !== undefined && uid === undefined)
    file.addProblem('user', 'must be the number of a user, or those of a user and a group: "101:101"');
  return { uid: Number(uid ?? 0), gid: Number(gid ?? 0) };
}

function stopOf(file: FieldReader): ImageDefinition['stop'] {
  if (file.is('stop', 'ignored')) return 'ignored';
  const stop = file.group('stop', (group) => ({
    afterMs: group.duration('after') ?? DEFAULT_STOP.afterMs,
    code: group.number('code', 0, 255) ?? DEFAULT_STOP.code,
    logs: group.texts('logs'),
  }));
  return stop ?? DEFAULT_STOP;
}

/** An entry with several paths is one route for each. */
function routesOf(entry: FieldReader): readonly ImageRoute[] {
  const paths = Array.isArray(entry.value('path')) ? entry.requiredTexts('path') : [entry.requiredText('path') ?? ''];
  const method = entry.choice('method', ['GET', 'POST', 'PUT', 'PATCH', 'DELETE', 'OPTIONS']);
  const status = entry.number('status', 200, 599);
  const text = entry.text('text');
  const script = entry.text('script');
  if (entry.has('text') === entry.has('script')) entry.addProblem('script', 'a route must have either script or text');
  const route = {
    type: entry.text('type') ?? 'text/html',
    ...(method !== undefined && { method }),
    ...(status !== undefined && { status: Math.floor(status) }),
    ...(text !== undefined && { text }),
    ...(script !== undefined && { script }),
  };
  return paths.map((path) => ({ path, ...route }));
}

function writeOf(entry: FieldReader): NeededWrite {
  const ownerError = entry.text('ownerError');
  const write = { path: entry.requiredText('path') ?? '', error: entry.requiredText('error') ?? '' };
  return ownerError === undefined ? write : { ...write, ownerError };
}

function logEntry(entry: FieldReader): LogEntry {
  const everyMs = entry.duration('every');
  const line = entry.requiredText('line') ?? '';
  const when = entry.group('when', stateOf);
  return {
    afterMs: entry.duration('after') ?? 0,
    line,
    ...(everyMs === undefined ? {} : { everyMs }),
    ...(when === undefined ? {} : { when }),
    ...(entry.flag('setUp') === true && { isSetUp: true }),
  };
}

function stateOf(group: FieldReader): FileState {
  return {
    path: group.requiredText('file') ?? '',
    is: group.choice('is', ['missing', 'readOnly', 'writable']) ?? 'writable',
  };
}
