// A Service that publishes unready pods sends requests to those that start, end or have died.
import { defineCause, isLoss } from './cause.ts';

export const deadEndpoints = defineCause({
  name: 'dead-endpoints',
  verdict: 'finding',
  explain(symptom, run) {
    if (!isLoss(symptom, 'closed', 'ending') || symptom.service.spec.publishNotReadyAddresses !== true || run.disturbance === 'none')
      return undefined;
    const because = `Service ${symptom.service.metadata.name} also sends requests to pods that are not ready`;
    return {
      object: symptom.service,
      field: ['spec', 'publishNotReadyAddresses'],
      because,
      advice: 'Use this setting only in a headless Service for peers',
    };
  },
});
