// Reads .kubelab/config.yaml, which corrects the guesses about a project. docs/reference/projects.md describes it.
import { nearestName } from '../../../api/shared/names/nearest-name.ts';
import { VERSION_WORDS, versionIn } from '../../../api/shared/releases/choice.ts';
import { isMap, type JsonMap } from '../../../clients/kubectl/values.ts';
import { parseYaml, readDocument } from '../../../clients/kubectl/yaml-documents.ts';
import { startOfLine } from '../../../clients/kubectl/yaml-text.ts';
import type { SourceFiles } from '../../../clients/rendering/rendering.ts';
import { migrateIgnoredCauses } from '../../../migrations/retired-causes.ts';
import { lineAround } from '../../sources/places.ts';
import { projectFiles } from '../../sources/project-files.ts';
import { type FieldPath, placeOf, type Range } from '../../validation/field-ranges.ts';
import { characterProblem, copiedSpacesProblem } from '../../validation/syntax-advice.ts';
import { pathInside } from '../files/patterns.ts';
import { CONFIG_FILE } from '../project-root.ts';
import { CONFIG_SCHEMA, type ConfigSchema } from './config-schema.ts';
import type { ProjectConfig } from './config-types.ts';
import { configuredGateMistake } from './release-choice.ts';

interface ReadConfig {
  /** Empty if the file has a problem. */
  readonly config: ProjectConfig;
  readonly problems: readonly (Range & { readonly message: string })[];
}

interface Checking {
  readonly root: string;
  readonly files: SourceFiles;
  reject(path: FieldPath, rule: string): undefined;
}

const EMPTY: ProjectConfig = { applications: [], prefer: [], exclude: [] };
const TYPE_NAMES = {
  string: 'a string',
  number: 'a number',
  boolean: 'true or false',
  array: 'a list',
  object: 'a map',
  null: 'empty',
} as const;

export function readConfig(root: string, all: SourceFiles): ReadConfig {
  const files = projectFiles(all, root, []);
  const text = files.text(`${root}/${CONFIG_FILE}`) ?? '';
  const read = readDocument(text);
  const pasted = read.ok ? copiedSpacesProblem(text) : characterProblem(text, read);
  if (pasted !== undefined)
    return {
      config: EMPTY,
      problems: [{ start: pasted.start, end: pasted.end, message: pasted.explanation ?? pasted.message }],
    };
  if (!read.ok) {
    const message = `not valid YAML: ${read.problem.replace(/^.*yaml: (?:line \d+: )?/, '')}`;
    return { config: EMPTY, problems: [{ ...lineAround(text, startOfLine(text, read.line ?? 0)), message }] };
  }
  const rejected: (readonly [FieldPath, string])[] = [];
  const value = checked(read.value ?? {}, CONFIG_SCHEMA, [], {
    root,
    files,
    reject: (...entry) => void rejected.push(entry),
  });
  const config: ProjectConfig = { ...EMPTY, ...(value as JsonMap) };
  const mistake = rejected.length === 0 ? configuredGateMistake(config) : undefined;
  if (mistake !== undefined) rejected.push([['featureGates'], mistake]);
  if (rejected.length === 0)
    return { config: config.flags ? { ...config, flags: migrateIgnoredCauses(config.flags) } : config, problems: [] };
  const tree = parseYaml(text);
  const problems = rejected.map(([path, rule]) => {
    const { key, value: range = { start: 0, end: 0 } } = placeOf(tree, path);
    const field = path
      .map((step) => (typeof step === 'number' ? `[${step}]` : `.${step}`))
      .join('')
      .slice(1);
    return { ...(key ?? range), message: `${field || 'the file'}: ${rule}` };
  });
  return { config: EMPTY, problems };
}

/** The value with absolute paths. */
function checked(value: unknown, schema: ConfigSchema, path: FieldPath, checking: Checking): unknown {
  const { root, files, reject } = checking;
  if (schema.format === 'version') return versionIn(value) ?? reject(path, `must be ${VERSION_WORDS}`);
  const type = Array.isArray(value) ? 'array' : value === null ? 'null' : typeof value;
  if (!schema.type.some((allowed) => allowed === type)) {
    const advice = schema.type.includes('string') && typeof value !== 'object' ? '. Put it in quotes' : '';
    return reject(path, `must be ${schema.type.map((allowed) => TYPE_NAMES[allowed]).join(', or ')}${advice}`);
  }
  if (Array.isArray(value))
    return value.map((item, index) => checked(item, schema.items ?? schema, [...path, index], checking));
  if (isMap(value) || (value === true && schema.required))
    return checkedMap(isMap(value) ? value : {}, schema, path, checking);
  if (typeof value !== 'string') return value;
  if (!new RegExp(schema.pattern ?? '').test(value)) return reject(path, schema.patternErrorMessage ?? '');
  if (schema.format !== 'path') return value;
  const absolute = /^(?:[/\\~]|\w:)/.test(value) ? undefined : pathInside(root, value);
  if (absolute === undefined) return reject(path, 'must be a relative path inside the repository');
  // The command reads the files of this folder itself, and would follow their links.
  const isUnreadable = (name: string): boolean =>
    /\.ya?ml$/.test(name) && files.bytes(`${absolute}/${name}`) === undefined;
  const link = path.at(-1) === 'images' ? files.names(absolute)?.find(isUnreadable) : undefined;
  if (link !== undefined) return reject(path, `${link} must be a file inside the repository`);
  return (files.names(absolute) ?? files.bytes(absolute)) === undefined
    ? reject(path, `the repository has no ${value}`)
    : absolute;
}

function checkedMap(value: JsonMap, schema: ConfigSchema, path: FieldPath, checking: Checking): JsonMap {
  const { properties = {}, additionalProperties, propertyNames, required = [] } = schema;
  const names = Object.keys(properties);
  for (const name of required) if ((value[name] ?? null) === null) checking.reject(path, `needs the field ${name}`);
  const entries = Object.entries(value).flatMap(([key, inner]) => {
    const own = names.includes(key) ? properties[key] : additionalProperties;
    if (propertyNames !== undefined) checked(key, propertyNames, [...path, key], checking);
    if (own && inner === null && !own.type.includes('null')) return [];
    if (own) return [[key, checked(inner, own, [...path, key], checking)] as const];
    const meant = nearestName(key, names);
    return (
      checking.reject(
        [...path, key],
        `unknown field. ${meant === undefined ? `The fields are ${names.join(', ')}` : `Did you mean ${meant}?`}`,
      ) ?? []
    );
  });
  return Object.fromEntries(entries);
}
