// `kubectl explain`: prints the fields of a kind from the server's OpenAPI document.
// Models kubectl/pkg/explain/v2.
import { defineCommand } from '../cli/command.ts';
import { accepted } from '../cli/context.ts';
import { discover, findResource } from '../cli/discovery.ts';
import { fail, KubectlError } from '../cli/errors.ts';
import { plainText, sortedEntries } from '../../../api/shared/go/go-values.ts';
import { wrapped } from '../print/word-wrap.ts';
import { apiVersionOf, qualified } from '../resources.ts';

interface Schema {
  readonly $ref?: string;
  readonly allOf?: readonly Schema[];
  readonly type?: string;
  readonly description?: string;
  readonly externalDocs?: { readonly description?: string; readonly url?: string };
  readonly enum?: readonly unknown[];
  readonly required?: readonly string[];
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly items?: Schema;
  readonly additionalProperties?: Schema | boolean;
  readonly 'x-kubernetes-group-version-kind'?: readonly {
    readonly group: string;
    readonly version: string;
    readonly kind: string;
  }[];
}

type Schemas = Readonly<Record<string, Schema>>;

interface Listing {
  readonly schemas: Schemas;
  /** 0 means no limit. */
  readonly maxDepth: number;
  readonly showsDocs: boolean;
}

const SHOWN_VALUES = 4;

export const explain = defineCommand({
  name: 'explain',
  summary: 'Get documentation for a resource',
  usage: 'TYPE[.FIELD...] [--recursive] [--api-version=GROUP/VERSION]',
  example: `# Explain one field
kubectl explain pod.spec.containers

# List all fields below a field
kubectl explain deployment.spec.strategy --recursive`,
  completes: 'types',
  flags: {
    'api-version': { type: 'string', help: 'The group and version of the resource, such as autoscaling/v1.' },
    output: { type: 'string', short: 'o', default: 'plaintext', help: 'The only format is plaintext.' },
    recursive: {
      type: 'boolean',
      since: ['ExplainShortRecursive', { short: 'R' }],
      help: 'Print the fields of all fields, without descriptions.',
    },
    'max-depth': { type: 'int', needs: 'ExplainMaxDepth', help: 'How many levels --recursive prints. 0 means all.' },
  },
  *run(ctx, { args, flags }) {
    const [typed] = args;
    if (typed === undefined)
      return fail(
        'You must specify the type of resource to explain. Use "kubectl api-resources" for a complete list of supported resources.\n',
      );
    if (args.length > 1) fail('We accept only this format: explain RESOURCE\n');
    const maxDepth = flags['max-depth'];
    if (maxDepth > 0 && !flags.recursive) fail('--max-depth requires --recursive');
    if (maxDepth < 0) fail('--max-depth must be non-negative');
    if (flags.output !== 'plaintext') fail(`unrecognized format: ${flags.output}`);
    const [type = '', ...rest] = typed.replace(/\.$/, '').split('.');
    const unknown = `the server doesn't have a resource type "${type}"`;
    const named = yield* findResource(ctx, type);
    if (named === undefined) throw new KubectlError(unknown, { printed: unknown });
    const all = yield* discover(ctx);
    const namesakes = all.filter(({ plural, singular }) => plural === named.plural || singular === named.singular);
    const grouped = namesakes.find(({ group }) => group !== '' && `${rest.join('.')}.`.startsWith(`${group}.`));
    const path = rest.slice(grouped?.group.split('.').length ?? 0);
    const wanted = flags['api-version'] || apiVersionOf(grouped ?? named);
    const resource =
      namesakes.find((one) => apiVersionOf(one) === wanted) ??
      fail(`GVR (${wanted.includes('/') ? '' : '/'}${wanted}, Resource=${named.plural}) not found in OpenAPI schema`);
    const { group, version, kind } = resource;
    const { raw, body } = accepted(
      yield* ctx.send({ method: 'GET', path: `/openapi/v3/${group === '' ? 'api' : 'apis'}/${wanted}` }),
    );
    const { schemas } = ((raw === undefined ? body : JSON.parse(raw.text)) as { components: { schemas: Schemas } })
      .components;
    let schema =
      Object.values(schemas).find((one) =>
        one['x-kubernetes-group-version-kind']?.some(
          (of) => of.group === group && of.version === version && of.kind === kind,
        ),
      ) ?? fail(`the server has no schema for ${qualified(resource.plural, resource)}`);
    yield* ctx.print(`${group === '' ? '' : `GROUP:      ${group}\n`}KIND:       ${kind}\nVERSION:    ${version}\n\n`);
    for (const name of path) {
      const { properties = {} } = layersOf(schemas, schema).at(-1) ?? {};
      schema =
        (Object.hasOwn(properties, name) ? properties[name] : undefined) ??
        fail(`field "${path.at(-1)}" does not exist`);
    }
    const values =
      schema.enum === undefined ? '' : `ENUM:${schema.enum.map((value) => `\n    ${enumText(value)}`).join('')}`;
    const title = path.length === 0 ? '' : `FIELD: ${path.at(-1)} <${typeOf(schemas, schema)}>\n${values}\n\n`;
    const description = layersOf(schemas, schema)
      .map((layer) => (layer.description ? `${layer.description}\n` : ''))
      .join('');
    const showsDocs = ctx.release.has('ExplainExternalDocs');
    const docs = showsDocs ? externalDocsText(schema, '', '    ') : '';
    const fields = fieldList({ schemas, maxDepth, showsDocs }, schema, flags.recursive ? [] : undefined);
    return yield* ctx.print(
      `${title}DESCRIPTION:\n${paragraph(description || '<empty>')}\n${docs}${fields === '' ? '' : `FIELDS:\n${fields}`}\n`,
    );
  },
});

/** A schema, then what it refers to or contains, down to the type with the fields. */
function layersOf(schemas: Schemas, schema: Schema): readonly Schema[] {
  const inner =
    schema.$ref === undefined
      ? (schema.items ?? valuesOf(schema) ?? wrappedIn(schema))
      : schemas[schema.$ref.replace(/.*\//, '')];
  return inner === undefined ? [schema] : [schema, ...layersOf(schemas, inner)];
}

/** `above` holds the types around a field in a recursive list. Without it, each field gets its description. */
function fieldList(listing: Listing, schema: Schema, above: readonly Schema[] | undefined): string {
  const { schemas, maxDepth, showsDocs } = listing;
  const type = layersOf(schemas, schema).at(-1) ?? schema;
  if (above?.includes(type) || (maxDepth > 0 && above?.length === maxDepth)) return '';
  const margin = '  '.repeat((above?.length ?? 0) + 1);
  return sortedEntries(type.properties)
    .map(([name, field]) => {
      const values = (field.enum ?? []).map(enumText);
      const shown = [...values.slice(0, SHOWN_VALUES), ...(values.length > SHOWN_VALUES ? ['....'] : [])];
      const head = `${margin}${name}\t<${typeOf(schemas, field)}>${type.required?.includes(name) ? ' -required-' : ''}\n${shown.length === 0 ? '' : `${margin}enum: ${shown.join(', ')}\n`}`;
      if (above !== undefined) return head + fieldList(listing, field, [...above, type]);
      return `${head}${paragraph(field.description || '<no description>')}\n${showsDocs ? externalDocsText(field, '    ', '      ') : ''}\n`;
    })
    .join('');
}

function externalDocsText({ externalDocs }: Schema, titleMargin: string, margin: string): string {
  if (externalDocs === undefined) return '';
  const { description, url } = externalDocs;
  const lines = [
    ...(description ? wrapped(description, 80 - margin.length).split('\n') : []),
    ...(url ? [`URL: ${url}`] : []),
  ];
  return `\n${titleMargin}EXTERNAL DOCS:\n${lines.map((line) => `${margin}${line}\n`).join('')}`;
}

function typeOf(schemas: Schemas, schema: Schema): string {
  if (schema.items !== undefined) return `[]${typeOf(schemas, schema.items)}`;
  const [values, inner] = [valuesOf(schema), wrappedIn(schema)];
  if (values !== undefined) return `map[string]${typeOf(schemas, values)}`;
  if (inner !== undefined) return typeOf(schemas, inner);
  if (schema.$ref !== undefined)
    return schemas[schema.$ref.replace(/.*\//, '')]?.type === 'string' ? 'string' : schema.$ref.replace(/.*\./, '');
  return schema.type === undefined || schema.type === 'object' ? 'Object' : schema.type;
}

function valuesOf({ additionalProperties }: Schema): Schema | undefined {
  return typeof additionalProperties === 'object' ? additionalProperties : undefined;
}

/** References are wrapped in `allOf`. In a custom kind, `allOf` can also add rules to an object's own fields. */
function wrappedIn({ allOf = [], properties }: Schema): Schema | undefined {
  return allOf.length === 1 && properties === undefined ? allOf[0] : undefined;
}

function enumText(value: unknown): string {
  return value === null ? '<no value>' : plainText(value) || '""';
}

function paragraph(text: string): string {
  return wrapped(text, 76).replace(/^/gm, '    ');
}
