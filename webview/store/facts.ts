// The facts of a step: what the component observed and decided, and the result. They are short; the text view has the whole texts.
import type { SpanRow } from '../../lab-cluster/index.ts';
import { kindWord } from './kind-words.ts';
import { placeOf } from './places.ts';
import type { RequestStep } from './request-steps.ts';
import { begun, nameOf, sentence } from './format.ts';

export interface Facts {
  readonly saw: string;
  readonly decided: string;
  readonly wrote: string;
}

/** The titles of the facts. */
export const factTitles = { saw: 'Observed', decided: 'Decided', wrote: 'Result' } as const;

export function stepFacts(step: RequestStep): Facts {
  const { span, objects, revision } = step;
  if (isUser(span)) {
    return userFacts(step);
  }
  if (span.kind === 'packet' && span.saw === '') {
    return { saw: factText(span.decided, objects), decided: '', wrote: '' };
  }
  const wrote = mainClauses(span.wrote);
  const saw = span.kind === 'serve' && span.saw === '' ? requestText(span) : rejection(span.saw);
  return {
    saw: factText(saw, objects),
    decided: factText(span.kind === 'packet' ? ruleThatChose(span.decided) : mainClauses(rejection(span.decided)), objects),
    wrote: factText(wrote !== '' && revision > 0 ? `${wrote.replace(/\.$/, '')}, revision ${revision}` : wrote, objects),
  };
}

export function isUser({ kind, component }: SpanRow): boolean {
  return kind === 'input' || placeOf(component).kind === 'client';
}

/** Writes a fact as a sentence. */
export function factText(text: string, objects: readonly string[]): string {
  return text === '' ? '' : sentence(begun(withoutDefault(text), objects));
}

/** Removes the namespace `default` from names, as kubectl does. */
export function withoutDefault(text: string): string {
  return text.replace(/\b(?:[Pp]od )?default\/(?=[a-z0-9])/g, '');
}

/** Removes what the view already shows from a rejection: the object's name and examples of valid values. */
export function rejection(text: string): string {
  return text
    .replace(/^(?:Refused|Rejected): /, '')
    .replace(/^The server refused \((\d+)\): /i, '')
    .replace(/^[\w.]+ "[^"]*" is (?:invalid|forbidden): /, '')
    .replace(/^\[(.*)\]$/, '$1')
    .replace(/,? \(e\.g\. .*$/, '')
    .replace(/(^|\[)([\w.[\]-]+): Invalid value: (?:"([^"]{0,20})"|\{.*?\}+|"[^"]*"|[^:]*): /, (_, start, field, value) =>
      // For a rule in CEL, the API server names the type in place of the value.
      value === undefined || /^(?:string|integer|number|boolean|object|array)$/.test(value)
        ? `${start}${field} is invalid: `
        : `${start}${field} “${value}” is invalid: `,
    );
}

/** The result of the user's command. The status code 201 means that the object is new. */
function userFacts({ span, objects, revision }: RequestStep): Facts {
  if (/\((\d+)\): /.test(span.saw)) {
    return { saw: factText(rejection(span.saw), []), decided: '', wrote: '' };
  }
  const object = objects.find((name) => name.includes('/')) ?? '';
  const title = `${kindWord(object.split('/')[0] ?? '')} ${nameOf(object)}`;
  const code = /answered (\d+)/.exec(span.saw)?.[1];
  if (object === '' || revision === 0 || code === undefined || !/^(?:applied|created)/.test(span.did)) {
    return { saw: factText(span.saw, objects), decided: '', wrote: '' };
  }
  const isNew = code === '201';
  return {
    saw: isNew ? `There is no ${title} yet.` : `${title} exists.`,
    decided: isNew ? 'Create it.' : 'Change it.',
    wrote: `${title}, revision ${revision}.`,
  };
}

/** Describes a request to the API server. */
function requestText({ verb, object }: SpanRow): string {
  const [plural = '', ...rest] = object.split('/');
  return `a request to ${verb} ${kindWord(plural)} ${rest[rest.length > 1 ? 1 : 0] ?? ''}`.trim();
}

/** Removes status updates and retries, unless the step did nothing else. */
function mainClauses(text: string): string {
  const clauses = text.replace(/; try again, because .*$/, '').split('; ');
  const main = clauses.filter((clause) => !/^status\b/i.test(clause));
  return (main.length === 0 ? clauses : main).join('; ');
}

/** Among all rules that a packet matched, the one that chose its way. */
function ruleThatChose(text: string): string {
  const rules = text.split('; ');
  const rule = rules.find((words) => / rule matches: /.test(words)) ?? rules.at(-1) ?? '';
  return rule.replace(/^[^:]*: /, '');
}
