// Reads and checks Chart.yaml, Chart.lock, and their forms in old charts. Models pkg/chart/v2/metadata.go.
import { readGoTime } from '../../../api/shared/time/go-time.ts';
import { quoted } from '../../go-template/strings.ts';
import type { Place } from '../../rendering/rendering.ts';
import { ChartError, type ChartFile, type ChartMetadata, type Dependency, placeOfLine } from './chart.ts';
import { decodeStruct, type Shape, STRING_MAP, STRINGS } from './decode-struct.ts';

const MAINTAINER: Shape = { type: 'v2.Maintainer', fields: { name: 'string', email: 'string', url: 'string' } };

const DEPENDENCY: Shape = {
  type: 'v2.Dependency',
  fields: {
    name: 'string',
    version: 'string',
    repository: 'string',
    condition: 'string',
    tags: STRINGS,
    enabled: 'bool',
    'import-values': { type: '[]interface {}', items: 'any' },
    alias: 'string',
  },
};

export const METADATA = {
  type: 'v2.Metadata',
  fields: {
    name: 'string',
    home: 'string',
    sources: STRINGS,
    version: 'string',
    description: 'string',
    keywords: STRINGS,
    maintainers: { type: '[]*v2.Maintainer', items: MAINTAINER },
    icon: 'string',
    apiVersion: 'string',
    condition: 'string',
    tags: 'string',
    appVersion: 'string',
    deprecated: 'bool',
    annotations: STRING_MAP,
    kubeVersion: 'string',
    dependencies: { type: '[]*v2.Dependency', items: DEPENDENCY },
    type: 'string',
  },
} satisfies Shape;

const LOCK: Shape = {
  type: 'v2.Lock',
  fields: { generated: 'any', digest: 'string', dependencies: METADATA.fields.dependencies },
};

const VERSION =
  /^v?\d+(\.\d+){0,2}(-(?!0\d+([.+]|$))[\da-z-]+(\.(?!0\d+([.+]|$))[\da-z-]+)*)?(\+[\da-z-]+(\.[\da-z-]+)*)?$/i;
/** Helm leaves line breaks and control characters only in these. */
const UNCHANGED = new Set(['annotations', 'import-values', 'alias', 'type', 'apiVersion']);

/** Throws a ChartError. */
export function readMetadata(chartFile: ChartFile, requirements: ChartFile | undefined): ChartMetadata {
  const written = { ...fieldsOf(chartFile), ...(requirements === undefined ? {} : fieldsOf(requirements)) };
  written.apiVersion ||= 'v1';
  const metadata = cleaned(
    Object.fromEntries(Object.keys(METADATA.fields).map((name) => [name, written[name]])),
  ) as ChartMetadata;
  const [field, problem] = problemOf(metadata) ?? [];
  if (field !== undefined)
    throw new ChartError(
      `validation: ${problem}`,
      placeOfKey(field === 'dependencies' ? (requirements ?? chartFile) : chartFile, field),
    );
  if (metadata.dependencies === undefined) return metadata;
  return { ...metadata, dependencies: metadata.dependencies.map(withRequiredFields) };
}

/** Throws a ChartError. Helm loads no chart whose lock file is damaged, for example by a merge conflict. */
export function decodeLock(file: ChartFile): {
  readonly digest?: string;
  readonly dependencies?: readonly (Partial<Dependency> | null)[];
} {
  const { generated, ...lock } = fieldsOf(file, LOCK);
  if (generated === undefined) return lock;
  const time =
    typeof generated === 'string'
      ? readGoTime(generated, 'Time')
      : { problem: 'Time.UnmarshalJSON: input is not a JSON string' };
  if (!('problem' in time)) return lock;
  throw new ChartError(
    `cannot load ${file.name}: error unmarshaling JSON: while decoding JSON: ${time.problem}`,
    placeOfKey(file, 'generated'),
  );
}

/** The line of a key at the top of a file. */
export function placeOfKey(file: ChartFile, key: string): Place {
  return placeOfLine(file, (line) => line.startsWith(`${key}:`));
}

function fieldsOf(file: ChartFile, shape: Shape = METADATA): Readonly<Record<string, unknown>> {
  const read = decodeStruct(file.text, shape);
  if (read.ok) return read.value;
  const place = placeOfLine(file, (line, index) => index === read.line || line.startsWith(`${read.path?.[0]}:`));
  throw new ChartError(`cannot load ${file.name}: ${read.problem}`, place);
}

function cleaned(value: unknown): unknown {
  if (typeof value === 'string') return value.replace(/\s/g, ' ').replace(/\p{C}/gu, '');
  if (Array.isArray(value)) return value.map(cleaned);
  if (typeof value !== 'object' || value === null) return value;
  const entries = Object.entries(value).filter(([, part]) => part !== undefined && part !== '' && part !== false);
  return Object.fromEntries(entries.map(([name, part]) => [name, UNCHANGED.has(name) ? part : cleaned(part)]));
}

function withRequiredFields({ name = '', version, repository = '', ...others }: Partial<Dependency>): Dependency {
  return { name, ...(version === undefined ? {} : { version }), repository, ...others };
}

function problemOf(metadata: Partial<ChartMetadata>): readonly [field: string, problem: string] | undefined {
  const { name, version, type, maintainers = [], dependencies = [] } = metadata;
  if (name === undefined) return ['name', 'chart.metadata.name is required'];
  if (name === '.' || name === '..') return ['name', `chart.metadata.name ${quoted(name)} is not allowed`];
  if (name.includes('/')) return ['name', `chart.metadata.name ${quoted(name)} is invalid`];
  if (version === undefined) return ['version', 'chart.metadata.version is required'];
  if (!VERSION.test(version)) return ['version', `chart.metadata.version ${quoted(version)} is invalid`];
  if (type !== undefined && type !== 'application' && type !== 'library')
    return ['type', 'chart.metadata.type must be application or library'];
  if (maintainers.some((maintainer) => maintainer === null))
    return ['maintainers', 'maintainers must not contain empty or null nodes'];
  const names = new Set<string>();
  for (const dependency of dependencies as readonly (Partial<Dependency> | null)[]) {
    if (dependency === null) return ['dependencies', 'dependencies must not contain empty or null nodes'];
    if (!/^[\w-]*$/.test(dependency.alias ?? ''))
      return ['dependencies', `dependency ${quoted(dependency.name ?? '')} has disallowed characters in the alias`];
    const key = dependency.alias ?? dependency.name ?? '';
    if (names.has(key)) return ['dependencies', `more than one dependency with name or alias ${quoted(key)}`];
    names.add(key);
  }
  return undefined;
}
