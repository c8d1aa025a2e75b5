// Tells which custom kinds an application defines itself, and which ones a stand-in may define for it.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { applyManifests } from '../../../clients/kubectl/apply.ts';
import { RestMapper } from '../../../clients/kubectl/resources.ts';
import type { Run } from './run.ts';

/** These only observe an application, so it runs the same without their operator. All have the version v1. */
const OBSERVERS = [
  { group: 'monitoring.coreos.com', kind: 'ServiceMonitor', plural: 'servicemonitors' },
  { group: 'monitoring.coreos.com', kind: 'PodMonitor', plural: 'podmonitors' },
  { group: 'monitoring.coreos.com', kind: 'Probe', plural: 'probes' },
  { group: 'monitoring.coreos.com', kind: 'PrometheusRule', plural: 'prometheusrules' },
  { group: 'monitoring.googleapis.com', kind: 'PodMonitoring', plural: 'podmonitorings' },
] as const;

export interface MissingKind {
  readonly group: string;
  readonly version: string;
  /** The application's own definition of the kind. */
  readonly definition: KubeObject | undefined;
}

/** Undefined if the error of kubectl or helm is about something else. */
export function missingKind(run: Run, error: string): MissingKind | undefined {
  const [, kind, group = '', version = ''] = /no matches for kind "([^"]*)" in version "([^/"]+)\/([^"]*)"/.exec(error) ?? [];
  return kind === undefined ? undefined : { group, version, definition: definitionOf(run, group, kind) };
}

/** Defines the observing kinds that an error of helm misses. False if there are none. */
export async function defineObservers(run: Run, error: string): Promise<boolean> {
  const missed = OBSERVERS.filter(
    ({ group, kind }) => error.includes(`no matches for kind "${kind}" in version "${group}/v1"`) && !definitionOf(run, group, kind),
  );
  if (missed.length === 0) return false;
  const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } };
  const manifests = missed.map(({ group, kind, plural }) => ({
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `${plural}.${group}` },
    spec: { group, scope: 'Namespaced', names: { kind, plural }, versions: [{ name: 'v1', served: true, storage: true, schema }] },
  }));
  await applyManifests(run.api, new RestMapper(run.api), manifests, { source: 'stand-ins', namespace: run.setup.release.namespace });
  run.wait(1);
  for (const { kind } of missed)
    run.assumptions.add(`The cluster knows the kind ${kind}, which only observes the application. Without it, helm installs nothing.`);
  return true;
}

/** An object of an observing kind that the application does not define. Scenarios leave it out. */
export function isOutsideObserver(run: Run, object: KubeObject): boolean {
  return OBSERVERS.some(
    ({ group, kind }) => object.kind === kind && object.apiVersion === `${group}/v1` && !definitionOf(run, group, kind),
  );
}

/** The definitions in a chart's crds/ are among the applied objects. */
function definitionOf(run: Run, group: string, kind: string): KubeObject | undefined {
  return [...run.setup.release.objects, ...run.objects].find(
    (object) =>
      object.kind === 'CustomResourceDefinition' &&
      valueAt(object, ['spec', 'group']) === group &&
      valueAt(object, ['spec', 'names', 'kind']) === kind,
  );
}
