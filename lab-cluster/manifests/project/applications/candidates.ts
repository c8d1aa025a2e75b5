// Renders what the search has found, follows its Flux and Argo CD objects, and drops what another application contains.
import { entryFileOf, kustomizationIn } from '../../sources/source-of.ts';
import { foldersAbove } from '../../validation/warnings/folders.ts';
import { DECLARING } from '../gitops/declared.ts';
import { createFollower } from '../gitops/follow.ts';
import type { Part } from '../project-types.ts';
import { chartPart } from './chart-part.ts';
import { inputsOf } from './heads.ts';
import { manifestPart, overlayPart, pipelineVariables } from './parts.ts';
import { type Candidate, familyOf, nameIn, type Reading, type Seed } from './reading.ts';
import { isExampleAmong } from './variants.ts';

/** In the order of the seeds. */
export function candidatesOf(reading: Reading, seeds: readonly Seed[]): readonly Candidate[] {
  const { files, named } = reading;
  const isFolder = files.names(named) !== undefined;
  const follow = createFollower(reading);
  const entryOf = ({ source, path }: Seed): string => (source === undefined ? path : entryFileOf(source, files));
  const paths = seeds.map(({ path }) => path.slice(named.length));
  const isSample = ({ path }: Seed): boolean => isExampleAmong(path.slice(named.length), paths);
  const hasOwn = !seeds.every(isSample);
  const found = new Map<Seed, Candidate>();
  /** File → the last seed that has led to it. */
  const users = new Map<string, Seed>();
  const isContained = (seed: Seed): boolean =>
    seed.setting?.path !== seed.path && seed.path !== named && (users.get(entryOf(seed)) ?? seed) !== seed;
  for (const seed of isFolder ? entryPointsFirst(reading, seeds) : seeds) {
    if (isContained(seed)) continue;
    const { path, setting } = seed;
    const name = (setting?.path === path ? setting.name : undefined) ?? nameIn(reading, path);
    const top: Candidate = {
      name,
      path,
      seed,
      parts: [partOf(reading, seed)],
      declared: [],
      children: [],
      leftOut: [],
    };
    if (isFolder) follow(top);
    const delivered = top.children.flatMap(familyOf).flatMap(pathsOf);
    const others = (): readonly Candidate[] =>
      [...found].flatMap(([each, other]) => (each.isUnused || isContained(each) || isSample(each) ? [] : other));
    const isRoot =
      seed.isUnused === true && delivered.length > 0 && isAppliedByHand(reading, seed, new Set(delivered), others());
    // An example that uses a chart does not take its place.
    const isUser = (isRoot || !seed.isUnused) && (setting !== undefined || !hasOwn || !isSample(seed));
    for (const file of [...pathsOf(top), ...delivered]) if (isUser) users.set(file, seed);
    // Flux's own Kustomization applies the folder that contains it.
    const own = isRoot ? { ...top, seed: { ...seed, isUnused: false } } : top;
    found.set(seed, delivered.includes(entryOf(seed)) ? { ...own, parts: [] } : own);
  }
  return seeds.flatMap((seed) => (isContained(seed) ? [] : (found.get(seed) ?? [])));
}

/**
 * No kustomization lists the first owner. It is Argo CD's, or applies what would stand alone, and no other root is
 * beside it.
 */
function isAppliedByHand(
  { files, config }: Reading,
  { path, source }: Seed,
  delivered: ReadonlySet<string>,
  others: readonly Candidate[],
): boolean {
  if (source !== undefined || config.applications.length > 0) return false;
  const isCommentedOut = (folder: string): boolean => {
    const file = kustomizationIn(folder, files);
    const entries = file === undefined ? undefined : files.text(file)?.match(/(?<=^ *# *- +(?:\.\/)?)\S+/gm);
    return entries?.some((entry) => `${folder}/${entry}` === path) === true;
  };
  const isCovered = ({ seed }: Candidate): boolean =>
    delivered.has(seed.source === undefined ? seed.path : entryFileOf(seed.source, files));
  return (
    (others.some(isCovered) || /^kind: Application/m.test(files.text(path) ?? '')) &&
    others.every((each) => each.children.length === 0 || isCovered(each)) &&
    !foldersAbove(path).some(isCommentedOut)
  );
}

function pathsOf({ parts }: Candidate): readonly string[] {
  return parts.flatMap(inputsOf);
}

/** The order only saves work: what an entry point contains need not be rendered alone. */
function entryPointsFirst({ named, files, yamlBelow }: Reading, seeds: readonly Seed[]): readonly Seed[] {
  const declaring = new Set(
    yamlBelow(named).flatMap((path) => (DECLARING.test(files.text(path) ?? '') ? [path, ...foldersAbove(path)] : [])),
  );
  const rankOf = ({ path, isUnused }: Seed): number => {
    if (isUnused || !declaring.has(path)) return isUnused ? 4 : 3;
    return files.text(`${path}/gotk-sync.yaml`) !== undefined
      ? 0
      : /cluster|bootstrap|root/.test(path.slice(named.length))
        ? 1
        : 2;
  };
  return seeds.toSorted((a, b) => rankOf(a) - rankOf(b));
}

function partOf(reading: Reading, seed: Seed): Part {
  const { source, path, setting } = seed;
  const { chart, namespace: given, isLiteral } = reading.request;
  const options = {
    namespace: given === undefined ? setting?.namespace : undefined,
    variables: pipelineVariables(reading, seed),
  };
  if (source === undefined) return manifestPart(reading, path, options);
  if (source.type === 'overlay') {
    // Flux builds the folder that it was bootstrapped in, and lets it use files from the whole repository.
    const isOfFlux = !isLiteral && reading.files.text(`${path}/flux-system/gotk-sync.yaml`) !== undefined;
    return overlayPart(reading, path, isOfFlux ? { ...options, build: { readsAnyFile: true } } : options);
  }
  const whole = {
    ...source,
    valueFiles: [...source.valueFiles, ...(setting?.values ?? []), ...(chart?.valueFiles ?? [])],
  };
  const set = [...(setting?.set ?? []), ...(chart?.set ?? [])];
  const hasAllValues = isLiteral === true || whole.valueFiles.length + set.length > 0;
  return chartPart(reading, {
    ...options,
    source: whole,
    set,
    release: chart?.release ?? setting?.release,
    hasAllValues,
  });
}
