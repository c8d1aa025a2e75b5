// Features of a real API server that this one lacks, with the reason.

export interface NotServed {
  readonly area: 'Kinds' | 'Subresources' | 'Admission' | 'Protocol';
  readonly name: string;
  readonly why: string;
}

export const NOT_SERVED: readonly NotServed[] = [
  { area: 'Kinds', name: 'Alpha and beta APIs, such as Workload and PodGroup', why: 'Off by default.' },
  { area: 'Protocol', name: 'Answers as CBOR', why: 'Off by default.' },
  {
    area: 'Protocol',
    name: 'API priority and fairness (queueing)',
    why: 'Its objects exist, but requests are never queued.',
  },
];
