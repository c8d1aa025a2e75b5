// A simulated program needs less than the real one. This file lists what a container demands that no start condition
// tests.
import { usesEntrypoint } from '../../images/conditions/start-paths.ts';
import { hasAssumedPages, isKnownPage, type ProbedPage } from '../../images/health-paths.ts';
import type { ImageDefinition } from '../../images/image-definition.ts';
import type { ContainerConfig } from '../cri.ts';
import type { StartGap, UntestedDemand } from '../gap-types.ts';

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

const MI = 2 ** 20;
/** With a lower limit, runc itself may be killed before it starts the program. Docker rejects such a limit. */
const RUNTIME_MEMORY_BYTES = 6 * MI;
/** A lower limit, such as 512m, has a wrong unit. That is a mistake, and no assumption. */
const MIN_MEANT_BYTES = 1024;

/** What any container needs, whatever its program is. */
export function* runtimeNeeds({ memoryLimitBytes: bytes = 0 }: ContainerConfig): Iterable<StartGap> {
  if (bytes >= MIN_MEANT_BYTES && bytes < RUNTIME_MEMORY_BYTES)
    yield { type: 'memory', neededBytes: RUNTIME_MEMORY_BYTES };
}

export function* untestedNeeds(image: ImageDefinition, config: ContainerConfig): Iterable<StartGap> {
  const product = PRODUCTS.get(image.repository.replace(/^.*\//, ''));
  if (product === undefined) return yield* runtimeNeeds(config);
  yield { type: 'memory', neededBytes: product.memoryMi * MI };
  for (const demand of demandsOn(product, image, config)) yield { type: 'untested', demand };
}

/** Simplified: a controller answers a probe on any path. */
export function* untestedPages(image: ImageDefinition, { probedPages = [] }: ContainerConfig): Iterable<StartGap> {
  if (!hasAssumedPages(image)) return;
  const unknown = probedPages.filter((page) => !isKnownPage(image, page));
  for (const demand of passesProbes(unknown)) yield { type: 'untested', demand };
}

function* passesProbes(pages: readonly ProbedPage[]): Iterable<UntestedDemand> {
  if (pages.length > 0) yield { type: 'passes-probes', paths: [...new Set(pages.map(({ path }) => path))] };
}

function* demandsOn(
  product: Product,
  { data, server = [] }: ImageDefinition,
  { command, probedPages = [], isRootReadOnly, user }: ContainerConfig,
): Iterable<UntestedDemand> {
  yield* passesProbes(probedPages.filter(({ path }) => product.paths?.test(path) === false));
  if (isRootReadOnly === true) yield { type: 'writes-to-volumes' };
  if (user?.uid !== undefined && data === undefined) yield { type: 'runs-as', user: user.uid };
  const setsUp = (data?.setOnce.length ?? 0) > 0 && server[0] !== 'mongod';
  if (setsUp && !usesEntrypoint(command)) yield { type: 'finds-database' };
}
