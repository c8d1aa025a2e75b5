// Loads a chart with its subcharts from a folder or an archive. Models pkg/chart/v2/loader.
import { fromByteArray } from '../../../base/text/byte-text.ts';
import { encodingProblem, sourceText } from '../../../base/text/file-text.ts';
import { stringOfBytes } from '../../../base/text/utf8.ts';
import { bytesOfString, quoted } from '../../go-template/strings.ts';
import { TextCache } from '../../go-template/text-cache.ts';
import type { GoMap } from '../../go-template/values.ts';
import type { SourceFiles } from '../../rendering/rendering.ts';
import { utf8OnlyText } from '../../rendering/utf8-only.ts';
import { readValuesFile, ValuesError } from '../values/values-file.ts';
import { type Chart, ChartError, type ChartFile, fileOf, type LoadedChart, placeIn } from './chart.ts';
import { readIgnoreRules } from './helmignore.ts';
import { decodeLock, placeOfKey, readMetadata } from './metadata.ts';
import { MAX_CHART_BYTES, MAX_FILE_BYTES, unpack } from './unpack.ts';

/** A link to a parent folder, or an archive that contains itself, would never end. */
const MAX_NESTING = 40;
const MAX_FILES = 20_000;
const OWN_FILES = new Set(['Chart.yaml', 'Chart.lock', 'values.yaml', 'values.schema.json']);
const LOCK_FILES = new Set(['Chart.lock', 'requirements.lock']);
const PLAIN_YAML_FILES = /^(?:(?:Chart|requirements)\.(?:yaml|lock)|crds\/.*\.(?:ya?ml|json))$/;
const UTF8_FILES = /^(?:templates\/(?!NOTES\.txt$)|values\.schema\.json$)/;

const archives = new TextCache<readonly ChartFile[]>(4_000_000);
const valueFiles = new TextCache<GoMap>(2_000_000);

interface Loading {
  readonly warnings: string[];
  /** How much may still be unpacked. */
  bytes: number;
  files: number;
}

/** `path` is a folder or a .tgz file. */
export function loadChart(files: SourceFiles, path: string): LoadedChart {
  return loaded((loading) => {
    if (files.names(path) !== undefined)
      return supported(chartOf(readFolder(files, path.replace(/\/$/, '')), loading, 0));
    const bytes = files.bytes(path);
    if (bytes === undefined) throw new ChartError(`path ${quoted(path)} not found`);
    if (bytes[0] === 0x1f && bytes[1] === 0x8b)
      return supported(chartOf(unpacked(fromByteArray(bytes), path, loading), loading, 0));
    if (/\.ya?ml$/.test(path))
      throw new ChartError(`file '${path}' seems to be a YAML file, but expected a gzipped archive`);
    throw new ChartError(`file '${path}' does not appear to be a gzipped archive; got 'application/octet-stream'`);
  });
}

/** For files that are in memory already, such as those of a stored release or of a repository. */
export function chartOfFiles(files: readonly ChartFile[]): LoadedChart {
  return loaded((loading) => chartOf(files, loading, 0));
}

function loaded(load: (loading: Loading) => Chart): LoadedChart {
  const loading: Loading = { warnings: [], bytes: MAX_CHART_BYTES, files: MAX_FILES };
  try {
    return { ok: true, chart: load(loading), warnings: loading.warnings };
  } catch (error) {
    if (error instanceof ChartError) return { ok: false, failure: error.failure };
    throw error;
  }
}

function supported(chart: Chart): Chart {
  const { apiVersion } = chart.metadata;
  if (apiVersion === 'v1' || apiVersion === 'v2') return chart;
  const file = fileOf(chart, 'Chart.yaml');
  throw new ChartError(
    apiVersion === 'v3' ? 'invalid chart apiVersion' : 'unsupported chart version',
    file && placeOfKey(file, 'apiVersion'),
  );
}

function readFolder(files: SourceFiles, root: string): readonly ChartFile[] {
  if (files.text(`${root}/Chart.yaml`) === undefined)
    throw new ChartError(
      `unable to detect chart at ${root}/Chart.yaml: open ${root}/Chart.yaml: no such file or directory`,
    );
  const isIgnored = readIgnoreRules(readFile(files, root, '.helmignore'));
  const found: ChartFile[] = [];
  let [entries, size] = [0, 0];
  const add = (name: string): void => {
    const file = readFile(files, root, name);
    // Simplified: Helm has another message for each of these causes.
    if (file === undefined)
      throw new ChartError(
        `cannot load ${root}/${name}: it is a link that cannot be followed, no regular file, too large, or not readable`,
      );
    size += file.text.length;
    if (size > MAX_CHART_BYTES)
      throw new ChartError(`the simulation limits the files of a chart to ${MAX_CHART_BYTES} bytes`);
    found.push(file);
  };
  const walk = (prefix: string, names: readonly string[], depth: number): void => {
    entries += names.length;
    if (depth > MAX_NESTING || entries > MAX_FILES)
      throw new ChartError(
        `the simulation limits a chart to ${MAX_FILES} files, in folders that are at most ${MAX_NESTING} deep`,
      );
    for (const name of names.toSorted().map((last) => prefix + last)) {
      const inside = files.names(`${root}/${name}`);
      if (isIgnored(name, inside === undefined ? 'file' : 'folder')) continue;
      if (inside === undefined) add(name);
      else walk(`${name}/`, inside, depth + 1);
    }
  };
  walk('', files.names(root === '' ? '/' : root) ?? [], 0);
  return found;
}

function readFile(files: SourceFiles, root: string, name: string): ChartFile | undefined {
  const path = `${root}/${name}`;
  const read = name.endsWith('.tgz') ? undefined : utf8OnlyText(files, path);
  const bytes = read === undefined ? files.bytes(path) : undefined;
  const text = bytes === undefined ? read : stringOfBytes(fromByteArray(bytes));
  if (text === undefined) return undefined;
  if ((bytes ?? text).length > MAX_FILE_BYTES)
    throw new ChartError(
      `chart file ${quoted(name.slice(name.lastIndexOf('/') + 1))} is larger than the maximum file size ${MAX_FILE_BYTES}`,
    );
  const offset = text.startsWith('\ufeff') ? 1 : 0;
  return { name, path, text: text.slice(offset), offset };
}

function unpacked(archive: string, path: string, loading: Loading): readonly ChartFile[] {
  const files = archives.get(archive, () => unpack(archive, path, loading));
  // Archives from the cache count too, because one can hold the same one many times, at each depth.
  loading.files -= files.length;
  if (loading.files < 0) throw new ChartError(`the simulation limits the archives of a chart to ${MAX_FILES} files`);
  return files.map((file) => ({ ...file, path }));
}

/** Helm's YAML parser reads UTF-16, but its parsers of templates and JSON do not. Other files keep their bytes. */
function withUtf16Decoded(file: ChartFile): ChartFile {
  const problem = encodingProblem(file.text.slice(0, 2));
  if (problem?.isUtf16 !== true) return file;
  // Simplified: Helm loads the chart, and then finds no action in the template, or no JSON in the schema.
  if (UTF8_FILES.test(file.name))
    throw new ChartError(`cannot load ${file.name}: ${problem.message}`, placeIn(file, 0, 1));
  return PLAIN_YAML_FILES.test(file.name) ? { ...file, text: sourceText(bytesOfString(file.text)) } : file;
}

function chartOf(given: readonly ChartFile[], loading: Loading, depth: number): Chart {
  const raw = given.map(withUtf16Decoded);
  const chartFile = fileOf({ raw }, 'Chart.yaml');
  if (chartFile === undefined) throw new ChartError('Chart.yaml file is missing');
  const requirements = fileOf({ raw }, 'requirements.yaml');
  const metadata = readMetadata(chartFile, requirements);
  for (const file of raw) if (LOCK_FILES.has(file.name)) decodeLock(file);
  const isOld = metadata.apiVersion === 'v1';
  if (requirements !== undefined && !isOld)
    loading.warnings.push(
      'Warning: Dependencies are handled in Chart.yaml since apiVersion "v2". We recommend migrating dependencies to Chart.yaml.',
    );
  const templates: ChartFile[] = [];
  const files: ChartFile[] = [];
  const subcharts = new Map<string, ChartFile[]>();
  for (const file of raw) {
    const { name } = file;
    if (name.startsWith('templates/')) templates.push(file);
    else if (name.startsWith('charts/') && !name.endsWith('.prov')) {
      const [, first = '', ...rest] = name.split('/');
      if (/^[_.]/.test(first)) continue;
      if (!subcharts.has(first)) subcharts.set(first, []);
      subcharts.get(first)?.push({ ...file, name: rest.join('/') });
    } else if (!OWN_FILES.has(name) && (isOld || !/^requirements\.(yaml|lock)$/.test(name))) files.push(file);
  }
  const values = valuesOf(fileOf({ raw }, 'values.yaml'));
  if (depth > MAX_NESTING) throw new ChartError(`the simulation limits subcharts to a depth of ${MAX_NESTING}`);
  const dependencies = [...subcharts].map(([name, own]) => {
    const [first] = own;
    try {
      const isArchive = name.endsWith('.tgz') && first?.name === '';
      return chartOf(isArchive ? unpacked(bytesOfString(first.text), first.path, loading) : own, loading, depth + 1);
    } catch (error) {
      if (!(error instanceof ChartError)) throw error;
      throw new ChartError(`error unpacking subchart ${name} in ${metadata.name}: ${error.message}`, error.place);
    }
  });
  return { metadata, raw, templates, files, values, dependencies };
}

function valuesOf(file: ChartFile | undefined): GoMap {
  if (file === undefined) return new Map();
  try {
    return valueFiles.get(file.text, () => readValuesFile(file, 'cannot load values.yaml'));
  } catch (error) {
    if (!(error instanceof ValuesError)) throw error;
    throw new ChartError(error.message, error.place && placeIn(file, error.place.start, error.place.end));
  }
}
