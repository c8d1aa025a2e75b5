// Creates the Secret with the key that encrypts the messages between speakers. Their pods in MetalLB's own manifests
// need it to start.
// Models CreateMlSecret of internal/k8s/k8s.go. Simplified: the messages are not encrypted.
import { deployments } from '../../../api/apps/deployment/kind.ts';
import { secrets } from '../../../api/core/secret/kind.ts';
import { base64Of } from '../../../base/text/base64.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { sleep } from '../../../base/sim/task.ts';
import type { MetalLbTools } from './program.ts';

const KEY_BYTES = 128;
const RETRY_MS = 1_000;

interface Names {
  readonly namespace: string;
  readonly secret: string;
  readonly deployment: string;
}

export function* createMemberSecret(
  { sim, client, log }: MetalLbTools,
  ctx: Context,
  { namespace, secret, deployment }: Names,
): Task<void> {
  for (;;) {
    const owner = yield* client.get(ctx, deployments, namespace, deployment);
    const random = Array.from({ length: KEY_BYTES }, () => sim.rng.below(256));
    const created = owner.ok
      ? yield* client.create(ctx, secrets, {
          apiVersion: 'v1',
          kind: 'Secret',
          metadata: {
            name: secret,
            namespace,
            ownerReferences: [
              { apiVersion: 'apps/v1', kind: 'Deployment', name: deployment, uid: owner.value.metadata.uid },
            ],
          },
          stringData: { secretkey: base64Of(random) },
        })
      : owner;
    if (created.ok || created.status.reason === 'AlreadyExists') return;
    log('error', { op: 'startup', error: created.status.message, msg: 'failed to create memberlist secret' });
    yield* sleep(sim, RETRY_MS, true);
  }
}
