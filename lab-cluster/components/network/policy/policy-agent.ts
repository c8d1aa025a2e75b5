// The network agent of a node: turns NetworkPolicies into rules of the node's kernel. It is the part of a CNI plugin
// that runs all the time. Until the first policy exists, it watches nothing else, so that clusters without policies do
// not pay for it.
import { namespaces } from '../../../api/core/namespace/kind.ts';
import { pods } from '../../../api/core/pod/kind.ts';
import { isPodTerminal } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { networkPolicies } from '../../../api/networking/network-policy/kind.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import { keyOf, type KubeObject } from '../../../api/shared/object/object.ts';
import type { Transport } from '../../client/client.ts';
import { componentUser } from '../../client/component-user.ts';
import { createInformerFactory, type InformerFactory } from '../../client/informer-factory.ts';
import { createClient } from '../../client/rest-client.ts';
import type { Context, Sim, Task } from '../../../base/sim/sim.ts';
import type { Machine } from '../../../base/sim/machine.ts';
import { podNetworkOf, podNetworkVersion } from '../cni.ts';
import { type LocalAddresses, POLICY_SLOT, PolicyRuleset } from './policy-rules.ts';
import { policyPodOf, type PolicyState } from './policy-state.ts';
import { policiesSynced } from '../decisions.ts';

/** Changes within this time are written together. */
const SYNC_DELAY_US = 20_000;

export interface PolicyAgentOptions {
  readonly nodeName: string;
  readonly transport: Transport;
  /** Whether the node's network plugin knows NetworkPolicies. Default: it does. */
  readonly isEnforcing?: () => boolean;
}

export function startPolicyAgent(
  sim: Sim,
  { nodeName, transport, isEnforcing = () => true }: PolicyAgentOptions,
): void {
  const client = createClient(sim, transport, { name: 'network-agent', user: componentUser('network-agent') });
  const factory = createInformerFactory(sim, client);
  const agent = new PolicyAgent(sim, nodeName, factory, isEnforcing);
  factory.startAll();
  sim.spawn(agent.begin());
}

class PolicyAgent {
  readonly #sim: Sim;
  readonly #nodeName: string;
  readonly #factory: InformerFactory;
  readonly #isEnforcing: () => boolean;
  #watchesPods = false;
  /** Whether all lists have arrived. Rules from incomplete lists would block allowed traffic. */
  #isReady = false;
  #isScheduled = false;

  constructor(sim: Sim, nodeName: string, factory: InformerFactory, isEnforcing: () => boolean) {
    this.#isEnforcing = isEnforcing;
    this.#sim = sim;
    this.#nodeName = nodeName;
    this.#factory = factory;
    const onChange = (_: KubeObject, ctx: Context): void => this.#changed(ctx);
    factory.informer(networkPolicies).handle({
      add: onChange,
      update: (next, previous, ctx) => {
        if (!deepEqual(next.spec, previous.spec)) this.#changed(ctx);
      },
      delete: onChange,
    });
  }

  *begin(): Task<void> {
    yield* this.#factory.waitForSync();
    // Policies can have been deleted while the agent was down.
    if (!this.#watchesPods) this.#sim.machine.kernel.delete(POLICY_SLOT);
  }

  #changed(ctx: Context): void {
    if (!this.#watchesPods) {
      this.#watchesPods = true;
      this.#sim.spawn(this.#watchPods(ctx));
    } else if (this.#isReady) this.#schedule(ctx);
  }

  *#watchPods(ctx: Context): Task<void> {
    const factory = this.#factory;
    const onChange = (_: KubeObject, cause: Context): void => this.#podsChanged(cause);
    factory.informer(pods).handle({
      add: onChange,
      update: (next, previous, cause) => {
        if (podMatters(next, previous)) this.#podsChanged(cause);
      },
      delete: onChange,
    });
    factory.informer(namespaces).handle({
      add: onChange,
      update: (next, previous, cause) => {
        if (!deepEqual(next.metadata.labels, previous.metadata.labels)) this.#podsChanged(cause);
      },
    });
    factory.startAll();
    yield* factory.waitForSync();
    this.#isReady = true;
    this.#schedule(ctx);
  }

  #podsChanged(ctx: Context): void {
    if (this.#isReady && this.#factory.informer(networkPolicies).size > 0) this.#schedule(ctx);
  }

  #schedule(ctx: Context): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    this.#sim.clock.after(SYNC_DELAY_US, ctx.background, () => this.#sync(ctx));
  }

  #sync(ctx: Context): void {
    this.#isScheduled = false;
    const { trace, machine } = this.#sim;
    const state = this.#state();
    const count = state.policies.length;
    const span = trace.start('sync', ctx, { object: 'networkpolicies', verb: 'sync' });
    const isEnforcing = this.#isEnforcing();
    if (!isEnforcing || count === 0) machine.kernel.delete(POLICY_SLOT);
    else machine.kernel.set(POLICY_SLOT, new PolicyRuleset(state, localAddresses(machine)));
    trace.end(span, policiesSynced({ node: this.#nodeName, count, isEnforcing }));
  }

  #state(): PolicyState {
    const factory = this.#factory;
    const known = [...factory.informer(pods).list()].flatMap((pod) => policyPodOf(pod) ?? []);
    return {
      nodeName: this.#nodeName,
      policies: [...factory.informer(networkPolicies).list()].sort((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1)),
      pods: known,
      namespaces: new Map(
        [...factory.informer(namespaces).list()].map(({ metadata }) => [metadata.name, metadata.labels ?? {}]),
      ),
    };
  }
}

function localAddresses(machine: Machine): LocalAddresses {
  return {
    version: () => podNetworkVersion(machine),
    list: () =>
      new Map([...podNetworkOf(machine)].map(([address, owner]) => [owner.split('/').slice(0, 2).join('/'), address])),
  };
}

function podMatters(next: Pod, previous: Pod): boolean {
  return (
    next.spec.nodeName !== previous.spec.nodeName ||
    next.status.podIP !== previous.status.podIP ||
    isPodTerminal(next) !== isPodTerminal(previous) ||
    !deepEqual(next.metadata.labels, previous.metadata.labels)
  );
}
