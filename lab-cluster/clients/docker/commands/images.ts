// The commands that list, name, show and remove the images on the computer.
import type { Task } from '../../../base/sim/sim.ts';
import { type BuiltImage, SCRATCH } from '../../../components/node/images/built/built-image.ts';
import { allLayers } from '../../../components/node/images/built/image-documents.ts';
import { toBytes } from '../../../unix/bytes.ts';
import { BUILT_AT_S } from '../../../unix/files/base-image.ts';
import { compilePattern, matches } from '../../../unix/shell/expand/pattern.ts';
import { type Call, type DockerCommand, flagValue, forOperands, hasFlag, say } from '../command.ts';
import { DAEMON, digits, EngineError } from '../engine.ts';
import { createdMs, runSettings } from '../image-configuration.ts';
import { printRows, printValues } from '../formats.ts';
import { ageOf, printTable, shortened, sizeOf } from '../tables.ts';
import { localNames } from './build.ts';

const NONE = '<none>';

export const images: DockerCommand = {
  names: ['images', 'image ls', 'image list'],
  summary: 'List the images on the computer',
  operands: '[REPOSITORY[:TAG]]',
  flags: ['q|quiet', 'a|all', 'no-trunc', 'format='],
  run(call) {
    const { store, operands } = call;
    const pattern = operands[0] === undefined ? undefined : compilePattern(toBytes(operands[0]));
    const rows = store.images
      .toSorted((a, b) => createdMs(b) - createdMs(a))
      .flatMap((image) => {
        const names = store.namesOf(image).map((name) => store.shown(name));
        return (names.length === 0 ? [`${NONE}:${NONE}`] : names.toSorted()).map((name) => {
          const [, Repository = '', Tag = NONE] = /^([^@]*?)(?::([^:/@]+)|@.*)$/.exec(name) ?? [];
          const ID = hasFlag(call, 'no-trunc') ? image.id : digits(image.id, 12);
          return {
            Repository,
            Tag,
            ID,
            CreatedSince: `${ageOf(call, createdMs(image))} ago`,
            Size: sizeOf(call, call.catalogue.describe(image).sizeBytes),
          };
        });
      })
      .filter(({ Repository, Tag }) => {
        const names = [Repository, Repository.replace(/^(?:localhost|docker\.io(?:\/library)?)\//, '')];
        return (
          pattern === undefined || names.some((name) => matches(pattern, name) || matches(pattern, `${name}:${Tag}`))
        );
      });
    return printRows(
      call,
      { Repository: 'REPOSITORY', Tag: 'TAG', ID: 'IMAGE ID', CreatedSince: 'CREATED', Size: 'SIZE' },
      rows,
    );
  },
};

export const tag: DockerCommand = {
  names: ['tag', 'image tag'],
  summary: 'Give an image another name',
  operands: 'SOURCE_IMAGE[:TAG] TARGET_IMAGE[:TAG]',
  flags: [],
  *run(call) {
    const [source = '', target = ''] = call.operands;
    const { full } = call.store.newName(target);
    call.store.put(call.store.get(source).image, [full]);
    call.host.onNamed(localNames(call, [target]));
    return 0;
  },
};

export const rmi: DockerCommand = {
  names: ['rmi', 'image rm', 'image remove'],
  summary: 'Remove images from the computer',
  operands: 'IMAGE [IMAGE...]',
  flags: ['f|force', 'podman:a|all'],
  all: ({ store }) =>
    store.images.flatMap((image) => (store.namesOf(image).length > 0 ? store.namesOf(image) : [digits(image.id)])),
  run: (call) => forOperands(call, (word) => removeImage(call, word), 1),
};

function* removeImage(call: Call, word: string): Task<void> {
  const { store, containers } = call;
  const { image, name } = store.get(word);
  const [all, id] = [store.namesOf(image), digits(image.id, 12)];
  const names = name === undefined ? all : [name];
  const user =
    names.length === all.length ? containers.all.find((container) => container.image.id === image.id) : undefined;
  if (!hasFlag(call, 'force')) {
    if (names.length > 1)
      throw new EngineError(
        `${DAEMON}conflict: unable to delete ${id} (must be forced) - image is referenced in multiple repositories`,
        `unable to delete image "${digits(image.id)}" by ID with more than one tag: please force removal`,
      );
    if (user !== undefined)
      throw new EngineError(
        `${DAEMON}conflict: unable to remove repository reference "${word}" (must force) - container ${digits(user.id, 12)} is using its referenced image ${id}`,
        `image used by ${user.id}: image is in use by a container: consider listing external containers and force-removing image`,
      );
  }
  for (const each of names) store.untag(each);
  if (names.length === all.length) store.remove(image);
  const deleted =
    names.length === all.length ? [`Deleted: ${call.tool === 'docker' ? image.id : digits(image.id)}`] : [];
  yield* say(call, ...names.map((each) => `Untagged: ${store.shown(each)}`), ...deleted);
}

export const inspect: DockerCommand = {
  names: ['inspect', 'image inspect'],
  summary: 'Show the settings and layers of images',
  operands: 'IMAGE [IMAGE...]',
  flags: ['f|format='],
  run(call) {
    const { store, containers, operands } = call;
    if (operands.some((word) => store.find(word) === undefined && containers.find(word) !== undefined))
      throw new EngineError(`kubelab simulates "${call.tool} inspect" only for images, not for containers`);
    const facts = operands.map((word) => factsOf(call, store.get(word).image));
    const format = flagValue(call, 'format');
    return format === undefined
      ? say(call, JSON.stringify(facts, undefined, call.tool === 'docker' ? 4 : 5))
      : printValues(call, format, facts);
  },
};

function factsOf({ tool, store, catalogue }: Call, image: BuiltImage): Readonly<Record<string, unknown>> {
  const names = store.namesOf(image);
  const pushed = names.flatMap((name) => {
    const found = catalogue.findInRegistry(name);
    return found !== undefined &&
      'definition' in found &&
      (found.image?.id === image.id || (image.base === name && image.history.length === 0))
      ? [found.repository]
      : [];
  });
  return {
    Id: tool === 'docker' ? image.id : digits(image.id),
    RepoTags: names.map((name) => store.shown(name)),
    RepoDigests: [...new Set(pushed)].map((repository) => `${store.shown(repository)}@${image.digest}`),
    Created: new Date(createdMs(image)).toISOString(),
    Config: runSettings(image, catalogue.baseNamed(image.base).definition),
    Architecture: 'amd64',
    Os: 'linux',
    Size: catalogue.describe(image).sizeBytes,
    RootFS: { Type: 'layers', Layers: allLayers(image).map(({ digest }) => digest) },
  };
}

export const history: DockerCommand = {
  names: ['history', 'image history'],
  summary: 'Show the instructions that made an image',
  operands: 'IMAGE',
  flags: ['no-trunc'],
  run(call) {
    const { image } = call.store.get(call.operands[0] ?? '');
    const base = {
      instruction: `FROM ${image.base}`,
      createdMs: BUILT_AT_S * 1000,
      sizeBytes: call.catalogue.baseNamed(image.base).sizeBytes,
    };
    const rows = [...(image.base === SCRATCH ? [] : [base]), ...image.history]
      .toReversed()
      .map((entry, at) => [
        at === 0 ? digits(image.id, 12) : '<missing>',
        `${ageOf(call, entry.createdMs)} ago`,
        hasFlag(call, 'no-trunc') ? entry.instruction : shortened(call, entry.instruction, 45),
        sizeOf(call, entry.sizeBytes ?? 0),
        entry === base ? 'all layers of the simulated base' : '',
      ]);
    return printTable(call, [
      [call.tool === 'docker' ? 'IMAGE' : 'ID', 'CREATED', 'CREATED BY', 'SIZE', 'COMMENT'],
      ...rows,
    ]);
  },
};
