// Builds the stages of a Dockerfile that its target needs, step by step, with a cache of earlier steps.
// Models BuildKit's frontend/dockerfile/dockerfile2llb.
import type { Task } from '../../../base/sim/sim.ts';
import { finished } from '../../../base/sim/task.ts';
import {
  type BuiltImage,
  type ImageRecipe,
  layerBytes,
  MAX_IMAGE_BYTES,
  MAX_LAYERS,
  SCRATCH,
  type Unknowns,
} from '../../../components/node/images/built/built-image.ts';
import { digestOfBytes, layerOf } from '../../../components/node/images/built/image-documents.ts';
import { makeFolders } from '../../../components/node/make-folders.ts';
import { imageFiles } from '../../../components/node/runtime/image-files.ts';
import { unpackEntries } from '../../../components/node/runtime/image-layers.ts';
import { toBytes } from '../../../unix/bytes.ts';
import { Volume } from '../../../unix/files/volume.ts';
import type { MountRequest } from '../../../unix/system/mount-table.ts';
import { type Call, hasFlag, warn } from '../command.ts';
import { DAEMON, EngineError, nowMs } from '../engine.ts';
import { plainRecipe, variablesOf, withDigests } from '../image-configuration.ts';
import { fetchImage, referenceOf } from '../remote-images.ts';
import { copyStep, type Source, sourceOfStage, tooLarge } from './copy-step.ts';
import { BuildError, type Dockerfile, type Instruction } from './dockerfile.ts';
import type { Progress } from './progress.ts';
import { mountOf, mountOptions, placesOfCommand, runStep } from './run-step.ts';
import { type GivenArguments, settingsStep, WITHOUT_EFFECT, withArguments } from './settings-step.ts';
import { accountOf, changedEntries, filesOfStage, folderOfStage, type Stage, type StepResult } from './stage.ts';
import { expandWord, type Scope } from './words.ts';
import { cleanPath } from '../../../components/node/images/conditions/start-paths.ts';

export interface BuildOrder {
  readonly call: Call;
  readonly file: Dockerfile;
  readonly context: Source;
  /** The values of --build-arg. */
  readonly args: ReadonlyMap<string, string>;
  readonly progress: Progress;
  readonly leniency?: Leniency;
}

/**
 * A step that fails, or a base that is not found, is assumed. `assume-commands` also assumes each RUN without trying
 * it.
 */
export type Leniency = 'assume-failures' | 'assume-commands';

const PLATFORM = { PLATFORM: 'linux/amd64', OS: 'linux', ARCH: 'amd64', VARIANT: '' };
const NOTHING_UNKNOWN: Unknowns = { steps: [], places: [] };
const UNKNOWN_BASE = 'localhost/unknown:latest';
const MAX_CACHED_STEPS = 300;
const MAX_CACHED_BYTES = 4 * MAX_IMAGE_BYTES;

export class Builder {
  readonly #order: BuildOrder;
  readonly #given: GivenArguments;
  /** By index. Undefined while the stage is being built. */
  readonly #stages = new Map<number, Stage | undefined>();

  constructor(order: BuildOrder) {
    this.#order = order;
    const { file, args: ofCommand } = order;
    let globals: ReadonlyMap<string, string> = new Map(
      ['BUILD', 'TARGET'].flatMap((side) =>
        Object.entries(PLATFORM).map(([name, value]) => [side + name, value] as const),
      ),
    );
    for (const at of file.globals)
      globals = withArguments(globals, at, { escape: file.escape, variables: globals }, { ofCommand, globals });
    this.#given = { ofCommand, globals };
  }

  *build(index: number): Task<Stage> {
    const { file, progress } = this.#order;
    const [source, known] = [file.stages[index], this.#stages.get(index)];
    if (known !== undefined) return known;
    if (source === undefined || this.#stages.has(index))
      throw new BuildError(`circular dependency detected on stage: ${source?.name ?? index}`);
    this.#stages.set(index, undefined);
    let at = source.from;
    try {
      const scope = { escape: file.escape, variables: this.#given.globals };
      for (const step of source.steps) {
        at = step;
        for (const name of this.#sourceNames(step, scope))
          if (this.#indexOf(name) >= 0) yield* this.build(this.#indexOf(name));
      }
      at = source.from;
      let stage = yield* this.#begin(index, at, expandWord(source.base, scope), scope);
      for (const step of source.steps) {
        at = step;
        yield* progress.begin(file, index, step, step.source);
        stage = yield* this.#order.leniency === undefined ? this.#step(stage, step) : this.#lenientStep(stage, step);
      }
      this.#stages.set(index, stage);
      return stage;
    } catch (error) {
      if (error instanceof BuildError) error.at ??= at;
      throw error;
    }
  }

  #sourceNames(at: Instruction, scope: Scope): readonly string[] {
    return [
      ...at.flags.filter(([name]) => name === 'from').map(([, value]) => value),
      ...mountOptions(at, scope).flatMap((options) => options.get('from') ?? []),
    ];
  }

  #indexOf(name: string): number {
    const { stages } = this.#order.file;
    return /^\d+$/.test(name) && Number(name) < stages.length
      ? Number(name)
      : stages.findLastIndex((stage) => stage.name === name.toLowerCase());
  }

  *#begin(index: number, at: Instruction, name: string, scope: Scope): Task<Stage> {
    const { call, file, progress, leniency } = this.#order;
    if (name === '' && leniency === undefined)
      throw new BuildError(`base name (${file.stages[index]?.base}) should not be blank`);
    const platform = expandWord(at.flags[0]?.[1] ?? PLATFORM.PLATFORM, scope);
    if (platform !== PLATFORM.PLATFORM && leniency === undefined)
      throw new BuildError(`kubelab simulates only the platform ${PLATFORM.PLATFORM}, not ${platform}`);
    const earlier = file.stages.slice(0, index).findLastIndex((stage) => stage.name === name.toLowerCase());
    const parent = earlier < 0 ? undefined : yield* this.build(earlier);
    yield* progress.begin(
      file,
      index,
      at,
      `FROM ${parent !== undefined || name === SCRATCH ? name : (call.store.find(name)?.name ?? this.#image(name).name)}`,
    );
    const stage = parent === undefined ? this.#stageOfImage(name, at) : { ...parent, hasOwnCmd: false };
    if (parent === undefined && stage.base.isUnlisted === true)
      yield* this.#note(
        `the image ${name} is unknown. It is assumed to exist, with the files and programs that this build needs`,
      );
    yield* progress.end({ key: stage.key, isCached: false });
    return stage;
  }

  #image(name: string): { readonly image: BuiltImage; readonly name: string } {
    const { call } = this.#order;
    let full = name;
    try {
      const stored = hasFlag(call, 'pull') ? undefined : call.store.find(name);
      if (stored !== undefined) return { image: stored.image, name };
      const reference = referenceOf(name);
      ({ full } = reference);
      return { image: fetchImage(call, reference), name: full };
    } catch (error) {
      if (!(error instanceof EngineError)) throw error;
      if (this.#order.leniency !== undefined)
        return { image: withDigests(plainRecipe(this.#similarBase(name)), call.catalogue), name };
      const why = error.message.replace(DAEMON, '').replace(/^manifest for .*/, `${full}: not found`);
      throw new BuildError(`${name}: failed to resolve source metadata for ${full}: ${why}`, {
        podman: error.texts.podman.replace(/^Error: /, ''),
      });
    }
  }

  /** For a base with a tag that is unknown, or that an argument without a value has emptied. */
  #similarBase(name: string): string {
    const found = this.#order.call.catalogue.find(name.replace(/:[^/]*$/, name.includes('alpine') ? ':alpine' : ''));
    return found === undefined || 'missing' in found ? UNKNOWN_BASE : found.full;
  }

  #stageOfImage(name: string, at: Instruction): Stage {
    const { catalogue } = this.#order.call;
    const {
      id,
      digest: _,
      ...plain
    } = name === SCRATCH ? { ...plainRecipe(SCRATCH), id: SCRATCH, digest: '' } : this.#image(name).image;
    const base = catalogue.baseNamed(plain.base).definition;
    const { steps, places } = plain.unknowns;
    const isNew = base.isUnlisted === true && plain.history.length === 0;
    const recipe = {
      ...plain,
      unknowns: { steps: isNew ? [`the files of ${name} (line ${at.line})`] : steps, places },
    };
    const volume = imageFiles(catalogue.describeRecipe(recipe).definition);
    const stage = { recipe, base, volume, args: new Map(), shell: ['/bin/sh', '-c'], hasOwnCmd: false, key: id };
    return this.#order.leniency !== undefined && base.repository === 'docker.io/library/nginx'
      ? withFoldersOfNginx(stage)
      : stage;
  }

  *#source(name: string | undefined, at: Instruction): Task<Source> {
    if (name === undefined) return this.#order.context;
    if (name.includes('$'))
      throw new BuildError(
        'variable expansion is not supported for --from, define a new stage with FROM using ARG from global scope as a workaround',
      );
    return sourceOfStage(
      this.#indexOf(name) < 0 ? this.#stageOfImage(name, at) : yield* this.build(this.#indexOf(name)),
    );
  }

  *#lenientStep(stage: Stage, at: Instruction): Task<Stage> {
    const isRun = at.keyword === 'RUN';
    try {
      if (!isRun || this.#order.leniency === 'assume-failures') return yield* this.#step(stage, at);
    } catch (error) {
      if (!(error instanceof BuildError)) throw error;
    }
    const last = (at.list ?? at.text.split(/\s+/)).at(-1) ?? '';
    const target = cleanPath(last.startsWith('/') ? last : `${folderOfStage(stage)}/${last}`);
    const places = isRun ? placesOfCommand(stage, at.text) : /^(?:COPY|ADD)$/.test(at.keyword) ? [target] : [];
    const unknowns = { steps: [`${at.keyword} (line ${at.line})`], places, ...(isRun && { hasFailed: true as const }) };
    return withLayer(stage, { layer: layerOf([]), unknowns });
  }

  *#step(before: Stage, at: Instruction): Task<Stage> {
    const { call, file, progress } = this.#order;
    const scope = {
      escape: file.escape,
      variables: new Map([...before.args, ...variablesOf(before.recipe, before.base)]),
    };
    const stage = settingsStep(before, at, scope, this.#given);
    const { inputs, run } = yield* this.#plan(stage, at, scope);
    const key = digestOfBytes(
      toBytes(JSON.stringify([stage.key, at.source, at.heredocs, stage.recipe.settings, inputs])),
    );
    const kept = hasFlag(call, 'no-cache') ? undefined : call.cache.get(key);
    // What a RUN has assumed names its line, which may have changed.
    const cached =
      at.keyword === 'RUN' && kept?.result?.unknowns.steps.some((step) => !step.endsWith(`(line ${at.line})`))
        ? undefined
        : kept;
    const done = cached ?? { result: run && (yield* run()), createdMs: nowMs(call) };
    this.#keep(key, done);
    const note =
      WITHOUT_EFFECT.get(at.keyword) ??
      (at.flags.some(([name]) => /^(?:network|security)$/.test(name))
        ? '--network and --security have no effect here'
        : undefined);
    if (note !== undefined) yield* this.#note(note);
    for (const step of done.result?.unknowns.steps ?? [])
      if (step.endsWith(`(line ${at.line})`)) yield* this.#note(`not simulated, and assumed to succeed: ${step}`);
    yield* progress.end({ key, isCached: cached !== undefined });
    const sizeBytes = done.result?.layer.entries.reduce((sum, { content }) => sum + content.length, 0);
    const history = [
      ...stage.recipe.history,
      { instruction: at.source, createdMs: done.createdMs, ...(sizeBytes !== undefined && { sizeBytes }) },
    ];
    const after = { ...stage, key, recipe: { ...stage.recipe, history } };
    return done.result === undefined ? after : withLayer(after, done.result);
  }

  /**
   * `inputs`: what the result depends on besides the stage and the instruction. Without `run`, the step changes no
   * files.
   */
  *#plan(
    stage: Stage,
    at: Instruction,
    scope: Scope,
  ): Task<{ readonly inputs: unknown; readonly run?: () => Task<StepResult> }> {
    const { call, progress } = this.#order;
    const volume = new Volume({ base: stage.volume, maxBytes: 2 * MAX_IMAGE_BYTES });
    const resultOf = (unknowns: StepResult['unknowns']): StepResult => ({
      layer: layerOf(changedEntries(stage.volume, volume)),
      unknowns,
    });
    if (at.keyword === 'RUN') {
      const mounts: MountRequest[] = [];
      for (const options of mountOptions(at, scope))
        mounts.push(...mountOf(options, stage, yield* this.#source(options.get('from'), at)));
      const mounted = mounts.map((mount) => layerOf(changedEntries(new Volume(), mount.volume)).digest);
      const order = { call, at, stage, scope, mounts, print: (bytes: string) => progress.output(bytes) };
      return {
        inputs: [[...stage.args], stage.shell, mounted],
        *run() {
          return resultOf(yield* runStep(order, volume));
        },
      };
    }
    if (at.keyword === 'WORKDIR') makeWorkingFolder(stage, volume);
    else if (at.keyword !== 'COPY' && at.keyword !== 'ADD') return { inputs: undefined };
    const source = yield* this.#source(at.flags.find(([name]) => name === 'from')?.[1], at);
    const result = resultOf(
      at.keyword === 'WORKDIR'
        ? NOTHING_UNKNOWN
        : yield* copyStep({ tool: call.tool, at, stage, scope, source }, volume),
    );
    yield* call.process.work(result.layer.archiveBytes >> 10);
    return { inputs: [result.layer.digest, result.unknowns], run: () => finished(result) };
  }

  #keep(key: string, done: NonNullable<ReturnType<Call['cache']['get']>>): void {
    const { cache } = this.#order.call;
    cache.delete(key);
    cache.set(key, done);
    const bytes = (): number =>
      layerBytes({ layers: [...cache.values()].flatMap(({ result }) => result?.layer ?? []) });
    for (const oldest of cache.keys()) {
      if (cache.size <= MAX_CACHED_STEPS && bytes() <= MAX_CACHED_BYTES) return;
      cache.delete(oldest);
    }
  }

  #note(text: string): Task<void> {
    return warn(this.#order.call, `kubelab: ${text}`);
  }
}

/** The simulated image lacks these folders, which many Dockerfiles give to another user. */
function withFoldersOfNginx(stage: Stage): Stage {
  const volume = new Volume({ base: stage.volume });
  for (const folder of ['/var/cache/nginx', '/var/log/nginx', '/docker-entrypoint.d'])
    makeFolders(filesOfStage({ volume }), folder);
  return withLayer(stage, { layer: layerOf(changedEntries(stage.volume, volume)), unknowns: NOTHING_UNKNOWN });
}

/** BuildKit gives a new folder to the user of the stage. */
function makeWorkingFolder(stage: Stage, volume: Volume): void {
  const [files, path] = [filesOfStage({ volume }), toBytes(folderOfStage(stage))];
  if (files.list(path).ok) return;
  makeFolders(files, path);
  if (!files.list(path).ok) throw new BuildError(`mkdir ${folderOfStage(stage)}: not a directory`);
  const { user } = stage.recipe.settings;
  files.changeOwner(path, (user === '' ? undefined : accountOf(stage, user)) ?? {});
}

function withLayer(stage: Stage, { layer, unknowns }: StepResult): Stage {
  const both = (name: 'steps' | 'places'): readonly string[] => [
    ...new Set([...stage.recipe.unknowns[name], ...unknowns[name]]),
  ];
  const recipe: ImageRecipe = {
    ...stage.recipe,
    layers: [...stage.recipe.layers, layer],
    unknowns: { steps: both('steps'), places: both('places') },
  };
  if (layerBytes(recipe) > MAX_IMAGE_BYTES) throw tooLarge();
  if (recipe.layers.length > MAX_LAYERS) throw new BuildError('max depth exceeded');
  const volume = new Volume({ base: stage.volume });
  unpackEntries(volume, layer.entries);
  return { ...stage, recipe, volume: volume.freeze(), ...(unknowns.hasFailed && { hasFailedCommand: true }) };
}
