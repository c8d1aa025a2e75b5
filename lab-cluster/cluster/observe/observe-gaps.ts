// Reads where the containers of a pod have met a gap of the simulation, or pass a check only by assumption.
import type { Pod } from '../../api/core/pod/types.ts';
import type { Kernel } from '../../base/sim/kernel.ts';
import type { ImageDefinition } from '../../components/node/images/image-definition.ts';
import { containerTable } from '../../components/node/runtime/container-table.ts';
import { toText } from '../../unix/bytes.ts';
import { locate, statusesOf } from './observe-containers.ts';

export type ContainerGap =
  | {
      readonly type: 'placeholder' | 'undescribed-tag' | 'assumed-user' | 'read-only-root' | 'idle-scheduler';
      readonly image: string;
    }
  /** `text`: what a simulated program lacks. */
  | { readonly type: 'feature'; readonly image: string; readonly text: string }
  /** `paths`: where the pod mounts a configuration that the real program would read. */
  | { readonly type: 'unread-files'; readonly image: string; readonly paths: readonly string[] };

export function* gapsOf(kernel: Kernel, pod: Pod): Generator<ContainerGap> {
  for (const { containerID } of statusesOf(pod)) {
    const found = locate(kernel, pod, containerID);
    if (found === undefined) continue;
    const { id, config, definition, program, argv, isProcess, gaps } = found.record;
    const { image } = config;
    const facts = containerTable(found.machine).logs.get(id)?.unsimulated ?? [];
    const isPlaceholder = isProcess ? facts.some(({ type }) => type === 'placeholder') : program.isPlaceholder === true;
    const isScheduler = argv[0]?.split('/').at(-1) === 'kube-scheduler';
    if (isPlaceholder && !isScheduler && definition.operator === undefined) yield { type: 'placeholder', image };
    else if (gaps.some(({ type }) => type === 'undescribed-tag')) yield { type: 'undescribed-tag', image };
    if (config.assumedUid !== undefined) yield { type: 'assumed-user', image };
    if (config.isRootReadOnly === true && isPlaceholder && definition.operator === undefined)
      yield { type: 'read-only-root', image };
    if (isPlaceholder && isScheduler) yield { type: 'idle-scheduler', image };
    const lacking = facts.find((fact) => fact.type === 'feature');
    if (lacking !== undefined) yield { type: 'feature', image, text: toText(lacking.text) };
    const unread = gaps.find((gap) => gap.type === 'unread-files');
    if (unread !== undefined && !isPlaceholder && readsNoFiles(definition)) yield { ...unread, image };
  }
}

/** Such an image only opens ports and prints lines. A server or a script may read a part of its configuration. */
function readsNoFiles({ server, component, operator, entrypoint, built, routes }: ImageDefinition): boolean {
  return (server ?? component ?? operator ?? entrypoint ?? built) === undefined && routes.length === 0;
}
