// The profiles of AppArmor in the kernel of a node, and what they forbid. Models apparmor.d(5).
// Simplified: only rules for reading and writing files have an effect. Includes are ignored, so a file is readable
// unless a rule denies it.
import { type Machine, slot } from '../../../../base/sim/machine.ts';
import type { Confinement } from '../../../../unix/files/confinement.ts';
import { filesOf } from '../../../../unix/files/volume-files.ts';
import { DiskVolume } from '../../disk-volume.ts';
import { hostFiles } from '../../pod-volumes.ts';
import { putFile } from '../image-files.ts';
import { runtimeOf } from '../products/registry.ts';
import { matchesPath } from './path-pattern.ts';
import { hostReader } from '../../host-reader.ts';

export interface AppArmorProfile {
  readonly name: string;
  /** With `complain`, only `deny` rules forbid something. */
  readonly mode: 'enforce' | 'complain';
  readonly rules: readonly FileRule[];
}

interface FileRule {
  readonly isDenial: boolean;
  readonly pattern: string;
  /** Letters such as `rw`. */
  readonly access: string;
}

const PROFILE_FOLDER = '/etc/apparmor.d';
const MAX_CHARACTERS = 100_000;
const HEADER = /^(?:profile\s+"?([^\s"]+)"?|(\/\S+))(.*)\{$/;
const OTHER_RULE =
  /^(?:abi|capability|change_profile|dbus|io_uring|link|mount|mqueue|network|pivot_root|ptrace|remount|set|signal|umount|unix|userns)\b/;
/** Those of `abstractions/base` that programs write. */
const COMMON_FILES = /^\/dev\/(?:null|zero|full|tty|stdout|stderr|termination-log)$/;

/** Loaded profiles by name. They are lost when the machine restarts. */
export function loadedProfiles(machine: Machine): Map<string, AppArmorProfile> {
  return slot(machine.kernel, 'appArmorProfiles', () => new Map());
}

/** Loads the profiles of /etc/apparmor.d, as a boot does. Returns false if a file is wrong. */
export function loadInstalledProfiles(machine: Machine): boolean {
  const files = hostReader(machine);
  const parsed = files.list(PROFILE_FOLDER).map((name) => {
    const content = files.read(`${PROFILE_FOLDER}/${name}`);
    return content.ok ? parseProfiles(content.value) : [];
  });
  for (const profiles of parsed)
    for (const profile of 'wrongLine' in profiles ? [] : profiles) loadedProfiles(machine).set(profile.name, profile);
  if (parsed.length > 0) showProfiles(machine);
  return parsed.every((profiles) => !('wrongLine' in profiles));
}

/** The profiles of a file, or the number of its first wrong line. */
export function parseProfiles(text: string): readonly AppArmorProfile[] | { readonly wrongLine: number } {
  const profiles: AppArmorProfile[] = [];
  const lines = text.slice(0, MAX_CHARACTERS).split('\n');
  const open: FileRule[][] = [];
  for (const [at, whole] of lines.entries()) {
    const line = (whole.split('#')[0] ?? '').trim();
    if (line === '' || /^(?:include|abi|@\{\w+\}\s*\+?=)/.test(line)) continue;
    const header = HEADER.exec(line);
    const current = open.at(-1);
    if (header !== null) {
      const rules: FileRule[] = [];
      const mode = /\bcomplain\b/.test(header[3] ?? '') ? 'complain' : 'enforce';
      if (current === undefined) profiles.push({ name: header[1] ?? header[2] ?? '', mode, rules });
      open.push(rules);
    } else if (line === '}' && current !== undefined) open.pop();
    else {
      const rules = line.endsWith(',')
        ? line
            .slice(0, -1)
            .split(/,\s+(?![^(]*\))/)
            .map(parseRule)
        : [undefined];
      if (current === undefined || rules.includes(undefined)) return { wrongLine: at + 1 };
      current.push(...rules.flatMap((rule) => rule ?? []));
    }
  }
  return open.length > 0 ? { wrongLine: lines.length } : profiles;
}

/** Empty for a rule that is not about files. Undefined for a wrong one. */
function parseRule(text: string): readonly FileRule[] | undefined {
  const [, qualifiers = '', rest = ''] = /^((?:(?:audit|allow|deny|owner)\s+)*)(.*)$/.exec(text.trim()) ?? [];
  const isDenial = qualifiers.includes('deny');
  if (rest === 'file' || rest === 'all') return [{ isDenial, pattern: '/**', access: 'rw' }];
  if (OTHER_RULE.test(rest)) return [];
  const words = rest.replaceAll('"', '').split(/\s+/);
  const path = words.find((word) => /^[/@]/.test(word));
  const access = words.find((word) => /^[rwalkmixpPcCuU]+$/.test(word));
  if (path === undefined || access === undefined) return undefined;
  const pattern = path.replace('@{PROC}', '/proc').replaceAll(/@\{\w+\}/g, '*');
  return [{ isDenial, pattern, access: access.replace('a', 'w') }];
}

/** It follows the profile when that is replaced. */
export function appArmorConfinement(machine: Machine, name: string): Confinement {
  return (operation, path) => {
    const profile = loadedProfiles(machine).get(name);
    if (profile === undefined) return undefined;
    const letter = operation === 'read' ? 'r' : 'w';
    const rules = profile.rules.filter(({ access, pattern }) => access.includes(letter) && matchesPath(pattern, path));
    if (rules.some(({ isDenial }) => isDenial)) return 'EACCES';
    return rules.length > 0 || letter === 'r' || profile.mode === 'complain' || COMMON_FILES.test(path)
      ? undefined
      : 'EACCES';
  };
}

/** Writes the files of the node's /sys that show AppArmor. */
export function showProfiles(machine: Machine): void {
  const { securityModule, appArmorProfile } = runtimeOf(machine);
  if (securityModule !== 'AppArmor') return;
  const volume = hostFiles(machine);
  const list = '/sys/kernel/security/apparmor/profiles';
  const loaded = [...loadedProfiles(machine).values()].map(({ name, mode }) => `${name} (${mode})\n`);
  const text = `${loaded.join('')}${appArmorProfile} (enforce)\n`;
  const shown = filesOf(volume, { nowS: 0 }).readFile(list);
  if (shown.ok && shown.value === text) return;
  const changes = volume instanceof DiskVolume ? volume.changes : 0;
  putFile(volume, '/sys/module/apparmor/parameters/enabled', 'Y\n', 0o444);
  putFile(volume, list, text, 0o444);
  // They show the kernel's state, so there is nothing to save.
  if (volume instanceof DiskVolume) volume.changes = changes;
}
