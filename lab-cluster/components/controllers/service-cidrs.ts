// Marks the address ranges of Services as ready, and keeps a deleted range as long as a Service has an address that is
// only in it.
// Models pkg/controller/servicecidrs.
import { type IPAddress, ipAddresses } from '../../api/networking/ip-address/kind.ts';
import { type ServiceCIDR, serviceCidrs } from '../../api/networking/service-cidr/kind.ts';
import { cidrContains, parseCidr, parseIp } from '../../base/text/ip.ts';
import { done, type Outcome, requeueAfter, retry } from '../client/reconcile-loop.ts';
import type { Context, Task } from '../../base/sim/sim.ts';
import { finalizerRemoval } from './shared/adoption.ts';
import { defineController, type Tools, watchFor } from './define-controller.ts';
import { lacksFinalizer, waitsForFinalizer } from './shared/finalizer.ts';
import { afterWrite } from '../client/after-write.ts';
import { nothingToDo, objectGone, objectLeaving } from '../client/routine-decisions.ts';
import { rangeReleased, rangeReported, rangeUnused } from './decisions.ts';

const FINALIZER = 'networking.k8s.io/service-cidr-finalizer';
const MANAGED_BY = 'ipaddress.kubernetes.io/managed-by';
const ALLOCATOR = 'ipallocator.k8s.io';
/** API servers may still allocate addresses from a range for this long after its deletion. */
const GRACE_US = 10_000_000;

const ready = { status: 'True', reason: '', message: 'Kubernetes Service CIDR is ready' };
const inUse = {
  status: 'False',
  reason: 'Terminating',
  message: 'There are still IPAddresses referencing the ServiceCIDR, please remove them or create a new ServiceCIDR',
};

export const serviceCidrsController = defineController({
  name: 'service-cidrs-controller',
  role: {
    plain:
      'It marks address ranges of Services as ready, and keeps a deleted range while Services have addresses of it.',
    port: 'Keeps a list of berth numbers as long as ships lie at them.',
    office: 'Keeps a block of telephone numbers while colleagues use them.',
  },
  watches: [
    // A new range can contain the addresses for which another one waits.
    watchFor(serviceCidrs, (range, tools: Tools) => [range.metadata.name, ...deletedRanges(tools)]),
    watchFor(ipAddresses, (_, tools: Tools) => deletedRanges(tools)),
  ],
  *reconcile(tools, ctx, name) {
    const range = tools.informer(serviceCidrs).get(name);
    if (range === undefined) return done(objectGone({ kind: 'range', key: name }));
    if (range.metadata.deletionTimestamp !== undefined) return yield* release(tools, ctx, range);
    if (lacksFinalizer(range, FINALIZER)) {
      const written = yield* tools.client.patch(
        ctx,
        serviceCidrs,
        undefined,
        name,
        { metadata: { finalizers: [FINALIZER] } },
        'strategic',
      );
      if (!written.ok) return retry(written.status);
    }
    return yield* setReady(tools, ctx, range, ready);
  },
});

function deletedRanges(tools: Tools): readonly string[] {
  return [...tools.informer(serviceCidrs).list()]
    .filter((range) => waitsForFinalizer(range, FINALIZER))
    .map(({ metadata }) => metadata.name);
}

function* release(tools: Tools, ctx: Context, range: ServiceCIDR): Task<Outcome> {
  const { name, deletionTimestamp = '' } = range.metadata;
  if (!waitsForFinalizer(range, FINALIZER)) return done(objectLeaving({ kind: 'range', key: name }));
  const needed = addressOnlyIn(tools, range);
  if (needed !== undefined) return yield* setReady(tools, ctx, range, inUse, needed);
  const { clock } = tools.sim;
  const leftUs = clock.calendar.instantOf(deletionTimestamp) + GRACE_US - clock.nowUs;
  if (leftUs > 0) return requeueAfter(leftUs / 1000, rangeUnused(name));
  const written = yield* tools.client.patch(
    ctx,
    serviceCidrs,
    undefined,
    name,
    { metadata: finalizerRemoval(FINALIZER) },
    'strategic',
  );
  const report = rangeReleased(name);
  return afterWrite(written, report);
}

/** Simplified: a range that has the condition is not written again. */
function* setReady(tools: Tools, ctx: Context, range: ServiceCIDR, next: typeof ready, needed?: string): Task<Outcome> {
  const { name } = range.metadata;
  const present = range.status.conditions?.find(({ type }) => type === 'Ready');
  if (present?.status === next.status) return done(nothingToDo);
  const { apiVersion, kind } = range;
  const condition = { type: 'Ready', ...next, lastTransitionTime: tools.sim.clock.timestamp };
  const body = { apiVersion, kind, metadata: { name }, status: { conditions: [condition] } };
  const written = yield* tools.client.apply(ctx, serviceCidrs, body, {
    fieldManager: 'service-cidr-controller',
    subresource: 'status',
  });
  const report = rangeReported({ name, needed });
  return afterWrite(written, report);
}

/** An address of a Service that no other range has. Undefined if the range can go. */
function addressOnlyIn(tools: Tools, range: ServiceCIDR): string | undefined {
  const others = [...tools.informer(serviceCidrs).list()].filter(
    ({ metadata }) => metadata.name !== range.metadata.name,
  );
  const used = [...tools.informer(ipAddresses).list()].filter(isAllocated).map(({ metadata }) => metadata.name);
  return used.find((address) => isIn(range, address) && !others.some((other) => isIn(other, address)));
}

function isAllocated({ metadata }: IPAddress): boolean {
  return metadata.labels?.[MANAGED_BY] === ALLOCATOR;
}

function isIn({ spec }: ServiceCIDR, address: string): boolean {
  const ip = parseIp(address);
  return (
    ip !== undefined &&
    (spec.cidrs ?? []).some((text) => {
      const cidr = parseCidr(text);
      return cidr !== undefined && cidrContains(cidr, ip);
    })
  );
}
