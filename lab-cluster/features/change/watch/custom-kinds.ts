// Tells what the operator of a custom resource may do to the application.
import { groupOf } from '../../../api/custom/catalog-for.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { kindKeyOf } from '../../../manifests/application/surroundings.ts';

const OBSERVING =
  /^(?:ServiceMonitor|PodMonitor|PodMonitoring|Probe|PrometheusRule|ScrapeConfig|GrafanaDashboard|VM(?:Rule|\w+Scrape))$/;

/** The installer follows these, and the reader of the files names what they fetch from elsewhere. */
export function delivers({ apiVersion, kind }: KubeObject): boolean {
  const group = groupOf(apiVersion);
  return group.endsWith('.toolkit.fluxcd.io') || (group === 'argoproj.io' && kind.startsWith('Application'));
}

/** Its operator acts on the application, and the simulation does not know how. */
export function hasActingOperator(object: KubeObject): boolean {
  return kindKeyOf(object) !== object.kind && !OBSERVING.test(object.kind) && !delivers(object);
}

export function mayMakeObjects(object: KubeObject): boolean {
  return hasActingOperator(object) || object.kind === 'HelmRelease';
}
