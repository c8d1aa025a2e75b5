// Finds the builds in Skaffold's configuration and the pipelines of CI services. They use nearly the same words.
import { parseDocument } from 'yaml';
import { isPlainObject } from '../../../../api/shared/object/plain-object.ts';
import { splitVariable } from '../../../../components/node/images/built/built-image.ts';
import { looseList, type LooseMap, looseMap, looseText } from '../loose-values.ts';
import { scriptBuilds } from './script-builds.ts';
import { type Variables, withVariables } from './variables.ts';
import type { WrittenBuild } from './written-build.ts';

interface Scope {
  readonly variables: Variables;
  readonly folder: string;
  /** The key that holds the value. */
  readonly key: string;
  readonly depth: number;
}

/** Aliases and matrices multiply the values of a small file. */
const MAX_VISITS = 2_000;
const MAX_DEPTH = 12;
const MAX_COMBINATIONS = 50;
const SCRIPT_KEYS = [
  'before_script',
  'script',
  'run',
  'command',
  'commands',
  'cmds',
  'bash',
  'inlineScript',
  'after_success',
];

export function yamlBuilds(text: string, variables: Variables): readonly WrittenBuild[] {
  const builds: WrittenBuild[] = [];
  let visits = 0;
  const visit = (value: unknown, top: LooseMap, outer: Scope): void => {
    if (typeof value !== 'object' || outer.depth > MAX_DEPTH || ++visits > MAX_VISITS) return;
    const depth = outer.depth + 1;
    if (Array.isArray(value)) for (const item of value) visit(item, top, { ...outer, depth });
    if (!isPlainObject(value)) return;
    const templates = looseList(value['extends']).map((name) => looseMap(top[looseText(name)]));
    const map: LooseMap = Object.fromEntries([...templates, value].flatMap(Object.entries));
    for (const combination of combinationsOf(map)) {
      if (++visits > MAX_VISITS) return;
      const own = new Map([...outer.variables, ...combination, ...[...templates, value].flatMap(variablesIn)]);
      const folder = looseText(
        map['working-directory'] ?? map['dir'] ?? looseMap(looseMap(map['defaults'])['run'])['working-directory'],
      );
      const scope = { ...outer, depth, variables: own, folder: withVariables(folder, own) || outer.folder };
      builds.push(...declaredBuild(map, scope), ...scriptBuilds(scriptIn(map), own, scope.folder));
      for (const [key, inner] of Object.entries(map))
        if (!/^(?:strategy|parallel|with)$/.test(key)) visit(inner, top, { ...scope, key });
    }
  };
  for (const document of text.split(/^---.*$/m).map(valueOfDocument))
    visit(document, looseMap(document), { variables, folder: '.', key: '', depth: 0 });
  return builds;
}

function valueOfDocument(text: string): unknown {
  try {
    // Tags such as 1.10 stay texts.
    return parseDocument(text, { schema: 'failsafe', merge: true, uniqueKeys: false, logLevel: 'silent' }).toJS();
  } catch {
    // An alias is undefined, or there are too many.
    return undefined;
  }
}

/** A map, lines or a list of `NAME=value`, or a list of maps with a name and a value. */
function pairsIn(value: unknown): readonly (readonly [string, string])[] {
  if (isPlainObject(value)) return Object.entries(value).map(([name, text]) => [name, looseText(text) || '*']);
  return looseList(value).flatMap((item) =>
    isPlainObject(item)
      ? [[looseText(item['name']), looseText(item['value'])] as const]
      : looseText(item)
          .split('\n')
          .filter((line) => line.includes('='))
          .map(splitVariable),
  );
}

function variablesIn(map: LooseMap): readonly (readonly [string, string])[] {
  // docker/metadata-action adds tags to the names of images.
  const outputs = looseList(map['steps'])
    .map(looseMap)
    .map(
      (step) =>
        [`steps.${looseText(step['id'])}.outputs.tags`, looseText(looseMap(step['with'])['images']) || '*'] as const,
    );
  const written = [
    map['env'],
    looseMap(map['env'])['variables'],
    map['variables'],
    map['vars'],
    map['substitutions'],
  ].flatMap(pairsIn);
  // `A: ${{ env.A }}` only passes the outer value on.
  return [...outputs, ...written.filter(([name, value]) => !value.includes(`env.${name} `))];
}

/** The variables of each job of a matrix. GitHub puts `matrix.` before their names, and GitLab does not. */
function combinationsOf(job: LooseMap): readonly (readonly (readonly [string, string])[])[] {
  const { include, exclude: _, ...axes } = looseMap(looseMap(job['strategy'])['matrix']);
  const product = (matrix: unknown, prefix: string): (readonly [string, string])[][] =>
    Object.entries(looseMap(matrix)).reduce<(readonly [string, string])[][]>(
      (rows, [axis, values]) => {
        const cells = looseList(values).map((value) =>
          isPlainObject(value)
            ? pairsIn(value).map(([name, text]) => [`${prefix}${axis}.${name}`, text] as const)
            : [[prefix + axis, looseText(value)] as const],
        );
        return rows.flatMap((row) => cells.map((cell) => [...row, ...cell])).slice(0, MAX_COMBINATIONS);
      },
      [[]],
    );
  const all = [
    ...[axes, ...looseList(include)].flatMap((matrix) => product(matrix, 'matrix.')),
    ...looseList(looseMap(job['parallel'])['matrix']).flatMap((matrix) => product(matrix, '')),
  ].filter((row) => row.length > 0);
  return all.length === 0 ? [[]] : all;
}

function scriptIn(map: LooseMap): string {
  // A step of Cloud Build names its program by an image.
  const step = Array.isArray(map['args']) ? [[map['name'], ...map['args']].map(looseText).join(' ')] : [];
  return [...SCRIPT_KEYS.flatMap((key) => looseList(map[key]).map(looseText)), ...step].join('\n');
}

function declaredBuild(map: LooseMap, { variables, key }: Scope): readonly WrittenBuild[] {
  const isArtifact = key === 'artifacts' && ['jib', 'ko', 'buildpacks', 'bazel'].every((builder) => !(builder in map));
  const parts = [map, { context: map['build'] }, map['build'], map['docker'], map['kaniko'], map['with']];
  const fields = parts
    .flatMap((part) => Object.entries(looseMap(part)))
    .map(([name, value]) => [name.toLowerCase().replace(/[_-]/g, ''), value] as const);
  const field = (...names: readonly string[]): string => {
    const texts = names.flatMap((name) =>
      fields.flatMap(([own, value]) => (own === name ? looseList(value).map(looseText).join() : [])),
    );
    return withVariables(texts.find(Boolean) ?? '', variables);
  };
  const context = field('context', 'buildcontext', 'dockercontext', 'directory', 'workdir');
  const dockerfile = field('dockerfile', 'dockerfilepath', 'containerfiles', 'file');
  const names = field('image', 'imagename', 'repository', 'repo', 'tags').match(/[^\s,]+/g) ?? [];
  const isBuild =
    isArtifact || looseText(map['uses']).includes('build-push') || (key !== 'artifacts' && context + dockerfile !== '');
  if (!isBuild || names.length === 0) return [];
  const args = fields
    .flatMap(([name, value]) => (name === 'args' || name === 'buildargs' ? pairsIn(value) : []))
    .map(([name, value]) => `${name}=${withVariables(value, variables)}`);
  return [{ names, folder: '.', context, dockerfile, target: field('target'), args, isInContext: isArtifact }];
}
