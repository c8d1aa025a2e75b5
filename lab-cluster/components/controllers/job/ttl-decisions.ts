// The decisions about finished Jobs that have a time to live.
import { decisionType } from '../../../base/sim/decision.ts';

interface Expiring {
  readonly job: string;
  readonly seconds: number;
}

export const expiryAwaited = decisionType<Expiring>('job-ttl.wait', 'waits', ({ job, seconds }) => ({
  did: `will delete Job ${job} later`,
  because: `its ttlSecondsAfterFinished is ${seconds}`,
  saw: `Job ${job} has finished`,
  decided: `keep it for ${seconds} s`,
}));

export const jobExpired = decisionType<Expiring>('job-ttl.delete', 'acted', ({ job, seconds }) => ({
  did: `deleted Job ${job}`,
  because: `its ttlSecondsAfterFinished of ${seconds} s has passed`,
  saw: `Job ${job} has finished`,
  decided: 'its time is over: delete it',
  wrote: `deleted Job ${job}`,
  note: 'Its pods and their logs go with it.',
}));
