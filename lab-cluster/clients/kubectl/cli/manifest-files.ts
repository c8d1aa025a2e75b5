// Reads the objects that `-f` names: files, folders, standard input, and URLs.
// Models cli-runtime/pkg/resource/visitor.go.
import type { Task } from '../../../base/sim/sim.ts';
import { encodingProblem, sourceText, withReplacementCharacters } from '../../../base/text/file-text.ts';
import { loadDownloads } from '../../../components/network/downloads/load-downloads.ts';
import { toBytes, toText } from '../../../unix/bytes.ts';
import { download, overHttps } from '../../../unix/download.ts';
import { withDecodedBody } from '../../../unix/http/decoded-body.ts';
import { reasonOf } from '../../../unix/http/status.ts';
import { withoutLogin } from '../../../unix/http/url.ts';
import type { Bytes } from '../../../unix/program.ts';
import { isMap, type JsonMap } from '../values.ts';
import { readDocument } from '../yaml-documents.ts';
import { splitDocuments } from '../yaml-text.ts';
import type { Context } from './context.ts';
import { failIfAny, KubectlError } from './errors.ts';
import { readBytes } from './files.ts';

export interface ManifestFile {
  /** The path, or `STDIN`. */
  readonly source: string;
  readonly text: string;
}

/** Fails if a path does not exist. */
export function* readManifestFiles(
  ctx: Context,
  paths: readonly string[],
  options: { readonly recursive?: boolean },
): Task<ManifestFile[]> {
  const files: ManifestFile[] = [];
  const errors: KubectlError[] = [];
  for (const path of paths) {
    if (path === '-') files.push(yield* decoded(ctx, 'STDIN', yield* ctx.readInputBytes()));
    else if (/^https?:\/\//.test(path)) {
      const file = yield* readUrl(ctx, path);
      if (file instanceof KubectlError) errors.push(file);
      else files.push(file);
    } else if (!ctx.process.files.facts(toBytes(path)).ok)
      errors.push(new KubectlError(`the path "${path}" does not exist`));
    else {
      const sources = isFolder(ctx, path)
        ? filesIn(ctx, path, options.recursive === true ? Number.POSITIVE_INFINITY : 0)
        : [path];
      for (const source of sources) files.push(yield* decoded(ctx, source, readBytes(ctx.process, source)));
    }
  }
  if (files.length === 0 && errors.length === 0)
    errors.push(
      new KubectlError(`error reading [${paths.join(' ')}]: recognized file extensions are [.json .yaml .yml]`),
    );
  failIfAny(errors);
  return files;
}

/** The stand-ins for add-ons come first, because the programs in the real manifests are not simulated. */
function* readUrl(ctx: Context, url: string): Task<ManifestFile | KubectlError> {
  const text = loadDownloads().find(url);
  if (text !== undefined) return { source: url, text };
  // On a node, `download` would print no note.
  const secure = yield* overHttps(ctx.process, url, 'kubectl');
  const response = withDecodedBody(yield* download(ctx.process, { url: secure }));
  const failure = `unable to read URL "${withoutLogin(url)}"`;
  if (!response.ok) return new KubectlError(`${failure}: ${response.sentence}`);
  const { status, body } = response;
  if (status !== 200)
    return new KubectlError(`${failure}, server reported ${status} ${reasonOf(status)}, status code=${status}`);
  return yield* decoded(ctx, url, body);
}

/** Simplified: kubectl replaces invalid bytes without a warning. */
function* decoded(ctx: Context, source: string, bytes: Bytes): Task<ManifestFile> {
  const text = sourceText(bytes);
  const problem = encodingProblem(text);
  if (problem !== undefined) yield* ctx.warn(`${source}: ${problem.message}`);
  return { source, text: withReplacementCharacters(text) };
}

/**
 * The objects of a file in order, with the items of a List in its place. Reading stops at a document with a syntax
 * error.
 */
export function objectsOfFile({ source, text }: ManifestFile): readonly (JsonMap | KubectlError)[] {
  const objects: (JsonMap | KubectlError)[] = [];
  for (const document of documentsOf(text)) {
    const read = readDocument(document);
    if (!read.ok) return [...objects, new KubectlError(`error parsing ${source}: ${read.problem}`)];
    if (isMap(read.value)) objects.push(...flattened(read.value));
    else if (read.value !== null)
      objects.push(new KubectlError(`error validating "${source}": error validating data: invalid object to validate`));
  }
  return objects;
}

/** Several JSON objects may follow each other without a separator, as `-o json` prints them. */
function documentsOf(text: string): readonly string[] {
  const isJson = /^\s*\{\s*"/.test(text) && !/^---/m.test(text);
  return isJson ? text.split(/(?<=^\}|^\{.*\})\s*\n(?=\{)/m) : splitDocuments(text).map((segment) => segment.text);
}

function flattened(object: JsonMap): readonly JsonMap[] {
  const { items } = object;
  return Array.isArray(items) && String(object['kind']).endsWith('List')
    ? items.filter(isMap).flatMap(flattened)
    : [object];
}

function isFolder(ctx: Context, path: string): boolean {
  const facts = ctx.process.files.facts(toBytes(path));
  return facts.ok && facts.value.type === 'folder';
}

function filesIn(ctx: Context, folder: string, depth: number): readonly string[] {
  const listed = ctx.process.files.list(toBytes(folder));
  return (listed.ok ? listed.value : []).flatMap((name) => {
    const path = `${folder.replace(/\/+$/, '')}/${toText(name)}`.replace(/^(\.\/)+/, '');
    const facts = ctx.process.files.linkFacts(toBytes(path));
    if (facts.ok && facts.value.type === 'folder') return depth > 0 ? filesIn(ctx, path, depth - 1) : [];
    return /\.(json|ya?ml)$/.test(path) ? [path] : [];
  });
}
