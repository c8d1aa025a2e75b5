// Looks up the image of a container, for the rules that say what is assumed about it.
import { manualReference } from '../../../base/text/manual-reference.ts';
import type { Container } from '../../../api/core/pod/spec/container.ts';
import type { ImageDefinition } from '../../../components/node/images/image-definition.ts';
import type { Surroundings } from '../surroundings.ts';

export const DESCRIBE_IMAGE = `Describe the image in an image file: .kubelab/images/NAME.yaml in VS Code, or --images DIR for the command. See ${manualReference('use/images')}`;

/** Undefined if the image cannot be pulled. */
export function definitionOf({ image = '' }: Container, { images }: Surroundings): ImageDefinition | undefined {
  const found = images.find(image);
  return found === undefined || 'missing' in found ? undefined : found.definition;
}
