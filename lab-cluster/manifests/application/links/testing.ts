// Short manifests and one line for each link, for the tests of the rules.
import { printPath } from '../../../api/shared/schema/field-path.ts';
import type { Link } from '../model-types.ts';
import type { ApplicationInput } from '../surroundings.ts';
import { applicationOf } from '../testing.ts';

const VERSIONS: readonly (readonly [RegExp, string])[] = [
  [/^(?:Deployment|StatefulSet|DaemonSet|ReplicaSet)$/, 'apps/v1'],
  [/^Job$/, 'batch/v1'],
  [/^(?:Ingress|IngressClass|NetworkPolicy)$/, 'networking.k8s.io/v1'],
  [/Role/, 'rbac.authorization.k8s.io/v1'],
  [/Gateway|Route|Grant/, 'gateway.networking.k8s.io/v1'],
  [/^HorizontalPodAutoscaler$/, 'autoscaling/v2'],
  [/^PodDisruptionBudget$/, 'policy/v1'],
  [/^StorageClass$/, 'storage.k8s.io/v1'],
  [/Webhook/, 'admissionregistration.k8s.io/v1'],
  [/^Certificate$/, 'cert-manager.io/v1'],
];

/** `name` may be `namespace/name`. `fields` and `metadata` are the insides of YAML maps. */
export function manifest(kind: string, name: string, fields = '', metadata = ''): string {
  const [own, namespace] = name.split('/').reverse();
  const apiVersion = VERSIONS.find(([kinds]) => kinds.test(kind))?.[1] ?? 'v1';
  return `{apiVersion: ${apiVersion}, kind: ${kind}, metadata: {name: ${own}, ${namespace ? `namespace: ${namespace}, ` : ''}${metadata}}, ${fields}}`;
}

interface WorkloadParts {
  readonly kind?: string;
  readonly labels?: string;
  readonly pod?: string;
  readonly spec?: string;
}

/** A Deployment with one container, whose pods have the label `app=NAME`. */
export function workload(name: string, container = 'image: nginx', parts: WorkloadParts = {}): string {
  const own = name.split('/').at(-1);
  const { kind = 'Deployment', labels = `app: ${own}`, pod = '', spec = '' } = parts;
  const template = `{metadata: {labels: {${labels}}}, spec: {containers: [{name: main, ${container}}], ${pod}}}`;
  return manifest(kind, name, `spec: {selector: {matchLabels: {${labels}}}, template: ${template}, ${spec}}`);
}

export function service(
  name: string,
  ports = '{port: 80}',
  spec = `selector: {app: ${name.split('/').at(-1)}}`,
): string {
  return manifest('Service', name, `spec: {ports: [${ports}], ${spec}}`);
}

/** The links of the first manifest. */
export function linksOf(manifests: readonly string[], input: Partial<ApplicationInput> = {}): readonly Link[] {
  const application = applicationOf(manifests.join('\n---\n'), input);
  return application.around.objects.slice(0, 1).flatMap((object) => application.linksOf(object));
}

/** `whole Service/shop:80`, `unknown: why`, or `NAME OUTCOME FIELD: cause`. */
export function linkLines(manifests: readonly string[], input: Partial<ApplicationInput> = {}): readonly string[] {
  return linksOf(manifests, input).map(lineOf);
}

export function brokenLines(manifests: readonly string[], input: Partial<ApplicationInput> = {}): readonly string[] {
  return linksOf(manifests, input)
    .filter(({ state }) => state === 'broken')
    .map(lineOf);
}

/** The quick fixes of the first manifest: `set FIELD VALUE`. */
export function editLines(manifests: readonly string[], input: Partial<ApplicationInput> = {}): readonly string[] {
  return linksOf(manifests, input)
    .flatMap((link) => (link.state === 'broken' ? (link.mistake.repair.edits ?? []) : []))
    .map(
      (edit) =>
        `${edit.op} ${fieldOf(edit.path)}${'value' in edit ? ` ${JSON.stringify(edit.value)}` : 'key' in edit ? ` ${edit.key}` : ''}`,
    );
}

export function lineOf(link: Link): string {
  if (link.state === 'unknown') return `unknown: ${link.why}`;
  if (link.state === 'broken')
    return `${link.mistake.name} ${link.mistake.outcome} ${fieldOf(link.mistake.path)}: ${link.mistake.because}`;
  const targets = link.targets.map(({ kind, metadata }) => `${kind}/${metadata.name}`).join(' ');
  return `whole ${targets}${link.part === undefined ? '' : `:${link.part}`}`;
}

function fieldOf(path: Link['path']): string {
  return printPath(path).replace(/^spec\.template\.spec\.(?:containers\[0\]\.)?/, '');
}
