// Describes an image that has no image file: a server on the ports that the pod declares.
import type { Timing } from '../../../base/sim/timing.ts';
import type { ImageDefinition } from './image-definition.ts';

const PAGE = '{image} in pod {pod}: kubelab simulates this image and does not know its pages.\n{services}';

/** Where most web frameworks listen. */
export const USUAL_PORTS: readonly number[] = [80, 3000, 5000, 8000, 8080];

export function unlistedImage(repository: string): ImageDefinition {
  return {
    repository,
    aliases: [],
    isUnlisted: true,
    extraPullMs: 0,
    tlsPorts: [],
    protocol: 'http',
    page: PAGE,
    routes: [],
    configuredBy: [],
    startMs: 150 + (hashOf(repository) % 600),
    memoryBytes: 0,
    requestMs: 0,
    writes: [],
    logs: [{ afterMs: 1, line: '(simulated) {image} has started' }],
    stop: { afterMs: 100, code: 0 },
    executables: [],
    tools: [],
    accounts: [],
    processes: [],
    contents: 'any',
    args: 'options',
    interactive: false,
    files: {},
    env: {},
  };
}

/** Stands for a program that the image has, and that its file does not describe. */
export function unknownProgramIn({ repository, timing }: ImageDefinition): ImageDefinition {
  return withTiming(unlistedImage(repository), timing);
}

/** Other caches have definitions as their keys, so clusters with the same timing share them. */
const timed = new WeakMap<Timing, WeakMap<ImageDefinition, ImageDefinition>>();

/** An image file keeps the times of its own program. */
export function withTiming(image: ImageDefinition, timing: Timing | undefined): ImageDefinition {
  if (timing === undefined) return image;
  if (image.isUnlisted === true)
    return { ...image, timing, startMs: timing.startMs, stop: { afterMs: timing.stopMs, code: 0 } };
  const known = timed.get(timing) ?? new WeakMap<ImageDefinition, ImageDefinition>();
  const copy = known.get(image) ?? { ...image, timing };
  timed.set(timing, known.set(image, copy));
  return copy;
}

/** Bytes, computed from the name: 15 to 240 MB for most images, 5 to 40 MB for those with a small base system. */
export function sizeFromName(repository: string, tag: string): number {
  const fraction = (hashOf(`${repository}:${tag}`) % 10_000) / 10_000;
  const isSmall = /alpine|slim|distroless|scratch|static/.test(`${repository}:${tag}`);
  const megabytes = isSmall ? 5 * 8 ** fraction : 15 * 16 ** fraction;
  return Math.round(megabytes * 1_000_000);
}

/** FNV-1a. */
function hashOf(text: string): number {
  let hash = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return hash >>> 0;
}
