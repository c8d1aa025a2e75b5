// Lets the runner wait for the objects that a change has moved.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import { Runner, type RunOptions } from '../../runner/runner.ts';
import { storeKeyOf } from '../../runner/waiting.ts';

export const ROLLING_KINDS = ['Deployment', 'StatefulSet', 'DaemonSet'];

export async function settle(cluster: Cluster, objects: readonly KubeObject[], progress: RunOptions['progress']): Promise<void> {
  const runner = new Runner(cluster, new Map(objects.map((each) => [storeKeyOf(cluster, each), each])), { progress });
  await runner.settle();
  await runner.watch();
}
