// The decisions of the cloud provider, and of the controller that orders its load balancers.
import { decisionType, defineDecision } from '../../base/sim/decision.ts';
import { counted } from '../../base/text/phrases.ts';

export const cloudRefused = decisionType<string>('cloud.refuse', 'failed', (message) => ({ decided: message }));
export const cloudCallFailed = decisionType<string>('cloud.call-failed', 'failed', (message) => ({ saw: message }));
export const machineStarted = decisionType<string>('cloud.start-machine', 'acted', (name) => ({
  did: `started the machine ${name}`,
}));

export const balancerServed = decisionType<{ name: string; ip: string; nodes: number }>(
  'cloud.balancer',
  'acted',
  ({ name, ip, nodes }) => ({ decided: `${name} has the address ${ip} and sends to ${counted(nodes, 'node')}` }),
);

export const balancerAbsent = defineDecision<{ name: string; isDeleted: boolean }>({
  name: 'cloud.no-balancer',
  outcome: ({ isDeleted }) => (isDeleted ? 'acted' : 'unchanged'),
  words: ({ name, isDeleted }) => ({ decided: isDeleted ? `${name} is deleted` : `there is no ${name}` }),
});

export const balancerUnneeded = decisionType<{ key: string; type: string }>(
  'balancer.unneeded',
  'unchanged',
  ({ key, type }) => ({
    saw: `service ${key} is of type ${type}`,
    decided: 'it needs no load balancer',
  }),
);

interface Balanced {
  readonly key: string;
  readonly nodes: number;
}

function sawService({ key, nodes }: Balanced): string {
  return `service ${key} of type LoadBalancer, ${counted(nodes, 'node')}`;
}

export const balancerCurrent = decisionType<Balanced>('balancer.current', 'unchanged', (facts) => ({
  saw: sawService(facts),
  decided: 'its load balancer is up to date',
}));

export const balancerMissing = decisionType<Balanced>('balancer.missing', 'waits', (facts) => ({
  saw: sawService(facts),
  decided: 'ask the cloud for a load balancer',
}));

export const balancerEnsured = decisionType<
  Balanced & { service: string; name: string; ip: string; nodePort: number; isNew: boolean }
>('balancer.ensure', 'acted', (facts) => ({
  did: `got the address ${facts.ip} for Service ${facts.service}`,
  saw: sawService(facts),
  decided: `ask the cloud for load balancer ${facts.name}; its address is ${facts.ip}`,
  wrote: `status of service ${facts.key}: ingress ${facts.ip}`,
}));

export const balancerRetargeted = decisionType<Balanced & { name: string }>('balancer.nodes', 'acted', (facts) => ({
  saw: sawService(facts),
  decided: 'update the nodes of the load balancer',
  wrote: `${counted(facts.nodes, 'node')} for load balancer ${facts.name}`,
}));

/** `type` is undefined for a deleted Service. */
export const balancerDeleted = decisionType<{ service: string; type: string | undefined; finalizer: string }>(
  'balancer.delete',
  'acted',
  ({ service, type, finalizer }) => ({
    did: `deleted the load balancer of Service ${service}`,
    because: type && `its type is now ${type}`,
    saw: `Service ${service} no longer needs its load balancer`,
    decided: 'ask the cloud to delete it',
    wrote: `removed finalizer ${finalizer}`,
    note: type === undefined ? 'The finalizer kept the Service until its load balancer was gone.' : undefined,
  }),
);
