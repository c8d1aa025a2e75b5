// Does what a button of an open box offers. The caller only names the button, so the view cannot send requests of its
// own.
import type { CardCommand } from '../../pictures/inside/box-types.ts';
import { isFailure } from '../../clients/kubectl/kube-api.ts';
import { boxOf } from '../../cluster/observe/observe-box.ts';
import type { ApiRequest, ApiResponse } from '../../index.ts';
import type { Lab } from '../lab.ts';
import { changeWorkers } from './change-workers.ts';
import { amount, boxAddress, optional, text } from './checks.ts';
import { fault } from './fault.ts';
import { defineMethod } from './method.ts';
import { resume } from './resume.ts';
import { setTraffic } from './set-traffic.ts';
import { newLabAction } from '../new-action.ts';
import { type ActionMark, withActionMark } from '../../api/shared/requests/action-mark.ts';

type OperationWith<Field extends string> = Extract<CardCommand, Readonly<Record<Field, unknown>>>;

export const cardAction = defineMethod({
  name: 'cardAction',
  params: { address: boxAddress, timeUs: optional(amount), label: text },
  async run(lab, { address, timeUs, label }): Promise<null> {
    const operation = boxOf(lab.cluster, address, timeUs)?.point.cardActions.find((each) => each.label === label);
    if (operation === undefined) throw new Error(`“${label}” no longer applies.`);
    const action = actionOf(lab, operation);
    // A paused cluster would show no effect.
    if (lab.pace.paused) resume.run(lab, null);
    if ('fault' in operation) fault.run(lab, { action: 'apply', fault: operation.fault, target: operation.target });
    else if ('repair' in operation) fault.run(lab, { action: 'repair', fault: String(operation.repair) });
    else if ('addNode' in operation) changeWorkers.run(lab, {});
    else if ('traffic' in operation) await changeTraffic(lab, operation);
    else if ('requests' in operation) await sendAll(lab, action, operation);
    return null;
  },
});

/** A single request names itself, with its object. */
function actionOf({ cluster }: Lab, operation: CardCommand & { readonly label: string }): ActionMark {
  if ('requests' in operation && operation.requests.length === 1) return newLabAction(cluster, '');
  const [verb = '', ...rest] = operation.label.split(' ');
  return newLabAction(cluster, verb.toLowerCase(), rest.join(' '));
}

/** `apply` applies one input that is no request. */
function asPartOf<Result>(lab: Lab, mark: ActionMark, apply: () => Result): Result {
  lab.pace.catchUp();
  lab.cluster.apply({ type: 'action-part', mark });
  return apply();
}

async function changeTraffic(lab: Lab, { traffic }: OperationWith<'traffic'>): Promise<void> {
  const { isRejected, lines } = await setTraffic.run(lab, traffic);
  if (isRejected) throw new Error(lines.join(' '));
}

async function sendAll(
  lab: Lab,
  action: ActionMark,
  { requests, isAtOnce, during }: OperationWith<'requests'>,
): Promise<void> {
  const { cluster } = lab;
  const [applied] =
    during === undefined ? [] : asPartOf(lab, action, () => fault.run(lab, { action: 'apply', ...during })).faults;
  try {
    if (isAtOnce) await sendTogether(lab, action, requests);
    else for (const request of requests) await sendTogether(lab, action, [request]);
  } finally {
    if (applied !== undefined && lab.cluster === cluster)
      asPartOf(lab, action, () => fault.run(lab, { action: 'repair', fault: String(applied.id) }));
  }
}

async function sendTogether(lab: Lab, action: ActionMark, requests: readonly ApiRequest[]): Promise<void> {
  const headers = { 'content-type': 'application/strategic-merge-patch+json' };
  const answered = lab.waitForAnswer<readonly ApiResponse[]>((cluster, resolve) => {
    const responses: ApiResponse[] = [];
    for (const request of requests) {
      const whole = request.method === 'PATCH' ? { ...request, headers } : request;
      cluster.apply({ type: 'api', request: withActionMark(whole, action) }, (output) => {
        if (output.type === 'api' && responses.push(output.response) === requests.length) resolve(responses);
      });
    }
  });
  lab.afterChange();
  const refusal = (await answered).find(isFailure);
  if (refusal !== undefined) throw new Error(refusal.body.message);
}
