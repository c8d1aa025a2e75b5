// Gives the cluster new secret keys. Its objects and volumes stay, and every process starts again, as in a restore.
import { TimeTravel } from '../time-travel.ts';
import { HttpsServing } from '../https-serving.ts';
import { withNewKeys } from '../../cluster/wiring/cluster-keys.ts';
import { defineMethod } from './method.ts';

export const replaceKeys = defineMethod({
  name: 'replaceKeys',
  params: {},
  async run(lab) {
    const { cluster } = lab;
    const ownAuthority = lab.feature(HttpsServing).clusterOptions();
    const state = lab.isBooting ? undefined : cluster.save(undefined, 'all');
    if (state === undefined) throw new Error('the cluster is still starting: replace its keys afterwards');
    const secret = lab.extras.createSecret?.();
    if (secret === undefined) throw new Error('this cluster has no ports, so it has no secret keys');
    // A session file brings the authority of its author's server.
    const { rootCertificate: _, keySecret: _secret, hasSharedKeys: _shared, ...options } = lab.options;
    const settings = { ...options, ...ownAuthority, eventsBefore: cluster.eventCount };
    await lab
      .feature(TimeTravel)
      .travel(() => lab.feature(TimeTravel).startFrom(settings, withNewKeys(state, secret), cluster.dateMs), 'new keys');
    return null;
  },
});
