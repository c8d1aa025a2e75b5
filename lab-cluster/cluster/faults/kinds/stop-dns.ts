// Takes the cluster's DNS away, or the DNS server that the machines and CoreDNS ask for all other names.
import { beginOutage } from '../../../base/sim/outages.ts';
import { counted } from '../../../base/text/phrases.ts';
import { defineFault } from '../fault.ts';
import { choice } from '../parameters.ts';
import { instancesOf, namesOf } from '../targets.ts';
import { failingPulls } from './stop-registry.ts';

export const stopDns = defineFault({
  name: 'stop-dns',
  title: 'Take down DNS',
  summary: 'Drops all DNS queries to CoreDNS, or to its upstream server.',
  target: 'service',
  targets: () => ['dns'],
  parameters: [choice('server', 'CoreDNS, or the upstream DNS server', ['cluster', 'upstream'])],
  plan(world, _, { server = '' }) {
    const isCluster = server === 'cluster';
    const servers = namesOf(instancesOf(world, 'coredns'));
    const words = isCluster ? "the cluster's DNS" : 'the upstream DNS server';
    return {
      title: `${words} does not answer`,
      badge: 'no DNS',
      repair: `Restore ${words}`,
      action: ['stop', words],
      reverse: ['start', words],
      processes: isCluster ? servers : [],
      variant: server,
      forecast: () =>
        isCluster
          ? [
              {
                text: `Queries to CoreDNS (${counted(servers.length, 'pod')}) time out after 5 s, so pods cannot resolve names.`,
                concerns: ['traffic'],
              },
              {
                text: `The addresses of ${counted(world.store.listAt('services').length, 'Service')} and all open connections keep working.`,
              },
              { text: "The control plane and image pulls do not use the cluster's DNS. CoreDNS stays Ready." },
            ]
          : [
              { text: 'Pods still resolve Service names, but not internet names.', concerns: ['traffic'] },
              ...failingPulls(world, 'i/o timeout'),
            ],
      begin: () => beginOutage(world.kernel, isCluster ? 'cluster DNS' : 'upstream DNS'),
    };
  },
});
