// Checks the arguments of the library, because JavaScript callers have no types.
import { inspect } from 'node:util';
import { parseDurationMs } from '../../base/text/duration.ts';
import { type Check, check, isMap, isText } from '../../host/methods/checks.ts';
import { MAX_SECONDS } from '../condition.ts';

type Rule = Check<unknown>;

export const duration = check<string>('a duration from "0s" to "24h", such as "30s"', (value) => {
  const ms = isText(value) ? parseDurationMs(value) : '';
  return typeof ms === 'number' && ms >= 0 && ms <= MAX_SECONDS * 1000;
});

export const namespaceName = check<string>(
  'the name of a namespace',
  (value) => isText(value) && /^[a-z0-9-]{1,63}$/.test(value),
);

export function checkArgument(name: string, value: unknown, rule: Rule): void {
  if (!rule.holds(value))
    throw new TypeError(
      `${name} must be ${rule.words}, not ${inspect(value, { depth: 0, maxStringLength: 80, maxArrayLength: 3 })}`,
    );
}

export function checkOptions(method: string, options: unknown, rules: Readonly<Record<string, Rule>>): void {
  checkArgument(`${method}: the options`, options, check('an object', isMap));
  for (const [name, value] of Object.entries(options as object)) {
    const rule = Object.hasOwn(rules, name) ? rules[name] : undefined;
    if (rule === undefined)
      throw new TypeError(`${method} has no option "${name}". It has ${Object.keys(rules).join(', ')}`);
    if (value !== undefined) checkArgument(`${method}: ${name}`, value, rule);
  }
}
