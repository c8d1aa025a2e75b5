// What the modules re and hashlib need of the interpreter.
import { hexOf } from '../../../base/text/byte-text.ts';
import { digestOf, isDigestName } from '../../../base/text/digest.ts';
import { isRiskyPattern } from '../../../base/text/user-pattern.ts';
import { NotSimulated, raise } from '../errors.ts';
import type { Interpreter } from '../interpreter.ts';
import { numberArgument, textArgument } from '../methods/methods.ts';
import { defineModule } from '../native.ts';
import { Dict, type Module, PyBytes, Tuple, type Value } from '../values.ts';

const known = new Map<string, RegExp>();
const MAX_KNOWN = 200;

function compile(source: string, flags: string): RegExp {
  const key = `${flags}/${source}`;
  const found = known.get(key);
  if (found !== undefined) return found;
  if (isRiskyPattern(source))
    throw new NotSimulated(`the regular expression ${source}, whose groups repeat repetitions,`);
  const own = source
    .replace(/\(\?P<(\w+)>/g, '(?<$1>')
    .replace(/\(\?P=(\w+)\)/g, '\\k<$1>')
    .replace(/\\A/g, '(?<![^])')
    .replace(/\\Z/g, '(?![^])');
  try {
    const made = new RegExp(own, `${flags}dg`);
    if (known.size >= MAX_KNOWN) known.clear();
    known.set(key, made);
    return made;
  } catch {
    return raise('ValueError', `invalid regular expression: ${source}`);
  }
}

/** `find(pattern, flags, text, start)` returns the spans of the groups and their names, or None. */
export function patternModule(run: Interpreter): Module {
  return defineModule(run, '_re', {
    find(call) {
      const pattern = compile(textArgument(call, 0), textArgument(call, 1));
      pattern.lastIndex = numberArgument(call, 3, 'start', 0);
      const match = pattern.exec(textArgument(call, 2));
      if (match?.indices === undefined) return null;
      const spans = match.indices.map((span): Value => (span === undefined ? null : new Tuple(span.map(BigInt))));
      const names = Object.entries(match.groups ?? {}).map(([name]): [Value, Value] => {
        const own = match.indices?.groups?.[name];
        return [name, own === undefined ? null : new Tuple(own.map(BigInt))];
      });
      return new Tuple([spans, new Dict(names)]);
    },
  });
}

export function digestModule(run: Interpreter): Module {
  return defineModule(run, '_digest', {
    digest(call) {
      const [name = null, data = null] = call.given;
      if (!isDigestName(name)) throw new NotSimulated(`the digest ${typeof name === 'string' ? name : ''}`);
      return hexOf(digestOf(name, data instanceof PyBytes ? data.data : ''));
    },
  });
}
