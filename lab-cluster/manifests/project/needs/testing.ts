// Writes short manifests in YAML's flow style, for tests of needs and tries.
import { usualApiVersion } from '../../../clients/kubectl/resources.ts';

/** `type` is a built-in kind, or `group/version Kind`. `name` may go on with more metadata. */
export function flowManifest(type: string, name: string, fields = ''): string {
  const [kind = '', apiVersion = usualApiVersion(kind)] = type.split(' ').reverse();
  return `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: { name: ${name} }\n${fields}`;
}

export interface PodFields {
  readonly image?: string;
  readonly container?: string;
  readonly pod?: string;
  /** Of the workload's spec, with a comma at the end. */
  readonly spec?: string;
  readonly kind?: string;
}

export function flowWorkload(
  name: string,
  { image = 'nginx:1.27', container = '', pod = '', spec = '', kind = 'Deployment' }: PodFields = {},
): string {
  const labels = `{ app: ${name.split(',')[0]} }`;
  const [selector, policy] =
    kind === 'Job' ? ['', 'restartPolicy: Never,'] : [`selector: { matchLabels: ${labels} },`, ''];
  const pods = `{ ${policy} containers: [{ name: main,\n  image: "${image}",\n  ${container} }],\n  ${pod} }`;
  return flowManifest(
    kind,
    name,
    `spec: { ${spec} ${selector} template: { metadata: { labels: ${labels} }, spec: ${pods} } }`,
  );
}

export function flowService(name: string, app = name, fields = 'ports: [{ port: 80 }]'): string {
  return flowManifest('Service', name, `spec: { selector: { app: ${app} }, ${fields} }`);
}

export function flowIngress(name: string, service: string, fields = '', port = 'number: 80'): string {
  const paths = `[{ path: /, pathType: Prefix, backend: { service: { name: ${service}, port: { ${port} } } } }]`;
  return flowManifest(
    'Ingress',
    name,
    `spec: { rules: [{ host: ${name.split(',')[0]}.example.com, http: { paths: ${paths} } }], ${fields} }`,
  );
}

export function flowClaim(name: string, fields = '', mode = 'ReadWriteOnce'): string {
  return flowManifest(
    'PersistentVolumeClaim',
    name,
    `spec: { accessModes: [${mode}], resources: { requests: { storage: 2Gi } }, ${fields} }`,
  );
}

export function mounting(source: string, mount = 'mountPath: /files'): Required<Pick<PodFields, 'container' | 'pod'>> {
  return { container: `volumeMounts: [{ name: files, ${mount} }]`, pod: `volumes: [{ name: files, ${source} }]` };
}
