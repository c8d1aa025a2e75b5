// `kubectl api-resources`: lists the resources of the server.
import { createPrinter, kyamlFormat } from '../print/printer.ts';
import { defineCommand } from '../cli/command.ts';
import { type ApiResource, discoverAgain, preferredResources } from '../cli/discovery.ts';
import { fail } from '../cli/errors.ts';
import { tableText } from '../print/tab-writer.ts';
import { apiVersionOf, qualified } from '../resources.ts';

const HEADER = ['NAME', 'SHORTNAMES', 'APIVERSION', 'NAMESPACED', 'KIND', 'VERBS', 'CATEGORIES'];

export const apiResources = defineCommand({
  name: 'api-resources',
  summary: 'Print the supported API resources on the server',
  example: `# List the resources that belong to no namespace
kubectl api-resources --namespaced=false`,
  flags: {
    'api-group': { type: 'string', help: 'Only the resources of this group.' },
    cached: { type: 'boolean', help: 'Has no effect: the server is always asked.' },
    categories: { type: 'strings', help: 'Only the resources in these categories.' },
    namespaced: {
      type: 'boolean',
      default: true,
      help: 'Only the resources that are in namespaces, or only the others.',
    },
    'no-headers': { type: 'boolean', help: 'Omit the header.' },
    output: {
      type: 'string',
      short: 'o',
      values: ['wide', 'name', 'json', 'yaml'],
      help: 'The output format: wide, name, json or yaml.',
      since: [
        'KyamlByDefault',
        {
          values: ['wide', 'name', 'json', 'yaml', 'kyaml'],
          help: 'The output format: wide, name, json, yaml or kyaml.',
        },
      ],
    },
    'sort-by': { type: 'string', values: ['name', 'kind'], help: 'Sort by name or by kind.' },
    verbs: { type: 'strings', help: 'Only the resources that support these verbs.' },
  },
  *run(ctx, { args, flags, given }) {
    const { output } = flags;
    if (args.length > 0) throw ctx.usageError(`unexpected arguments: [${args.join(' ')}]`);
    const formats = ['json', ...kyamlFormat(ctx), 'name', 'wide', 'yaml'];
    if (output !== '' && !formats.includes(output))
      fail(
        `unable to match a printer suitable for the output format "${output}", allowed formats are: ${formats.join()}`,
      );
    if (!['', 'name', 'kind'].includes(flags['sort-by'])) fail('--sort-by accepts only name or kind');
    const key = (one: ApiResource): string =>
      `${{ name: '', kind: one.kind }[flags['sort-by']] ?? one.group} ${one.plural}`;
    const resources = preferredResources(yield* discoverAgain(ctx))
      .filter(
        (one) =>
          (!given.has('api-group') || one.group === flags['api-group']) &&
          (!given.has('namespaced') || one.namespaced === flags.namespaced),
      )
      .filter(
        (one) =>
          flags.verbs.every((verb) => one.verbs.includes(verb)) &&
          flags.categories.every((name) => one.categories.includes(name)),
      )
      .sort((left, right) => Number(key(left) > key(right)) - Number(key(left) < key(right)));
    if (output === 'name') return yield* ctx.print(resources.map((one) => `${qualified(one.plural, one)}\n`).join(''));
    if (output !== '' && output !== 'wide') {
      const list = { kind: 'APIResourceList', apiVersion: 'v1', groupVersion: '', resources: resources.map(entryOf) };
      return yield* ctx.print(createPrinter(ctx, { output })(list, '', 'given'));
    }
    const rows = resources.map((one) => [
      one.plural,
      one.shortNames.join(','),
      apiVersionOf(one),
      String(one.namespaced),
      one.kind,
      one.verbs.join(','),
      one.categories.join(','),
    ]);
    return yield* ctx.print(
      tableText(
        [...(flags['no-headers'] ? [] : [HEADER]), ...rows].map((cells) =>
          output === 'wide' ? cells : cells.slice(0, 5),
        ),
      ),
    );
  },
});

function entryOf({
  plural,
  singular,
  namespaced,
  group,
  version,
  kind,
  verbs,
  shortNames,
  categories,
}: ApiResource): object {
  const unlessEmpty = <T extends { readonly length: number }>(value: T): T | undefined =>
    value.length === 0 ? undefined : value;
  const optional = { shortNames: unlessEmpty(shortNames), categories: unlessEmpty(categories) };
  return {
    name: plural,
    singularName: singular,
    namespaced,
    group: unlessEmpty(group),
    version,
    kind,
    verbs,
    ...optional,
  };
}
