// Containers that are a part of the cluster, such as kube-proxy. Their image file names the component. Its simulated
// process runs as long as the container: each ends with the other.
import { keepFact } from '../../../unix/unsimulated.ts';
import { rulesFor } from '../../operators/operator-definition.ts';
import { slot, type Machine } from '../../../base/sim/machine.ts';
import type { Context } from '../../../base/sim/sim.ts';
import { toBytes, toText } from '../../../unix/bytes.ts';
import { filesOf } from '../../../unix/files/volume-files.ts';
import type { ComponentName, ImageDefinition } from '../images/image-definition.ts';
import { unlistedImage } from '../images/unlisted-image.ts';
import { isBefore, versionOf } from '../images/versions.ts';
import { FilledVolume, hasHostFiles, hostFiles, podVolumes } from '../pod-volumes.ts';
import type { ComponentContainer, ComponentProcess, ComponentSocket } from './component-types.ts';
import { type ContainerRecord, logOf } from './container-table.ts';
import type { ContainerConfig, CriSandbox } from './cri.ts';
import type { Daemon } from './daemon.ts';
import { probeFailures } from './probe-failures.ts';
import { reviewChecks } from './review-checks.ts';
import { isWithin } from '../images/configured-by.ts';

const IN_USE = 'Error: listen: address already in use';
/** These programs read their flags. */
export const CONTROL_PLANE: ReadonlySet<ComponentName | undefined> = new Set([
  'etcd',
  'kube-apiserver',
  'kube-controller-manager',
  'kube-scheduler',
] as const);
const NONE: readonly ComponentName[] = [];

/**
 * They belong to the machine, so they go on without containerd. A container that starts again has the key of the one
 * before.
 */
function componentsOf(machine: Machine): Map<string, ComponentProcess> {
  return slot(machine.kernel, 'components', () => new Map());
}

function keyOf({ sandboxId, name }: ContainerRecord, component: ComponentName): string {
  return `${sandboxId}/${name}/${component}`;
}

function componentsIn({ definition: { component, operator }, argv }: ContainerRecord): readonly ComponentName[] {
  const own = component === undefined ? NONE : [component];
  return operator !== undefined && rulesFor(operator, argv).length > 0 ? [...own, 'operator'] : own;
}

/** As the cluster's own component, the program is not the image's server. */
export function definitionFor(
  { components }: Daemon,
  image: ImageDefinition,
  sandbox: CriSandbox,
  config: ContainerConfig,
): ImageDefinition {
  if (image.onlyWith !== undefined) return withOption(image, config);
  if (
    CONTROL_PLANE.has(image.component) &&
    image.component !== undefined &&
    components?.isNeeded(image.component, sandbox) === true
  ) {
    // It writes its log itself.
    const { server: _, ...rest } = image;
    return { ...rest, logs: [] };
  }
  if (
    image.server === undefined ||
    image.component === undefined ||
    components?.isNeeded(image.component, sandbox) !== true
  )
    return image;
  const { server: _, ...rest } = image;
  return rest;
}

/** Without the option `onlyWith`, neither the server nor the component runs. Only Traefik's server has other work. */
function withOption(image: ImageDefinition, { command, args, image: name }: ContainerConfig): ImageDefinition {
  const forms = new Set([`${image.onlyWith}`, `${image.onlyWith}=true`].map((form) => form.toLowerCase()));
  const isPassed = [...command, ...args].some((word) => forms.has(word.toLowerCase()));
  const { server, component: _, ...plain } = image;
  if (server?.[0] !== 'traefik-proxy') return isPassed ? image : plain;
  // Simplified: release 1 has other options, so it runs like an unknown image.
  if (isBefore(versionOf(image, name), '2')) return unlistedImage(image.repository);
  return isPassed ? image : { ...plain, server };
}

/** Call this when the container runs. */
export function startComponent(daemon: Daemon, container: ContainerRecord, sandbox: CriSandbox, cause: Context): void {
  const { operator, startMs, onlyWith } = container.definition;
  const components = componentsIn(container);
  if (components.length === 0 || (container.isProcess && onlyWith === undefined) || daemon.components === undefined)
    return;
  const place: ComponentContainer = {
    sandbox,
    cause,
    startMs,
    operator,
    argv: container.argv,
    imageTag: tagOf(container.config.image),
    listen: (sockets) => listenOn(daemon, container.id, sockets),
    variable: (name) => container.config.env.findLast((one) => one.name === name)?.value ?? '',
    readFile: (path) => {
      const filled = filledFile(daemon, container, sandbox, path);
      if (filled !== undefined) return filled;
      const found = place.mounted(path);
      const content = found?.files.readFile(found.path);
      return content?.ok === true ? toText(content.value) : undefined;
    },
    mounted: (path) => findMounted(daemon, container, sandbox, path),
    print: (line) => logOf(daemon, container.id).write(1, toBytes(`${line}\n`), daemon.sim.clock.nowUs),
    reportLimit(text) {
      place.print(`kubelab: ${text}`);
      keepFact(logOf(daemon, container.id).unsimulated, { type: 'feature', text });
    },
    failProbes: (fail) => void probeFailures.set(container.config, fail),
    checkReviews: (check) => void reviewChecks.set(container.config, check),
    ended: (by, exitCode) => endWith(daemon, container.id, by, exitCode),
  };
  for (const component of components) {
    const process = daemon.components.start(component, place);
    if (process === undefined) {
      place.print(IN_USE);
      return place.ended(cause, 1);
    }
    componentsOf(daemon.sim.machine).set(keyOf(container, component), process);
  }
}

/** Call this when the container has ended. */
export function endComponent({ sim: { machine } }: Daemon, container: ContainerRecord, cause: Context): void {
  for (const component of componentsIn(container)) componentsOf(machine).get(keyOf(container, component))?.end(cause);
}

/** Call this when the pod has ended. */
export function forgetComponents({ sim: { machine } }: Daemon, sandboxId: string): void {
  const components = componentsOf(machine);
  for (const [key, process] of components) {
    if (!key.startsWith(`${sandboxId}/`)) continue;
    process.forget();
    components.delete(key);
  }
}

/** The part of an image's name after its last colon. */
export function tagOf(image: string): string {
  return /:([^:/@]+)(?:@.*)?$/.exec(image)?.[1] ?? 'latest';
}

function listenOn({ table }: Daemon, id: string, sockets: readonly ComponentSocket[]): void {
  const container = table.containers.get(id);
  if (container === undefined) return;
  const ports = [...new Set(sockets.map(({ port }) => port))];
  const loopbackPorts = ports.filter((port) =>
    sockets.every((each) => each.port !== port || each.address.startsWith('127.')),
  );
  table.containers.set(id, { ...container, program: { ...container.program, sockets, ports, loopbackPorts } });
}

/** The machine's kernel keeps the exit code until the container runtime asks for it. */
function endWith({ sim, table }: Daemon, id: string, cause: Context, exitCode: number): void {
  const container = table.containers.get(id);
  if (container?.state !== 'running' || container.stopRequested === true) return;
  const endsWith = { exitCode, reason: exitCode === 0 ? 'Completed' : 'Error', message: '' };
  table.containers.set(id, { ...container, cause, endsAtUs: sim.clock.nowUs, endsWith });
  table.exits.announce?.(id);
}

function mountOf({ mounts }: ContainerConfig, path: string): ContainerConfig['mounts'][number] | undefined {
  return mounts
    .filter((each) => isWithin(path, each.path))
    .toSorted((one, other) => other.path.length - one.path.length)[0];
}

/** Reads a file of a ConfigMap or Secret without making the volume's file system. kube-proxy does this on each node. */
function filledFile(
  { sim }: Daemon,
  { config }: ContainerRecord,
  sandbox: CriSandbox,
  path: string,
): string | undefined {
  const mount = mountOf(config, path);
  const volume = podVolumes(sim.machine).get(`${sandbox.config.podUid}/${mount?.volume}`);
  if (mount === undefined || mount.subPath || !(volume instanceof FilledVolume)) return undefined;
  const file = volume.fileAt(toBytes(path.slice(mount.path.length).replace(/^\//, '')));
  return file && toText(file.content);
}

/** It touches only that volume, because others make their content at the first use. */
function findMounted(
  { sim: { machine, clock } }: Daemon,
  { config }: ContainerRecord,
  sandbox: CriSandbox,
  path: string,
): ReturnType<ComponentContainer['mounted']> {
  const mount = mountOf(config, path);
  const found = podVolumes(machine).get(`${sandbox.config.podUid}/${mount?.volume}`);
  if (mount === undefined || found === undefined) return undefined;
  const inside = [found.path, toBytes(mount.subPath ?? ''), toBytes(path.slice(mount.path.length))]
    .join('/')
    .replace(/\/+/g, '/')
    .replace(/^\/?(.*?)\/?$/s, '/$1');
  const hostPath = hasHostFiles(machine) && found.volume === hostFiles(machine) ? inside : undefined;
  return {
    volume: found.volume,
    files: filesOf(found.volume, { nowS: Math.floor(clock.calendar.dateUs(clock.nowUs) / 1_000_000) }),
    path: inside,
    isReadOnly: mount.isReadOnly === true || found.isReadOnly,
    hostPath,
  };
}
