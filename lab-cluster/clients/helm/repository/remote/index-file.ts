// Reads the index.yaml of a repository. Public ones exceed 20 MB, so it parses only the charts that a command asks for.
// Models pkg/repo/v1/index.go. Simplified: an entry needs only a valid version, and a damaged chart is noticed only
// when it is read.
import { readYaml } from '../../../../api/shared/yaml/yaml-reader.ts';
import { stringOfBytes } from '../../../../base/text/utf8.ts';
import { fail } from '../../../kubectl/cli/errors.ts';
import { isMap, type JsonMap, valueAt } from '../../../kubectl/values.ts';
import { newestFirst } from '../choose-version.ts';
import { jsonIn } from './fetching.ts';

export interface IndexEntry {
  readonly version: string;
  readonly appVersion?: string;
  readonly description?: string;
  readonly keywords?: readonly string[];
  /** As written: it may be relative, or empty. */
  readonly url: string;
}

export interface IndexedChart {
  /** Newest first. */
  versions(): readonly IndexEntry[];
  /** Its part of the file, in which a search can look before it parses. */
  readonly text?: string;
}

export type ChartIndex = ReadonlyMap<string, IndexedChart>;

/** They make up most of a file, and no command reads them. */
const LONG_FIELDS = /^( {2}[- ] (?:annotations|dependencies|maintainers|sources):)$[^]*?(?=\n {2}[- ] [^\s#-])/gm;

/** `bytes` has one character for each byte. */
export function readIndex(bytes: string): ChartIndex {
  if (bytes === '') fail('empty index.yaml file');
  return inHelmsLayout(bytes) ?? readWhole(bytes);
}

/** Undefined if the file is not written as `helm repo index` writes it. */
function inHelmsLayout(bytes: string): ChartIndex | undefined {
  const start = /^apiVersion: v1\nentries:(?=\n {2}\w)/m.exec(bytes);
  if (start === null) return undefined;
  const rest = bytes.slice(start.index + start[0].length);
  const [entries = ''] = rest.split(/\n(?=[^\s#])/, 1);
  const index = new Map<string, IndexedChart>();
  let whole: ChartIndex | undefined;
  for (const text of entries.slice(1).split(/\n(?= {2}[^\s#-])/)) {
    const name = /^ {2}([\w.-]+):/.exec(text)?.[1];
    if (name === undefined) return undefined;
    const versions = (): readonly IndexEntry[] => {
      const read = readYaml(stringOfBytes(text.replace(LONG_FIELDS, '$1')));
      // An alias may name an anchor of another chart.
      return read.ok
        ? entriesOf(valueAt(read.value, [name]))
        : ((whole ??= readWhole(bytes)).get(name)?.versions() ?? []);
    };
    index.set(name, { text, versions });
  }
  return index;
}

function readWhole(bytes: string): ChartIndex {
  const text = stringOfBytes(bytes);
  const value = jsonIn(text) ?? yamlIn(text);
  if (!isMap(value) || !value['apiVersion']) return fail('no API version specified');
  const charts = Object.entries(isMap(value['entries']) ? value['entries'] : {});
  return new Map(charts.map(([name, list]) => [textOf(name), { versions: () => entriesOf(list) }]));
}

function yamlIn(text: string): unknown {
  const read = readYaml(text);
  return read.ok ? read.value : fail(`error converting YAML to JSON: yaml: ${read.problem}`);
}

function entriesOf(list: unknown): readonly IndexEntry[] {
  const entryOf = ({ version, appVersion, description, keywords, urls }: JsonMap): IndexEntry => ({
    version: textOf(version),
    appVersion: textOf(appVersion),
    description: textOf(description),
    keywords: Array.isArray(keywords) ? keywords.map(textOf) : [],
    url: Array.isArray(urls) ? textOf(urls[0]) : '',
  });
  return Array.isArray(list) ? newestFirst(list.filter(isMap).map(entryOf)) : [];
}

/** As in Helm, no control character of a repository reaches the terminal. */
function textOf(value: unknown): string {
  if (typeof value === 'number') return String(value);
  return typeof value === 'string'
    ? value.replace(/[^ -~]/gu, (sign) => (/\s/.test(sign) ? ' ' : sign.replace(/\p{C}/u, '')))
    : '';
}
