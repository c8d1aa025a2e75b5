// The configuration files of a node's container runtime, and what the runtime makes of them and of its flags when it
// starts.
import type { Sim } from '../../../base/sim/sim.ts';
import { toText } from '../../../unix/bytes.ts';
import { daemonFailed } from '../decisions.ts';
import { isAsInstalled, readHostFile } from '../host-reader.ts';
import type { InstalledFiles } from '../installed-files.ts';
import { printToJournal } from '../journal.ts';
import type { Launch } from '../systemd/launch.ts';
import type { RuntimeProduct } from './products/product.ts';
import { runtimeOf } from './products/registry.ts';
import { loadTomlKeys } from './load-toml-keys.ts';

export const CRICTL_FILE = '/etc/crictl.yaml';

/** What `containerd config default` prints. Simplified: the real text has some 250 lines. */
export const CONTAINERD_DEFAULTS = `version = 3
root = '/var/lib/containerd'
state = '/run/containerd'
disabled_plugins = []

[grpc]
  address = '/run/containerd/containerd.sock'

[plugins]
  [plugins.'io.containerd.cri.v1.images']
    snapshotter = 'overlayfs'

    [plugins.'io.containerd.cri.v1.images'.pinned_images]
      sandbox = 'registry.k8s.io/pause:3.10'

    [plugins.'io.containerd.cri.v1.images'.registry]
      config_path = ''

  [plugins.'io.containerd.cri.v1.runtime']
    [plugins.'io.containerd.cri.v1.runtime'.containerd]
      default_runtime_name = 'runc'

      [plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes]
        [plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc]
          runtime_type = 'io.containerd.runc.v2'

          [plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc.options]
            SystemdCgroup = false

    [plugins.'io.containerd.cri.v1.runtime'.cni]
      bin_dirs = ['/opt/cni/bin']
      conf_dir = '/etc/cni/net.d'
`;

const CONTAINERD_INSTALLED = CONTAINERD_DEFAULTS.replace('SystemdCgroup = false', 'SystemdCgroup = true');

export function runtimeFiles({ name, socket, configurationFile }: RuntimeProduct): InstalledFiles {
  return {
    // Simplified: the socket is an empty file, which stays while the runtime is down.
    ...Object.fromEntries(
      ['', '/var'].map((start) => [start + socket.replace(/^\/var/, ''), { content: '', mode: 0o660 }]),
    ),
    [CRICTL_FILE]: { content: `runtime-endpoint: unix://${socket}\nimage-endpoint: unix://${socket}\n` },
    ...(name === 'containerd'
      ? { [configurationFile]: { content: CONTAINERD_INSTALLED } }
      : { [configurationFile.replace(/\/[^/]+$/, '')]: { isFolder: true } }),
  };
}

/** Returns whether the runtime serves the kubelet. If not, the journal says why. */
export function checkRuntimeStart(sim: Sim, { unit, argv, exit }: Launch): boolean {
  const { name, release, service, configurationFile } = runtimeOf(sim.machine);
  const atUs = sim.clock.nowUs;
  const log = (level: string, message: string): void =>
    printToJournal(
      sim,
      unit,
      () => `time="${sim.clock.calendar.microTimestamp(atUs)}" level=${level} msg=${JSON.stringify(message)}`,
      service.program,
    );
  const content = isAsInstalled(sim.machine, configurationFile)
    ? undefined
    : readHostFile(sim.machine, configurationFile);
  const text = content?.ok === true ? toText(content.value) : undefined;
  const keys =
    text === undefined ? new Map<string, string>() : name === 'docker' ? readJson(text) : loadTomlKeys()(text);
  if (typeof keys === 'string') {
    const error = `failed to load ${name === 'docker' ? 'JSON' : 'TOML'}: ${configurationFile}: ${keys}`;
    printToJournal(sim, unit, () => `${service.program}: ${error}`, service.program);
    const span = sim.trace.start('life', sim.startedBy, { verb: 'start', object: sim.name });
    sim.trace.end(span, { ...daemonFailed({ at: 'program', error }), code: 1 });
    exit(1, span);
    return false;
  }
  log('info', `starting ${service.program} ${release}`);
  const ignored = [...argv.slice(1).filter((word) => word.startsWith('-')), ...ignoredKeys(keys)];
  if (ignored.length > 0)
    log('warning', `kubelab does not simulate these settings, so they have no effect: ${ignored.join(', ')}`);
  const lacksCri = /["'](?:io\.containerd\.\w+\.v1\.)?cri["']/.test(keys.get('disabled_plugins') ?? '');
  log(
    'info',
    lacksCri
      ? 'skip loading plugin "io.containerd.grpc.v1.cri": it is in disabled_plugins'
      : `${service.program} successfully booted`,
  );
  return !lacksCri;
}

/** Those that differ from the installed file. Handlers take effect. */
function ignoredKeys(keys: ReadonlyMap<string, string>): readonly string[] {
  if (keys.size === 0) return [];
  const usual = loadTomlKeys()(CONTAINERD_INSTALLED) as ReadonlyMap<string, string>;
  return [...keys]
    .filter(
      ([key, value]) =>
        usual.get(key) !== value && !/^(?:version|disabled_plugins|runtimes)$|\.runtime_(?:type|path)$/.test(key),
    )
    .map(([key]) => key.replace(/^.*\./, ''));
}

function readJson(text: string): ReadonlyMap<string, string> | string {
  try {
    return new Map(Object.keys(JSON.parse(text.trim() || '{}') as object).map((key) => [key, '']));
  } catch {
    return 'invalid JSON';
  }
}
