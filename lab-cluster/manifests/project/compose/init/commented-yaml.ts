// Prints plain objects as YAML, with comments above their fields.
import { Document, type Node, Pair, Scalar, YAMLMap, YAMLSeq } from 'yaml';
import { printable } from '../../../../base/text/printable.ts';

/** A command stays on one line, so that it can be copied. */
export type Comment = string | { readonly command: string } | false | undefined;

class Commented {
  readonly value: unknown;
  readonly comments: readonly string[];

  constructor(value: unknown, comments: readonly string[]) {
    this.value = value;
    this.comments = comments;
  }
}

const MAX_FLOW_LENGTH = 80;
const COMMENT_LINE = /\S.{0,94}(?=\s|$)|\S+/g;

/** Without a value, the comments stand where the field or the item would be. */
export function commented(value: unknown, ...comments: readonly Comment[]): unknown {
  return new Commented(
    value,
    comments.flatMap((comment) => (comment ? linesOf(comment) : [])),
  );
}

function linesOf(comment: string | { readonly command: string }): string {
  if (typeof comment !== 'string') return `  ${printable(comment.command).replaceAll('\n', ' ')}`;
  return (printable(comment.replace(/\s+/g, ' ')).match(COMMENT_LINE) ?? []).join('\n');
}

/** Empty maps and lists are left out. */
export function yamlText(documents: readonly unknown[]): string {
  const texts = documents.flatMap((value) => {
    const { node, comments } = nodeOf(value);
    if (node === undefined) return [];
    node.commentBefore = commentText(comments);
    // Kubernetes reads YAML 1.1, in which `yes` and `on` aren't strings.
    const document = new Document(node, { compat: 'yaml-1.1' });
    return document.toString({ lineWidth: 0, flowCollectionPadding: false, blockQuote: 'literal' });
  });
  return texts.join('---\n');
}

function commentText(comments: readonly string[]): string | null {
  const lines = [...new Set(comments)].flatMap((text) => text.split('\n'));
  return lines.map((line) => ` ${line}`).join('\n') || null;
}

function nodeOf(value: unknown): { readonly node?: Node | undefined; readonly comments: readonly string[] } {
  if (value instanceof Commented) {
    const { node, comments } = nodeOf(value.value);
    return { node, comments: [...value.comments, ...comments] };
  }
  if (value === undefined) return { comments: [] };
  if (typeof value !== 'object' || value === null) return { node: new Scalar(value), comments: [] };
  const collection = Array.isArray(value) ? new YAMLSeq() : new YAMLMap();
  const isFlow =
    Array.isArray(value) &&
    value.every((item) => typeof item === 'string' && !item.includes('\n')) &&
    value.join('", "').length < MAX_FLOW_LENGTH;
  let waiting: string[] = [];
  for (const [name, item] of Object.entries(value)) {
    const { node, comments } = nodeOf(item);
    waiting.push(...comments);
    if (node === undefined) continue;
    const key = new Scalar(name);
    (collection instanceof YAMLSeq ? node : key).commentBefore = commentText(waiting);
    if (isFlow && node instanceof Scalar) node.type = 'QUOTE_DOUBLE';
    if (collection instanceof YAMLSeq) collection.items.push(node);
    else collection.items.push(new Pair(key, node));
    waiting = [];
  }
  if (collection.items.length === 0) return { comments: waiting };
  return { node: Object.assign(collection, { flow: isFlow, comment: commentText(waiting) }), comments: [] };
}
