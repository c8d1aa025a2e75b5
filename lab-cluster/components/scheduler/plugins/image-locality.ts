// Prefers nodes that already have the pod's images. Large images, and images that many nodes have, count more.
// Models pkg/scheduler/framework/plugins/imagelocality.
import { definePlugin, MAX_SCORE, SKIP } from '../framework.ts';

const MIN_BYTES = 23 * 1024 * 1024;
const MAX_BYTES_PER_CONTAINER = 1000 * 1024 * 1024;

interface ImageState {
  readonly images: readonly string[];
  readonly containers: number;
  readonly shares: ReadonlyMap<string, number>;
}

export const imageLocality = definePlugin<undefined, ImageState>({
  name: 'ImageLocality',
  weight: 1,
  retriedAfter: [],
  beforeScore({ pod, snapshot }) {
    const containers = [...(pod.pod.spec.initContainers ?? []), ...pod.pod.spec.containers];
    const shares = new Map<string, number>();
    for (const { image = '' } of containers) {
      const name = withTag(image);
      const nodes = snapshot.imageNodes.get(name) ?? 0;
      if (nodes > 0) shares.set(name, nodes / snapshot.size);
    }
    if (shares.size === 0) return SKIP;
    return { state: { images: [...shares.keys()], containers: containers.length, shares } };
  },
  score({ images, containers, shares }, node) {
    let bytes = 0;
    for (const image of images) bytes += Math.floor((node.images.get(image) ?? 0) * (shares.get(image) ?? 0));
    const most = MAX_BYTES_PER_CONTAINER * containers;
    const bounded = Math.min(Math.max(bytes, MIN_BYTES), most);
    return Math.floor((MAX_SCORE * (bounded - MIN_BYTES)) / (most - MIN_BYTES));
  },
});

/** Adds only a missing tag. Like upstream, it does not find `nginx` under the name `docker.io/library/nginx`. */
function withTag(name: string): string {
  return name.lastIndexOf(':') <= name.lastIndexOf('/') ? `${name}:latest` : name;
}
