// Writes the Deployment or Job of a service. Each setting becomes a field, or a comment that says what to do instead.
import { listed } from '../../../../base/text/phrases.ts';
import { shellLine } from '../../../../base/text/shell-word.ts';
import { type Entry, entryAt, fieldsOf, isOn, textAt, textsAt, withTexts } from '../entries.ts';
import { ComposeError } from '../variables.ts';
import type { Port } from './addresses.ts';
import { type Comment, commented } from './commented-yaml.ts';
import { type ContainerWriter, secondsAt } from './container.ts';
import { type Conversion, type PlannedService, manifest, otherKeys } from './conversion.ts';
import { type AllMounts, claimsOf, firstSharer, type Volumes } from './volumes.ts';

export interface WorkloadParts extends ReturnType<ContainerWriter['write']>, Volumes {
  readonly ports: readonly Port[];
  readonly mounts: AllMounts;
}

const CONVERTED =
  `image build command entrypoint environment env_file healthcheck ports expose volumes secrets configs tmpfs
  shm_size working_dir user tty stdin_open privileged read_only cap_add cap_drop mem_limit mem_reservation cpus deploy scale
  stop_grace_period extends restart depends_on`.split(/\s+/);

const INSTEAD: Readonly<Record<string, string>> = {
  networks: 'every pod can reach every other pod. To restrict that, add a NetworkPolicy',
  network_mode: "each pod has its own network. Containers of one pod share it, and hostNetwork: true uses the node's",
  links: 'pods find each other by the names of their Services',
  container_name: 'Kubernetes names the pods itself, and others call them by the name of their Service',
  hostname: "a pod's hostname is its own name, and others call it by the name of its Service",
  labels: "tools that read Docker's labels don't see them here. Traefik, for example, needs an Ingress",
  logging: 'the node keeps the logs, and kubectl logs shows them',
  profiles: 'Kubernetes has no profiles, so apply this file only when you need it',
  platform: 'a node pulls the image for its own platform. To choose nodes, add a nodeSelector for kubernetes.io/arch',
  pull_policy: 'imagePullPolicy decides when a node pulls the image',
  stop_signal: 'Kubernetes sends the STOPSIGNAL of the image, so set it in the Dockerfile',
  init: 'Kubernetes adds no init process. If the program needs one, put tini into the image',
  extra_hosts: 'use hostAliases for fixed addresses. A pod has no name for your own computer',
  dns: "pods use the cluster's DNS. To add servers, use dnsConfig",
  sysctls: "set them in the pod's securityContext. Nodes allow only a few by default",
  ulimits: "pods get the limits of the node's container runtime",
  security_opt: 'set seccompProfile, appArmorProfile or allowPrivilegeEscalation in securityContext',
  devices: 'a pod gets devices from a device plugin or a ResourceClaim',
  volumes_from: "a pod can't borrow another pod's volumes. Mount the same claim in both",
  develop: "Kubernetes doesn't watch your files. Build the image again after each change",
};

export function workloadOf(plan: PlannedService, parts: WorkloadParts, conversion: Conversion): unknown {
  const { name, settings, isJob, definition } = plan;
  const hasClaims = claimsOf(parts.mounts.get(plan)).length > 0;
  const labels = { app: name };
  const sharer = firstSharer(plan, parts.mounts);
  const beside = { labelSelector: { matchLabels: { app: sharer.name } }, topologyKey: 'kubernetes.io/hostname' };
  const mayReadLinks =
    definition?.server === undefined || JSON.stringify([parts.command, parts.args]).includes('_PORT');
  const [uid, gid] = userOf(settings);
  const imageUser = definition?.user?.uid ? definition.user.gid || definition.user.uid : undefined;
  const isUserUnknown = uid === undefined && imageUser === undefined && definition?.server === undefined;
  const spec = {
    restartPolicy: isJob ? 'OnFailure' : undefined,
    enableServiceLinks: mayReadLinks
      ? commented(
          false,
          'Without this, Kubernetes adds variables such as DB_PORT=tcp://…, which can confuse a program.',
        )
      : undefined,
    terminationGracePeriodSeconds: secondsAt(settings, 'stop_grace_period'),
    affinity:
      sharer === plan
        ? undefined
        : commented(
            { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [beside] } },
            `Only one node can mount a shared claim, so this pod runs beside ${sharer.name}.`,
          ),
    securityContext: commented(
      { fsGroup: (hasClaims && (uid === undefined ? imageUser : gid || uid)) || undefined },
      hasClaims &&
        isUserUnknown &&
        "A new disk belongs to root. If this image runs as another user, set securityContext.fsGroup to that user's group.",
    ),
    containers: [containerOf(plan, parts, conversion)],
    volumes: parts.volumes,
  };
  const template = {
    metadata: { labels },
    spec: commented(spec, ...podComments(plan), ...resolverComments(plan, parts, conversion)),
  };
  const header = [...privateComments(plan, conversion), ...deployComments(settings)];
  if (isJob)
    return commented(
      manifest('batch/v1', 'Job', name, { spec: { template } }),
      `${name} seems to run once and then end, so it's a Job. If it must keep running, make it a Deployment.`,
      ...header,
    );
  const replicas = numberAt(entryAt(settings, 'deploy', 'replicas') ?? entryAt(settings, 'scale'));
  const strategy = hasClaims
    ? commented({ type: 'Recreate' }, 'The old pod must let go of its volume before the new one starts.')
    : undefined;
  return commented(
    manifest('apps/v1', 'Deployment', name, {
      spec: { replicas: replicas && Math.floor(replicas), strategy, selector: { matchLabels: labels }, template },
    }),
    ...header,
  );
}

function containerOf(plan: PlannedService, parts: WorkloadParts, conversion: Conversion): object {
  const { name, settings, image, build } = plan;
  const [uid, gid] = userOf(settings);
  const user = textAt(settings, 'user');
  const flag = (key: string): true | undefined => isOn(settings, key) || undefined;
  const capabilities = (key: string): readonly string[] =>
    textsAt(settings, key).map((each) => each.toUpperCase().replace(/^CAP_/, ''));
  return {
    name,
    image: commented(image, ...buildComments(plan, conversion)),
    imagePullPolicy: build && 'IfNotPresent',
    workingDir: textAt(settings, 'working_dir'),
    command: parts.command,
    args: parts.args,
    stdin: flag('stdin_open'),
    tty: flag('tty'),
    ports: parts.ports.map(({ port, protocol }) => ({
      containerPort: port,
      protocol: protocol === 'TCP' ? undefined : protocol,
    })),
    envFrom: parts.envFrom,
    env: [...parts.env, parts.dataVariable],
    readinessProbe: parts.readinessProbe,
    resources: resourcesOf(settings),
    securityContext: {
      runAsUser: commented(
        uid,
        user &&
          (uid === undefined || (user.includes(':') && gid === undefined)) &&
          `user: Kubernetes takes only numbers, so set runAsUser and runAsGroup to those of ${user}.`,
      ),
      runAsGroup: gid,
      privileged: flag('privileged'),
      readOnlyRootFilesystem: flag('read_only'),
      capabilities: { add: capabilities('cap_add'), drop: capabilities('cap_drop') },
    },
    volumeMounts: parts.volumeMounts,
  };
}

function userOf(settings: Entry): readonly (number | undefined)[] {
  const parts =
    textAt(settings, 'user')
      ?.replaceAll(/\broot\b/g, '0')
      .split(':') ?? [];
  return parts.map((part) => (/^\d{1,9}$/.test(part) ? Number(part) : undefined));
}

function buildComments({ build, image, settings }: PlannedService, conversion: Conversion): readonly Comment[] {
  if (build === undefined) return [];
  const { context, dockerfile, target, args } = build;
  const written = textAt(settings, 'build', 'context') ?? '';
  const words = [
    ...(dockerfile === `${context}/Dockerfile` ? [] : ['-f', conversion.shown(dockerfile)]),
    ...(target === undefined ? [] : ['--target', target]),
    ...Object.entries(args).flatMap(([name, value]) => [
      '--build-arg',
      value === `\${${name}}` ? name : `${name}=${value}`,
    ]),
    /^(?:\w+:\/\/|git@)/.test(written) ? written : conversion.shown(context),
  ];
  return [
    "Kubernetes doesn't build images. Build this one, and then push it or load it into your cluster:",
    { command: shellLine(['docker', 'build', '-t', image, ...words]) },
    otherKeys(entryAt(settings, 'build'), 'build', ['context', 'dockerfile', 'target', 'args']),
  ];
}

/** Undefined if the setting is absent, or has a placeholder. */
function numberAt(entry: Entry | undefined, syntax = /^(\d+(?:\.\d*)?|\.\d+)()$/): number | undefined {
  const text = textAt(entry) ?? '';
  if (entry === undefined || text.includes('${')) return undefined;
  const [, number, unit = ''] = syntax.exec(text) ?? [];
  if (number === undefined)
    throw new ComposeError(entry.place, 'this must be a number, or for memory a size such as 512m');
  return Number(number) * 1024 ** (unit === '' ? 0 : 'kmgt'.indexOf(unit.toLowerCase()) + 1);
}

function resourcesOf(settings: Entry): object {
  const amounts = (group: string, memoryKey: string, cpuKey = ''): object => {
    const entry = entryAt(settings, 'deploy', 'resources', group);
    const cpus = numberAt(entryAt(entry, 'cpus') ?? entryAt(settings, cpuKey));
    const bytes = numberAt(
      entryAt(entry, 'memory') ?? entryAt(settings, memoryKey),
      /^(\d+(?:\.\d+)?) ?([kmgt]?)i?b?$/i,
    );
    const mebibytes = Math.ceil((bytes ?? 0) / 2 ** 20);
    const memory = mebibytes % 1024 === 0 ? `${mebibytes / 1024}Gi` : `${mebibytes}Mi`;
    return {
      cpu: commented(
        cpus ? `${Math.ceil(cpus * 1000)}m` : undefined,
        otherKeys(entry, `deploy.resources.${group}`, ['cpus', 'memory']),
      ),
      memory: bytes ? memory : undefined,
    };
  };
  return { requests: amounts('reservations', 'mem_reservation'), limits: amounts('limits', 'mem_limit', 'cpus') };
}

function deployComments(settings: Entry): readonly Comment[] {
  return [
    otherKeys(entryAt(settings, 'deploy'), 'deploy', ['replicas', 'resources']),
    otherKeys(entryAt(settings, 'deploy', 'resources'), 'deploy.resources', ['limits', 'reservations']),
  ];
}

function podComments({ settings, isJob }: PlannedService): readonly Comment[] {
  const needed = [...fieldsOf(entryAt(settings, 'depends_on')).keys()];
  const restart = textAt(settings, 'restart');
  const keys = [...fieldsOf(settings).keys()];
  return [
    needed.length > 0 &&
      `depends_on: Kubernetes starts all pods at once. This one must retry until ${listed(needed, 8)} ${needed.length === 1 ? 'is' : 'are'} ready, or wait in an init container.`,
    restart &&
      (isJob
        ? 'restart: a Job retries until it has succeeded once.'
        : 'restart: a Deployment always restarts its containers.'),
    isJob &&
      (entryAt(settings, 'deploy', 'replicas') ?? entryAt(settings, 'scale')) &&
      'replicas: a Job runs one pod, unless you set its parallelism.',
    ...keys.map((key) => Object.hasOwn(INSTEAD, key) && `${key}: ${INSTEAD[key]}.`),
    otherKeys(settings, '', [...CONVERTED, ...Object.keys(INSTEAD)]),
  ];
}

/** An nginx that asks Docker's DNS server still starts in a pod, and fails only when a request needs a name. */
function resolverComments(plan: PlannedService, { mounts }: WorkloadParts, conversion: Conversion): readonly Comment[] {
  const { repository } = conversion;
  const mounted = (mounts.get(plan) ?? []).flatMap(({ storage }) => ('texts' in storage ? storage.id : []));
  return [...mounted, ...(plan.build !== undefined && plan.definition?.server ? [plan.build.context] : [])]
    .flatMap((path) => repository.filesAt(path))
    .filter(
      (path) => /\.(?:conf|template)$/.test(path) && /^\s*resolver\s+127\.0\.0\.11\b/m.test(repository.text(path)),
    )
    .map(
      (path) =>
        `${conversion.shown(path)} uses Docker's DNS server 127.0.0.11, which a pod doesn't have. Use the resolver kube-dns.kube-system.svc.cluster.local, with full names such as api.default.svc.cluster.local.`,
    );
}

/** Only variables and commands can refer to a Secret. Any other field needs its value in the manifest itself. */
function privateComments({ service }: PlannedService, conversion: Conversion): readonly Comment[] {
  const { privateValues } = conversion.compose;
  return [...fieldsOf(service.entry)].flatMap(([key, entry]) => {
    if (/^(?:environment|command|entrypoint)$/.test(key) || Object.hasOwn(INSTEAD, key)) return [];
    const texts: string[] = [];
    const fields =
      key === 'healthcheck' ? [...fieldsOf(entry)].flatMap(([name, each]) => (name === 'test' ? [] : each)) : [entry];
    for (const field of fields) withTexts(field, (text) => String(texts.push(text)));
    return privateValues.in(texts.join()).map(({ name, file, value, fallback }) => {
      const reason =
        value === undefined
          ? `nothing sets ${name}`
          : `the value of ${name} in ${conversion.shown(file)} stays out of Git`;
      const advice =
        fallback === undefined
          ? `Supply a value for ${name} yourself`
          : 'This file uses its default, so check that it fits';
      return `${key}: ${reason}. ${advice}.`;
    });
  });
}
