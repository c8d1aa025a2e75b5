// Reads the conditions around each line of a chart's templates, and proposes the values with which the line is rendered.
import { ParseError, parseTemplate } from '../../go-template/parser.ts';
import type { Body, Operand, ParsedTemplate, Range } from '../../go-template/syntax.ts';
import { TextCache } from '../../go-template/text-cache.ts';
import { valueAt } from '../../kubectl/values.ts';
import { startOfLine } from '../../kubectl/yaml-text.ts';
import type { ChartPart } from '../preview-chart.ts';
import { isPartial } from '../render/chart-templates.ts';
import { fewest, satisfy, type Switches, type Term, UNKNOWN, type Values } from './conditions.ts';

interface Scope {
  readonly path: string;
  readonly prefix: readonly string[];
  /** With `.` and `$`. */
  readonly variables: Map<string, Term>;
  readonly guards: readonly Term[];
  readonly depth: number;
}

type Visit = Range & Pick<Scope, 'guards' | 'prefix'>;

const MAX_DEPTH = 4;
/** Of one named template. Most are called from everywhere. */
const MAX_CALLS = 12;
const MAX_TERM_SIZE = 200;
const CONVERSIONS = ['int', 'int64', 'float64', 'toString', 'lower', 'upper', 'trim'];

const parsed = new TextCache<ParsedTemplate>(4_000_000);

/** The result takes a line from 1. It gives no values for a line that is rendered already, and undefined if it finds none. */
export function switchFinder(
  parts: readonly ChartPart[],
  all: unknown,
  fixed: unknown,
): (path: string, line: number) => Switches | undefined {
  const files = parts.flatMap(({ chart, prefix }) =>
    chart.templates.flatMap((file) => (file.offset === undefined ? [] : { ...file, prefix })),
  );
  let walker: Walker | undefined;
  return (path, line) => {
    walker ??= new Walker(files);
    const text = files.find((file) => file.path === path)?.text ?? '';
    const start = startOfLine(text, line - 1);
    const content = text.slice(start).split('\n', 1)[0] ?? '';
    const [from, to] = [start + content.length - content.trimStart().length, start + content.length];
    const visits = (walker.visits.get(path) ?? []).filter((visit) => visit.start < to && visit.end > from);
    // A line can have a condition of its own.
    const places = [...new Set(visits.map((visit) => visit.start))].map((at) =>
      fewest(
        visits
          .filter((visit) => visit.start === at)
          .map(({ guards, prefix }) =>
            satisfy(call('and', ...guards), true, { all, fixed, prefix }, switchesOfSubchart(parts, { all, fixed, prefix })),
          ),
      ),
    );
    return places.find((each) => Object.keys(each ?? {}).length > 0) ?? places[0];
  };
}

/** From the conditions in Chart.yaml. One that is not set leaves its subchart on. */
function switchesOfSubchart(parts: readonly ChartPart[], { all, fixed, prefix }: Values): Switches {
  const paths = prefix.map((key, depth) => {
    const above = prefix.slice(0, depth);
    const entries = parts.find((part) => part.prefix.join() === above.join())?.chart.metadata.dependencies;
    const { condition = '' } = entries?.find(({ name, alias = name }) => alias === key) ?? {};
    return [...above, ...(/^[\w.-]*/.exec(condition)?.[0] ?? '').split('.')];
  });
  const off = paths.filter((path) => valueAt(all, path) === false && valueAt(fixed, path) === undefined);
  return Object.fromEntries(off.map((path) => [path.join('.'), true]));
}

const sizes = new WeakMap<Term, number>();

/** Variables can double a term in each line. */
function call(name: string, ...args: readonly Term[]): Term {
  const term = { is: 'call', name, args } as const;
  const size = args.reduce((sum, each) => sum + (sizes.get(each) ?? 1), 1);
  sizes.set(term, size);
  return size > MAX_TERM_SIZE ? UNKNOWN : term;
}

function fieldOf(term: Term, name: string): Term {
  if (term.is !== 'call') return term.is === 'field' ? { is: 'field', path: [...term.path, name] } : UNKNOWN;
  if (term.name === 'default') return fieldOf(term.args[1] ?? UNKNOWN, name);
  const at =
    term.name === 'dict' ? term.args.findIndex((key, index) => index % 2 === 0 && key.is === 'constant' && key.value === name) : -1;
  return at < 0 ? UNKNOWN : (term.args[at + 1] ?? UNKNOWN);
}

function contextOf(dot: Term): Scope['variables'] {
  return new Map(['.', '$'].map((name) => [name, dot]));
}

class Walker {
  readonly visits = new Map<string, Visit[]>();
  readonly #definitions = new Map<string, { readonly path: string; readonly body: Body; calls: number; result: Term }>();

  constructor(files: readonly (Pick<Scope, 'path' | 'prefix'> & { readonly text: string })[]) {
    const trees = files.toReversed().flatMap((file) => {
      try {
        return { ...file, ...parsed.get(file.text, (text) => parseTemplate(text, () => true)) };
      } catch (error) {
        if (error instanceof ParseError) return [];
        throw error;
      }
    });
    for (const { path, definitions } of trees) {
      this.visits.set(path, []);
      for (const [name, body] of definitions) this.#definitions.set(name, { path, body, calls: 0, result: UNKNOWN });
    }
    for (const { path, prefix, body } of trees)
      if (!isPartial(path) && !path.endsWith('NOTES.txt'))
        this.#walk(body, { path, prefix, variables: contextOf({ is: 'field', path: [] }), guards: [], depth: 0 });
  }

  /** Returns what the body writes, or the condition under which it writes anything. */
  #walk(body: Body, scope: Scope): Term {
    const outputs = body.flatMap((statement): readonly Term[] => {
      const { start, end } = statement;
      const { prefix, guards } = scope;
      if ('body' in statement) {
        const variables = new Map(scope.variables);
        const condition = this.#termOf(statement.pipeline, { ...scope, variables });
        const inner = new Map(variables);
        if (statement.is === 'with') inner.set('.', condition);
        if (statement.is === 'range') for (const name of ['.', ...statement.pipeline.variables]) inner.set(name, UNKNOWN);
        this.visits.get(scope.path)?.push({ start, end: start + 1, prefix, guards: [...guards, condition] });
        const inside = this.#walk(statement.body, { ...scope, variables: inner, guards: [...guards, condition] });
        const otherwise = this.#walk(statement.otherwise, { ...scope, variables, guards: [...guards, call('not', condition)] });
        return [call('or', call('and', condition, inside), call('and', call('not', condition), otherwise))];
      }
      if (statement.is === 'text' && statement.text.trim() === '') return [];
      this.visits.get(scope.path)?.push({ start, end, prefix, guards });
      if (statement.is === 'text') return [{ is: 'constant', value: statement.text.trim() !== 'false' }];
      if (statement.is === 'template')
        return [this.#include(statement.name, statement.pipeline ? this.#termOf(statement.pipeline, scope) : UNKNOWN, scope)];
      if (statement.is !== 'action') return [];
      const term = this.#termOf(statement.pipeline, scope);
      return statement.pipeline.variables.length === 0 ? [term] : [];
    });
    return outputs.length === 1 ? (outputs[0] as Term) : call('or', ...outputs);
  }

  #termOf(operand: Operand, scope: Scope): Term {
    if (operand.is === 'constant') return operand;
    if (operand.is === 'function') return UNKNOWN;
    if (operand.is === 'fields') {
      const { from, names } = operand;
      return names.reduce(fieldOf, typeof from === 'string' ? (scope.variables.get(from) ?? UNKNOWN) : this.#termOf(from, scope));
    }
    let piped: Term | undefined;
    for (const { first, args } of operand.commands) {
      const terms: readonly Term[] = [...args.map((each) => this.#termOf(each, scope)), ...(piped ? [piped] : [])];
      piped = first.is === 'function' ? this.#call(first.name, terms, scope) : this.#termOf(first, scope);
    }
    // A variable that begins as a constant is usually set again in a branch.
    for (const name of operand.variables) scope.variables.set(name, piped === undefined || piped.is === 'constant' ? UNKNOWN : piped);
    return piped ?? UNKNOWN;
  }

  #call(name: string, args: readonly Term[], scope: Scope): Term {
    const [first = UNKNOWN, ...rest] = args;
    if (name === 'include' && first.is === 'constant') return this.#include(String(first.value), rest[0] ?? UNKNOWN, scope);
    if (name === 'index' || name === 'get')
      return rest.reduce(
        (term, key) => (key.is === 'constant' && typeof key.value === 'string' ? fieldOf(term, key.value) : UNKNOWN),
        first,
      );
    return CONVERSIONS.includes(name) ? first : call(name, ...args);
  }

  #include(name: string, dot: Term, scope: Scope): Term {
    const definition = this.#definitions.get(name);
    if (definition === undefined || scope.depth >= MAX_DEPTH) return UNKNOWN;
    if (definition.calls++ < MAX_CALLS)
      definition.result = this.#walk(definition.body, {
        ...scope,
        path: definition.path,
        variables: contextOf(dot),
        depth: scope.depth + 1,
      });
    return definition.result;
  }
}
