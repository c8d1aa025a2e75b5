// Sums the requests or limits of a pod's containers, as quantities. Models
// staging/src/k8s.io/component-helpers/resource.
import type { ResourceList } from '../../shared/quantities/resource-list.ts';
import { addTo, raise } from '../../shared/quantities/resource-sums.ts';
import type { PodSpec } from './spec/pod-spec.ts';

type Draft = Record<string, string>;

/** The requests or limits of the whole pod, including its overhead. */
export function podAmounts(spec: PodSpec, which: 'requests' | 'limits'): ResourceList {
  const total: Draft = { ...containerAmounts(spec, which), ...spec.resources?.[which] };
  for (const name in spec.overhead) {
    if (which === 'requests' || (total[name] ?? '0') !== '0') addTo(total, { [name]: spec.overhead[name] ?? '0' });
  }
  return total;
}

/** The sum of the containers, or the largest init container if that is more. */
export function containerAmounts(spec: PodSpec, which: 'requests' | 'limits'): ResourceList {
  const total: Draft = {};
  for (const container of spec.containers) addTo(total, container.resources?.[which]);
  const sidecars: Draft = {};
  const peak: Draft = {};
  for (const container of spec.initContainers ?? []) {
    if (container.restartPolicy === 'Always') {
      addTo(total, container.resources?.[which]);
      addTo(sidecars, container.resources?.[which]);
      raise(peak, sidecars);
    } else {
      const here = { ...sidecars };
      addTo(here, container.resources?.[which]);
      raise(peak, here);
    }
  }
  raise(total, peak);
  return total;
}
