// Turns documents of YAML into the values of jq, and values back into YAML with the comments and quotes of the
// original.
import {
  Document,
  isMap,
  isNode,
  isScalar,
  isSeq,
  type Node,
  Pair,
  parseAllDocuments,
  Scalar,
  visit,
  YAMLMap,
  YAMLSeq,
} from 'yaml';
import { ToolFailure } from '../text/tool-failure.ts';
import { isArray, isObject, type Json } from '../tools/text/jq/json.ts';
import { notSimulated } from './expression.ts';

export interface YamlStyle {
  readonly indent: number;
  /** Drops brackets and quotes that are not needed. */
  readonly isPretty: boolean;
}

/** Every scalar stays a text in the tree, so that `0644` and `1.10` are printed as they were written. */
const SCHEMA = { schema: 'failsafe', uniqueKeys: false, prettyErrors: true } as const;
/** The node from which a map or a list was read. jq shares the values that a filter leaves unchanged. */
const origins = new WeakMap<object, Node>();

export function readDocuments(text: string, name: string): readonly Document[] {
  const documents = parseAllDocuments(text, SCHEMA);
  const [error] = documents.flatMap(({ errors }) => errors);
  if (error === undefined) return documents;
  throw new ToolFailure(
    `bad file '${name}': yaml: line ${error.linePos?.[0].line}: ${error.message.replace(/ at line [^]*/, '')}`,
  );
}

function plainValue(text: string): Json {
  if (/^(?:~|null|Null|NULL|)$/.test(text)) return null;
  if (/^(?:true|True|TRUE|false|False|FALSE)$/.test(text)) return /^t/i.test(text);
  return /^(?:[-+]?(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?|0x[\da-fA-F]+|0o[0-7]+)$/.test(text) ? Number(text) : text;
}

export function valueOf(node: unknown): Json {
  if (!isNode(node)) return null;
  if (isScalar<string>(node))
    return node.type === 'PLAIN' && node.tag === undefined ? plainValue(node.value ?? '') : node.value;
  if (!isMap(node) && !isSeq(node)) notSimulated('aliases of YAML');
  const value = isMap(node)
    ? new Map(node.items.map((pair) => [keyOf(pair), valueOf(pair.value)]))
    : node.items.map(valueOf);
  origins.set(value, node);
  return value;
}

export function nodeAt(root: unknown, path: readonly Json[]): unknown {
  return path.reduce(
    (node, key) =>
      isSeq(node)
        ? node.items.at(Number(key))
        : isMap(node)
          ? node.items.find((pair) => keyOf(pair) === key)?.value
          : undefined,
    root,
  );
}

/** `old`: the node whose place the value takes. `document`: the one whose outer comments stay. */
export function printYaml(
  value: Json,
  old: unknown,
  document: Document | undefined,
  { indent, isPretty }: YamlStyle,
): string {
  const printed = new Document(undefined, SCHEMA);
  printed.contents = nodeOf(value, old).clone() as Node;
  printed.commentBefore = document?.commentBefore ?? null;
  printed.comment = document?.comment ?? null;
  visit(printed, {
    Node(_, node) {
      node.spaceBefore = false;
      if (isPretty && (isMap(node) || isSeq(node))) node.flow = false;
      if (isPretty && isScalar<string>(node) && node.type?.startsWith('QUOTE') === true)
        node.type = styleFor(node.value);
    },
  });
  return printed.toString({
    indent,
    lineWidth: 0,
    flowCollectionPadding: false,
    doubleQuotedMinMultiLineLength: Number.POSITIVE_INFINITY,
  });
}

function keyOf({ key }: Pair): string {
  return String(isScalar(key) ? key.value : '');
}

function styleFor(text: string): Scalar.Type {
  if (text.includes('\n')) return 'BLOCK_LITERAL';
  if (plainValue(text) !== text) return 'QUOTE_DOUBLE';
  return /^[\s,[\]{}#&*!|>'"%@`]|^[-?](?: |$)|:(?: |$)| #| $/.test(text) ? 'QUOTE_SINGLE' : 'PLAIN';
}

function nodeOf(value: Json, old: unknown): Node {
  if (!isArray(value) && !isObject(value)) {
    if (isScalar(old) && valueOf(old) === value) return old;
    const scalar = new Scalar(String(value));
    const keepsQuotes = isScalar(old) && old.type?.startsWith('QUOTE') === true;
    scalar.type = typeof value !== 'string' ? 'PLAIN' : keepsQuotes ? (old.type ?? 'PLAIN') : styleFor(value);
    return withCommentsOf(old, scalar);
  }
  const origin = origins.get(value);
  if (origin !== undefined) return origin;
  const node = isArray(value) ? new YAMLSeq() : new YAMLMap();
  if (isArray(value)) node.items = itemNodes(value, isSeq(old) ? old.items : []);
  else {
    const pairs = new Map(isMap(old) ? old.items.map((pair) => [keyOf(pair), pair]) : []);
    node.items = [...value].map(
      ([key, inner]) => new Pair(pairs.get(key)?.key ?? nodeOf(key, undefined), nodeOf(inner, pairs.get(key)?.value)),
    );
  }
  node.flow = (isMap(old) || isSeq(old)) && old.flow === true && old.items.length > 0;
  return withCommentsOf(old, node);
}

/** After a removal, a scalar finds its old node by its value. */
function itemNodes(values: readonly Json[], old: readonly unknown[]): Node[] {
  const byValue = new Map(
    values.length === old.length ? [] : old.filter(isScalar).map((node) => [valueOf(node), node]),
  );
  return values.map((value, index) => nodeOf(value, values.length === old.length ? old[index] : byValue.get(value)));
}

function withCommentsOf(old: unknown, node: Node): Node {
  return isNode(old) ? Object.assign(node, { comment: old.comment, commentBefore: old.commentBefore }) : node;
}
