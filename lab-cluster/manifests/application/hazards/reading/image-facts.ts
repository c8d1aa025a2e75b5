// Tells what is known about the image of a container.
import type { Container } from '../../../../api/core/pod/spec/container.ts';
import type { ImageDefinition } from '../../../../components/node/images/image-definition.ts';
import type { Surroundings } from '../../surroundings.ts';

export interface ImageFacts {
  /** Without Docker Hub's prefix and the tag: `nginx`, `bitnami/redis`, `quay.io/keycloak/keycloak`. */
  readonly name: string;
  readonly tag: string;
  /** Undefined if the image has no image file. */
  readonly definition: ImageDefinition | undefined;
  /** Also for a placeholder, whose file can state a few facts. */
  readonly traits: ImageDefinition | undefined;
}

export function imageOf({ image = '' }: Container, { images }: Surroundings): ImageFacts {
  const found = images.find(image);
  if (found === undefined) return { name: '', tag: '', definition: undefined, traits: undefined };
  const definition =
    'missing' in found || found.definition.isUnlisted === true || found.definition.built !== undefined
      ? undefined
      : found.definition;
  const traits = 'missing' in found ? undefined : found.definition;
  return { name: found.repository.replace(/^docker\.io\/(?:library\/)?/, ''), tag: found.tag, definition, traits };
}

/** The image of a distribution, such as busybox or ubuntu. It has no entry point, and starts a shell by default. */
export function isBaseSystem({ definition }: ImageFacts): boolean {
  return (
    definition?.args === 'command' &&
    definition.command?.length === 1 &&
    /^(?:ba)?sh$/.test(definition.command[0] ?? '')
  );
}

/**
 * The ports of a known image that the container runs without any change. Undefined if something may have moved them.
 */
export function fixedPortsOf(container: Container, around: Surroundings): readonly number[] | undefined {
  const { definition } = imageOf(container, around);
  const { command, args, envFrom, env = [], volumeMounts = [] } = container;
  if (definition === undefined || command !== undefined || args !== undefined || envFrom !== undefined)
    return undefined;
  const isConfigured = (setting: string): boolean =>
    volumeMounts.some(({ mountPath }) => mountPath.startsWith(setting) || setting.startsWith(mountPath));
  const isMoved = env.some(
    ({ name }) => /PORT|ADDR|LISTEN|BIND|FLAGS|OPTS|ARGS|CONF/i.test(name) || definition.portFrom?.includes(name),
  );
  return isMoved || definition.configuredBy.some(isConfigured) ? undefined : definition.ports;
}
