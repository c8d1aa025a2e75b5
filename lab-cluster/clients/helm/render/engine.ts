// Runs the templates of a chart, with the functions that need the engine itself. Models pkg/engine/engine.go.
import { ExecError } from '../../go-template/frame.ts';
import { ParseError } from '../../go-template/parser.ts';
import { quoted } from '../../go-template/strings.ts';
import type { Body, ParsedTemplate } from '../../go-template/syntax.ts';
import {
  CallError,
  defineFunction,
  failCall,
  type TemplateFunction,
  type TemplateFunctions,
} from '../../go-template/template-function.ts';
import { TemplateSet } from '../../go-template/template-set.ts';
import { TextCache } from '../../go-template/text-cache.ts';
import type { Traced } from '../../go-template/trace.ts';
import { fromJson, type GoMap, type GoValue, isMap, typed } from '../../go-template/values.ts';
import { createHelmFunctions } from '../functions/registry.ts';
import { yamlOf } from '../functions/yaml-text.ts';
import { type ChartTemplate, isPartial } from './chart-templates.ts';
import { valueAtPath } from './dependencies.ts';
import { NO_VALUE, type ValueTracer } from './origins/value-tracer.ts';
import type { RunWatch } from './output-memory.ts';
import type { ChartOptions } from './render-types.ts';
import { RefusalError, TplError } from './template-errors.ts';

export interface EngineOptions extends Pick<ChartOptions, 'random' | 'nowMs' | 'lookup' | 'isLint'> {
  readonly tracer?: ValueTracer;
  readonly watch?: RunWatch | undefined;
  readonly waivedRefusals?: readonly string[] | undefined;
  readonly warn: (message: string) => void;
}

export type Output = Traced & { readonly value: string };

export interface TemplateFailure {
  readonly template: ChartTemplate;
  readonly error: ParseError | ExecError;
}

const VALUES_TYPE = 'common.Values';
/** The name of Helm's root template, which the text of `tpl` gets too. */
const ROOT_NAME = 'gotpl';

const parsed = new TextCache<ParsedTemplate>(16_000_000);

export class ChartEngine {
  /** The templates that write something, in Helm's order. None if one has a syntax error. */
  readonly runnable: readonly ChartTemplate[];
  readonly syntaxErrors: TemplateFailure[] = [];
  readonly #set: TemplateSet;

  constructor(templates: readonly ChartTemplate[], options: EngineOptions) {
    const { tracer, watch } = options;
    const functions = {
      ...createHelmFunctions(options),
      ...checkFunctions(options),
      ...callFunctions(() => this.#set, tracer),
    };
    this.#set = new TemplateSet({
      functions: watch?.functions(functions) ?? functions,
      missingKey: 'zero',
      methodOf,
      tracer,
      cache: parsed,
      sought: watch?.names,
    });
    for (const template of templates) {
      try {
        this.#set.add(template);
      } catch (error) {
        if (!(error instanceof ParseError)) throw error;
        this.syntaxErrors.push({ template, error });
      }
    }
    this.runnable = this.syntaxErrors.length > 0 ? [] : templates.filter(({ name }) => !isPartial(name));
  }

  bodyOf(name: string): Body | undefined {
    return this.#set.find(name)?.body;
  }

  run(template: ChartTemplate): Output | ExecError {
    try {
      return withoutNoValue({ value: runFile(this.#set, template), trace: this.#set.tracer?.last });
    } catch (error) {
      if (error instanceof ExecError) return error;
      throw error;
    }
  }
}

/** A subchart's values have their named type only while its own templates run. Its parent sees a plain map. */
function runFile(set: TemplateSet, { name, basePath, dot, values }: ChartTemplate): string {
  dot.set('Template', typed(VALUES_TYPE, new Map(Object.entries({ Name: name, BasePath: basePath }))));
  const maps = [dot, values].map((map) => typed(VALUES_TYPE, map));
  try {
    const template = set.find(name);
    return template === undefined ? '' : set.execute(template, dot);
  } finally {
    for (const map of maps) delete map.goType;
  }
}

function withoutNoValue(output: Output): Output {
  if (!output.value.includes(NO_VALUE)) return output;
  return {
    value: output.value.replaceAll(NO_VALUE, ''),
    trace: { is: 'call', name: NO_VALUE, site: undefined, inputs: [output] },
  };
}

function callFunctions(getSet: () => TemplateSet, tracer: ValueTracer | undefined): TemplateFunctions {
  return {
    include: defineFunction(['string', 'any'], (name, dot) => {
      const set = getSet();
      const template =
        set.find(name) ??
        failCall(`template: no template ${quoted(name)} associated with template ${quoted(ROOT_NAME)}`);
      return set.execute(template, dot, tracer?.inputs[1]?.trace);
    }),
    tpl: defineFunction(['string', 'any'], (text, dot) => {
      const set = getSet();
      const [computed, given] = tracer?.inputs ?? [];
      const source = { name: ROOT_NAME, text, computed };
      try {
        const value = text.includes('{{')
          ? set.temporarily(() => set.execute(set.add(source), dot, given?.trace))
          : text;
        const result = withoutNoValue({ value, trace: text.includes('{{') ? tracer?.last : computed?.trace });
        if (tracer !== undefined) tracer.last = result.trace;
        return result.value;
      } catch (error) {
        if (error instanceof ParseError)
          throw new TplError(`cannot parse template ${quoted(text)}: ${error.textFor(ROOT_NAME)}`, source, error);
        if (!(error instanceof ExecError) || error.isLimit) throw error;
        throw new TplError(`error during tpl function execution for ${quoted(text)}: ${error.message}`, source, error);
      }
    }),
  };
}

function checkFunctions({ isLint, lookup, warn, waivedRefusals }: EngineOptions): TemplateFunctions {
  const refuse = (message: string, log: string, standIn = ''): string => {
    if (waivedRefusals?.includes(message)) return standIn;
    if (isLint !== true) throw new RefusalError(message);
    warn(`${log} message=${/^[^\s"=]+$/.test(message) ? message : quoted(message)}`);
    return '';
  };
  return {
    required: defineFunction(['string', 'any'], (message, value) =>
      value === null || value === ''
        ? refuse(message, `level=WARN msg="missing required value${value === null ? '' : 's'}"`, 'stand-in')
        : value,
    ),
    fail: defineFunction(['string'], (message) => refuse(message, 'level=INFO msg="funcMap fail"')),
    lookup: defineFunction(['string', 'string', 'string', 'string'], (...names) =>
      fromJson(lookup?.(...names) ?? {}, 'int64'),
    ),
  };
}

function methodOf(map: GoMap, name: string): TemplateFunction | undefined {
  if (map.goType !== VALUES_TYPE) return undefined;
  const at = (path: string, isWanted: (value: GoValue) => boolean, noun: string): GoValue => {
    const value = valueAtPath(map, path);
    if (value === undefined || !isWanted(value))
      throw new CallError(`${quoted(path.split('.').at(-1) ?? '')} is not a ${noun}`);
    return value;
  };
  // Simplified: AsMap gives a copy of the top level, because a map has only one type here.
  if (name === 'AsMap') return defineFunction([], () => new Map(map));
  if (name === 'YAML') return defineFunction([], () => yamlOf(map));
  if (name === 'Table') return defineFunction(['string'], (path) => at(path, isMap, 'table'));
  return name === 'PathValue'
    ? defineFunction(['string'], (path) => at(path, (value) => !isMap(value), 'value'))
    : undefined;
}
