// A simulated program needs less than the real one. This file lists what a container demands that no start condition
// tests.
import type { Container } from '../../../api/core/pod/spec/container.ts';
import { milliValue } from '../../../api/shared/quantities/quantity.ts';
import { usesEntrypoint } from '../../../components/node/images/conditions/start-paths.ts';
import type { ImageDefinition } from '../../../components/node/images/image-definition.ts';
import type { Workload } from '../workload.ts';
import type { Demand } from './wording/programs.ts';

interface Product {
  /** With a lower limit, the real program may run out of memory. Simplified: estimates. */
  readonly memoryMi: number;
  /** The paths that the real program answers without a login. Absent: the simulated server knows its paths. */
  readonly paths?: RegExp;
}

/** By the last part of the image's name. */
const PRODUCTS: ReadonlyMap<string, Product> = new Map<string, Product>([
  ['mysql', { memoryMi: 512 }],
  ['mariadb', { memoryMi: 256 }],
  ['mongo', { memoryMi: 256 }],
  ['mongodb', { memoryMi: 256 }],
  ['postgres', { memoryMi: 128 }],
  ['postgresql', { memoryMi: 128 }],
  ['rabbitmq', { memoryMi: 256 }],
  ['wordpress', { memoryMi: 128 }],
  ['grafana', { memoryMi: 200, paths: /^\/(?:|login|api\/health|healthz|robots\.txt)$/ }],
  ['prometheus', { memoryMi: 200, paths: /^\/(?:|-\/(?:ready|healthy)|metrics)$/ }],
  ['jenkins', { memoryMi: 1024, paths: /^\/login$/ }],
  ['minio', { memoryMi: 256, paths: /^\/minio\/health\/(?:live|ready|cluster)$/ }],
  // The image has no web application.
  ['tomcat', { memoryMi: 256, paths: /^$/ }],
  ['mongo-express', { memoryMi: 128, paths: /^\/status$/ }],
]);

/** With a lower limit, runc itself may be killed before it starts the program. Docker rejects such a limit. */
const RUNTIME_MEMORY_MI = 6;
/** A lower limit, such as 512m, has a wrong unit. That is a mistake, and no assumption. */
const MIN_MEANT_BYTES = 1024;

/** What any container needs, whatever its program is. */
export function runtimeNeeds({ resources }: Container): readonly Demand[] {
  const memory = resources?.limits?.['memory'] ?? '0';
  const bytes = milliValue(memory) / 1000;
  return bytes >= MIN_MEANT_BYTES && bytes < RUNTIME_MEMORY_MI * 2 ** 20 ? [{ type: 'fits-memory', memory }] : [];
}

export function untestedNeeds(image: ImageDefinition, container: Container, { spec }: Workload): readonly Demand[] {
  const product = PRODUCTS.get(image.repository.replace(/^.*\//, ''));
  if (product === undefined) return runtimeNeeds(container);
  const { command = [], resources, securityContext, startupProbe, readinessProbe, livenessProbe } = container;
  const memory = resources?.limits?.['memory'];
  const isSmall = memory !== undefined && milliValue(memory) / 1000 < product.memoryMi * 2 ** 20;
  const probed = [startupProbe, readinessProbe, livenessProbe].flatMap((probe) =>
    probe?.httpGet ? [probe.httpGet.path ?? '/'] : [],
  );
  const paths = [...new Set(probed)].filter((path) => product.paths?.test(path) === false);
  const user = securityContext?.runAsUser ?? spec.securityContext?.runAsUser;
  const setsUp = (image.data?.setOnce.length ?? 0) > 0 && image.server?.[0] !== 'mongod';
  const demands: readonly (Demand | false)[] = [
    isSmall && { type: 'fits-memory', memory },
    paths.length > 0 && { type: 'passes-probes', paths },
    securityContext?.readOnlyRootFilesystem === true && { type: 'writes-to-volumes' },
    user !== undefined && image.data === undefined && { type: 'runs-as', user },
    setsUp && !usesEntrypoint(command) && { type: 'finds-database' },
  ];
  return demands.filter((demand) => demand !== false);
}
