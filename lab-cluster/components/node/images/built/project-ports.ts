// The one rule by which the checks and the container runtime hold the ports of a pod against those of a Dockerfile.
import type { ProjectImage } from '../image-definition.ts';

/** One port that fits is enough, because Dockerfiles often leave out further ones, such as that for metrics. */
export function agreesWithPorts(
  { ports, otherPorts }: ProjectImage,
  declared: readonly number[],
  isInSettings: (port: number) => boolean,
): boolean {
  return (
    ports.length === 0 ||
    declared.some((port) => ports.includes(port) || otherPorts.includes(port) || isInSettings(port))
  );
}
