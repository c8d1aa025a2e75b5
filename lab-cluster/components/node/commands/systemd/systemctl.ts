// systemctl, and the older `service`: show and control the services of a node. Models systemd 252.
import type { Task } from '../../../../base/sim/sim.ts';
import { matchesPath } from '../../runtime/isolation/path-pattern.ts';
import { type Systemd, systemdOf } from '../../systemd/manager.ts';
import { type Call, nodeTool } from '../node-tool.ts';
import { kill, reload, restart, start, stop, tryRestart } from './jobs.ts';
import { listUnitFiles, listUnits, serviceNames } from './lists.ts';
import { propertiesOf, statusLines, unitFacts } from './unit-facts.ts';
import { cat, disable, edit, enable, mask, revert, unmask } from './unit-files.ts';
import { type UnitVerb, warnOfChangedFiles } from './verb.ts';

const status: UnitVerb = function* (call, systemd, name) {
  const facts = unitFacts(systemd, name);
  if (facts.unit.load === 'not-found' && facts.state === 'dead')
    return yield* call.fail(`Unit ${name}.service could not be found.`, 4);
  yield* warnOfChangedFiles(call, systemd, name);
  yield* call.print(statusLines(call, facts, Number(call.value('lines') ?? 10)));
  return facts.active === 'active' ? 0 : 3;
};

const show: UnitVerb = function* (call, systemd, name) {
  const wanted = call.values('property').flatMap((list) => list.split(','));
  const all = propertiesOf(call, systemd, unitFacts(systemd, name));
  const shown = all.filter(([key]) => wanted.length === 0 || wanted.includes(key));
  const unknown = wanted.filter((key) => key !== 'EnvironmentFiles' && !all.some(([known]) => known === key));
  if (unknown.length > 0) yield* call.fail(`systemctl: kubelab has no value for ${unknown.join(', ')}`);
  return yield* call.print(shown.map(([key, value]) => (call.has('value') ? value : `${key}=${value}`)));
};

function* answer(call: Call, word: string, code: number): Task<number> {
  if (!call.has('quiet')) yield* call.print(word);
  return code;
}

const UNIT_VERBS = new Map<string, UnitVerb>(
  Object.entries<UnitVerb>({
    ...{ cat, disable, edit, enable, kill, mask, reload, restart, revert, show, start, status, stop, unmask },
    reenable: enable,
    'reload-or-restart': restart,
    'try-restart': tryRestart,
    'is-active'(call, systemd, name) {
      const { active } = unitFacts(systemd, name);
      return answer(call, active, active === 'active' ? 0 : 3);
    },
    'is-failed'(call, systemd, name) {
      const { active } = unitFacts(systemd, name);
      return answer(call, active, active === 'failed' ? 0 : 1);
    },
    'is-enabled'(call, systemd, name) {
      const { fileState } = unitFacts(systemd, name);
      if (fileState === 'not-found')
        return call.fail(`Failed to get unit file state for ${name}.service: No such file or directory`);
      return answer(call, fileState, fileState === 'enabled' || fileState === 'static' ? 0 : 1);
    },
  }),
);

const NOT_SIMULATED =
  /^(?:list-\w+|(?:un)?set-\w+|get-default|isolate|link|preset|rescue|emergency|suspend|hibernate|show-environment)$/;

export const systemctl = nodeTool({
  options: `a,all l,full q,quiet f,force t,type= state= p,property= value n,lines= s,signal= now failed plain no-pager no-legend no-block
    no-ask-password system version h,help`,
  *run(call) {
    if (call.has('version')) return yield* call.print('systemd 252');
    if (call.has('help'))
      return yield* call.print(['systemctl [OPTIONS...] COMMAND [UNIT...]', '', `Commands: ${VERB_NAMES.join(', ')}`]);
    const [verb = 'list-units', ...names] = call.operands;
    return yield* runVerb(call, verb, names);
  },
});

const VERB_NAMES = [
  ...UNIT_VERBS.keys(),
  'daemon-reload',
  'list-units',
  'list-unit-files',
  'reset-failed',
  'reboot',
  'poweroff',
].sort();

export const service = nodeTool({
  options: 'status-all',
  *run(call) {
    const [name, action = ''] = call.operands;
    const systemd = systemdOf(call.machine);
    if (call.has('status-all') && systemd !== undefined)
      return yield* call.print(
        serviceNames(call, systemd).map(
          (each) => ` [ ${unitFacts(systemd, each).active === 'active' ? '+' : '-'} ]  ${each}`,
        ),
      );
    if (name === undefined)
      return yield* call.fail(
        'Usage: service < option > | --status-all | [ service_name [ command | --full-restart ] ]',
      );
    if (!/^(?:start|stop|status|reload|(?:try-)?restart|force-reload)$/.test(action))
      return yield* call.fail(`${name}: unrecognized service`);
    return yield* runVerb(call, action === 'force-reload' ? 'try-restart' : action, [name]);
  },
});

/** `reboot`, `poweroff`, `halt` and `shutdown`. Simplified: `shutdown` knows no time but now. */
export const power = nodeTool({
  options: 'r,reboot h P,poweroff f,force',
  *run(call) {
    const name = call.process.argv[0]?.replace(/^.*\//, '');
    if (name === 'shutdown' && !/^(?:now|\+?0)$/.test(call.operands[0] ?? ''))
      return yield* call.fail('shutdown: kubelab knows only the time "now"');
    return yield* runVerb(call, name === 'reboot' || call.has('reboot') ? 'reboot' : 'poweroff', []);
  },
});

function* runVerb(call: Call, verb: string, names: readonly string[]): Task<number> {
  const systemd = systemdOf(call.machine);
  if (systemd === undefined)
    return yield* call.fail("System has not been booted with systemd as init system (PID 1). Can't operate.");
  if (verb === 'list-units') return yield* listUnits(call, systemd);
  if (verb === 'list-unit-files') return yield* listUnitFiles(call, systemd);
  if (verb === 'daemon-reload' || verb === 'daemon-reexec') {
    if (names.length > 0) return yield* call.fail('Too many arguments.');
    systemd.reload();
    return 0;
  }
  if (verb === 'reboot' || verb === 'poweroff' || verb === 'halt') {
    const isDone = systemd.shutDown(verb === 'reboot' ? verb : 'poweroff', call.ctx);
    return isDone ? 0 : yield* call.fail('kubelab does not switch off the only control plane. `reboot` works.');
  }
  if (verb === 'reset-failed') {
    for (const each of systemd.services())
      if (names.length === 0 || unitsOf(call, systemd, names).includes(each.name)) each.resetFailure();
    return 0;
  }
  if (verb === 'is-system-running' || (verb === 'status' && names.length === 0)) {
    const state = systemd.services().some((each) => each.state === 'failed') ? 'degraded' : 'running';
    return yield* verb === 'status'
      ? call.print([`● ${call.machine.name}`, `    State: ${state}`])
      : answer(call, state, state === 'running' ? 0 : 1);
  }
  const act = UNIT_VERBS.get(verb);
  if (act === undefined)
    return yield* call.fail(
      NOT_SIMULATED.test(verb)
        ? `systemctl: kubelab does not simulate \`systemctl ${verb}\``
        : `Unknown command verb ${verb}.`,
    );
  if (names.length === 0) return yield* call.fail('Too few arguments.');
  const other = names.find(
    (name) => /\.(?:socket|target|timer|mount|swap|slice|scope|path)$/.test(name) || !/^[\w:.@*?-]+$/.test(name),
  );
  if (other !== undefined) return yield* call.fail(`systemctl: kubelab simulates only services, and ${other} is none`);
  const codes: number[] = [];
  for (const name of unitsOf(call, systemd, names)) codes.push(yield* act(call, systemd, name));
  // One unit is enough for a question.
  return verb.startsWith('is-') && codes.includes(0) ? 0 : (codes.find((code) => code !== 0) ?? 0);
}

function unitsOf(call: Call, systemd: Systemd, names: readonly string[]): readonly string[] {
  return names.flatMap((name) =>
    /[*?]/.test(name)
      ? serviceNames(call, systemd).filter((each) => matchesPath(name, `${each}.service`))
      : [systemd.resolve(name.replace(/\.service$/, ''))],
  );
}
