// All subresources. A new one needs one file here, one line, and its name in the kinds that have it.
import { approval } from './approval.ts';
import { attach, exec, portForward } from './pod-sessions.ts';
import { binding } from './binding.ts';
import { eviction } from './eviction.ts';
import { ephemeralContainers } from './ephemeral-containers.ts';
import { finalize } from './finalize.ts';
import { log } from './log.ts';
import { proxy } from './proxy.ts';
import { resize } from './resize.ts';
import { scale } from './scale.ts';
import { status } from './status.ts';
import type { Subresource } from './subresource.ts';
import { token } from './token.ts';

const subresources: readonly Subresource[] = [
  approval,
  attach,
  binding,
  ephemeralContainers,
  eviction,
  exec,
  finalize,
  log,
  portForward,
  proxy,
  resize,
  scale,
  status,
  token,
];

const byName = new Map(subresources.map((subresource) => [subresource.name, subresource]));

export function subresourceOf(name: string): Subresource | undefined {
  return byName.get(name);
}
