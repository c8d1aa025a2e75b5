// Features of a Kubernetes 1.34 API server that this one lacks, with the reason. Together with the registries they are all of 1.34.

export interface NotServed {
  readonly area: 'Kinds' | 'Subresources' | 'Admission' | 'Protocol';
  readonly name: string;
  readonly why: string;
}

export const NOT_SERVED: readonly NotServed[] = [
  { area: 'Protocol', name: 'Answers as CBOR', why: 'Off by default in 1.34.' },
  { area: 'Protocol', name: 'API priority and fairness (queueing)', why: 'Its objects exist, but requests are never queued.' },
];
