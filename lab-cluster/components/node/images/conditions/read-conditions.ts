// Reads the fields `conditions` and `data` of an image file.
import type { FieldReader } from '../../../../api/shared/yaml/field-reader.ts';
import { HARMS } from '../../../../base/text/repair-harm.ts';
import {
  type ConditionTests,
  DATA_STATES,
  type ImageData,
  type StartCondition,
  type VersionRange,
} from './condition-types.ts';

const DEFAULT_AFTER_MS = 100;

export function conditionOf(
  entry: FieldReader,
  { hasData }: { readonly hasData: boolean },
): StartCondition | undefined {
  const when = entry.group('when', (group) => testsOf(group, { hasData }));
  if (!entry.has('when')) entry.addProblem('when', 'is required; write {} for a condition that always holds');
  const condition = {
    effect: entry.choice('effect', ['exit', 'loopback', 'refuse', 'ignored']) ?? 'exit',
    afterMs: entry.duration('after') ?? DEFAULT_AFTER_MS,
    retryMs: entry.duration('retryFor') ?? 0,
    code: entry.number('code', 0, 255) ?? 1,
    log: entry.text('log') ?? '',
    cause: entry.requiredText('cause') ?? '',
    repair: entry.requiredText('repair') ?? '',
    harm: entry.choice('harm', HARMS),
  } as const;
  return when && { when, ...condition };
}

function testsOf(group: FieldReader, { hasData }: { readonly hasData: boolean }): ConditionTests {
  for (const field of hasData ? [] : ['data', 'dataBefore', 'dataHas'])
    if (group.has(field)) group.addProblem(field, 'needs the field data.folder in the image file');
  return {
    ...rangeOf(group),
    except: group.items('except', rangeOf),
    memoryBelow: group.quantity('memoryBelow'),
    notMounted: group.texts('notMounted'),
    notPrivate: pathIn(group, 'notPrivate'),
    entrypoint: group.choice('entrypoint', ['used', 'replaced']),
    user: group.choice('user', ['root', 'other']),
    dropped: group.texts('dropped'),
    set: group.texts('set'),
    unset: group.texts('unset'),
    env: group.textMap('env'),
    option: group.texts('option'),
    noOption: group.texts('noOption'),
    heapAboveLimit: group.text('heapAboveLimit'),
    mounted: pathIn(group, 'mounted'),
    exists: pathIn(group, 'exists'),
    missing: pathIn(group, 'missing'),
    cannotWrite: pathIn(group, 'cannotWrite'),
    notOwned: pathIn(group, 'notOwned'),
    fileHas: group.textMap('fileHas'),
    fileLacks: group.textMap('fileLacks'),
    data: group.choice('data', DATA_STATES),
    dataBefore: versionIn(group, 'dataBefore'),
    dataHas: group.texts('dataHas'),
  };
}

export function dataOf(group: FieldReader): ImageData {
  if (!group.has('folder')) group.addProblem('folder', 'is required');
  return {
    folder: pathIn(group, 'folder') ?? '/',
    owner: group.number('owner', 0, 2 ** 31),
    setOnce: group.texts('setOnce'),
    versionParts: group.number('versionParts', 1, 3) ?? 1,
    versionFile: group.text('versionFile'),
    privateFiles: group.texts('privateFiles'),
    earlierFolder: pathIn(group, 'earlierFolder'),
  };
}

export function rangeOf(group: FieldReader): VersionRange {
  return { from: versionIn(group, 'from'), before: versionIn(group, 'before') };
}

function versionIn(group: FieldReader, field: string): string | undefined {
  const version = group.text(field);
  if (version !== undefined && !/^\d+(?:\.\d+)*$/.test(version))
    group.addProblem(field, `must be a version such as "8.4", not "${version}"`);
  return version;
}

function pathIn(group: FieldReader, field: string): string | undefined {
  const path = group.text(field);
  if (path !== undefined && !/^(?:\/|\{[^{}]+\})/.test(path))
    group.addProblem(field, `must begin with / or with a choice such as {--dir|DATA_DIR|/data}, not "${path}"`);
  return path;
}
