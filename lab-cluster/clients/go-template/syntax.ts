// The tree of a parsed template, and the text of its nodes in error messages. Models text/template/parse/node.go.
import { quoted } from './strings.ts';

/** The characters [start, end) of a template's text. */
export interface Range {
  readonly start: number;
  readonly end: number;
}

/** `at` is the offset that Go reports. For a chain of fields, it is that of the second part. */
export type Operand = { readonly at: number } & (
  | { readonly is: 'constant'; readonly value: string | boolean | number | bigint | null; readonly text: string }
  | { readonly is: 'function'; readonly name: string }
  /** `from` is `.`, the name of a variable, or what stands before the first field. */
  | { readonly is: 'fields'; readonly from: string | Operand; readonly names: readonly string[] }
  | Pipeline
);

export interface Command {
  readonly is: 'command';
  readonly at: number;
  readonly first: Operand;
  readonly args: readonly Operand[];
}

export interface Pipeline {
  readonly is: 'pipeline';
  readonly at: number;
  readonly variables: readonly string[];
  /** The variables exist already: `=` instead of `:=`. */
  readonly isAssignment: boolean;
  readonly commands: readonly Command[];
}

export interface Branch extends Range {
  readonly is: 'if' | 'with' | 'range';
  readonly pipeline: Pipeline;
  readonly body: readonly Statement[];
  readonly otherwise: readonly Statement[];
}

export interface TemplateCall extends Range {
  readonly is: 'template';
  readonly at: number;
  readonly name: string;
  readonly pipeline: Pipeline | undefined;
}

/** The range of an action includes its braces. */
export type Statement =
  | (Range & { readonly is: 'text'; readonly text: string })
  | (Range & { readonly is: 'break' | 'continue' })
  | (Range & { readonly is: 'action'; readonly pipeline: Pipeline })
  | Branch
  | TemplateCall;

export type Body = readonly Statement[];

export interface ParsedTemplate {
  readonly body: Body;
  /** From `define` and `block`. */
  readonly definitions: ReadonlyMap<string, Body>;
}

/** What an error can name. */
export type Culprit = Operand | Command | TemplateCall;

/** An empty template does not replace another one of its name. */
export function isEmpty(body: Body): boolean {
  return body.every((statement) => statement.is === 'text' && statement.text.trim() === '');
}

export function textOfNode(node: Culprit): string {
  switch (node.is) {
    case 'constant':
      return node.text;
    case 'function':
      return node.name;
    case 'fields':
      if (node.from === '.') return `.${node.names.join('.')}`;
      return [typeof node.from === 'string' ? node.from : inParentheses(node.from), ...node.names].join('.');
    case 'command':
      return [node.first, ...node.args].map(inParentheses).join(' ');
    case 'pipeline':
      return (
        (node.variables.length === 0 ? '' : `${node.variables.join(', ')} ${node.isAssignment ? '=' : ':='} `) +
        node.commands.map(textOfNode).join(' | ')
      );
    case 'template':
      return `{{template ${quoted(node.name)}${node.pipeline === undefined ? '' : ` ${textOfNode(node.pipeline)}`}}}`;
  }
}

/** Go blames a wrong type on the node that it evaluated last. */
export function lastEvaluated(node: Operand | Command): Culprit {
  const inner =
    node.is === 'pipeline'
      ? node.commands.at(-1)
      : node.is === 'command'
        ? (node.args.at(-1) ?? node.first)
        : undefined;
  return inner === undefined ? node : lastEvaluated(inner);
}

function inParentheses(operand: Operand): string {
  return operand.is === 'pipeline' ? `(${textOfNode(operand)})` : textOfNode(operand);
}
