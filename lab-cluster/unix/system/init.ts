// The first process of a system whose other processes come and go, such as the shells of a user.
import type { ContainerSystem } from './container-system.ts';

/** It waits without a timer, so it costs no events. It needs the program `cat`. */
export function startInit(system: ContainerSystem): void {
  const started = system.launch({ argv: ['cat'], descriptors: new Map([[0, system.createPipe().reader]]) });
  if (!started.ok) return;
  started.value.title = '/sbin/init';
  started.value.reapsOrphans = true;
}
