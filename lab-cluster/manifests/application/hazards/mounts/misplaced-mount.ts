// A volume replaces the whole folder at its mount path. That breaks a container which needs the folder, or expects a
// file there.
import type { ServiceAccount } from '../../../../api/core/service-account/kind.ts';
import { listed } from '../../../../base/text/phrases.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { defineWording } from '../../finding.ts';
import type { Finding } from '../../model-types.ts';
import { CANNOT_START } from '../../pod-failures.ts';
import { defineRule } from '../../rule.ts';
import type { Surroundings } from '../../surroundings.ts';
import type { PlacedContainer, Workload } from '../../workload.ts';
import { baseName, commandLinesOf } from '../reading/command-lines.ts';
import { imageOf } from '../reading/image-facts.ts';
import { filesOf, isPersistent, type Mount, mountsOf, sourceName } from '../reading/mounts.ts';
import { forContainers, type Hazard } from '../reading/pod-rule.ts';

const SYSTEM_FOLDERS = new Set(['/', '/bin', '/etc', '/lib', '/usr', '/usr/bin', '/usr/lib']);
const PROGRAM_FOLDERS = new Set(['/app', '/usr/src/app', '/opt/app', '/home/node/app']);
const SETTINGS_FILE = /\.(?:conf|cnf|cfg|ya?ml|json|properties|ini|xml|toml|env|config)$/;
const VARIABLE_NAME = /^[A-Z][A-Z\d_]*$/;

/** Image, folder, and the files of that folder without which the image does not start. */
const NEEDED_FILES: readonly (readonly [RegExp, string, readonly string[]])[] = [
  [/^nginx$|nginx-unprivileged$/, '/etc/nginx', ['nginx.conf']],
  [/^httpd$/, '/usr/local/apache2/conf', ['httpd.conf']],
  [/^tomcat$/, '/usr/local/tomcat/conf', ['server.xml']],
  [/^grafana\/grafana$/, '/etc/grafana', ['grafana.ini']],
  [/\/prometheus$/, '/etc/prometheus', ['prometheus.yml']],
  [/(?:^|\/)elasticsearch$/, '/usr/share/elasticsearch/config', ['jvm.options', 'log4j2.properties']],
  [/^haproxy$/, '/usr/local/etc/haproxy', ['haproxy.cfg']],
  [/^eclipse-mosquitto$/, '/mosquitto/config', ['mosquitto.conf']],
];

const causes = defineWording({
  tokenBlocked: ({ mount, placed }: { mount: Mount; placed: PlacedContainer }) => ({
    because: `${mount.at} is read-only in container ${placed.container.name}, so the runtime cannot create the folder for the service account token below it`,
    repair: safe(`Mount the volume at ${mount.at}/${mount.mount.name}, or set automountServiceAccountToken to false`),
  }),
  folderForFile: ({ mount, value }: { mount: Mount; value: string | undefined }) => ({
    state: 'finds a folder in place of its file',
    because: `without subPath, ${mount.at} becomes a folder with the files of ${sourceName(mount)}`,
    repair:
      value === undefined
        ? safe('Name the file in subPath')
        : { ...safe(`Add subPath: ${value}`), edits: [{ op: 'set', path: [...mount.path, 'subPath'], value }] },
  }),
  hidesFiles: ({
    mount,
    at,
    hidden,
    isProjected,
  }: {
    mount: Mount;
    at: string;
    hidden: Hidden;
    isProjected: boolean;
  }) => ({
    because: `${sourceName(mount)} replaces the whole folder ${at}, and so hides ${hiddenText(hidden)}`,
    repair: safe(
      isProjected ? 'Mount single files with subPath, or use another folder' : 'Mount the volume at a folder for data',
    ),
  }),
});

export const misplacedMount = defineRule<Finding>(
  forContainers((placed, workload, around) =>
    mountsOf(placed, workload).flatMap((mount) => {
      if (mount.hasSubPath) return [];
      return (
        blockedToken(mount, placed, workload, around) ??
        folderForFile(mount, placed, workload, around) ??
        hiddenFiles(mount, placed, workload, around) ??
        []
      );
    }),
  ),
);

/** In most images /var/run is a link to /run. */
function blockedToken(
  mount: Mount,
  placed: PlacedContainer,
  workload: Workload,
  around: Surroundings,
): Hazard | undefined {
  if (!/^(?:\/var)?\/run\/secrets$/.test(mount.at) || !(mount.isProjected || mount.mount.readOnly === true))
    return undefined;
  const { spec, object } = workload;
  const name = spec.serviceAccountName ?? 'default';
  const accounts = around.named<ServiceAccount>({ kind: 'ServiceAccount', namespace: object.metadata.namespace, name });
  if (!(spec.automountServiceAccountToken ?? accounts.every((one) => one.automountServiceAccountToken !== false)))
    return undefined;
  return {
    name: 'mount-blocks-token',
    outcome: mount.isProjected ? 'fails' : 'may-fail',
    ...CANNOT_START,
    path: [...mount.path, 'mountPath'],
    ...causes.tokenBlocked({ mount, placed }),
  };
}

function folderForFile(
  mount: Mount,
  placed: PlacedContainer,
  workload: Workload,
  around: Surroundings,
): Hazard | undefined {
  const name = baseName(mount.at);
  if (!mount.isProjected || !name.includes('.')) return undefined;
  const files = [...(filesOf(mount, workload, around)?.keys() ?? [])];
  if (!files.includes(name) && !SETTINGS_FILE.test(name.slice(1))) return undefined;
  const texts = [
    ...commandLinesOf(placed).flatMap(({ words }) => words.map(({ text }) => text)),
    ...(placed.container.env ?? []).map(({ value }) => value),
  ];
  if (texts.some((text) => text?.includes(`${mount.at}/`))) return undefined;
  const value = files.includes(name) ? name : files.length === 1 ? files[0] : undefined;
  return {
    name: 'folder-in-place-of-file',
    outcome: 'may-fail',
    path: [...mount.path, 'mountPath'],
    ...causes.folderForFile({ mount, value }),
  };
}

type Hidden = 'system' | 'program' | { readonly missing: readonly string[]; readonly image: string };

function hiddenText(hidden: Hidden): string {
  if (typeof hidden === 'object') return `${listed(hidden.missing)}, which ${baseName(hidden.image)} needs`;
  return hidden === 'system' ? 'the system files of the image' : 'the program that images usually have there';
}

function hiddenFiles(
  mount: Mount,
  placed: PlacedContainer,
  workload: Workload,
  around: Surroundings,
): Hazard | undefined {
  const { at, isProjected } = mount;
  const { container } = placed;
  const hides = (hidden: Hidden, outcome: Hazard['outcome']): Hazard => ({
    name: 'mount-hides-files',
    outcome,
    ...CANNOT_START,
    path: [...mount.path, 'mountPath'],
    ...causes.hidesFiles({ mount, at, hidden, isProjected }),
  });
  if (SYSTEM_FOLDERS.has(at) && isProjected) return hides('system', 'may-fail');
  const isFilled = workload.containers.some(
    (other) => other !== placed && other.container.volumeMounts?.some(({ name }) => name === mount.mount.name),
  );
  if (!isProjected) {
    const isEmpty = !isFilled && (mount.volume?.emptyDir !== undefined || isPersistent(mount));
    const { definition: known, traits } = imageOf(container, around);
    const { project, workingDir = '/' } = traits ?? {};
    const startsElsewhere =
      project !== undefined &&
      workingDir !== '/' &&
      ![workingDir, ...project.command].some((word) => word.includes(at) || at.startsWith(`${workingDir}/`));
    const isOwnImage = container.command === undefined && known === undefined && !startsElsewhere;
    if (isEmpty && SYSTEM_FOLDERS.has(at)) return hides('system', 'may-fail');
    return isEmpty && isOwnImage && PROGRAM_FOLDERS.has(at) ? hides('program', 'may-fail') : undefined;
  }
  const files = filesOf(mount, workload, around);
  if (files === undefined) return undefined;
  const { name, definition } = imageOf(container, around);
  if (
    definition === undefined &&
    PROGRAM_FOLDERS.has(at) &&
    container.command === undefined &&
    [...files.keys()].every((key) => SETTINGS_FILE.test(key) || VARIABLE_NAME.test(key))
  )
    return hides('program', 'may-fail');
  // The rule for image files reports the conditions that they describe.
  if (definition?.conditions?.some(({ when }) => when.mounted === at)) return undefined;
  const needed = NEEDED_FILES.find(([pattern, folder]) => folder === at && pattern.test(name))?.[2];
  if (needed === undefined || container.command !== undefined || container.args !== undefined) return undefined;
  if (container.env?.some((variable) => /^(?:GF_PATHS_CONFIG|ES_PATH_CONF)$/.test(variable.name))) return undefined;
  const included = [
    ...(files.get('nginx.conf')?.text ?? '').matchAll(/^[^#\n]*?\binclude\s+(?:\/etc\/nginx\/)?([\w.-]+);/gm),
  ].map(([, file = '']) => file);
  const mounts = mountsOf(placed, workload);
  const missing = [...needed, ...included].filter(
    (file) => !files.has(file) && !mounts.some((other) => other.at === `${at}/${file}`),
  );
  return missing.length === 0 ? undefined : hides({ missing, image: name }, 'fails');
}
