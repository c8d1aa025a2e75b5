// Deletes old PodCertificateRequests, answered or not. Models pkg/controller/certificates/cleaner/pcrcleaner.go.
// Simplified: upstream looks for them only every five minutes.
import { parseDateMs } from '../../../base/sim/parse-date.ts';
import { podCertificateRequests } from '../../../api/certificates/pod-certificate-request/kind.ts';
import { done } from '../../client/reconcile-loop.ts';
import { defineController, watch } from '../define-controller.ts';
import { afterWrite } from '../../client/after-write.ts';
import { objectGone } from '../../client/routine-decisions.ts';
import { podRequestDeleted, podRequestKept } from './decisions.ts';

const LIFETIME_MS = 15 * 60_000;

export const podCertificateCleaner = defineController({
  name: 'podcertificaterequest-cleaner-controller',
  needs: 'PodCertificateRequest',
  serviceAccount: 'podcertificaterequestcleaner',
  role: {
    plain: 'It deletes PodCertificateRequests that are 15 minutes old.',
    port: 'Clears old applications for papers off the counter.',
    office: 'Shreds old requests for badges.',
  },
  watches: [watch(podCertificateRequests)],
  workers: 1,
  *reconcile(tools, ctx, key) {
    const request = tools.informer(podCertificateRequests).get(key);
    if (request === undefined) return done(objectGone({ kind: 'request', key }));
    const { namespace, name, uid, creationTimestamp } = request.metadata;
    const leftMs = parseDateMs(creationTimestamp) + LIFETIME_MS - parseDateMs(tools.sim.clock.timestamp);
    if (leftMs > 0) {
      tools.queue.addAfter(key, leftMs, ctx, 'background');
      return done(podRequestKept(name));
    }
    const report = podRequestDeleted({ key, minutes: LIFETIME_MS / 60_000 });
    const deleted = yield* tools.client.delete(ctx, podCertificateRequests, namespace, name, {
      preconditions: { uid },
    });
    return afterWrite(deleted, report);
  },
});
