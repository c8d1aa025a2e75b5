// Regular expressions of JavaScript programs.
import { isRiskyPattern } from '../../../base/text/user-pattern.ts';
import type { Realm } from '../realm.ts';
import { JsPattern, NotSimulated } from '../values.ts';

export function createPattern(realm: Realm, source: string, flags: string): JsPattern {
  if (isRiskyPattern(source))
    throw new NotSimulated(`the regular expression /${source}/, whose groups repeat repetitions,`);
  try {
    return new JsPattern(realm.prototypes.RegExp, new RegExp(source, flags));
  } catch {
    throw realm.error('SyntaxError', `Invalid regular expression: /${source}/${flags}`);
  }
}
