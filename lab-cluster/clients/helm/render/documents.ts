// Splits what templates wrote into documents and hooks, in the order of their installation. Models pkg/release/v1/util.
import type { Range } from '../../go-template/syntax.ts';
import { TextCache } from '../../go-template/text-cache.ts';
import { startOfLine } from '../../kubectl/yaml-text.ts';
import type { Origin, RenderingFailure } from '../../rendering/rendering.ts';
import { type Decoded, decodeStruct, type Shape, STRING_MAP } from '../chart/decode-struct.ts';
import { INSTALL_ORDER } from '../../rendering/install-order.ts';
import { rangeOfPath } from './origins/yaml-paths.ts';
import type { ChartDocument, HookDocument, TemplateOutput } from './render-types.ts';

const HOOK_EVENT = /^((pre|post)-(install|delete|upgrade|rollback)|test)$/;

const HEAD: Shape = {
  type: 'util.SimpleHead',
  fields: {
    apiVersion: 'string',
    kind: 'string',
    metadata: {
      type: 'struct { Name string "json:\\"name\\""; Annotations map[string]string "json:\\"annotations\\"" }',
      fields: { name: 'string', annotations: STRING_MAP },
    },
  },
};

interface Head {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly metadata?: { readonly name?: string; readonly annotations?: Readonly<Record<string, string>> };
}

export interface SortedDocuments {
  readonly documents: readonly ChartDocument[];
  readonly hooks: readonly HookDocument[];
  readonly failures: readonly RenderingFailure[];
}

const heads = new TextCache<Decoded>(8_000_000);

export function sortDocuments(outputs: readonly TemplateOutput[], warn: (message: string) => void): SortedDocuments {
  const documents: ChartDocument[] = [];
  const hooks: HookDocument[] = [];
  const failures: RenderingFailure[] = [];
  for (const output of outputs.toSorted((left, right) => (left.template < right.template ? -1 : 1))) {
    for (const { start, end } of rangesOfManifests(output.text)) {
      const text = output.text.slice(start, end);
      const head = heads.get(text, () => decodeStruct(text, HEAD));
      const {
        apiVersion = '',
        kind = '',
        metadata: { name = '', annotations = {} } = {},
      }: Head = head.ok ? head.value : {};
      const originOf = (from: number, to: number): Origin => output.originOf(start + from, start + to);
      const document = { text, source: output.source, template: output.template, apiVersion, kind, name, originOf };
      if (!head.ok) failures.push(failureOf(document, head));
      const written = annotations['helm.sh/hook'];
      const hook = written === undefined ? undefined : hookOf(document, annotations);
      if (written === undefined) documents.push(document);
      else if (hook === undefined) warn(`level=INFO msg="skipping unknown hooks" hookTypes=${written}`);
      else hooks.push(hook);
    }
  }
  return { documents: documents.sort(byKind), hooks: hooks.sort(byKind), failures };
}

/** The documents of a text. Unlike YAML, Helm ends one at every line that begins with `---`. */
export function splitManifests(text: string): readonly string[] {
  return rangesOfManifests(text).map(({ start, end }) => text.slice(start, end));
}

/** As a release stores them, and as `helm template` prints them. */
export function manifestText(documents: readonly Pick<ChartDocument, 'template' | 'text'>[]): string {
  return documents.map(({ template, text }) => `---\n# Source: ${template}\n${text}\n`).join('');
}

function rangesOfManifests(text: string): readonly Range[] {
  const ranges: Range[] = [];
  const afterSpace = (from: number): number => text.length - text.slice(from).trimStart().length;
  let start = afterSpace(0);
  if (text.startsWith('---', start)) start = afterSpace(start + 3);
  for (let at = text.indexOf('\n---', start); at >= 0; at = text.indexOf('\n---', start)) {
    ranges.push({ start, end: start + text.slice(start, at).trimEnd().length });
    start = afterSpace(at + 4);
  }
  return start < text.length ? [...ranges, { start, end: text.length }] : ranges;
}

function hookOf(document: ChartDocument, annotations: Readonly<Record<string, string>>): HookDocument | undefined {
  const list = (name: string): string[] => annotations[name]?.split(',').map((word) => word.trim().toLowerCase()) ?? [];
  const events = list('helm.sh/hook').map((event) => (event === 'test-success' ? 'test' : event));
  if (!events.every((event) => HOOK_EVENT.test(event))) return undefined;
  const weight = Number(/^[-+]?\d+$/.exec(annotations['helm.sh/hook-weight'] ?? '')?.[0] ?? 0);
  return {
    ...document,
    events,
    weight,
    deletePolicies: list('helm.sh/hook-delete-policy'),
    outputLogPolicies: list('helm.sh/hook-output-log-policy'),
  };
}

function byKind({ kind: left }: ChartDocument, { kind: right }: ChartDocument): number {
  const rankOf = (kind: string): number =>
    INSTALL_ORDER.includes(kind) ? INSTALL_ORDER.indexOf(kind) : INSTALL_ORDER.length;
  return rankOf(left) - rankOf(right) || (left === right ? 0 : left < right ? -1 : 1);
}

function failureOf(
  { template, text, originOf }: ChartDocument,
  { problem, line, path }: Decoded & { readonly ok: false },
): RenderingFailure {
  return {
    message: `YAML parse error on ${template}: ${problem}`,
    get origin() {
      const lineStart = startOfLine(text, line ?? 0);
      const [, indent = '', content = ''] = /^([ \t]*)(.*)/.exec(text.slice(lineStart)) ?? [];
      const start = lineStart + indent.length;
      const range = (path && rangeOfPath(text, path)) ?? { start, end: start + content.length };
      return originOf(range.start, range.end);
    },
  };
}
