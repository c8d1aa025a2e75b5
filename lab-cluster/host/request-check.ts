// Finds the method of a request and checks its parameters. It rejects invalid ones before the method runs, because a
// rewind would apply them again.
import type { Lab } from './lab.ts';
import { isMap } from './methods/checks.ts';
import { methods } from './methods/registry.ts';
import { guardedAnswer } from './secrecy.ts';

interface Call {
  /** Runs a method with the parameters of its request. Returns the result or a promise of it. */
  readonly run: (lab: Lab) => unknown;
  readonly writesObjects: () => boolean;
}

const byName = new Map<unknown, (typeof methods)[number]>(methods.map((method) => [method.name, method]));

/** Returns the call that the request asks for, or an error message if the request is invalid. */
export function callOf(request: unknown): Call | string {
  if (!isMap(request)) return 'a request is an object with id, method and params';
  const { id, method: name, params } = request;
  if (!Number.isSafeInteger(id)) return 'id must be a whole number';
  const method = byName.get(name);
  if (method === undefined) return `unknown method ${shown(name)}`;
  const checks = Object.entries(method.params);
  if (!isMap(params) && !((params === null || params === undefined) && checks.length === 0))
    return `${method.name}: params must be an object, not ${shown(params)}`;
  for (const [field, { words, holds }] of checks) {
    const value = params?.[field];
    if (!holds(value)) return `${method.name}: ${field} must be ${words}, not ${shown(value)}`;
  }
  // The casts are safe: the type of the method's `params` is derived from the checks above.
  const run = method.run as (lab: Lab, checked: unknown) => unknown;
  const writesObjects = method.writesObjects as ((checked: unknown) => boolean) | undefined;
  return {
    run: (lab) => guardedAnswer(lab, method.name, () => run(lab, params)),
    writesObjects: () => writesObjects?.(params) ?? false,
  };
}

/** Formats a value for an error message, in a few characters. */
function shown(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(value.length > 60 ? `${value.slice(0, 60)}…` : value);
  if (typeof value === 'object' && value !== null) return Array.isArray(value) ? 'a list' : 'an object';
  return String(value);
}
