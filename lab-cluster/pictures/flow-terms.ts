// The types that flows, boxes and the paths of requests share.

/**
 * What can act in a step. A custom controller, a webhook, CoreDNS, MetalLB and an Ingress controller are each a `pod`.
 */
export type PartKind =
  | 'you'
  | 'kubectl'
  | 'api'
  | 'etcd'
  | 'controllers'
  | 'scheduler'
  | 'cloud'
  | 'kubelet'
  | 'runtime'
  | 'proxy'
  | 'pod'
  | 'balancer'
  | 'client';

/** Text with bold and code, without markup, so that names of the user stay text. */
export type Phrase = readonly (string | { readonly strong: string } | { readonly code: string })[];
