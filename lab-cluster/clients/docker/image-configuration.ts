// The configuration of an image as docker shows and saves it, and the digests that follow from it.
import { type BuiltImage, type ImageRecipe, splitVariable } from '../../components/node/images/built/built-image.ts';
import { allLayers, digestOfBytes, manifestOf, OWN_FIELD } from '../../components/node/images/built/image-documents.ts';
import type { ImageCatalogue } from '../../components/node/images/image-catalogue.ts';
import type { ImageDefinition } from '../../components/node/images/image-definition.ts';
import { DEFAULT_PATH } from '../../components/node/runtime/image-files.ts';
import { toBytes } from '../../unix/bytes.ts';
import { BUILT_AT_S } from '../../unix/files/base-image.ts';
import type { Bytes } from '../../unix/program.ts';

/** An image of the catalogue, or `scratch`, before any instruction. */
export function plainRecipe(base: string): ImageRecipe {
  const settings = { env: [], labels: [], workingDir: '', user: '', ports: [], volumes: [] };
  return { base, layers: [], settings, history: [], unknowns: { steps: [], places: [] } };
}

export function withDigests(recipe: ImageRecipe, catalogue: ImageCatalogue): BuiltImage {
  const configuration = configurationOf(recipe, catalogue);
  return {
    ...recipe,
    id: digestOfBytes(configuration),
    digest: digestOfBytes(manifestOf(configuration, allLayers(recipe))),
  };
}

export function createdMs({ history }: ImageRecipe): number {
  return history.at(-1)?.createdMs ?? BUILT_AT_S * 1000;
}

export function configurationOf(recipe: ImageRecipe, catalogue: ImageCatalogue): Bytes {
  const { base, settings, history, unknowns, account } = recipe;
  const layers = allLayers(recipe);
  const ofBase =
    layers.length > recipe.layers.length
      ? [{ instruction: `FROM ${base}`, createdMs: BUILT_AT_S * 1000, sizeBytes: 0 }]
      : [];
  const document = {
    architecture: 'amd64',
    config: runSettings(recipe, catalogue.baseNamed(base).definition),
    created: new Date(createdMs(recipe)).toISOString(),
    history: [...ofBase, ...history].map(({ instruction, createdMs: ms, sizeBytes }) => ({
      created: new Date(ms).toISOString(),
      created_by: instruction,
      ...(sizeBytes === undefined && { empty_layer: true }),
    })),
    os: 'linux',
    rootfs: { type: 'layers', diff_ids: layers.map(({ digest }) => digest) },
    [OWN_FIELD]: { base, settings, history, unknowns, account },
  };
  return toBytes(JSON.stringify(document));
}

/** The variables of the base and of the Dockerfile. */
export function variablesOf({ settings }: ImageRecipe, base: ImageDefinition): ReadonlyMap<string, string> {
  return new Map([['PATH', DEFAULT_PATH], ...Object.entries(base.env), ...settings.env.map(splitVariable)]);
}

/** Simplified: of a base's own program, only the name is known, without its usual arguments. */
export function runSettings(recipe: ImageRecipe, base: ImageDefinition): Readonly<Record<string, unknown>> {
  const { settings } = recipe;
  const script = base.executables.filter((name) => name.includes('entrypoint')).slice(0, 1);
  const entrypoint = settings.entrypoint ?? base.entrypoint ?? script;
  const cmd = settings.cmd ?? (settings.entrypoint === undefined ? (base.command ?? base.executables.slice(0, 1)) : []);
  const setOf = (names: readonly string[]): object | undefined =>
    names.length === 0 ? undefined : Object.fromEntries(names.toSorted().map((name) => [name, {}]));
  return {
    User: settings.user || (base.userName ?? (base.user?.uid ? String(base.user.uid) : '')),
    ExposedPorts: setOf([...(base.ports ?? []).map((port) => `${port}/tcp`), ...settings.ports]),
    Env: [...variablesOf(recipe, base)].map(([name, value]) => `${name}=${value}`),
    Entrypoint: entrypoint.length === 0 ? null : entrypoint,
    Cmd: cmd.length === 0 ? null : cmd,
    Volumes: setOf([...(base.volumes ?? []), ...settings.volumes]),
    WorkingDir: settings.workingDir || (base.workingDir ?? ''),
    Labels: settings.labels.length === 0 ? null : Object.fromEntries(settings.labels.map(splitVariable)),
  };
}
