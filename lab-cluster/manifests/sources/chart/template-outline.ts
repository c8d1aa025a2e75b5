// Finds what a template refers to without running it: values and other fields of the root, and named templates.
import type { Range } from '../../validation/field-ranges.ts';
import { type Action, actionsIn, insideQuotes, type Word } from './actions.ts';

export interface Reference {
  /** From the root, such as `Values`, `image`, `tag`. It follows `with`, `range` and variables. */
  readonly steps: readonly string[];
  /** The last steps, as they are written at this place. */
  readonly written: readonly Range[];
  /** False if it is only tested, or only becomes the dot or a variable. Then it uses none of the keys below it. */
  readonly isWhole: boolean;
}

export interface TemplateName extends Range {
  readonly name: string;
}

export interface NamedTemplate extends TemplateName {
  /** From `{{ define` to the end of its `{{ end }}`. */
  readonly whole: Range;
}

export interface TemplateOutline {
  readonly references: readonly Reference[];
  readonly calls: readonly TemplateName[];
  readonly definitions: readonly NamedTemplate[];
}

/** The step for an item of `range`. */
export const ITEM = '*';
/** The steps of a result that only a run can tell. */
const COMPUTED = ['?'];
const TESTS = new Set(['and', 'or', 'not', 'empty', 'eq', 'ne', '(', ')']);
const PRINTERS = /^(?:must)?to\w*(?:Yaml|Json)/i;

type Steps = readonly string[];

interface Block {
  dot: Steps;
  readonly variables: Map<string, Steps>;
  readonly definition?: { readonly name: TemplateName; readonly start: number };
}

export function outlineOf(text: string): TemplateOutline {
  const reader = new OutlineReader();
  for (const action of actionsIn(text)) reader.read(action);
  return reader.outline;
}

class OutlineReader {
  readonly outline = { references: [] as Reference[], calls: [] as TemplateName[], definitions: [] as NamedTemplate[] };
  readonly #top: Block = { dot: [], variables: new Map([['$', []]]) };
  readonly #blocks: Block[] = [];

  get #block(): Block {
    return this.#blocks.at(-1) ?? this.#top;
  }

  read(action: Action): void {
    const isElse = action.words[0]?.text === 'else';
    const words = action.words.slice(isElse ? 1 : 0);
    const [{ text: keyword = '' } = {}, second] = words;
    if (keyword === 'end' || isElse) this.#close(action);
    if (isElse || ['if', 'with', 'range'].includes(keyword))
      this.#blocks.push({ dot: this.#block.dot, variables: new Map() });
    if (keyword === 'define' || keyword === 'block') {
      this.#pipeline(words.slice(2), '');
      const definition = second?.type === 'string' && { definition: { name: nameIn(second), start: action.start } };
      // Most named templates get the root.
      this.#blocks.push({ dot: [], variables: new Map([['$', []]]), ...definition });
    } else if (['if', 'with', 'range'].includes(keyword)) this.#pipeline(words.slice(1), keyword);
    else this.#pipeline(words, '');
  }

  #close({ end }: Action): void {
    const definition = this.#blocks.pop()?.definition;
    if (definition !== undefined)
      this.outline.definitions.push({ ...definition.name, whole: { start: definition.start, end } });
  }

  #pipeline(all: readonly Word[], keyword: string): void {
    const sign = all.findIndex(({ text }, at) => at <= 3 && (text === ':=' || text === '='));
    const isDeclared = all[sign]?.text === ':=';
    const words = all.slice(sign + 1);
    const isAlone = words.length === 1 && words[0]?.type === 'chain';
    const isTest = keyword === 'if' && sign < 0 && words.every(({ type, text }) => type !== 'other' || TESTS.has(text));
    const isScope = isAlone && keyword !== 'range' && (sign < 0 ? keyword === 'with' : isDeclared);
    const { references } = this.outline;
    const { length } = references;
    this.#words(words, !isTest && !isScope);
    const result = (isAlone ? references[length]?.steps : undefined) ?? COMPUTED;
    const steps = keyword === 'range' ? [...result, ITEM] : result;
    if (isDeclared) {
      if (sign === 3) this.#block.variables.set(all[0]?.text ?? '', COMPUTED);
      this.#block.variables.set(all[sign - 1]?.text ?? '', steps);
    }
    if (keyword === 'with' || keyword === 'range') this.#block.dot = steps;
  }

  #words(words: readonly Word[], isWhole: boolean): void {
    const { references, calls } = this.outline;
    for (const [at, word] of words.entries()) {
      const before = words[at - 1];
      if (word.type === 'string' && /^(?:include|template)$/.test(before?.text ?? '')) calls.push(nameIn(word));
      else if (word.type === 'string') references.push(...referencesInString(word));
      if (word.type !== 'chain') continue;
      // In `(.Values.image).tag`, the second chain continues the first.
      const isContinued = before?.text === ')' && before.end === word.start;
      const inner =
        isContinued && words[at - 2]?.type === 'chain' && /^[()]$/.test(words[at - 3]?.text ?? '')
          ? references.at(-1)
          : undefined;
      if (inner !== undefined) references[references.length - 1] = { ...inner, isWhole: false };
      const chain = this.#chain(word, isContinued ? (inner?.steps ?? COMPUTED) : undefined);
      const keys = /^(?:index|get)$/.test(before?.text ?? '') ? leadingStrings(words, at + 1) : [];
      const steps = rooted([...chain.steps, ...keys.map(({ text }) => text)]);
      const isPrinted = steps.length === 0 && [before, words[at + 2]].some((each) => PRINTERS.test(each?.text ?? ''));
      const written = [...chain.written, ...keys];
      references.push({
        steps: isPrinted ? ['Values'] : steps,
        written: isPrinted ? [] : written.slice(-steps.length),
        isWhole,
      });
    }
  }

  #chain({ text, start }: Word, given: Steps | undefined): Pick<Reference, 'steps' | 'written'> {
    const [variable = '', ...fields] = text.split('.');
    const declared = (): Steps | undefined =>
      (this.#blocks.findLast(({ variables }) => variables.has(variable)) ?? this.#top).variables.get(variable);
    const base = given ?? (variable === '' ? this.#block.dot : (declared() ?? COMPUTED));
    if (text === '.') return { steps: base, written: [] };
    let offset = start + variable.length;
    const written = fields.map(({ length }) => ({ start: offset + 1, end: (offset += 1 + length) }));
    return { steps: [...base.slice(0, MAX_STEPS), ...fields], written };
  }
}

/** Without a limit, nested blocks would need memory by the square of their number. */
const MAX_STEPS = 40;

/** Charts pass the root on under other names, as in `.context.Values.image`. */
function rooted(steps: Steps): Steps {
  return steps.slice(Math.max(0, steps.indexOf('Values', steps[0] === 'Values' ? 1 : 0)));
}

function nameIn(word: Word): TemplateName {
  const { text, start, end } = insideQuotes(word);
  return { name: text, start, end };
}

function leadingStrings(words: readonly Word[], from: number): readonly ReturnType<typeof insideQuotes>[] {
  const found = [];
  for (let word = words[from]; word?.type === 'string'; word = words[from + found.length])
    found.push(insideQuotes(word));
  return found;
}

/** A string may go to `tpl`, or name the values as a key. */
function referencesInString({ text }: Word): readonly Reference[] {
  const chains = text.slice(1, -1) === 'Values' ? ['Values'] : (text.match(/(?<=\.)Values(?:\.\w+)*/g) ?? []);
  return chains.map((chain) => ({ steps: chain.split('.'), written: [], isWhole: true }));
}
