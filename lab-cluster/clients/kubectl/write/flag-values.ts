// Reads the values of flags that several writing commands have: labels, selectors, quantities and ports.
import { parseQuantity, canonicalQuantity } from '../../../api/shared/quantities/quantity.ts';
import { parseLabelSelector } from '../../../api/shared/selectors/label-selector-text.ts';
import type { LabelSelector } from '../../../api/shared/selectors/label-selector.ts';
import type { Labels } from '../../../api/shared/selectors/selector.ts';
import { fail } from '../cli/errors.ts';

/** `app=web,tier=db`. */
export function labelsOf(text: string): Labels {
  return Object.fromEntries(
    (text === '' ? [] : text.split(',')).map((pair) => {
      const [key = '', value, ...rest] = pair.split('=');
      if (value === undefined || rest.length > 0) return fail(`unexpected label spec: ${pair}`);
      return [key || fail('unexpected empty label key'), value];
    }),
  );
}

/** `cpu=100m,memory=1Gi`. */
export function quantitiesOf(text: string): Labels {
  return Object.fromEntries(
    (text === '' ? [] : text.split(',')).map((pair) => {
      const [key = '', value, ...rest] = pair.split('=');
      if (value === undefined || rest.length > 0)
        return fail(`Invalid argument syntax ${pair}, expected <resource>=<value>`);
      const parsed = parseQuantity(value);
      return [key, typeof parsed === 'string' ? fail(parsed) : canonicalQuantity(value)];
    }),
  );
}

/** Models metav1.ParseToLabelSelector. */
export function selectorOf(text: string): LabelSelector {
  const parsed = parseLabelSelector(text);
  if (!parsed.ok) return fail(`couldn't parse the selector string "${text}": ${parsed.problem}`);
  if (text.includes('!=')) fail('"!=" is not a valid label selector operator');
  const isPair = (key: string): boolean =>
    text.split(',').some((part) => part.includes('=') && part.split('=')[0]?.trim() === key);
  return {
    matchLabels: Object.fromEntries(
      parsed.value.filter(({ key }) => isPair(key)).map(({ key, values }) => [key, values[0] ?? '']),
    ),
    matchExpressions: parsed.value.filter(({ key }) => !isPair(key)) as NonNullable<LabelSelector['matchExpressions']>,
  };
}

export function intOrString(text: string): number | string {
  return /^[-+]?\d{1,9}$/.test(text) ? Number(text) : text;
}

export function integerOf(text: string): number {
  return /^[-+]?\d+$/.test(text) ? Number(text) : fail(`strconv.Atoi: parsing ${JSON.stringify(text)}: invalid syntax`);
}

/** Splits at the first `separator`. The second part is undefined if there is none. */
export function cut(text: string, separator: string): readonly [string, string | undefined] {
  const at = text.indexOf(separator);
  return at < 0 ? [text, undefined] : [text.slice(0, at), text.slice(at + separator.length)];
}

/**
 * kubectl still has the rule for the names of variables that the API server has relaxed. Models
 * validation.IsEnvVarName.
 */
export function isVariableName(name: string): boolean {
  return /^[-._a-zA-Z][-._a-zA-Z0-9]*$/.test(name);
}

export function checkVariableName(name: string): void {
  if (isVariableName(name)) return;
  const rule = "must consist of alphabetic characters, digits, '_', '-', or '.', and must not start with a digit";
  const examples =
    "e.g. 'my.env-name',  or 'MY_ENV.NAME',  or 'MyEnvName1', regex used for validation is '[-._a-zA-Z][-._a-zA-Z0-9]*'";
  fail(`${JSON.stringify(name)} is not a valid key name: a valid environment variable name ${rule} (${examples})`);
}
