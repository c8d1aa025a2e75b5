// A Service that publishes unready pods sends requests to those that start, end or have died.
import { defineCause, defineWording, isLoss } from './cause.ts';
import { safe } from '../../../base/text/repair-harm.ts';

const words = defineWording({
  publishesUnready: ({ service }: { service: string }) => ({
    because: `Service ${service} also sends requests to pods that are not ready`,
    advice: safe('Use this setting only in a headless Service for peers'),
  }),
});

export const deadEndpoints = defineCause({
  name: 'dead-endpoints',
  verdict: 'finding',
  explain(symptom, run) {
    if (!isLoss(symptom, 'closed', 'ending') || symptom.service.spec.publishNotReadyAddresses !== true || run.disturbance === 'none')
      return undefined;
    return {
      object: symptom.service,
      field: ['spec', 'publishNotReadyAddresses'],
      ...words.publishesUnready({ service: symptom.service.metadata.name }),
    };
  },
});
