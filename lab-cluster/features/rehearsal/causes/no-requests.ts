// A workload got no requests, so no run can show whether it loses any.
import { defineCause, defineWording } from './cause.ts';
import { safe } from '../../../base/text/repair-harm.ts';

const words = defineWording({
  noService: ({ port, owner }: { port: number | undefined; owner: string }) => ({
    because:
      port === undefined
        ? 'the application had no Service for clients, so no request was sent'
        : `it has port ${port}, but no Service for clients, so it got no requests`,
    advice: safe(`Add the file with its Service. If it has no clients, ignore no-requests:${owner}`),
  }),
});

export const noRequests = defineCause({
  name: 'no-requests',
  verdict: 'not-judged',
  canBeIgnored: true,
  explain(symptom) {
    if (symptom.type !== 'unasked') return undefined;
    const { object, port } = symptom;
    return words.noService({ port, owner: object.metadata.name });
  },
});
