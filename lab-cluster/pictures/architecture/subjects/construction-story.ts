// Says what a cluster under construction lacks, and what follows from that. It claims only what the objects show.
import { counted, upperFirst } from '../../../base/text/phrases.ts';
import type { Phrase } from '../../flow-terms.ts';
import { stretchOf } from './construction-stops.ts';
import type { BuildPart, Chain, ChainService, Construction } from './construction-types.ts';

interface StoryRow {
  readonly title: string;
  readonly value: Phrase;
}

export interface ConstructionStory {
  readonly sentence: Phrase;
  /** For the terminal: the missing part and its job. */
  readonly summary: string;
  readonly evidence: readonly [StoryRow, StoryRow];
  /** `3 of 8 parts added` */
  readonly progress: string;
  /** The label of the button that runs the construction's `commands`. Absent while the part starts. */
  readonly action: string | undefined;
}

/** `name` stands in a sentence, and `job` follows "it would". */
export const BUILD_WORDS: Readonly<
  Record<BuildPart, { readonly name: string; readonly job: string; readonly without: string }>
> = {
  etcd: { name: 'etcd', job: 'store every object', without: 'Nothing can be stored.' },
  api: { name: 'the API server', job: 'answer kubectl', without: 'kubectl can’t connect.' },
  controllers: {
    name: 'the controller manager',
    job: 'create ReplicaSets and pods',
    without: 'A Deployment gets no ReplicaSet.',
  },
  scheduler: { name: 'the scheduler', job: 'pick each pod’s node', without: 'New pods stay Pending.' },
  kubelet: { name: 'a worker’s kubelet', job: 'make the machine a node', without: 'No node accepts your pods.' },
  network: { name: 'a network plugin', job: 'give pods addresses', without: 'The nodes stay NotReady.' },
  proxy: { name: 'kube-proxy', job: 'route requests to Services', without: 'The address of a Service doesn’t answer.' },
  dns: { name: 'CoreDNS', job: 'turn names into addresses', without: 'Pods can’t find a Service by its name.' },
  balancer: {
    name: 'a load balancer',
    job: 'give Services a public address',
    without: 'The external address stays pending.',
  },
};

type Stop = Pick<ConstructionStory, 'sentence' | 'evidence'>;

export function constructionStory(construction: Construction): ConstructionStory {
  const { parts, needed, added, missing } = construction;
  const { name, job, without } = BUILD_WORDS[missing];
  const progress = `${added} of ${needed.length} parts added`;
  const purpose: StoryRow = { title: 'Its job', value: [`It will ${job}.`] };
  if (parts[missing] === 'starting') {
    const title = /^(?:the|a) /.test(name) ? upperFirst(name) : name;
    const evidence = [purpose, { title: 'Until then', value: [without] }] as const;
    return {
      sentence: [{ strong: title }, ' is starting.'],
      summary: `${title} is starting.`,
      evidence,
      progress,
      action: undefined,
    };
  }
  const usual: Stop = {
    sentence: ['This cluster still needs ', { strong: name }, '.'],
    evidence: [purpose, { title: 'Without it', value: [without] }],
  };
  const summary = `This cluster still needs ${name}, to ${job} (${progress}).`;
  return { ...(stopOf(construction) ?? usual), summary, progress, action: `Add ${name}` };
}

/** Undefined if the Deployment does not wait for the missing part, for example because its pods name their node. */
function stopOf(construction: Construction): Stop | undefined {
  const { missing, chain } = construction;
  const { stations, stop } = stretchOf(construction);
  if (chain === undefined) return undefined;
  const { deployment, service } = chain;
  const station = stations[stop];
  if (station === 'deployment')
    return {
      sentence: [`Deployment ${deployment.split('/').at(-1)} is stored, but `, { strong: 'nothing acts on it' }, '.'],
      evidence: [
        shows(`READY ${chain.ready}/${chain.wanted}`),
        { title: 'ReplicaSets', value: ['none, because no controller runs'] },
      ],
    };
  if (station === 'pods') return waitingPods(missing, chain);
  return service && stations.includes('service') && stop >= 0 ? unreachedService(missing, service) : undefined;
}

const OBSTACLES: Partial<Record<BuildPart, Phrase>> = {
  kubelet: [{ strong: 'no worker has joined' }, ' the cluster yet.'],
  proxy: ['the network plugin needs ', { strong: 'kube-proxy' }, ' first.'],
  network: ['no node is ready without ', { strong: 'a network plugin' }, '.'],
};

function waitingPods(missing: BuildPart, { pods, placed, refusal }: Chain): Stop | undefined {
  const waiting = pods - placed;
  const start = `${counted(waiting, 'pod')} ${waiting === 1 ? 'waits' : 'wait'}: `;
  const said: StoryRow = refusal
    ? { title: 'Scheduler', value: [refusal.replace(/\. .*/s, '.')] }
    : { title: 'Events', value: ['none, because nothing has tried'] };
  const evidence = [shows('STATUS Pending NODE <none>'), said] as const;
  if (missing === 'scheduler')
    return {
      sentence: [start, { strong: 'nothing picks a node' }, ` for ${waiting === 1 ? 'it' : 'them'}.`],
      evidence,
    };
  const obstacle = refusal === '' ? undefined : OBSTACLES[missing];
  return obstacle && { sentence: [start, ...obstacle], evidence };
}

function unreachedService(missing: BuildPart, { object, clusterIp, readyEndpoints }: ChainService): Stop {
  const name = object.split('/').at(-1);
  const endpoints: StoryRow = { title: 'Endpoints', value: [counted(readyEndpoints, 'ready pod')] };
  if (missing === 'proxy')
    return {
      sentence: [`Service ${name} has an address, but nothing routes to it without `, { strong: 'kube-proxy' }, '.'],
      evidence: [shows(`CLUSTER-IP ${clusterIp}`), endpoints],
    };
  if (missing === 'dns')
    return {
      sentence: [`Pods can’t find Service ${name} by its name without `, { strong: 'CoreDNS' }, '.'],
      evidence: [shows(`CLUSTER-IP ${clusterIp}`), { title: 'Until then', value: ['Pods must call that address.'] }],
    };
  return {
    sentence: [`Service ${name} gets no public address without `, { strong: 'a load balancer' }, '.'],
    evidence: [shows('EXTERNAL-IP <pending>'), { title: 'Without a cloud', value: ['MetalLB can do this job.'] }],
  };
}

function shows(code: string): StoryRow {
  return { title: 'kubectl shows', value: [{ code }] };
}
