// What the card says about a node: the first program that is down, or else how far the followed pod is built.
import { wordsOf } from '../../../base/sim/decision.ts';
import type { PartKind, Phrase } from '../../../pictures/flow-types.ts';
import type { Point } from '../../../pictures/inside/box-types.ts';
import type { NodeBox } from '../../../pictures/inside/node/node-types.ts';
import { nameOf, say, strong } from '../../request-flow/wording.ts';
import { repairActions } from '../machine-source.ts';
import { type NodeSource, processesOf } from './node-source.ts';
import type { RuntimeCall } from './runtime-calls.ts';
import { counted } from '../../../base/text/phrases.ts';

type Facts = Omit<NodeBox, 'point' | 'lanes' | 'subject'>;

export function outagePoint(source: NodeSource, box: Facts): Point | undefined {
  const { name } = source;
  const processes = processesOf(source);
  const down = (badge: PartKind & keyof typeof processes, sentence: Phrase, note: string): Point => ({
    tone: 'bad',
    badge,
    sentence,
    note,
    cardActions: repairActions(source, processes[badge], name),
  });
  const is = (state: string): Phrase => strong(state === 'paused' ? 'is paused' : 'is not running');
  if (box.isOff)
    return down(
      'kubelet',
      say`${name} ${strong('is off')}. Nothing runs on it.`,
      'The control plane notices only when it misses the node’s heartbeats.',
    );
  if (box.capacity.length === 0)
    return {
      ...down(
        'kubelet',
        say`${name} ${strong('is not a Node')} of the cluster.`,
        'A kubelet registers its machine when it joins.',
      ),
      tone: 'waiting',
    };
  if (box.runtime.state !== 'running')
    return down(
      'runtime',
      say`The runtime ${is(box.runtime.state)}, so no container can start.`,
      'Running containers go on without it.',
    );
  if (box.kubelet !== 'running')
    return down(
      'kubelet',
      say`The kubelet ${is(box.kubelet)}, so the runtime gets no orders.`,
      'Containers go on, without probes or restarts.',
    );
  if (box.silence)
    return down('kubelet', say`The kubelet ${strong('cannot reach the API server')}.`, 'Its pods keep running.');
  if (box.proxy !== 'running' && box.rules !== 'none')
    return down(
      'proxy',
      say`kube-proxy ${is(box.proxy)}, so the rules grow stale.`,
      'The kernel still forwards with the old rules.',
    );
  return undefined;
}

/** `service`: `namespace/name`. */
export function rulesPoint({ rules }: Facts, service: string): Point {
  const rule = typeof rules === 'object' && rules.example?.service === service ? rules.example : undefined;
  const sentence = rule
    ? say`On this node, the rules for ${strong(`Service ${nameOf(service)}`)} lead to ${counted(rule.endpoints, 'ready endpoint')}.`
    : say`${strong('kube-proxy')} keeps the rules for all Services on this node.`;
  return {
    tone: 'plain',
    badge: 'proxy',
    sentence,
    note: 'kube-proxy only writes the rules. The kernel forwards the packets.',
    cardActions: [],
  };
}

export function buildPoint(
  source: NodeSource,
  { pods: [pod], steps, lit, runtime }: Facts,
  latest: RuntimeCall | undefined,
): Point {
  const stop = { label: 'Stop the runtime', fault: 'kill', target: processesOf(source).runtime };
  const plain = (sentence: Phrase, note: string): Point => ({
    tone: 'plain',
    badge: 'kubelet',
    sentence,
    note,
    cardActions: [stop],
  });
  const ofNode = source.why(`nodes/${source.name}`);
  if (ofNode?.verdict === 'broken') return { ...plain([ofNode.text], ofNode.next), tone: 'bad', cardActions: [] };
  if (pod === undefined)
    return plain(
      say`The ${strong('kubelet')} waits for a pod.`,
      'The scheduler counts requests against this capacity, not use.',
    );
  const name = nameOf(pod.name);
  const cardActions = [{ label: 'Open the pod', open: { kind: 'pod', name: pod.key } } as const];
  const why = source.why(`pods/${pod.key}`);
  if (latest && lit && steps[lit] === 'failed') {
    const { saw, decided } = wordsOf(latest.span.end);
    const sentence = say`${strong(`${lit === 'address' ? 'The CNI plugin' : latest.method} failed`)} for ${name}.`;
    return {
      tone: why?.verdict === 'broken' ? 'bad' : 'waiting',
      badge: 'runtime',
      sentence,
      note: source.masked(pod.key, `${saw ?? decided ?? 'The runtime ended during the call'}.`),
      cardActions,
    };
  }
  if (latest && latest.endUs > source.atUs)
    return plain(say`The kubelet has called ${strong(latest.method)} for ${name}.`, CALL_NOTES[latest.span.verb] ?? '');
  if (why?.verdict === 'broken') {
    const sentence =
      steps.process === 'done'
        ? say`The runtime has built ${name}, but ${strong('the pod does not work')}.`
        : say`${name} ${strong('does not work')}.`;
    return {
      tone: 'bad',
      badge: 'pod',
      sentence,
      note: `The cause: ${why.short?.headline ?? why.because}.`,
      cardActions,
    };
  }
  if (runtime.product === 'docker')
    return plain(
      say`Docker does not speak CRI, so ${strong('cri-dockerd translates')}.`,
      'It also calls the CNI plugin. The simulation times both as one.',
    );
  return plain(
    say`The ${strong('kubelet')} asks. The ${strong('runtime')} builds the pod, in four steps.`,
    latest ? 'CRI is their common language, so runtimes can be swapped.' : `The trace has no calls for ${name}.`,
  );
}

const CALL_NOTES: Readonly<Record<string, string>> = {
  sandbox: 'The sandbox holds the namespaces that the pod’s containers share.',
  pull: 'By default, the kubelet pulls one image at a time.',
  create: 'The runtime prepares the container’s files and settings.',
  start: 'The process starts inside its namespaces and its cgroup.',
  stop: 'The process gets SIGKILL if it outlasts the grace period.',
};
