// kubectl cordon, uncordon, drain and taint.
import type { KubeNode, Taint } from '../../../api/core/node/types.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { controllerOf } from '../../../api/shared/object/object.ts';
import { flagOf } from '../command-line.ts';
import { defineCommand, kindNamed } from '../define-command.ts';
import type { Terminal } from '../terminal.ts';

/** How long drain waits before it tries a refused eviction again. */
const RETRY_MS = 5_000;

export const cordonCommand = defineCommand({
  names: ['cordon'],
  run: (terminal, { words }) => words.forEach((name) => setUnschedulable(terminal, name, true)),
});

export const uncordonCommand = defineCommand({
  names: ['uncordon'],
  run: (terminal, { words }) => words.forEach((name) => setUnschedulable(terminal, name, false)),
});

function setUnschedulable(terminal: Terminal, name: string, isWanted: boolean): void {
  const nodes = kindNamed('node');
  const node = terminal.get(nodes, name) as KubeNode | undefined;
  if (node === undefined || (node.spec.unschedulable ?? false) === isWanted) return;
  terminal.patch(terminal.pathOf(nodes, name), { spec: { unschedulable: isWanted ? true : null } }, 'kubectl');
}

export const drainCommand = defineCommand({
  names: ['drain'],
  run(terminal, line) {
    const [name = ''] = line.words;
    setUnschedulable(terminal, name, true);
    const pods = kindNamed('pod');
    const endUs = terminal.cluster.nowUs + Number.parseInt(flagOf(line, 'timeout') ?? '600', 10) * 1_000_000;
    const isEvicted = (pod: Pod): boolean => pod.spec.nodeName === name && controllerOf(pod)?.kind !== 'DaemonSet';
    let left = (terminal.list(pods) as readonly Pod[]).filter(isEvicted);
    while (left.length > 0 && terminal.cluster.nowUs < endUs) {
      left = left.filter(({ metadata }) => evict(terminal, metadata.name) === 429);
      if (left.length > 0) terminal.waitMs(RETRY_MS);
    }
    terminal.waitUntil(() => !(terminal.list(pods) as readonly Pod[]).some(isEvicted), 60);
  },
});

function evict(terminal: Terminal, name: string): number {
  const body = {
    apiVersion: 'policy/v1',
    kind: 'Eviction',
    metadata: { name, namespace: terminal.namespace },
    deleteOptions: {},
  };
  return terminal.send({ method: 'POST', path: terminal.pathOf(kindNamed('pod'), name, 'eviction'), body }).code;
}

/** kubectl changes one node after the other. */
const PATCH_MS = 12;

export const taintCommand = defineCommand({
  names: ['taint'],
  run(terminal, { words }) {
    const nodes = kindNamed('node');
    const isTaint = (word: string): boolean => /[=:]|-$/.test(word);
    for (const name of words.slice(1).filter((word) => !isTaint(word))) {
      const node = terminal.get(nodes, name) as KubeNode | undefined;
      if (node === undefined) continue;
      terminal.waitMs(PATCH_MS);
      const taints = words.filter(isTaint).reduce(withTaint, node.spec.taints ?? []);
      terminal.patch(
        terminal.pathOf(nodes, name),
        { spec: { taints: taints.length === 0 ? null : taints } },
        'kubectl-taint',
      );
    }
  },
});

/** `key=value:Effect` adds a taint, `key-` or `key:Effect-` removes one. */
function withTaint(taints: readonly Taint[], word: string): readonly Taint[] {
  const [, key = '', value, effect] = /^([^=:]+?)(?:=(.*?))?(?::(\w+))?-?$/.exec(word) ?? [];
  const rest = taints.filter((taint) => taint.key !== key || (effect !== undefined && taint.effect !== effect));
  if (word.endsWith('-')) return rest;
  return [...rest, { key, ...(value === undefined ? {} : { value }), effect: effect as Taint['effect'] }];
}
