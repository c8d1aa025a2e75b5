// The verbs of systemctl that list units. Simplified: services are the only units.
import type { Task } from '../../../../base/sim/sim.ts';
import { hostReader } from '../../host-reader.ts';
import { matchesPath } from '../../runtime/isolation/path-pattern.ts';
import type { Systemd } from '../../systemd/manager.ts';
import { UNIT_FOLDERS } from '../../systemd/unit-file.ts';
import { alignColumns, type Call } from '../node-tool.ts';
import { type UnitFacts, unitFacts } from './unit-facts.ts';

export function listUnits(call: Call, systemd: Systemd): Task<number> {
  const states = statesOf(call);
  const units = allFacts(call, systemd).filter(({ unit, active, state }) =>
    states.length > 0
      ? [unit.load, active, state].some((each) => states.includes(each))
      : call.has('all') || state !== 'dead',
  );
  const rows = units.map(({ unit, active, state, description }) => {
    const mark = call.has('plain') ? '' : state === 'failed' || unit.load !== 'loaded' ? '● ' : '  ';
    return [`${mark}${unit.name}.service`, unit.load, active, state, description];
  });
  return printTable(
    call,
    [`${call.has('plain') ? '' : '  '}UNIT`, 'LOAD', 'ACTIVE', 'SUB', 'DESCRIPTION'],
    rows,
    'loaded units',
  );
}

export function listUnitFiles(call: Call, systemd: Systemd): Task<number> {
  const states = statesOf(call);
  const rows = allFacts(call, systemd)
    .filter(({ fileState }) => states.length === 0 || states.includes(fileState))
    .map(({ unit, fileState }) => [`${unit.name}.service`, fileState, fileState === 'static' ? '-' : 'enabled']);
  return printTable(call, ['UNIT FILE', 'STATE', 'PRESET'], rows, 'unit files');
}

/** The services that have a file, without aliases. */
export function serviceNames({ machine }: Call, systemd: Systemd): readonly string[] {
  const files = UNIT_FOLDERS.flatMap((folder) => hostReader(machine).list(folder)).filter((file) =>
    file.endsWith('.service'),
  );
  return [...new Set(files.map((file) => systemd.resolve(file.replace(/\.service$/, ''))))].sort();
}

function allFacts(call: Call, systemd: Systemd): readonly UnitFacts[] {
  if (call.has('type') && !call.values('type').join().includes('service')) return [];
  const patterns = call.operands.slice(1);
  return serviceNames(call, systemd)
    .filter((name) => patterns.length === 0 || patterns.some((pattern) => matchesPath(pattern, `${name}.service`)))
    .map((name) => unitFacts(systemd, name));
}

function statesOf(call: Call): readonly string[] {
  return [...call.values('state').flatMap((list) => list.split(',')), ...(call.has('failed') ? ['failed'] : [])];
}

function printTable(
  call: Call,
  heading: readonly string[],
  rows: readonly (readonly string[])[],
  what: string,
): Task<number> {
  return call.print(
    call.has('no-legend')
      ? alignColumns(rows)
      : [...alignColumns([heading, ...rows]), '', `${rows.length} ${what} listed.`],
  );
}
