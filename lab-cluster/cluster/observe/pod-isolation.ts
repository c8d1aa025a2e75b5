// Says for a pod what separates its containers from their node and from each other.
import type { Container } from '../../api/core/pod/spec/container.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import { containerResources } from '../../components/node/kubelet/container-config.ts';
import { containerSecurity } from '../../components/node/kubelet/container-security.ts';
import { sandboxConfig } from '../../components/node/kubelet/sandbox-config.ts';
import { defaultSettings } from '../../components/node/kubelet/settings.ts';
import {
  type ContainerIsolation,
  containerIsolation,
  type NamespaceOwner,
} from '../../components/node/runtime/isolation/container-isolation.ts';
import type { RuntimeProduct } from '../../components/node/runtime/products/product.ts';
import type { IsolationTable } from '../../explain/view-model/picture-types.ts';

/** Containers with the same rows share a table. */
export function podIsolation(pod: Pod, product: RuntimeProduct): readonly IsolationTable[] {
  const tables = new Map<string, { containers: string[]; rows: IsolationTable['rows'] }>();
  for (const container of pod.spec.containers) {
    const rows = containerRows(pod, container, product);
    const key = JSON.stringify(rows);
    const known = tables.get(key);
    if (known === undefined) tables.set(key, { containers: [container.name], rows });
    else known.containers.push(container.name);
  }
  return [...tables.values()];
}

function containerRows(pod: Pod, container: Container, product: RuntimeProduct): IsolationTable['rows'] {
  const sandbox = {
    id: pod.metadata.uid,
    config: sandboxConfig(pod, { nodeName: pod.spec.nodeName ?? '', settings: defaultSettings }, 0),
  };
  const security = containerSecurity(pod, container);
  const { capabilities, allowPrivilegeEscalation } = container.securityContext ?? {};
  const { cpuShares, cpuLimit, memoryLimitBytes } = containerResources(container);
  const config = { cpuShares, ...(security && { security }), ...(capabilities && { capabilities }) };
  const isolation = containerIsolation(product, sandbox, config, container.name);
  return [
    { name: 'Namespaces', text: namespacesOf(isolation, 'container') },
    { name: '… of the pod', text: namespacesOf(isolation, 'pod') },
    { name: '… of the node', text: namespacesOf(isolation, 'node') },
    {
      name: 'Memory',
      text: memoryLimitBytes === undefined ? 'no limit' : `at most ${Math.round(memoryLimitBytes / 2 ** 20)} MiB`,
    },
    {
      name: 'CPU',
      text: `${cpuLimit === undefined ? 'no limit' : `at most ${cpuLimit}`}, weight ${isolation.cpuWeight}`,
    },
    { name: 'Capabilities', text: capabilityText(isolation.capabilities, product.capabilities) },
    { name: 'System calls', text: seccompText(isolation, security?.seccomp?.type) },
    { name: product.securityModule, text: isolation.securityLabel },
    { name: 'Can gain rights', text: allowPrivilegeEscalation === false ? 'no' : 'yes' },
  ].filter(({ text }) => text !== '');
}

function namespacesOf({ owners }: ContainerIsolation, owner: NamespaceOwner): string {
  return Object.entries(owners)
    .flatMap(([name, each]) => (each === owner ? [name] : []))
    .join(', ');
}

function capabilityText(names: readonly string[], usual: readonly string[]): string {
  const added = names.filter((name) => !usual.includes(name));
  const dropped = usual.filter((name) => !names.includes(name));
  if (names.length === 0) return 'none';
  if (added.length === 0 && dropped.length === 0) return `the usual ${usual.length}`;
  if (added.length > 10) return `all ${names.length}`;
  if (dropped.length > usual.length / 2) return `only ${names.join(', ')}`;
  const changes = [...dropped.map((name) => `without ${name}`), ...added.map((name) => `with ${name}`)];
  return `the usual ${usual.length}, ${changes.join(', ')}`;
}

function seccompText({ hasSeccompFilter }: ContainerIsolation, type = ''): string {
  if (!hasSeccompFilter) return 'all are allowed (no seccomp profile)';
  return type === 'RuntimeDefault'
    ? 'filtered by the runtime’s seccomp profile'
    : 'filtered by a seccomp profile of the node';
}
