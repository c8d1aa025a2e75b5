// Gives the cluster new secret keys. Its objects, volumes and faults stay, and every process starts again, as in a
// restore.
import { TimeTravel } from '../time-travel.ts';
import { HttpsServing } from '../https-serving.ts';
import { withNewKeys } from '../../cluster/wiring/cluster-keys.ts';
import { defineMethod } from './method.ts';
import { savedFaults } from '../../cluster/faults/saved-faults.ts';
import { startSnapshot } from '../../cluster/time/snapshots/start-snapshot.ts';
import type { Arrival } from '../arrival.ts';
import { LessonFeed } from '../lesson-feed.ts';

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
    const time = lab.feature(TimeTravel);
    const [rekeyed, { dateMs }] = [withNewKeys(state, secret), cluster];
    // A hand-in replays new keys as a restore, which ends the faults.
    const faults = lab.feature(LessonFeed).running === undefined ? savedFaults(cluster) : [];
    const withFaults = (): Promise<Arrival> =>
      time.inSlices(startSnapshot(settings, { state: rekeyed, dateMs, faults }));
    await time.travel(faults.length > 0 ? withFaults : () => time.startFrom(settings, rekeyed, dateMs), 'new keys');
    return null;
  },
});
