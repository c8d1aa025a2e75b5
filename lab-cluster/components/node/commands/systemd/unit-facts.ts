// What systemctl shows of one service: its states, its status text and its properties.
import type { Micros } from '../../../../base/sim/sim.ts';
import { hostReader } from '../../host-reader.ts';
import { journalEntries, journalLine } from '../../journal.ts';
import type { Systemd } from '../../systemd/manager.ts';
import { endText, type Service, type ServiceState } from '../../systemd/service.ts';
import { SYSTEM_SERVICES } from '../../systemd/system-services.ts';
import { readUnit, type Unit, valueOf } from '../../systemd/unit-file.ts';
import type { Call } from '../node-tool.ts';
import { agoText, timestampOf } from './times.ts';

export interface UnitFacts extends Pick<Service, 'state' | 'result' | 'main' | 'restarts'> {
  readonly unit: Unit;
  readonly sinceUs: Micros | undefined;
  readonly active: (typeof ACTIVE_STATES)[ServiceState];
  readonly description: string;
  readonly fileState: 'enabled' | 'disabled' | 'static' | 'masked' | 'not-found';
}

const ACTIVE_STATES = {
  dead: 'inactive',
  start: 'activating',
  'auto-restart': 'activating',
  running: 'active',
  exited: 'active',
  failed: 'failed',
} as const;

export function unitFacts(systemd: Systemd, name: string): UnitFacts {
  const unit = systemd.unit(name);
  const { state, result, main, restarts, sinceUs } = serviceOf(systemd, name);
  const onDisk = readUnit(hostReader(systemd.sim.machine), name);
  const wanted = systemd.isEnabled(name) ? 'enabled' : onDisk.values.has('WantedBy') ? 'disabled' : 'static';
  const fileState = onDisk.load === 'masked' || onDisk.load === 'not-found' ? onDisk.load : wanted;
  const description = valueOf(unit, 'Description') ?? `${name}.service`;
  return { unit, state, result, main, restarts, sinceUs, active: ACTIVE_STATES[state], description, fileState };
}

function serviceOf(
  systemd: Systemd,
  name: string,
): Pick<UnitFacts, 'state' | 'result' | 'main' | 'restarts' | 'sinceUs'> {
  const fixed = SYSTEM_SERVICES.get(name);
  if (fixed === undefined) return systemd.service(name);
  const main =
    fixed.pid === undefined ? undefined : { pid: fixed.pid, line: fixed.command, argv: fixed.command.split(' ') };
  return {
    state: main === undefined ? 'exited' : 'running',
    result: 'success',
    main,
    restarts: 0,
    sinceUs: systemd.bootUs,
  };
}

export function statusLines({ sim, machine }: Call, facts: UnitFacts, journalLines: number): readonly string[] {
  const { unit, state, active, result, main, sinceUs, description } = facts;
  const name = `${unit.name}.service`;
  const row = (label: string, text: string): string => `${`${label}:`.padStart(12)} ${text}`;
  const detail = [state === 'failed' ? [] : `(${state})`, result === 'success' ? [] : `(Result: ${result})`]
    .flat()
    .join(' ');
  const since =
    sinceUs === undefined ? '' : ` since ${timestampOf(sim.clock, sinceUs)}; ${agoText(sim.clock.nowUs - sinceUs)}`;
  const lines = [
    `${state === 'dead' ? '○' : state === 'failed' ? '×' : '●'} ${name}${description === name ? '' : ` - ${description}`}`,
    row('Loaded', loadText(facts)),
    ...dropInLines(unit).map((line, at) => (at === 0 ? row('Drop-In', line) : `${' '.repeat(13)}${line}`)),
    row('Active', `${active} ${detail}${since}`),
    ...(unit.values.get('Documentation') ?? []).map((address) => row('Docs', address)),
  ];
  if (main?.end !== undefined)
    lines.push(
      row('Process', `${main.pid} ExecStart=${main.line} (${endText(main.end)})`),
      row('Main PID', `${main.pid} (${endText(main.end)})`),
    );
  else if (main !== undefined)
    lines.push(
      row('Main PID', `${main.pid} (${main.argv[0]?.replace(/^.*\//, '').slice(0, 15)})`),
      row('CGroup', `/system.slice/${name}`),
      `${' '.repeat(13)}└─${main.pid} ${main.argv.join(' ')}`,
    );
  const entries = journalLines > 0 ? journalEntries(machine, (other) => other === unit.name).slice(-journalLines) : [];
  return entries.length === 0 ? lines : [...lines, '', ...entries.map((entry) => journalLine(sim, entry))];
}

function loadText({ unit: { load, name, sources }, fileState }: UnitFacts): string {
  if (load === 'loaded')
    return `loaded (${sources[0]?.path}; ${fileState}${fileState === 'static' ? '' : '; preset: enabled'})`;
  return `${load} (Reason: Unit ${name}.service ${{ 'not-found': 'not found', masked: 'is masked', 'bad-setting': 'has a bad unit file setting' }[load]}.)`;
}

function dropInLines({ sources }: Unit): readonly string[] {
  const folders = new Map<string, string[]>();
  for (const { path } of sources.slice(1)) {
    const folder = path.slice(0, path.lastIndexOf('/'));
    folders.set(folder, [...(folders.get(folder) ?? []), path.slice(folder.length + 1)]);
  }
  return [...folders].flatMap(([folder, names]) => [folder, `└─${names.join(', ')}`]);
}

/** For `systemctl show`. Simplified: systemd has some 250 properties. */
export function propertiesOf(call: Call, systemd: Systemd, facts: UnitFacts): readonly (readonly [string, string])[] {
  const { unit, main, sinceUs, active } = facts;
  const each = (key: string, text: (value: string) => string): readonly (readonly [string, string])[] =>
    (unit.values.get(key) ?? []).map((value) => [key === 'EnvironmentFile' ? 'EnvironmentFiles' : key, text(value)]);
  const [file, ...dropIns] = unit.sources.map(({ path }) => path);
  return [
    ...each(
      'ExecStart',
      (line) =>
        `{ path=${line.split(' ')[0]} ; argv[]=${line} ; ignore_errors=${line.startsWith('-') ? 'yes' : 'no'} }`,
    ),
    ...each(
      'EnvironmentFile',
      (line) => `${line.replace(/^-/, '')} (ignore_errors=${line.startsWith('-') ? 'yes' : 'no'})`,
    ),
    ...Object.entries({
      Environment: (unit.values.get('Environment') ?? []).join(' '),
      Type: valueOf(unit, 'Type') ?? 'simple',
      Restart: valueOf(unit, 'Restart') ?? 'no',
      RestartUSec: (valueOf(unit, 'RestartSec') ?? '100ms').replace(/\d$/, '$&s'),
      MainPID: String(main === undefined || main.end !== undefined ? 0 : main.pid),
      Result: facts.result,
      NRestarts: String(facts.restarts),
      ExecMainStatus: String(main?.end !== undefined && 'code' in main.end ? main.end.code : 0),
      Id: `${unit.name}.service`,
      Description: facts.description,
      LoadState: unit.load,
      ActiveState: active,
      SubState: facts.state,
      FragmentPath: file ?? '',
      DropInPaths: dropIns.join(' '),
      UnitFileState: facts.fileState === 'not-found' ? '' : facts.fileState,
      ActiveEnterTimestamp: active === 'active' && sinceUs !== undefined ? timestampOf(call.sim.clock, sinceUs) : '',
      NeedDaemonReload: systemd.needsReload(unit.name) ? 'yes' : 'no',
    }),
  ];
}
