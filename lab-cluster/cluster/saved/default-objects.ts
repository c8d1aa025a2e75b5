// Recognises the roles and API settings that an API server creates by itself whenever it starts.
import type { KubeObject } from '../../api/shared/object/object.ts';

const MARKS = [
  'kubernetes.io/bootstrapping',
  'kube-aggregator.kubernetes.io/automanaged',
  'apf.kubernetes.io/autoupdate-spec',
];

export function isDefaultObject({ metadata }: Partial<KubeObject>): boolean {
  const { labels = {}, annotations = {} } = metadata ?? {};
  return MARKS.some((mark) => mark in labels || mark in annotations);
}
