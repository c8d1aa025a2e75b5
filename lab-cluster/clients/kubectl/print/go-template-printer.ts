// The output format `go-template`. Models cli-runtime/pkg/printers/template.go.
import { goQuote } from '../../../api/shared/errors/field-errors.ts';
import type { Missing } from '../../../api/shared/jsonpath/jsonpath.ts';
import { firstIllegalByte, isBase64, latinOfBase64 } from '../../../base/text/base64.ts';
import { stringOfBytes } from '../../../base/text/utf8.ts';
import { ExecError, type Template } from '../../go-template/frame.ts';
import { ParseError } from '../../go-template/parser.ts';
import { defineFunction, failCall, type TemplateFunctions } from '../../go-template/template-function.ts';
import { TemplateSet } from '../../go-template/template-set.ts';
import { fromJson, type GoValue, integerOf, isList, isMap } from '../../go-template/values.ts';
import { fail } from '../cli/errors.ts';

const NAME = 'output';

const functions: TemplateFunctions = {
  exists: defineFunction(['any', '...any'], (whole, ...keys) => (keys.reduce(partOf, whole) ?? null) !== null),
  base64decode: defineFunction(['string'], (text) =>
    isBase64(text)
      ? stringOfBytes(latinOfBase64(text))
      : failCall(`base64 decode failed: illegal base64 data at input byte ${firstIllegalByte(text)}`),
  ),
};

/** Fails if the template has a syntax error. The returned function fails if the template does not fit the object. */
export function goTemplatePrinter(text: string, missing: Missing): (object: object) => string {
  const set = new TemplateSet({ functions, missingKey: missing === 'fail' ? 'error' : 'invalid' });
  const template = added(set, text);
  return (object) => {
    try {
      // A watch prints without end, so each object gets the whole limit.
      set.steps = 0;
      return set.execute(template, fromJson(object, 'int64'));
    } catch (error) {
      if (!(error instanceof ExecError)) throw error;
      // The Go of this kubectl does not name the two types.
      return fail(
        `error executing template ${goQuote(text)}: ${error.message.replace(/(incompatible types for comparison): .*$/, '$1')}`,
      );
    }
  };
}

function added(set: TemplateSet, text: string): Template {
  try {
    return set.add({ name: NAME, text });
  } catch (error) {
    if (!(error instanceof ParseError)) throw error;
    return fail(`error parsing template ${text}, ${error.textFor(NAME)}\n`);
  }
}

function partOf(whole: GoValue, key: GoValue): GoValue {
  if (isList(whole)) return whole[Number(integerOf(key))] ?? null;
  return isMap(whole) && typeof key === 'string' ? (whole.get(key) ?? null) : null;
}
