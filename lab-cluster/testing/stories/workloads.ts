// The smallest specs of pods and workloads, for stories.

export const WEB = { app: 'web' };

export function podSpec(fields: object = {}): object {
  return { containers: [{ name: 'c', image: 'nginx' }], ...fields };
}

/** A pod with the labels of `workload`. */
export function webPod(metadata: object = {}, spec: object = {}) {
  return { metadata: { labels: WEB, ...metadata }, spec: podSpec(spec) };
}

export function workload(spec: object = {}, pod: object = {}) {
  return { spec: { selector: { matchLabels: WEB }, template: webPod({}, pod), ...spec } };
}

/** The patch that changes the image of a workload. */
export function withImage(image: string, spec: object = {}): object {
  return { spec: { ...spec, template: { spec: { containers: [{ name: 'c', image }] } } } };
}
