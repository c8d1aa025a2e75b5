// Turns objects into the text that `-o` asks for.
// Models cli-runtime/pkg/genericclioptions/print_flags.go.
import { type KeyOrder, kyamlText } from './kyaml.ts';
import { yamlText } from '../../../api/shared/yaml/yaml-text.ts';
import { toText } from '../../../unix/bytes.ts';
import type { Context } from '../cli/context.ts';
import { fail } from '../cli/errors.ts';
import { readBytes } from '../cli/files.ts';
import type { Flags, FlagValues } from '../cli/flags.ts';
import { isMap, type JsonMap, stringAt } from '../values.ts';
import { jsonText, structJsonText } from '../../../api/shared/go/go-values.ts';
import { goTemplatePrinter } from './go-template-printer.ts';
import { jsonPathPrinter } from './template-printers.ts';

const FORMATS = [
  'go-template',
  'go-template-file',
  'json',
  'jsonpath',
  'jsonpath-as-json',
  'jsonpath-file',

  'name',
  'template',
  'templatefile',
  'yaml',
];

export const printFlags = {
  output: {
    type: 'string',
    short: 'o',
    values: ['json', 'yaml', 'name', 'jsonpath=', 'go-template='],
    help: 'The output format: json, yaml, name, jsonpath=… or go-template=….',
    since: [
      'KyamlByDefault',
      {
        values: ['json', 'yaml', 'kyaml', 'name', 'jsonpath=', 'go-template='],
        help: 'The output format: json, yaml, kyaml, name, jsonpath=… or go-template=….',
      },
    ],
  },
  template: { type: 'string', help: 'The template for -o jsonpath or -o go-template.' },
  'allow-missing-template-keys': {
    type: 'boolean',
    default: true,
    help: 'Ignore fields that a template names and the object lacks.',
  },
  'show-managed-fields': { type: 'boolean', help: 'Keep metadata.managedFields in JSON and YAML.' },
} as const satisfies Flags;

export type PrintOptions = Partial<FlagValues<typeof printFlags>>;

/** Returns the text for one object. Without `-o` that is `deployment.apps/web OPERATION`. */
export type Printer = (object: object, operation?: string, order?: KeyOrder) => string;

/** Fails if the format is unknown. `moreFormats` are those that the command handles itself, for the error message. */
export function createPrinter(ctx: Context, options: PrintOptions, moreFormats: readonly string[] = []): Printer {
  const output = options.output || (options.template ? 'go-template' : '');
  const shown = (object: object): object =>
    options['show-managed-fields'] === true ? object : withoutManagedFields(object as JsonMap);
  const format = output.toLowerCase();
  if (format === '') return (object, operation) => nameLines(object as JsonMap, operation);
  if (format === 'name') return (object) => nameLines(object as JsonMap);
  if (format === 'json')
    return (object, _, order) => `${(order === 'given' ? structJsonText : jsonText)(shown(object))}\n`;
  if (kyamlFormat(ctx).includes(format)) return (object, _, order = 'sorted') => kyamlText(shown(object), order);
  if (format === 'yaml') {
    let count = 0;
    return (object) => `${count++ > 0 ? '---\n' : ''}${yamlText(shown(object))}`;
  }
  const [, name, inline] =
    /^((?:jsonpath|go-template)(?:-file)?|jsonpath-as-json|template(?:file)?)(?:=(.*))?$/s.exec(output) ?? [];
  if (name !== undefined) {
    const given = options.template || inline || fail('template format specified but no template given');
    const template = name.endsWith('file') ? toText(readBytes(ctx.process, given)) : given;
    const missing = options['allow-missing-template-keys'] === false ? 'fail' : 'ignore';
    if (!name.startsWith('jsonpath')) return goTemplatePrinter(template, missing);
    return jsonPathPrinter(template, missing, name === 'jsonpath-as-json' ? 'json' : 'text');
  }
  const allowed = [...FORMATS, ...kyamlFormat(ctx), ...moreFormats].sort().join(',');
  return fail(`unable to match a printer suitable for the output format "${output}", allowed formats are: ${allowed}`);
}

/** Empty if the format is turned off. */
export function kyamlFormat({ release, process }: Context): readonly string[] {
  const variable = process.environment.get('KUBECTL_KYAML')?.toLowerCase();
  return release.has('KyamlAlways') || (release.has('KyamlByDefault') ? variable !== 'false' : variable === 'true')
    ? ['kyaml']
    : [];
}

/** The List in which kubectl prints several objects. */
export function listOf(items: readonly object[]): object {
  return { apiVersion: 'v1', items, kind: 'List', metadata: { resourceVersion: '' } };
}

function nameLines(object: JsonMap, operation = ''): string {
  const { items } = object;
  if (Array.isArray(items))
    return items
      .filter(isMap)
      .map((item) => nameLines(item, operation))
      .join('');
  const [group, version] = (stringAt(object, 'apiVersion') ?? '').split('/');
  const type = `${(stringAt(object, 'kind') ?? '').toLowerCase()}${version === undefined ? '' : `.${group}`}`;
  return `${type}/${stringAt(object['metadata'], 'name') || '<unknown>'}${operation === '' ? '' : ` ${operation}`}\n`;
}

function withoutManagedFields(object: JsonMap): JsonMap {
  const { items, metadata } = object;
  if (Array.isArray(items)) return { ...object, items: items.filter(isMap).map(withoutManagedFields) };
  return isMap(metadata) ? { ...object, metadata: { ...metadata, managedFields: undefined } } : object;
}
