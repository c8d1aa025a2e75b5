// The containers of a pod that run side by side: the main ones and the sidecars.
import type { Container } from './spec/container.ts';
import type { Pod } from './types.ts';

export function lastingContainers({ spec: { containers, initContainers } }: Pick<Pod, 'spec'>): readonly Container[] {
  return initContainers === undefined
    ? containers
    : [...containers, ...initContainers.filter(({ restartPolicy }) => restartPolicy === 'Always')];
}
