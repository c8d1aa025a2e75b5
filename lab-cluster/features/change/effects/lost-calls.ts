// Finds the workloads that still have the address of a Service that the change deletes. Their program may not need it any more.
import { allAddressesOf } from '../../../clients/application/links/address-link.ts';
import { objectNameOf } from '../../try/trial.ts';
import type { Finding, Observed } from '../watch/observed.ts';
import { namesakeIn } from '../watch/snapshot.ts';
import { titleOf } from '../watch/words.ts';

export function lostCalls({ before, after, successors }: Observed): readonly Finding[] {
  return [...successors].flatMap(([old, next]) => {
    const { object } = next;
    if (old.object.metadata.namespace !== object.metadata.namespace) return [];
    // The judge explains a call that it knows to be broken.
    const known = after.model.linksOf(object).filter(({ role, state }) => role === 'calls' && state !== 'unknown');
    const called = before.model.linksOf(old.object).flatMap(({ role, targets }) => (role === 'calls' ? targets : []));
    return [...new Set(called)].flatMap((service): readonly Finding[] => {
      const { name } = service.metadata;
      if (service.kind !== 'Service' || namesakeIn(after, service) !== undefined || known.some(({ wants }) => wants.name === name))
        return [];
      const hosts = allAddressesOf(old, before.model.around).map(({ host }) => host);
      if (!allAddressesOf(next, after.model.around).some(({ host }) => hosts.includes(host) && host.split('.')[0] === name)) return [];
      const text = `${titleOf(object)} still has the address of ${titleOf(service)}, which this change deletes.`;
      const advice = 'Change the address, or keep the Service';
      return [{ kind: 'may-fail', reason: 'missing-service', object, others: [objectNameOf(service)], text, advice, timeUs: after.timeUs }];
    });
  });
}
