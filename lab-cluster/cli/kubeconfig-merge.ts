// Adds the entries of a cluster to the text of a user's kubeconfig, and removes them again. All other entries, unknown
// fields and comments stay as they are.
import {
  type Document,
  isMap,
  isScalar,
  isSeq,
  parseDocument,
  type Tags,
  type ToStringOptions,
  type YAMLMap,
  YAMLSeq,
} from 'yaml';
import { entryNames } from '../host/node/https/kubeconfig.ts';

/** The access data of a cluster, and the process that runs it. */
export interface ClusterAccess {
  readonly server: string;
  /** In base64, as in the kubeconfig. */
  readonly authority: string;
  readonly certificate: string;
  readonly key: string;
  readonly owner: Owner;
}

/** Stored in the cluster's entry, so that the next server can tell whether the entry is stale. */
export interface Owner {
  readonly pid: string;
  readonly host: string;
}

interface Added {
  readonly text: string;
  /** The name of the cluster's entry; `entryNames` gives the others. */
  readonly name: string;
  /**
   * The content of the file after the cluster has ended, if nothing else changes it: the user's text without a current
   * context.
   */
  readonly afterwards: string;
}

const MARK = 'kubelab';
const LISTS = ['clusters', 'contexts', 'users'] as const;
type List = (typeof LISTS)[number];
const FIELDS = new Set<string>(['apiVersion', 'kind', 'preferences', 'current-context', 'extensions', ...LISTS]);
const MAX_CLUSTERS = 1_000;
/**
 * Scalars stay the text that the user wrote, so that a password of digits does not become a number. Only null is
 * recognised.
 */
const SCALARS = { schema: 'failsafe', customTags: (tags: Tags): Tags => [...tags, 'null'] } as const;

/**
 * Adds a cluster, a user and a context, and makes the context current. `isRunning` decides whether the entries of a
 * cluster are stale.
 */
export function addCluster(
  text: string,
  lab: ClusterAccess,
  isRunning: (owner: Owner, authority: string) => boolean,
): Added {
  const file = parse(text);
  const { doc } = file;
  const name = freeName(doc, lab, isRunning);
  const { cluster, context, user } = entryNames(name);
  const hadStaleEntries = remove(doc, name);
  const rest = hadStaleEntries ? file.print() : text;
  if (!doc.has('apiVersion')) doc.set('apiVersion', 'v1');
  if (!doc.has('kind')) doc.set('kind', 'Config');
  const extensions = [{ name: MARK, extension: { ...lab.owner } }];
  add(doc, 'clusters', {
    name: cluster,
    cluster: { server: lab.server, 'certificate-authority-data': lab.authority, extensions },
  });
  add(doc, 'contexts', { name: context, context: { cluster, user } });
  add(doc, 'users', { name: user, user: { 'client-certificate-data': lab.certificate, 'client-key-data': lab.key } });
  doc.set('current-context', context);
  return { text: file.print(), name, afterwards: withoutCurrentContext(rest) };
}

/** Removes what `addCluster` added. Undefined if the entries no longer exist or another cluster has replaced them. */
export function removeCluster(text: string, name: string, { authority }: ClusterAccess): string | undefined {
  const file = parse(text);
  if (authorityOf(find(file.doc, 'clusters', name)) !== authority) return undefined;
  remove(file.doc, name);
  if (textOf(file.doc, ['current-context']) === entryNames(name).context) file.doc.set('current-context', '');
  return file.print();
}

/** Sets the current context to "" and changes no other character. */
function withoutCurrentContext(text: string): string {
  // Parse the text with its original line ends, because the range of the value refers to this text.
  const node = parseDocument(text, SCALARS).get('current-context', true);
  if (!isScalar(node) || !node.range || node.value === null || node.value === '') return text;
  return `${text.slice(0, node.range[0])}""${text.slice(node.range[1])}`;
}

export function hasNoEntries(text: string): boolean {
  const { doc } = parse(text);
  return LISTS.every((list) => entries(doc, list).length === 0);
}

interface Parsed {
  readonly doc: Document;
  print(): string;
}

/** Parses the file. Errors are sentences without a subject, because the caller puts the file's name in front. */
function parse(source: string): Parsed {
  const text = source.replaceAll('\r\n', '\n');
  const json = isJson(text);
  const doc: Document = parseDocument(text, json ? {} : SCALARS);
  const [error] = doc.errors;
  if (error !== undefined) throw new Error(`is damaged: ${error.message.split('\n')[0]?.replace(/:$/, '')}`);
  if (doc.contents === null || (isScalar(doc.contents) && doc.contents.value === null))
    doc.contents = doc.createNode({});
  checkShape(doc);
  const newline = source.includes('\r\n') ? '\r\n' : '\n';
  const print = (): string => (json ? printJson(doc, text) : doc.toString(styleOf(text)));
  return { doc, print: () => print().replaceAll('\n', newline) };
}

function checkShape(doc: Document): void {
  if (!isMap(doc.contents)) throw new Error('is not a kubeconfig: it has no fields');
  const kind = textOf(doc, ['kind']);
  if (kind !== undefined && kind !== 'Config') throw new Error(`is not a kubeconfig: its kind is ${kind}, not Config`);
  const names = doc.contents.items.map(({ key }) => String(key));
  if (names.length > 0 && !names.some((name) => FIELDS.has(name)))
    throw new Error('is not a kubeconfig: it has none of the known fields');
  for (const list of LISTS) {
    const value = doc.get(list, true);
    if (value === undefined || (isScalar(value) && value.value === null)) continue;
    if (!isSeq(value) || !value.items.every(isMap)) throw new Error(`is damaged: ${list} is not a list of entries`);
  }
}

function isJson(text: string): boolean {
  try {
    return typeof JSON.parse(text) === 'object';
  } catch {
    return false;
  }
}

/** Prints JSON as JSON, with the original indentation. */
function printJson(doc: Document, text: string): string {
  const indent = /\n([ \t]+)"/.exec(text)?.[1];
  return `${JSON.stringify(doc.toJS(), null, indent)}${text.endsWith('\n') ? '\n' : ''}`;
}

/** Keeps the style of the file. kubectl does not indent the dashes of a list, other programs do. */
function styleOf(text: string): ToStringOptions {
  const indentSeq = /^(?:clusters|contexts|users):[^\S\n]*\n(?:[^\S\n]*(?:#.*)?\n)*[^\S\n]+-/m.test(text);
  return { lineWidth: 0, indentSeq, flowCollectionPadding: !/\{[^\s}]/.test(text) };
}

function entries(doc: Document, list: List): readonly YAMLMap[] {
  const value = doc.get(list, true);
  return isSeq(value) ? value.items.filter(isMap) : [];
}

function find(doc: Document, list: List, name: string): YAMLMap | undefined {
  return entries(doc, list).find((entry) => entry.get('name') === name);
}

function add(doc: Document, list: List, entry: object): void {
  let value = doc.get(list, true);
  if (!isSeq(value)) {
    value = new YAMLSeq();
    doc.set(list, value);
  }
  const sequence = value as YAMLSeq;
  if (sequence.items.length === 0) sequence.flow = false;
  sequence.add(doc.createNode(entry));
}

/** Returns true if it removed an entry. */
function remove(doc: Document, name: string): boolean {
  const { cluster, context, user } = entryNames(name);
  const names: Readonly<Record<List, string>> = { clusters: cluster, contexts: context, users: user };
  let found = false;
  for (const list of LISTS) {
    const value = doc.get(list, true);
    if (!isSeq(value)) continue;
    const rest = value.items.filter((entry) => !isMap(entry) || entry.get('name') !== names[list]);
    found ||= rest.length < value.items.length;
    value.items = rest;
  }
  return found;
}

/** The first name that has no entries, or only entries of a cluster that no longer runs. */
function freeName(doc: Document, lab: ClusterAccess, isRunning: (owner: Owner, authority: string) => boolean): string {
  for (let number = 1; number <= MAX_CLUSTERS; number++) {
    const name = number === 1 ? MARK : `${MARK}-${number}`;
    const { cluster, context, user } = entryNames(name);
    const present = find(doc, 'clusters', cluster);
    if (present === undefined) {
      if (find(doc, 'contexts', context) === undefined && find(doc, 'users', user) === undefined) return name;
      continue;
    }
    const owner = ownerOf(present);
    const authority = authorityOf(present);
    // A data directory has one authority and one server at a time. So the same authority means an earlier run of the
    // same cluster.
    if (owner !== undefined && (authority === lab.authority || !isRunning(owner, authority ?? ''))) return name;
  }
  throw new Error(`already has entries of ${MAX_CLUSTERS} simulated clusters`);
}

function ownerOf(entry: YAMLMap): Owner | undefined {
  const extensions = entry.getIn(['cluster', 'extensions']);
  const mark = isSeq(extensions)
    ? extensions.items.find((item) => isMap(item) && item.get('name') === MARK)
    : undefined;
  if (!isMap(mark)) return undefined;
  return { pid: String(mark.getIn(['extension', 'pid'])), host: String(mark.getIn(['extension', 'host'])) };
}

function authorityOf(entry: YAMLMap | undefined): string | undefined {
  const data = entry?.getIn(['cluster', 'certificate-authority-data']);
  return typeof data === 'string' ? data : undefined;
}

function textOf(doc: Document, path: readonly string[]): string | undefined {
  const value = doc.getIn(path);
  return typeof value === 'string' ? value : undefined;
}
