// What sets the kinds of metrics.k8s.io/v1 apart from those of v1beta1, whose fields they share.

export const STABLE_VERSION = {
  version: 'v1',
  needs: 'MetricsV1',
  simplified:
    'The same figures as in v1beta1; it has no APIService of its own, and a real cluster needs a metrics server that serves v1.',
} as const;
