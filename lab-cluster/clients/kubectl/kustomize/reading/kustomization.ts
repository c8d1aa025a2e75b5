// Finds and reads the kustomization file of a folder, with kustomize's errors and its warnings about deprecated fields.
import { during, fail } from '../failure.ts';
import { mapping, type Source, startOf } from '../tree/nodes.ts';
import { parseDocuments } from '../tree/parse.ts';
import { type Additions, withAdditions } from './additions.ts';
import { decode, spotOf } from './decode.ts';
import { type Folder, isOwnFile, pathIn } from './folder.ts';
import { KUSTOMIZATION, type Kustomization } from './kustomization-types.ts';

export const KUSTOMIZATION_NAMES = ['kustomization.yaml', 'kustomization.yml', 'Kustomization'];

const DEPRECATED = {
  bases: 'resources',
  commonLabels: 'labels',
  imageTags: 'images',
  patchesJson6902: 'patches',
  patchesStrategicMerge: 'patches',
  vars: 'replacements',
} as const;

function findKustomization(own: Folder): Source | undefined {
  const { ctx, path: folder, entry } = own;
  const [source, second] = KUSTOMIZATION_NAMES.flatMap((name) => {
    const path = pathIn(folder, name);
    const text = isOwnFile(own, path) ? ctx.files.text(path) : undefined;
    ctx.countRead(text?.length ?? 0);
    return text === undefined ? [] : [{ path, text, through: entry }];
  });
  if (second !== undefined) fail(`Found multiple kustomization files under: ${folder}\n`, startOf(second));
  return source;
}

export function decodeKustomization(source: Source): Kustomization {
  const read = (): Kustomization =>
    decode(parseDocuments(source, '1.1')[0] ?? mapping(startOf(source)), KUSTOMIZATION, 'strict');
  return during(undefined, read, (message) => `invalid Kustomization: ${message}`);
}

function decodeWith(source: Source | undefined, additions: Additions): Kustomization {
  const read = (): Kustomization =>
    decode(withAdditions(source && parseDocuments(source, '1.1')[0], additions), KUSTOMIZATION, 'strict');
  return during(undefined, read, (message) => `invalid Kustomization: ${message}`);
}

export function readKustomization(folder: Folder): Kustomization {
  const source = findKustomization(folder);
  const additions = folder.parent === undefined ? folder.ctx.options.additions : undefined;
  const absent = `unable to find one of 'kustomization.yaml', 'kustomization.yml' or 'Kustomization' in directory '${folder.path}'`;
  const file = additions === undefined ? decodeKustomization(source ?? fail(absent)) : decodeWith(source, additions);
  for (const [old, successor] of Object.entries(DEPRECATED)) {
    const advice = `${old === 'vars' ? '[EXPERIMENTAL] ' : ''}Run 'kustomize edit fix' to update your Kustomization automatically.`;
    if (old in file)
      folder.ctx.warnings.push(`# Warning: '${old}' is deprecated. Please use '${successor}' instead. ${advice}`);
  }
  if (Object.entries(file).every(([key, value]) => key === 'kind' || key === 'apiVersion' || value === ''))
    fail('kustomization.yaml is empty', spotOf(file));
  const kind = file.kind || 'Kustomization';
  const apiVersion = `kustomize.config.k8s.io/${kind === 'Component' ? 'v1alpha1' : 'v1beta1'}`;
  const isKnown = kind === 'Kustomization' || kind === 'Component';
  const problems = [
    ...(isKnown ? [] : ['kind should be Kustomization or Component']),
    ...(file.apiVersion && file.apiVersion !== apiVersion ? [`apiVersion for ${kind} should be ${apiVersion}`] : []),
  ];
  if (problems.length > 0)
    fail(
      `Failed to read kustomization file under ${folder.path}:\n${problems.join('\n')}`,
      spotOf(file, isKnown ? 'apiVersion' : 'kind'),
    );
  return file;
}
