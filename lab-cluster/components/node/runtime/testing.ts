// The configuration of a container for tests: nothing but an image, and what a test adds.
import type { ContainerConfig } from './cri.ts';

export function plainConfig(image: string, more: Partial<ContainerConfig> = {}): ContainerConfig {
  return {
    name: 'c',
    attempt: 0,
    image,
    command: [],
    args: [],
    env: [],
    cpuShares: 2,
    ports: [],
    mounts: [],
    runsToEnd: false,
    tty: false,
    stdin: false,
    stdinOnce: false,
    ...more,
  };
}
