// `docker build`: reads the context and the Dockerfile, builds the target, and says what the image only assumes.
import type { Task } from '../../../base/sim/sim.ts';
import { isUtf16, shownText } from '../../../base/text/file-text.ts';
import { listed } from '../../../base/text/phrases.ts';
import { type ImageRecipe, splitVariable, type Unknowns } from '../../../components/node/images/built/built-image.ts';
import { toBytes, toText } from '../../../unix/bytes.ts';
import type { Bytes } from '../../../unix/program.ts';
import { readAll } from '../../../unix/read-all.ts';
import { Builder } from '../build/builder.ts';
import type { Source } from '../build/copy-step.ts';
import { BuildError, readDockerfile } from '../build/dockerfile.ts';
import { readIgnoreFile } from '../build/ignore-file.ts';
import { createProgress } from '../build/progress.ts';
import { merged } from '../build/settings-step.ts';
import { accountOf, type Stage } from '../build/stage.ts';
import { placeholderOf } from '../containers/start-plan.ts';
import { type Call, type DockerCommand, flagValue, warn } from '../command.ts';
import { EngineError } from '../engine.ts';
import { withDigests } from '../image-configuration.ts';
import { referenceOf } from '../remote-images.ts';

export const build: DockerCommand = {
  names: ['build', 'image build', 'buildx build', 'builder build'],
  summary: 'Build an image from a Dockerfile',
  operands: 'PATH',
  flags: [
    't|tag=',
    'f|file=',
    'target=',
    'build-arg=',
    'label=',
    'no-cache',
    'pull',
    'q|quiet',
    'platform=',
    'docker:progress=',
    'docker:load',
  ],
  *run(call) {
    const { store, catalogue, flags } = call;
    const names = (flags.get('tag') ?? []).map((word) => store.newName(word).full);
    for (const [flag, only] of [
      ['platform', 'linux/amd64'],
      ['progress', 'plain'],
    ] as const)
      if ((flagValue(call, flag) ?? only) !== only) throw new EngineError(`kubelab simulates only --${flag}=${only}`);
    const root = contextFolder(call);
    const { path, ...read } = yield* readFile(call, root);
    const progress = createProgress(call);
    try {
      const file = readDockerfile(read.text);
      const target = flagValue(call, 'target');
      const index =
        target === undefined
          ? file.stages.length - 1
          : file.stages.findLastIndex(({ name }) => name === target.toLowerCase());
      if (index < 0)
        throw new BuildError(`target stage "${target}" could not be found`, {
          podman: `the target "${target}" was not found in the provided Dockerfile`,
        });
      const args = new Map(givenVariables(call, 'build-arg').map(splitVariable));
      const stage = yield* new Builder({ call, file, context: contextOf(call, root, path), args, progress }).build(
        index,
      );
      const image = withDigests(recipeOf(call, stage), catalogue);
      store.put(image, names);
      call.host.onNamed(localNames(call, flags.get('tag') ?? []));
      yield* progress.finish(image, names);
      yield* warn(call, ...assumptionLines(image.unknowns));
      return 0;
    } catch (error) {
      if (!(error instanceof BuildError)) throw error;
      return yield* progress.fail(error, read);
    }
  },
};

/** The names by which a pod may ask for an image: podman's own, and the one that the user wrote. */
export function localNames({ store }: Call, words: readonly string[]): readonly string[] {
  return words.flatMap((word) => [store.newName(word).full, referenceOf(word).full]);
}

/** The values of a flag such as `-e`. A name alone gets its value from the environment, if that has one. */
export function givenVariables({ flags, process }: Call, flag: string): readonly string[] {
  return (flags.get(flag) ?? []).flatMap((word) => {
    const value = process.environment.get(toBytes(word));
    return word.includes('=') ? [word] : value === undefined ? [] : [`${word}=${toText(value)}`];
  });
}

export function assumptionLines({ steps, program }: Omit<Unknowns, 'places'>): readonly string[] {
  return [
    ...(steps.length === 0
      ? []
      : [`kubelab: this image was built without ${listed(steps, 10)}. That its program works is only assumed.`]),
    ...(program === undefined ? [] : [`kubelab: a placeholder runs instead of ${program}.`]),
  ];
}

function contextFolder({ process, operands: [path = '.'] }: Call): Bytes {
  if (/^(?:-$|\w+:\/\/|git@)/.test(path))
    throw new EngineError('kubelab builds only from a folder, not from a URL or from standard input');
  const folder = process.files.resolve(toBytes(path));
  if (folder.ok && process.files.list(folder.value).ok) return folder.value.replace(/^\/$/, '');
  throw new EngineError(
    `ERROR: failed to build: unable to prepare context: path "${path}" not found`,
    `context must be a directory: "${path}"`,
  );
}

function* readFile(
  call: Call,
  root: Bytes,
): Task<{ readonly name: string; readonly path: Bytes; readonly text: string }> {
  const { tool, process } = call;
  const given = flagValue(call, 'file');
  const input = process.descriptors.get(0);
  if (given === '-')
    return {
      name: 'Dockerfile',
      path: '',
      text: input === undefined ? '' : textOf('Dockerfile', yield* readAll(process, input)),
    };
  const usual = (tool === 'podman' ? ['Containerfile', 'Dockerfile'] : ['Dockerfile', 'dockerfile']).map(
    (name) => `${root}/${name}`,
  );
  for (const path of given === undefined
    ? usual
    : [toBytes(given), ...(tool === 'podman' ? [`${root}/${toBytes(given)}`] : [])]) {
    const content = process.files.readFile(path);
    if (content.ok) return { name: toText(path).replace(/^.*\//, ''), path, text: textOf(path, content.value) };
  }
  throw new EngineError(
    `ERROR: failed to build: failed to solve: failed to read dockerfile: open ${given ?? 'Dockerfile'}: no such file or directory`,
    given === undefined
      ? `no Containerfile or Dockerfile specified or found in context directory, ${toText(root)}: no such file or directory`
      : `stat ${given}: no such file or directory`,
  );
}

function contextOf({ tool, process: { files } }: Call, root: Bytes, dockerfile: Bytes): Source {
  const paths = [
    ...(dockerfile === '' ? [] : [`${dockerfile}.dockerignore`]),
    ...(tool === 'podman' ? [`${root}/.containerignore`] : []),
    `${root}/.dockerignore`,
  ];
  for (const path of paths) {
    const content = files.readFile(path);
    if (content.ok) return { files, root, isIgnored: readIgnoreFile(toBytes(textOf(path, content.value))) };
  }
  return { files, root, isIgnored: () => false };
}

/** Simplified: Docker does not recognise UTF-16. It finds no valid instruction or pattern in such a file. */
function textOf(path: Bytes, content: Bytes): string {
  if (!isUtf16(content)) return shownText(content);
  const message = `${toText(path)}: the file is in UTF-16. Save it as UTF-8`;
  throw new EngineError(`ERROR: failed to build: ${message}`, message);
}

function recipeOf(call: Call, stage: Stage): ImageRecipe {
  const { account: _, ...plain } = stage.recipe;
  const settings = { ...plain.settings, labels: merged(plain.settings.labels, call.flags.get('label') ?? []) };
  const account = settings.user === '' ? undefined : accountOf(stage, settings.user);
  const recipe = { ...plain, settings, ...(account && { account }) };
  const program = placeholderOf(call.catalogue.describeRecipe(recipe).definition);
  return program === undefined ? recipe : { ...recipe, unknowns: { ...recipe.unknowns, program } };
}
