// Does what a button of an open box offers. The caller only names the button, so the view cannot send requests of its own.
import type { BoxAddress, PokeDeed } from '../../clients/drawing/inside/box-types.ts';
import { isFailure } from '../../clients/kubectl/kube-api.ts';
import { objectPath, parseRef, resourceByPlural } from '../../clients/kubectl/resources.ts';
import { boxOf } from '../../cluster/observe/observe-box.ts';
import type { ApiRequest, ApiResponse } from '../../index.ts';
import type { Lab } from '../lab.ts';
import { changeWorkers } from './change-workers.ts';
import { amount, boxAddress, optional, text } from './checks.ts';
import { fault } from './fault.ts';
import { fork } from './fork.ts';
import { defineMethod } from './method.ts';
import { resume } from './resume.ts';

type DeedWith<Field extends string> = Extract<PokeDeed, Readonly<Record<Field, unknown>>>;

const ROLLOUT_STEP_MS = 5000;
const MAX_ROLLOUT_MS = 600_000;

export const poke = defineMethod({
  name: 'poke',
  params: { address: boxAddress, timeUs: optional(amount), label: text },
  /** `opens` is another box, in which the effect shows. */
  async run(lab, { address, timeUs, label }): Promise<{ readonly opens?: BoxAddress }> {
    const deed = boxOf(lab.cluster, address, timeUs)?.point.pokes.find((each) => each.label === label);
    if (deed === undefined) throw new Error(`“${label}” no longer applies.`);
    if ('retry' in deed) return { opens: await retry(lab, deed.retry) };
    // A paused cluster would show no effect.
    if (lab.pace.paused) resume.run(lab, null);
    if ('fault' in deed) fault.run(lab, { action: 'apply', fault: deed.fault, target: deed.target, parameters: deed.parameters ?? {} });
    else if ('repair' in deed) fault.run(lab, { action: 'repair', fault: String(deed.repair) });
    else if ('addNode' in deed) changeWorkers.run(lab, {});
    else if ('requests' in deed) await sendAll(lab, deed);
    return {};
  },
});

async function sendAll(lab: Lab, { requests, isAtOnce, during }: DeedWith<'requests'>): Promise<void> {
  const { cluster } = lab;
  const [applied] = during === undefined ? [] : fault.run(lab, { action: 'apply', ...during }).faults;
  try {
    if (isAtOnce) await sendTogether(lab, requests);
    else for (const request of requests) await sendTogether(lab, [request]);
  } finally {
    if (applied !== undefined && lab.cluster === cluster) fault.run(lab, { action: 'repair', fault: String(applied.id) });
  }
}

async function sendTogether(lab: Lab, requests: readonly ApiRequest[]): Promise<void> {
  const headers = { 'content-type': 'application/strategic-merge-patch+json' };
  const answered = lab.waitForAnswer<readonly ApiResponse[]>((cluster, resolve) => {
    const responses: ApiResponse[] = [];
    for (const request of requests) {
      cluster.apply({ type: 'api', request: request.method === 'PATCH' ? { ...request, headers } : request }, (output) => {
        if (output.type === 'api' && responses.push(output.response) === requests.length) resolve(responses);
      });
    }
  });
  lab.afterChange();
  const refusal = (await answered).find(isFailure);
  if (refusal !== undefined) throw new Error(refusal.body.message);
}

/** Deletes a pod again, in a timeline in which its workload has the patch. The other timeline stays as a bookmark. */
async function retry(lab: Lab, { beforeUs, object, patch }: DeedWith<'retry'>['retry']): Promise<BoxAddress> {
  await fork.run(lab, { timeUs: beforeUs });
  resume.run(lab, null);
  const podsNow = () => lab.cluster.picture().pods.filter(({ workload }) => workload === object);
  const old = new Set(podsNow().map(({ uid }) => uid));
  await sendTogether(lab, [{ method: 'PATCH', path: pathOf(object), body: patch }]);
  for (let waitedMs = 0; waitedMs < MAX_ROLLOUT_MS; waitedMs += ROLLOUT_STEP_MS) {
    await lab.runFast(ROLLOUT_STEP_MS, () => false);
    const pods = podsNow();
    if (pods[0] === undefined || pods.some(({ uid, ready }) => old.has(uid) || !ready)) continue;
    const name = `${pods[0].namespace}/${pods[0].name}`;
    await sendTogether(lab, [{ method: 'DELETE', path: pathOf(`pods/${name}`) }]);
    return { kind: 'pod', name };
  }
  throw new Error('The template has changed, but its rollout did not finish in 10 minutes. No pod was deleted.');
}

function pathOf(object: string): string {
  const ref = parseRef(object);
  const resource = ref && resourceByPlural(ref.plural);
  if (ref === undefined || resource === undefined) throw new Error(`${object} is not a built-in object`);
  return objectPath(resource, ref.namespace, ref.name);
}
