// The verbs of systemctl that read and change unit files and their links.
import type { Task } from '../../../../base/sim/sim.ts';
import { toBytes } from '../../../../unix/bytes.ts';
import { hostReader } from '../../host-reader.ts';
import { makeFolders } from '../../make-folders.ts';
import { SYSTEM_SERVICES } from '../../systemd/system-services.ts';
import { ADMIN_UNITS, PACKAGE_UNITS, readUnit } from '../../systemd/unit-file.ts';
import type { Call } from '../node-tool.ts';
import { refuseSystemService, start, stop } from './jobs.ts';
import type { UnitVerb } from './verb.ts';

export const cat: UnitVerb = function* (call, systemd, name) {
  const { load, sources } = systemd.unit(name);
  if (load === 'not-found') return yield* call.fail(`No files found for ${name}.service.`);
  if (load === 'masked') return yield* call.print(`# Unit ${name}.service is masked.`);
  if (systemd.needsReload(name))
    yield* call.fail(
      `# Warning: ${name}.service changed on disk, the version systemd has loaded is outdated.\n# Run 'systemctl daemon-reload' to reload units.`,
    );
  const texts = sources.flatMap(({ path }) => {
    const content = hostReader(call.machine).read(path);
    return content.ok ? [`# ${path}\n${content.value}`] : [];
  });
  yield* call.process.print(texts.join('\n'));
  return 0;
};

export const enable: UnitVerb = function* (call, systemd, name) {
  const { load, sources, values } = readUnit(hostReader(call.machine), name);
  if (load === 'not-found') return yield* call.fail(`Failed to enable unit: Unit file ${name}.service does not exist.`);
  if (load === 'masked') return yield* call.fail(`Failed to enable unit: Unit file ${sources[0]?.path} is masked.`);
  if (!values.has('WantedBy'))
    yield* call.fail(
      'The unit files have no installation config (WantedBy= in the [Install] section), so they cannot be enabled.',
    );
  for (const [link, target] of systemd.enable(name)) yield* tell(call, `Created symlink ${link} → ${target}.`);
  return call.has('now') ? yield* start(call, systemd, name) : 0;
};

export const disable: UnitVerb = function* (call, systemd, name) {
  if (SYSTEM_SERVICES.has(name)) return yield* refuseSystemService(call, name);
  if (readUnit(hostReader(call.machine), name).load === 'not-found')
    return yield* call.fail(`Failed to disable unit: Unit file ${name}.service does not exist.`);
  for (const link of systemd.disable(name)) yield* tell(call, `Removed "${link}".`);
  return call.has('now') ? yield* stop(call, systemd, name) : 0;
};

export const mask: UnitVerb = function* (call, systemd, name) {
  if (SYSTEM_SERVICES.has(name)) return yield* refuseSystemService(call, name);
  const path = `${ADMIN_UNITS}/${name}.service`;
  if (call.process.files.symbolicLink('/dev/null', path).ok) yield* tell(call, `Created symlink ${path} → /dev/null.`);
  else if (hostReader(call.machine).linkTarget(path) !== '/dev/null')
    return yield* call.fail(`Failed to mask unit: File ${path} already exists.`);
  systemd.reload();
  return call.has('now') ? yield* stop(call, systemd, name) : 0;
};

export const unmask: UnitVerb = function* (call, systemd, name) {
  const path = `${ADMIN_UNITS}/${name}.service`;
  if (readUnit(hostReader(call.machine), name).load === 'masked' && call.process.files.remove(path).ok)
    yield* tell(call, `Removed "${path}".`);
  systemd.reload();
  return 0;
};

/** Removes the administrator's drop-ins, and the copy of a package's unit. */
export const revert: UnitVerb = function* (call, systemd, name) {
  const { files } = call.process;
  const own = `${ADMIN_UNITS}/${name}.service`;
  const dropIns = hostReader(call.machine).list(`${own}.d`);
  for (const path of [
    ...dropIns.map((file) => `${own}.d/${file}`),
    ...(files.facts(`${PACKAGE_UNITS}/${name}.service`).ok ? [own] : []),
  ])
    if (files.remove(path).ok) yield* tell(call, `Removed "${path}".`);
  files.removeFolder(`${own}.d`);
  systemd.reload();
  return 0;
};

const BEGIN = '### Anything between here and the comment below will become the new contents of the file\n';
const END = '### Lines below this comment will be discarded\n';

export const edit: UnitVerb = function* (call, systemd, name) {
  const { files, environment, descriptors } = call.process;
  if (descriptors.get(1)?.isTerminal !== true) return yield* call.fail('Cannot edit units if not on a tty.');
  const { load, sources } = readUnit(hostReader(call.machine), name);
  if (load === 'masked') return yield* call.fail(`Cannot edit ${name}.service: unit is masked.`);
  if (load === 'not-found' && !call.has('force'))
    return yield* call.fail(
      `No files found for ${name}.service.\nRun 'systemctl edit --force --full ${name}.service' to create a new unit.`,
    );
  const path = call.has('full') ? `${ADMIN_UNITS}/${name}.service` : `${ADMIN_UNITS}/${name}.service.d/override.conf`;
  const comments = sources.map((source) => `\n### ${source.path}\n${source.text.replace(/^(?=.)/gm, '# ')}`).join('');
  const present = sources.find((source) => source.path === path)?.text ?? '\n';
  const draft = `/tmp/${name}-${call.process.pid}.conf`;
  files.writeFile(
    draft,
    toBytes(
      call.has('full') ? (sources[0]?.text ?? '') : `### Editing ${path}\n${BEGIN}\n${present}\n${END}${comments}`,
    ),
  );
  const editor =
    ['SYSTEMD_EDITOR', 'EDITOR', 'VISUAL'].map((variable) => environment.get(variable)).find(Boolean) ?? 'nano';
  const child = call.process.start([...editor.split(' '), draft]);
  if (child.ok) yield* child.value.wait();
  const edited = files.readFile(draft);
  files.remove(draft);
  if (!child.ok)
    return yield* call.fail(
      'Cannot edit unit(s), no editor available. Please set either $SYSTEMD_EDITOR, $EDITOR or $VISUAL.',
    );
  const text = ((edited.ok ? edited.value : '').split(END)[0]?.split(BEGIN).at(-1) ?? '').trim();
  if (text === '') return yield* call.fail(`Editing "${path}" canceled: temporary file is empty.`, 0);
  makeFolders(files, path.slice(0, path.lastIndexOf('/')));
  files.writeFile(path, `${text}\n`);
  systemd.reload();
  return 0;
};

function* tell(call: Call, line: string): Task<void> {
  if (!call.has('quiet')) yield* call.fail(line);
}
