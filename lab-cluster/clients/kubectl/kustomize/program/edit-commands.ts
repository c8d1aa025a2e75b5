// The commands of `kustomize edit` that tutorials use. Each turns its command line into a change of the kustomization.
import type { Labels } from '../../../../api/shared/selectors/selector.ts';
import type { SourceFiles } from '../../../rendering/rendering.ts';
import { fail } from '../../cli/errors.ts';
import type { CommandLine, Flags } from '../../cli/flags.ts';
import { isEqual } from '../../values.ts';
import { cut } from '../../write/flag-values.ts';
import { partsOf } from '../changes/images.ts';
import { isRemote } from '../reading/folder.ts';
import type { ImageChange } from '../reading/kustomization-types.ts';
import type { Edit } from './edited-file.ts';

export interface EditCommand<F extends Flags = Flags> {
  /** The words after `kustomize edit`. */
  readonly name: string;
  readonly usage: string;
  readonly flags?: F;
  edit(line: CommandLine<F>, files: SourceFiles): Edit;
}

function defineEdit<const F extends Flags = Record<never, never>>(command: EditCommand<F>): EditCommand {
  return command as unknown as EditCommand;
}

const text = (help: string): { readonly type: 'string'; readonly help: string } => ({ type: 'string', help });
const withoutEmpty = <T extends object>(fields: T): T =>
  Object.fromEntries(Object.entries(fields).filter(([, value]) => value?.length !== 0)) as T;

function setText(field: 'namespace' | 'namePrefix' | 'nameSuffix'): EditCommand {
  const what = field === 'namespace' ? 'namespace value' : `${field.slice(4).toLowerCase()} value`;
  return defineEdit({
    name: `set ${field.toLowerCase()}`,
    usage: '[--] TEXT',
    edit: ({ args }) => (args.length === 1 ? () => ({ [field]: args[0] }) : fail(`must specify exactly one ${what}`)),
  });
}

function addPaths(noun: 'resource' | 'base' | 'component'): EditCommand {
  const field = noun === 'component' ? 'components' : 'resources';
  return defineEdit({
    name: `add ${noun}`,
    usage: 'PATH...',
    edit({ args }, files) {
      if (args.length === 0) fail(`must specify a ${noun} file`);
      const absent = args.find(
        (path) => !isRemote(path) && files.text(path) === undefined && files.names(path) === undefined,
      );
      if (absent !== undefined) fail(`${absent} has no match: must build at directory: not a valid directory`);
      return (file) => ({
        [field]: [...new Set([...(file[field] ?? []), ...args.filter((path) => path !== 'kustomization.yaml')])],
      });
    },
  });
}

function addGenerator(noun: 'configmap' | 'secret'): EditCommand {
  const field = noun === 'secret' ? 'secretGenerator' : 'configMapGenerator';
  return defineEdit({
    name: `add ${noun}`,
    usage: 'NAME [--from-literal=KEY=VALUE] [--from-file=PATH] [--from-env-file=PATH] [--behavior=merge]',
    flags: {
      'from-literal': { type: 'array', help: 'A key and its value.' },
      'from-file': { type: 'strings', help: 'A file, or KEY=FILE.' },
      'from-env-file': text('A file with lines of KEY=VALUE.'),
      behavior: text('create, merge or replace.'),
    },
    edit(
      { args: [name, more], flags: { 'from-literal': literals, 'from-file': sources, 'from-env-file': env, behavior } },
      files,
    ) {
      if (name === undefined || more !== undefined) fail('name must be specified once');
      if (!env && literals.length + sources.length === 0)
        fail('at least from-env-file, or from-file or from-literal must be set');
      if (env && literals.length + sources.length > 0)
        fail('from-env-file cannot be combined with from-file or from-literal');
      if (literals.some((literal) => literal.indexOf('=') < 1)) fail('invalid literal source, expected key=value');
      const absent = [...sources.map((source) => source.replace(/^.*=/, '')), ...(env ? [env] : [])].find(
        (path) => !files.bytes(path),
      );
      if (absent !== undefined) fail(`${absent} has no match`);
      return ({ [field]: all = [] }) => {
        const old = all.find((one) => one.name === name);
        const joined = [...(old?.literals ?? []), ...literals];
        const keys = joined.map((literal) => cut(literal, '=')[0]);
        const repeated = keys.find((key, index) => keys.indexOf(key) !== index);
        if (repeated !== undefined) fail(`configmap ${name} illegally repeats the key \`${repeated}\``);
        const lists = {
          literals: joined,
          files: [...(old?.files ?? []), ...sources],
          envs: [...(old?.envs ?? []), ...(env ? [env] : [])],
        };
        const own = {
          ...(noun === 'secret' && { type: 'Opaque' }),
          ...old,
          ...withoutEmpty({ name, behavior, ...lists }),
        };
        return { [field]: old === undefined ? [...all, own] : all.map((one) => (one === old ? own : one)) };
      };
    },
  });
}

export function pairsOf(words: readonly string[]): Labels {
  return Object.fromEntries(
    words.map((word) => cut(word, ':')).map(([key, value = '']) => [key, value.replace(/^"(.*)"$/, '$1')]),
  );
}

function addedPairs(noun: string, words: readonly string[], known: Labels | undefined): Labels {
  if (words.length === 0) fail(`must specify ${noun}`);
  const repeated = Object.keys(pairsOf(words)).find((key) => Object.hasOwn(known ?? {}, key));
  if (repeated !== undefined) fail(`${noun} ${repeated} already in kustomization file. Use --force to override.`);
  return pairsOf(words);
}

/** A star keeps what the kustomization already has. */
function imageChange(word: string, known: readonly ImageChange[]): ImageChange {
  const [first, second] = cut(word, '=');
  const { name, tag, digest } = partsOf(second ?? first);
  if (second === undefined && tag === '' && digest === '')
    fail(
      'invalid format of image, use one of the following options: IMAGE=NEW:TAG, IMAGE=NEW, IMAGE:TAG, IMAGE@DIGEST',
    );
  const old = known.find((one) => one.name === (second === undefined ? name : first));
  const kept = (value: string, earlier = ''): string => (value === '*' ? earlier : value);
  const version = { newTag: kept(tag, old?.newTag), digest: kept(digest, old?.digest) };
  return withoutEmpty(
    second === undefined ? { name, ...version } : { name: first, newName: kept(name, old?.newName), ...version },
  );
}

function replaced<T extends { readonly name?: string }>(known: readonly T[], changes: readonly T[]): readonly T[] {
  const byName = new Map([...known, ...changes].map((one) => [one.name ?? '', one]));
  return [...byName].sort(([left], [right]) => (left < right ? -1 : 1)).map(([, one]) => one);
}

const force = { type: 'boolean', short: 'f', help: 'Replace a key that exists.' } as const;

export const editCommands: readonly EditCommand[] = [
  setText('namespace'),
  setText('namePrefix'),
  setText('nameSuffix'),
  defineEdit({
    name: 'set image',
    usage: 'IMAGE[=NEW][:TAG][@DIGEST]...',
    edit: ({ args }) =>
      args.length === 0
        ? fail('no image specified')
        : ({ images = [] }) => ({
            images: replaced(
              images,
              args.map((word) => imageChange(word, images)),
            ),
          }),
  }),
  defineEdit({
    name: 'set replicas',
    usage: 'NAME=COUNT...',
    edit({ args }) {
      if (args.length === 0) fail('no replicas specified');
      if (!args.every((word) => /^[^=]+=\d+$/.test(word)))
        fail('invalid format of replica, use the following format: <name>=<count>');
      const changes = args.map((word) => cut(word, '=')).map(([name, count]) => ({ name, count: Number(count) }));
      return ({ replicas = [] }) => ({ replicas: replaced(replicas, changes) });
    },
  }),
  addPaths('resource'),
  addPaths('base'),
  addPaths('component'),
  addGenerator('configmap'),
  addGenerator('secret'),
  defineEdit({
    name: 'add label',
    usage: 'KEY:VALUE... [--without-selector [--include-templates]]',
    flags: {
      force,
      'without-selector': { type: 'boolean', help: 'Leave the selectors as they are.' },
      'include-templates': { type: 'boolean', help: 'Also label the templates of pods.' },
    },
    edit:
      ({ args, flags }) =>
      ({ commonLabels, labels = [] }) => {
        const includeTemplates = flags['include-templates'];
        if (includeTemplates && !flags['without-selector'])
          fail('--without-selector flag must be specified for --include-templates to work');
        if (!flags['without-selector'])
          return { commonLabels: { ...commonLabels, ...addedPairs('label', args, flags.force ? {} : commonLabels) } };
        const old = labels.find((one) => !one.includeSelectors && (one.includeTemplates ?? false) === includeTemplates);
        const pairs = { ...old?.pairs, ...addedPairs('label', args, flags.force ? {} : old?.pairs) };
        const own = { ...old, pairs, ...(includeTemplates && { includeTemplates }) };
        return { labels: old === undefined ? [...labels, own] : labels.map((one) => (one === old ? own : one)) };
      },
  }),
  defineEdit({
    name: 'add annotation',
    usage: 'KEY:VALUE...',
    flags: { force },
    edit:
      ({ args, flags }) =>
      ({ commonAnnotations: known }) => ({
        commonAnnotations: { ...known, ...addedPairs('annotation', args, flags.force ? {} : known) },
      }),
  }),
  defineEdit({
    name: 'add patch',
    usage: '--path FILE | --patch TEXT [--group G] [--version V] [--kind K] [--name N] [--namespace NS]',
    flags: {
      path: text('The file of the patch.'),
      patch: text('The patch itself.'),
      group: text('The group of the target.'),
      version: text('The version of the target.'),
      kind: text('The kind of the target.'),
      name: text('The name of the target.'),
      namespace: text('The namespace of the target.'),
    },
    edit({ flags: { path, patch, ...given } }) {
      if (!path === !patch)
        fail(path ? "patch and path can't be set at the same time" : 'must provide either patch or path');
      const target = withoutEmpty(given);
      const own = { ...withoutEmpty({ path, patch }), ...(Object.keys(target).length > 0 && { target }) };
      return ({ patches = [] }) => ({
        patches: patches.some((one) => isEqual(one, own)) ? patches : [...patches, own],
      });
    },
  }),
  defineEdit({
    name: 'remove resource',
    usage: 'PATH...',
    edit: ({ args }) =>
      args.length === 0
        ? fail('must specify a resource file')
        : ({ resources = [] }) => ({ resources: resources.filter((path) => !args.includes(path)) }),
  }),
  defineEdit({
    name: 'fix',
    usage: '',
    edit:
      (_, files) =>
      ({
        patches = [],
        patchesJson6902 = [],
        patchesStrategicMerge = [],
        labels = [],
        commonLabels,
        images = [],
        imageTags = [],
      }) => ({
        patches: [
          ...patches,
          ...patchesJson6902,
          ...patchesStrategicMerge.map((one) => (files.text(one) === undefined ? { patch: one } : { path: one })),
        ],
        labels: [...labels, ...(commonLabels === undefined ? [] : [{ pairs: commonLabels, includeSelectors: true }])],
        images: [...images, ...imageTags],
        patchesJson6902: undefined,
        patchesStrategicMerge: undefined,
        commonLabels: undefined,
        imageTags: undefined,
      }),
  }),
];
