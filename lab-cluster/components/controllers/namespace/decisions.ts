// The decisions about a namespace that is being deleted.
import type { Content } from './namespace-conditions.ts';
import { counted, listed } from '../../../base/text/phrases.ts';
import { decisionType } from '../../../base/sim/decision.ts';

export const namespaceKept = decisionType<Omit<Content, 'failures'> & { name: string; isReported: boolean }>(
  'namespace.keep',
  'waits',
  ({ name, remaining, finalizers, undiscovered, isReported }) => {
    const wrote = isReported ? `conditions of ${name}` : undefined;
    const did = `keeps namespace ${name} Terminating`;
    if (undiscovered.length > 0) {
      const because = `the server of ${listed(undiscovered, 3)} does not answer`;
      return {
        did,
        because,
        saw: `that server may still have objects in namespace ${name}`,
        decided: 'keep the namespace and ask again',
        wrote,
      };
    }
    if (remaining.length === 0)
      return {
        saw: `objects in namespace ${name} could not be deleted`,
        decided: 'keep the namespace and retry',
        wrote,
      };
    return {
      ...(finalizers[0] && {
        did,
        because: `the finalizer ${finalizers[0].name} holds ${counted(finalizers[0].count, 'object')} in it`,
      }),
      saw: `namespace ${name} still has ${listed(
        remaining.map(({ resource, count }) => `${resource} (${count})`),
        3,
      )}`,
      decided: 'delete them and check again',
      wrote,
    };
  },
);

export const namespaceEmptied = decisionType<{ name: string; finalizer: string }>(
  'namespace.finalize',
  'acted',
  ({ name, finalizer }) => ({
    did: `removed the finalizer ${finalizer} from namespace ${name}`,
    because: 'it is empty',
    saw: `namespace ${name} is empty`,
    decided: 'remove its finalizer',
    wrote: `removed finalizer ${finalizer}`,
    note: 'The API server removes a deleted object once it has no finalizers.',
  }),
);
