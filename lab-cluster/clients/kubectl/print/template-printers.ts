// The output formats that take a template: JSONPath and custom columns.
// Models cli-runtime/pkg/printers and kubectl/pkg/cmd/get/customcolumn.go.
import { goQuote } from '../../../api/shared/errors/field-errors.ts';
import { caught, fail } from '../cli/errors.ts';
import { valueAt } from '../values.ts';
import { jsonText, plainText, syntaxText } from '../../../api/shared/go/go-values.ts';
import { findResults, type Missing, resultText } from '../../../api/shared/jsonpath/jsonpath.ts';
import { parseJsonPath, relaxedJsonPath } from '../../../api/shared/jsonpath/jsonpath-parse.ts';
import { escapeTerminal, tableText } from './tab-writer.ts';

type Print = (object: object) => string;

export function jsonPathPrinter(template: string, missing: Missing, form: 'text' | 'json'): Print {
  const paths = reworded(
    () => parseJsonPath(template),
    (problem) => `error parsing jsonpath ${template}, ${problem}\n`,
  );
  const print = (values: readonly unknown[]): string =>
    form === 'json' ? `${jsonText(values)}\n` : values.map(resultText).join(' ');
  return (object) =>
    reworded(
      () => findResults(paths, object, missing).map(print).join(''),
      (problem) =>
        `error executing jsonpath ${goQuote(template)}: Error executing template: ${problem}. Printing more information for debugging the template:\n` +
        `\ttemplate was:\n\t\t${template}\n\tobject given to jsonpath engine was:\n\t\t${syntaxText(object)}\n\n\n`,
    );
}

/** `spec` is `HEADER:PATH,HEADER:PATH`. */
export function customColumnsPrinter(spec: string, options: { readonly 'no-headers'?: boolean }): Print {
  if (spec === '') fail('custom-columns format specified but no custom columns given');
  const columns = spec.split(',').map((part) => {
    const at = part.indexOf(':');
    if (at < 0) fail(`unexpected custom-columns spec: ${part}, expected <header>:<json-path-expr>`);
    return { header: part.slice(0, at), path: relaxedJsonPath(part.slice(at + 1)) };
  });
  const widths: number[] = [];
  let headers = options['no-headers'] === true ? [] : [columns.map(({ header }) => header)];
  return (object) => {
    const paths = columns.map(({ path }) => parseJsonPath(path));
    const items = valueAt(object, ['items']);
    const rows = (Array.isArray(items) ? items : [object]).map((item) =>
      paths.map((path) => {
        const values = findResults(path, item).flat();
        return values.length === 0 ? '<none>' : escapeTerminal(values.map(plainText).join(','));
      }),
    );
    const text = tableText([...headers, ...rows], widths);
    headers = [];
    return text;
  };
}

/** Converts a file with a line of headers and a line of paths to the form of the command line. */
export function customColumnsSpec(text: string): string {
  const [headers = [], paths = []] = text.split('\n').map((line) => line.split(/\s+/).filter((word) => word !== ''));
  if (headers.length !== paths.length)
    fail(`number of headers (${headers.length}) and field specifications (${paths.length}) don't match`);
  return headers.map((header, at) => `${header}:${paths[at]}`).join(',');
}

function reworded<T>(act: () => T, reword: (problem: string) => string): T {
  try {
    return act();
  } catch (error) {
    return fail(reword(caught(error).message));
  }
}
