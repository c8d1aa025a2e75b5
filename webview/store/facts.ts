// Shortens what components observed, decided and wrote.
import { begun, sentence } from './format.ts';

/** The titles of the facts. */
export const factTitles = { saw: 'Observed', decided: 'Decided', wrote: 'Result' } as const;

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
  // The API server quotes the whole patch before its reason, and a long text is cut before that.
  if (text.includes('"" is invalid: patch: Invalid value: '))
    return (
      /": (?:strict decoding error: )?((?:unknown field|duplicate field|json: ).*)$/.exec(text)?.[1] ??
      'a field is unknown, in the wrong place or of the wrong type'
    );
  return text
    .replace(/^[\w.]+ "[^"]*" is (?:invalid|forbidden): /, '')
    .replace(/^\[(.*)\]$/, '$1')
    .replace(/^\[(?=\w+\.\S+: )/, '')
    .replace(/,? \(e\.g\. .*$/, '')
    .replace(
      /(^|\[)([\w.[\]-]+): Invalid value: (?:"([^"]{0,20})"|\{.*?\}+|"[^"]*"|[^:]*): /,
      (_, start, field, value) =>
        // For a rule in CEL, the API server names the type in place of the value.
        value === undefined || /^(?:string|integer|number|boolean|object|array)$/.test(value)
          ? `${start}${field} is invalid: `
          : `${start}${field} “${value}” is invalid: `,
    );
}

/** The title of the row that tells how a replayed action has ended. */
export const OUTCOME = 'In the end';

/** The title of the fact that the card never cuts or leaves out. */
export const ADVICE = 'To do';
