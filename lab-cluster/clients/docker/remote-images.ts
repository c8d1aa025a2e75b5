// Gets images from registries, with the logins that the user has stored on the computer.
import { imageNameProblem } from '../../api/core/pod/image-reference.ts';
import { isPlainObject } from '../../api/shared/object/plain-object.ts';
import type { BuiltImage } from '../../components/node/images/built/built-image.ts';
import {
  isOnRegistry,
  loginsIn,
  parsed,
  type RegistryLogin,
} from '../../components/node/images/built/image-registry.ts';
import { type ImageReference, parseImageReference } from '../../components/node/images/image-reference.ts';
import { crio } from '../../components/node/runtime/products/cri-o.ts';
import { docker } from '../../components/node/runtime/products/docker.ts';
import { toText } from '../../unix/bytes.ts';
import type { Bytes } from '../../unix/program.ts';
import type { Call } from './command.ts';
import { EngineError } from './engine.ts';
import { plainRecipe, withDigests } from './image-configuration.ts';

export function referenceOf(word: string): ImageReference {
  const reference = parseImageReference(word);
  if (reference === undefined) throw new EngineError(imageNameProblem(word));
  return reference;
}

export function fetchImage(call: Call, reference: ImageReference): BuiltImage {
  const { catalogue } = call;
  const found = catalogue.findInRegistry(reference.full) ?? { missing: 'tag' };
  const isDescribed = 'definition' in found && found.image === undefined;
  const denied =
    isOnRegistry(reference) && !isDescribed
      ? catalogue.registry.accessProblem(reference, loginsFor(call, reference))
      : undefined;
  if (denied !== undefined) throw pullError(reference, denied === 'forbidden' ? 'repository' : denied);
  if ('missing' in found) throw pullError(reference, found.missing);
  return found.image ?? withDigests(plainRecipe(reference.full), catalogue);
}

/** podman has the same library as CRI-O. */
function pullError(...problem: Parameters<typeof docker.pullError>): EngineError {
  const [, ofPodman = ''] = /pull image err: (.*); artifact err/.exec(crio.pullError(...problem).message) ?? [];
  return new EngineError(docker.pullError(...problem).message, ofPodman);
}

/** podman also reads the file of docker. */
export function loginsFor(call: Call, reference: Pick<ImageReference, 'repository'>): readonly RegistryLogin[] {
  const paths = [loginFileOf(call), loginFileOf({ ...call, tool: 'docker' })];
  return paths.flatMap((path) => loginsIn(readLoginFile(call, path).auths, reference)).slice(0, 1);
}

export function loginFileOf({ tool, process: { environment } }: Call): Bytes {
  const [ofDocker, runtime] = [environment.get('DOCKER_CONFIG'), environment.get('XDG_RUNTIME_DIR')];
  if (tool === 'docker') return `${ofDocker || `${environment.get('HOME') ?? '/root'}/.docker`}/config.json`;
  if (ofDocker) return environment.get('REGISTRY_AUTH_FILE') || `${ofDocker}/config.json`;
  return (
    environment.get('REGISTRY_AUTH_FILE') ||
    (runtime ? `${runtime}/containers/auth.json` : '/run/containers/0/auth.json')
  );
}

export function readLoginFile({ process }: Call, path: Bytes): { readonly auths: Readonly<Record<string, unknown>> } {
  const content = process.files.readFile(path);
  const read = content.ok ? parsed(toText(content.value)) : undefined;
  const file = isPlainObject(read) ? read : {};
  return { ...file, auths: isPlainObject(file['auths']) ? file['auths'] : {} };
}
