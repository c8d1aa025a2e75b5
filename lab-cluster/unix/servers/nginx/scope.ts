// A block of the configuration with the blocks around it, from which it inherits directives.
import { type PatternMatch, perlPattern } from '../../../base/text/user-pattern.ts';
import type { Bytes } from '../../program.ts';
import type { Directive } from './configuration.ts';

export class Scope {
  readonly directives: readonly Directive[];
  readonly parent: Scope | undefined;

  constructor(directives: readonly Directive[], parent?: Scope) {
    this.directives = directives;
    this.parent = parent;
  }

  /** Directives of this block only. */
  own(name: Bytes): readonly Directive[] {
    return this.directives.filter((directive) => directive.name === name);
  }

  /** Those of the innermost block that has any. */
  inherited(name: Bytes): readonly Directive[] {
    const own = this.own(name);
    return own.length > 0 || this.parent === undefined ? own : this.parent.inherited(name);
  }

  value(name: Bytes): Bytes | undefined {
    return this.inherited(name).at(-1)?.values[0];
  }
}

/**
 * The location that nginx chooses for a path: an exact one, else the longest prefix unless a regular expression
 * matches.
 */
export function findLocation(server: Scope, path: Bytes): Scope {
  const found = bestLocation(server, path);
  if (found === undefined) return server;
  const scope = new Scope(found.block ?? [], server);
  return scope.own('location').length === 0 ? scope : findLocation(scope, path);
}

/** The variables `$1`, `$2` and `$name` that the regular expression of a location sets. */
export function capturedBy({ directives }: Scope, server: Scope, path: Bytes): readonly (readonly [Bytes, Bytes])[] {
  const location = server.own('location').find(({ block }) => block === directives);
  if (location === undefined) return [];
  const { modifier, pattern } = locationPattern(location);
  const match = modifier.startsWith('~') ? matchOf(pattern, path, modifier === '~*') : undefined;
  if (match === undefined) return [];
  return [
    ...match.groups.slice(1).map((text, index) => [String(index + 1), text ?? ''] as const),
    ...Object.entries(match.named).map(([name, text]) => [name, text ?? ''] as const),
  ];
}

/** The text after the modifier: `location ~ \.php$` has `\.php$`. */
export function locationPattern({ values }: Directive): { readonly modifier: Bytes; readonly pattern: Bytes } {
  const [first = '', second] = values;
  if (second !== undefined) return { modifier: first, pattern: second };
  const [, modifier = '', pattern = first] = /^(=|\^~|~\*|~)(.+)$/s.exec(first) ?? [];
  return { modifier, pattern };
}

function bestLocation(server: Scope, path: Bytes): Directive | undefined {
  const locations = server.own('location').map((directive) => ({ directive, ...locationPattern(directive) }));
  const exact = locations.find(({ modifier, pattern }) => modifier === '=' && pattern === path);
  if (exact !== undefined) return exact.directive;
  const prefixes = locations.filter(
    ({ modifier, pattern }) => (modifier === '' || modifier === '^~') && path.startsWith(pattern),
  );
  const [longest] = prefixes.sort((a, b) => b.pattern.length - a.pattern.length);
  if (longest?.modifier === '^~') return longest.directive;
  const matching = locations.find(
    ({ modifier, pattern }) => modifier.startsWith('~') && matchOf(pattern, path, modifier === '~*') !== undefined,
  );
  return (matching ?? longest)?.directive;
}

/** Simplified: an expression with a rare construct of PCRE matches nothing, and is recorded as unchecked. */
export function matchOf(pattern: Bytes, text: Bytes, ignoresCase = false): PatternMatch | undefined {
  const compiled = perlPattern(pattern, { ignoresCase });
  return typeof compiled === 'string' ? undefined : compiled(text);
}
